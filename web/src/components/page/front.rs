//! The live cluster of the front page. It takes the place of its own recording, whose markup is in `core/scene/tests/pictures/front.rs`.

use super::dialogs::Dialogs;
use super::notices::NoticeList;
use crate::components::course::welcome_back;
use crate::components::stage::ScaledStage;
use crate::navigation::front::{recording, show_text};
use crate::state::{RunAction, use_layout, use_run, use_scene};
use crate::ui::hooks::use_media_listener;
use crate::ui::{dom, focus, paint};
use playground_course::live::{awaited_role, front, is_broken};
use playground_engine::protocol::{MainAction, MainEffect};
use playground_scene::stage::front::{NARROW_TOPOLOGY, WIDE_TOPOLOGY, logs};
use playground_scene::topology::describe;
use yew::prelude::*;

/// The windows that show only the topology. `static/loader/front.js` and `static/styles/front.css` have the same limit.
const NARROW: &str = "(max-width: 679px)";

/// The cluster, one sentence and the buttons.
#[component]
pub(super) fn FrontPage() -> Html {
    let (run, scene, layout) = (use_run(), use_scene(), use_layout());
    let is_narrow = use_state_eq(|| dom::matches_media(NARROW));
    let set_narrow = is_narrow.setter();
    use_media_listener(NARROW, Callback::from(move |is_narrow| set_narrow.set(is_narrow)));
    let actions = use_memo((), |()| front::actions(run.entry));
    let (waiting, press) = use_presses(&actions);
    use_effect_with((), |()| {
        show_text(true);
        || show_text(false)
    });
    // Reading the progress at each step of the run would be slow.
    let welcome = use_memo((), |()| welcome_back(layout.follows_challenges, &scene.dispatcher));
    let Some(live) = &run.live else { return Html::default() };
    let button = |(index, action): (usize, &MainAction)| {
        let is_absent = *action == MainAction::REPAIR && !is_broken(&run.frame);
        let class = classes!("button", (index == 0).then_some("primary"), is_absent.then_some("is-absent"));
        let action = *action;
        html! { <button type="button" {class} onclick={press.reform(move |_| action)}>{ action.label }</button> }
    };
    let sentence = waiting.unwrap_or_else(|| front::sentence(&live.narration, &run.frame));
    html! {
        <main class="front-run">
            <h2>{ "Raft" }</h2>
            <div class="front-picture" role="img" aria-label={describe(scene.meta, &scene.frame)}>
                <div class="front-topology" inert=true>
                    <ScaledStage scene={scene.clone()} size={if *is_narrow { NARROW_TOPOLOGY } else { WIDE_TOPOLOGY }} />
                </div>
                if let Some(figure) = run.figures.first().filter(|_| !*is_narrow) {
                    <div class="front-logs">{ paint::picture(&logs(figure, scene.meta, &scene.frame)) }</div>
                }
            </div>
            <div class="front-sentence"><NoticeList /><p>{ sentence }</p></div>
            <div class="front-buttons">
                { for actions.iter().enumerate().map(button) }
                <button type="button" class="quiet" onclick={scene.dispatcher.callback(RunAction::TogglePlay)}>
                    { if run.playing { "Pause" } else { "Play" } }
                </button>
            </div>
            { (*welcome).clone() }
            <Dialogs />
        </main>
    }
}

/// Carries out the presses in order, beginning with those during the recording. A crash waits until its role is filled.
///
/// Returns the sentence of a press that waits, and the callback for a press.
#[hook]
fn use_presses(actions: &[MainAction]) -> (Option<String>, Callback<MainAction>) {
    let (run, dispatcher, render) = (use_run(), use_scene().dispatcher, use_force_update());
    let pressed = use_mut_ref(|| {
        Vec::from_iter(
            recording().presses().into_iter().filter_map(|index| actions.get(index as usize).copied()),
        )
    });
    let next = pressed.borrow().first().copied();
    let role =
        next.filter(|action| action.effect == MainEffect::Crash).and(awaited_role(run.entry, &run.frame));
    let queue = pressed.clone();
    use_effect(move || {
        if let Some(action) = next.filter(|action| role.is_none() && queue.borrow().first() == Some(action)) {
            queue.borrow_mut().remove(0);
            if action == MainAction::REPAIR {
                // That button is about to disappear.
                focus_first_button();
            }
            dispatcher.send(RunAction::Take(action));
        }
    });
    let sentence =
        next.zip(role).map(|(action, role)| format!("“{}” waits until there is a {role}.", action.label));
    let press = Callback::from(move |action| {
        // Impatient presses must not crash one leader after another.
        if !pressed.borrow().contains(&action) {
            pressed.borrow_mut().push(action);
        }
        render.force_update();
    });
    (sentence, press)
}

fn focus_first_button() {
    if let Ok(Some(button)) = dom::document().query_selector(".front-buttons button") {
        focus::focus_in_place(&button);
    }
}
