//! Both runs at one moment, with the state of their playback.

use super::comparison::{Comparison, Snapshot};
use super::controls::{Controls, Move};
use super::difference::DifferenceNote;
use super::side::Side;
use crate::playback::summary::is_routine;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// How long playback shows a moment with a mark, such as a fault or an election, in milliseconds.
const MARKED_MS: u32 = 1_500;
/// How long playback stays on a step that is neither routine nor a key event such as a fault, in milliseconds.
const ORDINARY_MS: u32 = 600;
/// How long playback stays on a routine step, or on any step while it is skipping through a long run, in milliseconds.
const ROUTINE_MS: u32 = 100;
/// Playback skips moments so that it shows at most about this many.
const PLAYED_MOMENTS_MAX: usize = 1_000;

/// The position in the two runs. A *moment* is a pair of steps, one of each run, that are shown together.
#[derive(Clone, Copy, PartialEq)]
struct Playback {
    /// The moment on the screen, as an index into the alignment's moments.
    moment: usize,
    is_playing: bool,
    /// The largest such index: the moment at which both runs have ended.
    last: usize,
    /// The index of the first moment at which the runs differ.
    difference: Option<usize>,
}

impl Playback {
    /// Returns by how many moments playback advances at a time.
    fn stride(&self) -> usize {
        self.last.div_ceil(PLAYED_MOMENTS_MAX).max(1)
    }
}

impl Reducible for Playback {
    type Action = Move;

    fn reduce(self: Rc<Self>, action: Move) -> Rc<Self> {
        let (moment, is_playing) = match action {
            Move::To(moment) => (moment, false),
            Move::Back => (self.moment.saturating_sub(1), false),
            Move::Step => (self.moment + 1, false),
            Move::TogglePlay if self.moment == self.last => (0, self.last > 0),
            Move::TogglePlay => (self.moment, !self.is_playing),
            Move::Tick => {
                let stop = self.difference.filter(|moment| *moment > self.moment).unwrap_or(self.last);
                let next = stop.min(self.moment + self.stride());
                (next, next < stop)
            }
        };
        Rc::new(Self { moment: moment.min(self.last), is_playing, ..*self })
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ComparisonViewProps {
    pub(super) comparison: Rc<Comparison>,
    pub(super) on_close: Callback<()>,
}

/// The first difference, the two runs, and one set of controls.
#[component]
pub(super) fn ComparisonView(ComparisonViewProps { comparison, on_close }: &ComparisonViewProps) -> Html {
    let alignment = &comparison.alignment;
    let playback = use_reducer_eq(|| Playback {
        moment: comparison.opening_moment(),
        is_playing: false,
        last: comparison.last_moment(),
        difference: alignment.difference.as_ref().map(|difference| difference.moment),
    });
    let prefers_figure = use_state(|| true);
    let moment = alignment.moments[playback.moment];
    let first = use_memo(moment.steps[0], |step| comparison.snapshot(0, *step));
    let second = use_memo(moment.steps[1], |step| comparison.snapshot(1, *step));
    let snapshots = [&*first, &*second];
    let dispatcher = playback.dispatcher();
    let on_move = use_callback((), move |action: Move, ()| dispatcher.dispatch(action));

    let hold_ms = if playback.stride() > 1 {
        ROUTINE_MS
    } else {
        let current = snapshots.into_iter().filter(|snapshot| snapshot.frame.now == moment.at);
        current.map(hold_ms).max().unwrap_or(ROUTINE_MS)
    };
    let tick = on_move.clone();
    use_effect_with(*playback, move |playback| {
        let timeout = playback.is_playing.then(|| Timeout::new(hold_ms, move || tick.emit(Move::Tick)));
        move || drop(timeout)
    });

    let differing = Rc::new(alignment.differing_nodes(&first.frame, &second.frame));
    let has_figures = snapshots.iter().any(|snapshot| !snapshot.figures.is_empty());
    let is_at_difference = playback.difference == Some(playback.moment);
    html! {
        <div class={classes!("side-by-side", is_at_difference.then_some("is-at-difference"))}>
            <DifferenceNote comparison={comparison.clone()} />
            <div class="side-by-side-bar">
                { differing_line(&differing) }
                if has_figures {
                    { picture_choice(&prefers_figure) }
                }
            </div>
            <div class="side-by-side-runs">
                for (side, snapshot) in snapshots.into_iter().enumerate() {
                    <Side
                        comparison={comparison.clone()}
                        {side}
                        snapshot={snapshot.clone()}
                        at={moment.at}
                        differing={differing.clone()}
                        prefers_figure={*prefers_figure}
                        is_playing={playback.is_playing}
                        {on_close}
                    />
                }
            </div>
            <Controls
                moment={playback.moment}
                last={playback.last}
                difference={playback.difference}
                at={moment.at}
                is_playing={playback.is_playing}
                {on_move}
            />
        </div>
    }
}

/// Returns how long playback shows a run's latest step, in milliseconds.
fn hold_ms(snapshot: &Snapshot) -> u32 {
    match &snapshot.frame.last {
        Some(step) if !step.marks.is_empty() => MARKED_MS,
        Some(step) if !is_routine(step) => ORDINARY_MS,
        _ => ROUTINE_MS,
    }
}

/// Renders a line that lists the nodes whose state differs between the two runs. It doubles as the legend for the halos around those nodes.
fn differing_line(names: &[String]) -> Html {
    const NAMES_MAX: usize = 12;
    html! {
        <p class="side-by-side-nodes">
            if names.is_empty() {
                { "Settings aside, every node shows the same state in both runs." }
            } else {
                { "State differs at " }
                for name in names.iter().take(NAMES_MAX) {
                    <><mark>{ name }</mark>{ " " }</>
                }
                if names.len() > NAMES_MAX {
                    { format!("and {} more", names.len() - NAMES_MAX) }
                }
            }
        </p>
    }
}

fn picture_choice(prefers_figure: &UseStateHandle<bool>) -> Html {
    let button = |label: &'static str, is_figure: bool| {
        let setter = prefers_figure.setter();
        let is_pressed = **prefers_figure == is_figure;
        html! {
            <button type="button" class="quiet" aria-pressed={is_pressed.to_string()} onclick={move |_| setter.set(is_figure)}>
                { label }
            </button>
        }
    };
    html! {
        <div class="picture-choice" role="group" aria-label="Picture">
            { button("Protocol view", true) }
            { button("Topology", false) }
        </div>
    }
}
