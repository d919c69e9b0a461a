//! Buttons that change the run or move in it.

use crate::components::commands::OfferedCommand;
use crate::state::{Dispatcher, NoticeAction, RunAction, Scene};
use crate::ui::Button;
use yew::prelude::*;

/// Renders a row with a button for each command. The button of a command that is not possible now says why.
pub fn command_row(scene: &Scene, commands: impl IntoIterator<Item = OfferedCommand>) -> Html {
    html! {
        <div class="button-row">
            for offered in commands {
                <Button
                    label={offered.label}
                    description={offered.description}
                    disabled_reason={scene.session.refusal(&offered.command).map(AttrValue::from)}
                    onclick={scene.dispatcher.callback(RunAction::command(offered.command.clone()))}
                    on_disabled_click={scene.dispatcher.reform(|reason: String| NoticeAction::hint(reason))}
                />
            }
        </div>
    }
}

/// Renders a button that goes to a step.
pub(super) fn seek_button(dispatcher: &Dispatcher, step: u64, label: String) -> Html {
    html! {
        <button class="button" type="button" onclick={dispatcher.callback(RunAction::Seek(step))}>{ label }</button>
    }
}

/// Renders a button that goes to the step that caused a message or another step.
pub(super) fn cause_button(dispatcher: &Dispatcher, step: u64) -> Html {
    seek_button(dispatcher, step, format!("Go to its cause, step {step}"))
}
