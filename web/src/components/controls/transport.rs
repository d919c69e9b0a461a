//! The playback controls in the footer.

use super::live_settings::LiveSettings;
use super::more::MoreControls;
use super::playback_row::{PlaybackButton, PlaybackRow};
use crate::navigation::query::Controls;
use crate::playback::Painter;
use crate::playback::lesson::{LessonState, PAGE_ENDS};
use crate::playback::summary::{live_status, why_no_step};
use crate::state::{
    Dispatcher, RunAction, RunState, is_compact, use_dispatcher, use_layout, use_query, use_run,
};
use crate::ui::{Icon, IconImage};
use playground_engine::time::Time;
use playground_engine::view::Idle;
use yew::prelude::*;

/// Properties of [`Transport`].
#[derive(Properties, PartialEq)]
pub struct TransportProps {
    /// The slider that moves through the run's steps.
    #[prop_or_default]
    pub children: Html,
}

/// The playback bar, with an expandable second row. The URL's query parameters determine which controls it shows.
#[component]
pub fn Transport(TransportProps { children }: &TransportProps) -> Html {
    let (run, query, dispatcher) = (use_run(), use_query(), use_dispatcher());
    let layout = use_layout();
    let controls = query.controls.unwrap_or(if query.embed { Controls::Min } else { Controls::Full });
    let is_compact = is_compact(&run, &layout);
    // An embedded run has the link to the full page in its title row.
    let has_link = query.embed && !is_compact && !query.hides_links;
    let end = html! { if has_link { <FullPageLink /> } };
    let (play, [back, step, next]) = buttons(&run, &dispatcher);
    // A live cluster has its speed and size in the place of Next event.
    let moves = [Some(back), Some(step), (!run.is_live()).then_some(next)];
    let has_settings = run.is_live() && controls != Controls::None;
    let row = PlaybackRow {
        play,
        moves: moves.map(|button| button.filter(|_| controls != Controls::None)),
        track: children.clone(),
        step: run.frame.step,
        head: run.frame.head,
        time: html! {
            // A live cluster or a pair has frames between its steps, so the clock agrees with the figures.
            if run.is_live() || run.pair.is_some() {
                <span class="when" id="when" translate="no">{ run.frame.now.short().to_string() }</span>
            } else {
                <Clock painter={run.painter.clone()} />
            }
        },
        settings: html! { if has_settings { <LiveSettings /> } },
        end,
        more: (controls == Controls::Full || controls == Controls::Min && !is_compact)
            .then(|| html! { <MoreControls is_full={controls == Controls::Full} /> }),
        is_unfolded: layout.shows_all_controls,
    };
    row.render(&dispatcher)
}

/// The link from a frame to the same run in the full page.
#[component]
pub fn FullPageLink() -> Html {
    let run = use_run();
    html! {
        if let Some(href) = run.full_page_url() {
            <a class="quiet full" {href} target="_blank" rel="noopener" title="Continue in the full page">
                <IconImage icon={Icon::Full} />
                <span class="hidden">{ "Open full page" }</span>
            </a>
        }
    }
}

/// Returns the *Play* button with its icon and label, and the *Back*, *Step* and *Next event* buttons.
fn buttons(
    run: &RunState,
    dispatcher: &Dispatcher,
) -> ((Icon, &'static str, PlaybackButton), [PlaybackButton; 3]) {
    let at_start = (run.frame.step == 0).then(|| AttrValue::from("already at the beginning"));
    let lesson = run.shown_lesson();
    let page_end = lesson.and_then(LessonState::steps).map(|steps| steps.end);
    let is_at_page_end = page_end.is_some_and(|end| run.frame.step >= end);
    let at_end = if is_at_page_end {
        Some(AttrValue::from(PAGE_ENDS))
    } else if lesson.is_some() && run.frame.idle == Some(Idle::NothingPending) {
        Some("Nothing happens until you act: select a node.".into())
    } else if run.is_live() && run.frame.idle == Some(Idle::NothingPending) {
        Some(live_status(run.entry, &run.frame, run.playing).into())
    } else {
        run.frame.next_at.is_none().then(|| AttrValue::from(why_no_step(&run.frame)))
    };
    let button = |description, action| {
        let disabled_reason = match action {
            RunAction::Seek(step) if step <= run.frame.step => at_start.clone(),
            RunAction::StepBack | RunAction::Replay => at_start.clone(),
            RunAction::TogglePlay if run.playing => None,
            _ => at_end.clone(),
        };
        PlaybackButton { description, onclick: dispatcher.callback(action), disabled_reason }
    };
    let ((play_icon, play_label, play_description), play) = if is_at_page_end {
        ((Icon::Play, "Replay", "Replay the steps that led to this page"), RunAction::Replay)
    } else {
        (describe_play_button(run), RunAction::TogglePlay)
    };
    // In a lesson, Step and StepBack may turn the page. These buttons must only move the run.
    let (back, back_description) = if lesson.is_some() {
        (RunAction::Seek(run.frame.step.saturating_sub(1)), "Back: undo one step")
    } else {
        (RunAction::StepBack, "Back: undo one step (←)")
    };
    let is_solved = lesson.and_then(LessonState::passing_step) == Some(run.frame.step);
    let (step, step_description) = if page_end.is_some() || is_solved {
        (RunAction::Seek(run.frame.step + 1), "Step: take one step")
    } else {
        (RunAction::Step, "Step: take one step (→)")
    };
    let next = button("Next event: skip to the next key event (Shift →)", RunAction::NextEvent);
    (
        (play_icon, play_label, button(play_description, play)),
        [button(back_description, back), button(step_description, step), next],
    )
}

/// Returns the icon, label and description of the button that plays and pauses.
fn describe_play_button(run: &RunState) -> (Icon, &'static str, &'static str) {
    if run.playing {
        (Icon::Pause, "Pause", "Pause (Space)")
    } else if run.is_live() && run.frame.idle == Some(Idle::NothingPending) {
        (Icon::Play, "Play", "Play: the idle cluster first needs an action")
    } else if run.frame.idle == Some(Idle::NothingPending)
        && run.frame.step > 0
        && run.shown_lesson().is_none()
    {
        (Icon::Play, "Ended", "Ended: nothing is left to play")
    } else if run.is_at_end {
        (Icon::Play, "Continue", "Continue past the end of the scenario (Space)")
    } else {
        (Icon::Play, "Play", "Play (Space)")
    }
}

#[derive(Properties, PartialEq)]
struct ClockProps {
    painter: Painter,
}

/// The simulated time. It runs on between steps, so the painter updates it.
#[component]
fn Clock(ClockProps { painter }: &ClockProps) -> Html {
    let node = use_node_ref();
    use_effect_with((painter.clone(), node.clone()), |(painter, node)| {
        // Yew holds on to the text node, so it is changed in place and never replaced.
        let text_node = node.get().and_then(|span| span.first_child());
        let paint = move |now_us| {
            let Some(text_node) = &text_node else { return };
            let time = format_time(now_us);
            if text_node.node_value().as_ref() != Some(&time) {
                text_node.set_node_value(Some(&time));
            }
        };
        paint(painter.now_us());
        let guard = painter.register(paint);
        move || drop(guard)
    });
    html! { <span ref={node} class="when" id="when" translate="no">{ format_time(painter.now_us()) }</span> }
}

/// Formats a time without the digits that change too fast to be read.
fn format_time(time_us: f64) -> String {
    Time(time_us as u64).short().to_string()
}
