//! The row of playback controls, which the simulator and the viewer of recordings share.

use crate::state::{Dispatcher, LayoutAction, NoticeAction, SettingsAction, use_dispatcher, use_settings};
use crate::ui::{Button, Icon, IconImage};
use yew::prelude::*;

/// The properties of a playback button, such as *Play* or *Step*.
pub struct PlaybackButton {
    /// The tooltip, which names the keyboard shortcut.
    pub description: &'static str,
    /// Called when the button is clicked.
    pub onclick: Callback<MouseEvent>,
    /// Why the button is disabled; `None` if enabled. A click on a disabled button shows this reason.
    pub disabled_reason: Option<AttrValue>,
}

/// The contents of the row of playback controls.
pub struct PlaybackRow {
    /// The button that plays and pauses, with its icon and label.
    pub play: (Icon, &'static str, PlaybackButton),
    /// The *Back*, *Step* and *Next event* buttons. `None` hides a button.
    pub moves: [Option<PlaybackButton>; 3],
    /// The slider that moves through the run's steps.
    pub track: Html,
    /// The current step.
    pub step: u64,
    /// The number of the run's last step.
    pub head: u64,
    /// The element that displays the current time within the run.
    pub time: Html,
    /// Settings that stand before the *More* button.
    pub settings: Html,
    /// Further controls at the end of the row.
    pub end: Html,
    /// The extra controls that the *More* button reveals below the row, or `None` to hide that button.
    pub more: Option<Html>,
    /// Whether the controls in `more` are expanded.
    pub is_unfolded: bool,
}

impl PlaybackRow {
    /// Renders the row of playback controls.
    pub fn render(self, dispatcher: &Dispatcher) -> Html {
        let button = |class: &'static str, icon: Icon, label: &'static str, own: Option<PlaybackButton>| {
            let PlaybackButton { description, onclick, disabled_reason } = own?;
            let on_disabled_click = dispatcher.reform(|reason: String| NoticeAction::hint(reason));
            Some(
                html! { <Button {class} {icon} {label} {description} {onclick} {disabled_reason} {on_disabled_click} /> },
            )
        };
        let [back, step, next] = self.moves;
        let (icon, label, play) = self.play;
        let buttons = [
            button("back", Icon::Back, "Back", back),
            button("primary", icon, label, Some(play)),
            button("step", Icon::Step, "Step", step),
            button("next", Icon::Next, "Next event", next),
        ];
        html! {
            <div class="transport" role="group" aria-label="Playback">
                <div class="transport-row">
                    <div class="playback-buttons">{ for buttons.into_iter().flatten() }</div>
                    <div class="transport-track">{ self.track }</div>
                    <div class="readout">
                        <span>
                            <span class="spelled">{ "step " }</span>
                            <b>{ self.step }</b>
                            { format!(" of {}", self.head) }
                        </span>
                        { self.time }
                    </div>
                    { self.settings }
                    if self.more.is_some() {
                        <button type="button" class="quiet unfold" title="More controls" aria-label="More controls"
                            aria-expanded={self.is_unfolded.to_string()} onclick={dispatcher.callback(LayoutAction::ToggleAllControls)}>
                            <span class="word">{ "More" }</span>
                            <IconImage icon={Icon::Unfold} />
                        </button>
                    }
                    { self.end }
                </div>
                if let Some(more) = self.more.filter(|_| self.is_unfolded) {
                    <div class="more-controls">{ more }</div>
                }
            </div>
        }
    }
}

/// Renders the *Start* and *Previous event* buttons.
pub fn rewind_buttons(on_start: Callback<MouseEvent>, on_previous: Callback<MouseEvent>) -> Html {
    html! {
        <>
            <Button class="start" icon={Icon::Start} label="Start" description="go to step 0 (Home)" onclick={on_start} />
            <Button class="previous" icon={Icon::Previous} label="Previous event" description="go back to the last key event (Shift ←)"
                onclick={on_previous} />
        </>
    }
}

/// The button that switches to the next theme.
#[component]
pub fn ThemeButton() -> Html {
    let theme = use_settings().theme;
    let label = format!("Theme: {}", theme.name());
    let onclick = use_dispatcher().callback(SettingsAction::NextTheme);
    html! { <Button class="theme" icon={Icon::Theme} {label} description="switch between auto, light, dark, projector and contrast" {onclick} /> }
}
