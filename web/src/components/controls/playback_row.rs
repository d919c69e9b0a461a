//! The row of playback controls, which the simulator and the viewer of recordings share.

use crate::state::{Dispatcher, NoticeAction};
use crate::ui::{Button, Icon};
use yew::prelude::*;

/// One of the buttons that move through a run.
pub struct PlaybackButton {
    /// Its tooltip, with its key.
    pub description: &'static str,
    /// What it does.
    pub onclick: Callback<MouseEvent>,
    /// Why it is disabled, if it is. A click then shows that.
    pub disabled_reason: Option<AttrValue>,
}

/// The contents of the row.
pub struct PlaybackRow {
    /// The button that plays and pauses, with its icon and label.
    pub play: (Icon, &'static str, PlaybackButton),
    /// *Back*, *Step* and *Next event*, if they are offered.
    pub moves: Option<[PlaybackButton; 3]>,
    /// The scrubber.
    pub track: Html,
    /// The current step.
    pub step: u64,
    /// The last step.
    pub head: u64,
    /// The current time.
    pub time: Html,
    /// Further controls at its end.
    pub end: Html,
    /// Further controls under it.
    pub below: Html,
}

impl PlaybackRow {
    /// Renders it.
    pub fn render(self, dispatcher: &Dispatcher) -> Html {
        let button = |class: &'static str, icon: Icon, label: &'static str, own: Option<PlaybackButton>| {
            let PlaybackButton { description, onclick, disabled_reason } = own?;
            let on_disabled_click = dispatcher.reform(|reason: String| NoticeAction::hint(reason));
            Some(
                html! { <Button {class} {icon} {label} {description} {onclick} {disabled_reason} {on_disabled_click} /> },
            )
        };
        let [back, step, next] = self.moves.map(|own| own.map(Some)).unwrap_or_default();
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
                    { self.end }
                </div>
                { self.below }
            </div>
        }
    }
}
