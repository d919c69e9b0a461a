//! Two clusters side by side, and the choice of the second. [`playground_course::pair`] derives the second side from the run.

mod choices;
mod side;

pub use choices::CompareChoices;

use crate::playback::Pair;
use crate::playback::lesson::Permissions;
use crate::state::{
    Dispatcher, MainPicture, NoticeAction, RunAction, RunState, Scene, Selection, use_layout, use_query,
    use_run, use_scene,
};
use crate::ui::focus::STAGE_ID;
use playground_engine::view::TopologyPlace;
use playground_service::pair::{divergence, outcomes};
use side::Side;
use yew::prelude::*;

const NO_DIFFERENCE: &str = "So far, no anomaly, outage or change of leader has happened on one side only. Play on, or cause a fault.";

/// Both sides of the open pair, each with its title, its picture and its outcome so far.
#[component]
pub fn PairStage() -> Html {
    let (run, scene, layout, query) = (use_run(), use_scene(), use_layout(), use_query());
    let outcomes = use_memo(run.clone(), |_| {
        let pair = run.pair.as_ref()?;
        Some(outcomes(
            [&run.session.borrow(), &pair.session.borrow()],
            &pair.follower.borrow(),
            run.frame.now,
        ))
    });
    let (Some(pair), Some([first, second])) = (&run.pair, (*outcomes).clone()) else {
        return Html::default();
    };
    let scene = Scene { topology_place: TopologyPlace::Narrow, ..scene };
    let other = Scene {
        frame: pair.frame.clone(),
        narrated_frame: pair.frame.clone(),
        meta: pair.session.borrow().meta(),
        session: pair.session.clone(),
        selection: Selection::Nothing,
        permissions: Permissions::Nothing,
        ..scene.clone()
    };
    let is_free = run.shown_lesson().is_none() && run.presentation.is_none();
    let has_room = !layout.is_narrow && !query.embed && run.presentation.is_none();
    let [wants_topology, wants_figure] = query.stage_parts();
    let has_figure =
        wants_figure && (!wants_topology || has_room && layout.picture != Some(MainPicture::Topology));
    let has_topology = wants_topology || !has_figure;
    html! {
        <div class="pair" id={STAGE_ID} tabindex="-1">
            if is_free {
                { buttons(&run, pair, query.embed, &scene.dispatcher) }
            }
            <div class="pair-sides">
                <Side {scene} figures={run.figures.clone()} outcome={first} is_first=true {has_topology} {has_figure} />
                <Side scene={other} figures={pair.figures.clone()} outcome={second} is_first=false {has_topology} {has_figure} />
            </div>
        </div>
    }
}

fn buttons(run: &RunState, pair: &Pair, is_embedded: bool, dispatcher: &Dispatcher) -> Html {
    let (first, pair, now, own_dispatcher) =
        (run.session.clone(), pair.clone(), run.frame.now, dispatcher.clone());
    let on_difference = move |_| {
        let step = first.borrow().present();
        let found = divergence(
            &mut first.borrow_mut(),
            &mut pair.session.borrow_mut(),
            &mut pair.follower.borrow_mut(),
            now,
        );
        first.borrow_mut().seek(step);
        own_dispatcher.send(RunAction::SeekTime(found.as_ref().map_or(now, |found| found.at)));
        own_dispatcher.send(NoticeAction::hint(found.map_or(NO_DIFFERENCE.into(), |found| found.text)));
    };
    html! {
        <div class="pair-buttons">
            <p class="fine">{ "Both sides get the same seed, load and actions." }</p>
            <button type="button" class="button" title="Go to the first anomaly, outage or change of leader that only one side has"
                onclick={on_difference}>{ "First difference" }</button>
            if !is_embedded {
                <button type="button" class="button" onclick={dispatcher.callback(RunAction::Compare(None))}>{ "Stop comparing" }</button>
            }
        </div>
    }
}
