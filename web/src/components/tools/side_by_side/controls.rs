//! The buttons, the scrubber and the keys that move both runs.

use crate::state::{NoticeAction, use_dispatcher};
use crate::ui::{Button, Icon, dom, focus};
use gloo_events::{EventListener, EventListenerOptions};
use playground_engine::time::Time;
use playground_scene::path::px;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

const SCRUBBER_ID: &str = "side-by-side-scrubber";

/// A move through both runs.
#[derive(Clone, Copy)]
pub(super) enum Move {
    /// Pauses at the moment with this index, or at the last.
    To(usize),
    Back,
    Step,
    /// Plays or pauses. At the end, it plays from the start.
    TogglePlay,
    /// Playback goes on. It pauses at the first difference and at the end.
    Tick,
}

#[derive(Properties, PartialEq)]
pub(super) struct ControlsProps {
    /// The index of the moment on the screen.
    pub(super) moment: usize,
    /// The index of the last moment.
    pub(super) last: usize,
    /// The index of the first difference.
    pub(super) difference: Option<usize>,
    /// The time of the moment on the screen.
    pub(super) at: Time,
    pub(super) is_playing: bool,
    pub(super) on_move: Callback<Move>,
}

/// One set of controls for both runs.
#[component]
pub(super) fn Controls(props: &ControlsProps) -> Html {
    let &ControlsProps { moment, last, difference, at, is_playing, ref on_move } = props;
    let dispatcher = use_dispatcher();
    use_keys(on_move);
    use_effect_with((), |()| focus::focus_id(SCRUBBER_ID));
    let button = |icon: Icon,
                  label: &'static str,
                  description: &'static str,
                  action: Move,
                  reason: Option<&'static str>| {
        let class = matches!(action, Move::TogglePlay).then_some("primary");
        let (onclick, disabled_reason) =
            (on_move.reform(move |_: MouseEvent| action), reason.map(AttrValue::from));
        let on_disabled_click = dispatcher.reform(|reason: String| NoticeAction::hint(reason));
        html! { <Button {on_disabled_click} class={classes!(class)} {icon} {label} {description} {onclick} {disabled_reason} /> }
    };
    let at_start = (moment == 0).then_some("already at the beginning");
    let at_end = (moment == last).then_some("both runs have ended");
    let (play_icon, play_label) = match (is_playing, at_end) {
        (true, _) => (Icon::Pause, "Pause"),
        (false, Some(_)) => (Icon::Play, "Replay"),
        (false, None) => (Icon::Play, "Play"),
    };
    let oninput = on_move.reform(|event: InputEvent| {
        Move::To(event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(0))
    });
    let position = format!("{at}{}", if difference == Some(moment) { ", the first difference" } else { "" });
    html! {
        <div class="side-by-side-controls" role="group" aria-label="Playback of both runs">
            <div class="side-by-side-buttons">
                { button(Icon::Start, "Start", "Start (Home)", Move::To(0), at_start) }
                { button(Icon::Back, "Back", "Back (←)", Move::Back, at_start) }
                { button(play_icon, play_label, "both runs (Space)", Move::TogglePlay, None) }
                { button(Icon::Step, "Step", "Step (→)", Move::Step, at_end) }
            </div>
            if let Some(difference) = difference {
                <Button label="First difference" onclick={on_move.reform(move |_: MouseEvent| Move::To(difference))} />
            }
            <div class="side-by-side-scrubber">
                if let Some(difference) = difference {
                    { difference_mark(difference as f64 / last as f64) }
                }
                <input
                    id={SCRUBBER_ID}
                    type="range"
                    min="0"
                    max={last.to_string()}
                    value={moment.to_string()}
                    aria-label="Position in both runs"
                    aria-valuetext={position}
                    {oninput}
                />
            </div>
            <span class="side-by-side-time">{ at.to_string() }</span>
        </div>
    }
}

/// Draws the mark of the first difference at a share of the scrubber's length, and shades what follows it.
fn difference_mark(share: f64) -> Html {
    let percent = |share: f64| format!("{}%", px(share * 100.0));
    html! {
        <svg aria-hidden="true">
            <rect x={percent(share)} width={percent(1.0 - share)} height="100%" />
            <line x1={percent(share)} x2={percent(share)} y2="100%" />
        </svg>
    }
}

/// Handles the playback keys. The page's own shortcuts leave every key to an open dialog.
#[hook]
fn use_keys(on_move: &Callback<Move>) {
    use_effect_with(on_move.clone(), |on_move| {
        let (on_move, options) = (on_move.clone(), EventListenerOptions::enable_prevent_default());
        let listener = EventListener::new_with_options(&dom::document(), "keydown", options, move |event| {
            if let Some(action) = event.dyn_ref::<KeyboardEvent>().and_then(move_of_key) {
                event.prevent_default();
                on_move.emit(action);
            }
        });
        move || drop(listener)
    });
}

fn move_of_key(event: &KeyboardEvent) -> Option<Move> {
    let is_in = |selector: &str| {
        event.target_dyn_into::<Element>().is_some_and(|target| target.matches(selector).unwrap_or(false))
    };
    if event.ctrl_key() || event.alt_key() || event.meta_key() || is_in("input[readonly]") {
        return None;
    }
    match event.key().as_str() {
        "ArrowLeft" => Some(Move::Back),
        "ArrowRight" => Some(Move::Step),
        "Home" => Some(Move::To(0)),
        "End" => Some(Move::To(usize::MAX)),
        " " if !event.repeat() && !is_in("button") => Some(Move::TogglePlay),
        _ => None,
    }
}
