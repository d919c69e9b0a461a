//! Keeps the draft and the open run in step, and tests the draft.
//!
//! An edit replays the run. A run of another program, from a link or the browser's history, puts its source into the editor.
//! In a lab, such a run is instead replayed with the student's draft. A run's specs stay out of the editor, and apply to each edit.
//!
//! A link's source replaces no stored draft until it is edited.

use super::code_mirror::EditorSlot;
use super::debugger_state::{DebuggerState, use_debugger};
use super::files::{WITH_SPECS_KEY, draft_kind, title_of};
use super::stage_tests::{StageTests, use_stage_tests};
use crate::components::draft::{Draft, DraftAction, use_draft};
use crate::components::tools::kept::ToolState;
use crate::navigation::fragment::{EDITOR, with_step};
use crate::navigation::location;
use crate::playback::lesson::lab::{LabState, specs_of};
use crate::protocols::{PROGRAMS, is_user_program};
use crate::state::{
    LayoutAction, MainPicture, RunAction, RunState, TaskHandle, Tool, use_dispatcher, use_drafts, use_layout,
    use_run, use_task,
};
use crate::ui::hooks::{use_change, use_latest};
use crate::ui::storage::Storage;
use crate::worker::jobs::program::Edit;
use crate::worker::jobs::{PlayProgram, TestProgram};
use gloo_timers::callback::Timeout;
use playground_engine::recipe::Recipe;
use playground_program::ProgramError;
use playground_program::{ProgramSource, spec};
use playground_service::check::Request;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

/// How long typing must pause before the run is played again.
const DEBOUNCE_MS: u32 = 300;
/// The name under which [`EditBase::slug`] is stored, so that a draft with a mistake stays in the editor after a reload.
const BASE_DRAFT: &str = "program-origin";

/// What the editor keeps while it is closed.
#[derive(Clone, PartialEq)]
pub(super) struct ProgramState {
    pub(super) draft: Draft,
    /// The draft with the specs that apply to it.
    pub(super) source: Rc<String>,
    /// The tests of the lab, if the draft is a lab's.
    pub(super) stages: Option<StageTests>,
    /// The button that opens the next lab, shown once this lab is solved.
    pub(super) next_lab: Option<Html>,
    /// Whether the open run uses the editor's source.
    pub(super) is_current: bool,
    /// Why the draft cannot be played.
    pub(super) mistake: Option<ProgramError>,
    pub(super) play: TaskHandle<PlayProgram>,
    pub(super) test: TaskHandle<TestProgram>,
    pub(super) editor: EditorSlot,
    pub(super) debugger: DebuggerState,
    pub(super) on_change: Callback<DraftAction>,
    pub(super) on_test: Callback<()>,
}

/// Tracks which program and run the editor's draft is based on, to decide which run to replay after an edit.
#[derive(Default)]
struct EditBase {
    lab: Option<LabState>,
    /// The protocol slug of the most recently opened version of the draft.
    slug: String,
    /// Whether the draft was replaced as a whole, rather than edited, since `slug` was opened.
    /// If so, the open run is replayed only if the program's title is unchanged.
    is_replaced: bool,
    /// The last replay, and the run that it repeats. An action that one version leaves out thus comes back in the next.
    replay: Option<(Recipe, Option<Recipe>)>,
}

impl EditBase {
    /// Returns whether `draft` counts as a new version of the open run's program, so that the run should be replayed with it.
    fn continues(&self, run: &RunState, draft: &str) -> bool {
        let slug = run.entry.meta.slug;
        match &self.lab {
            Some(state) => state.covers(slug),
            None => PROGRAMS
                .source(slug)
                .is_some_and(|open| !self.is_replaced || title_of(open.text()) == title_of(draft)),
        }
    }

    /// Returns the draft with the specs of the open run, or else with those of the lab's first stage.
    fn source(&self, run: &RunState, draft: &str) -> String {
        let first = self.lab.as_ref().map_or("", |state| &state.lab.stages[0].specs);
        let specs = if self.continues(run, draft) { specs_of(run.entry.meta.slug) } else { first };
        if specs.is_empty() { draft.into() } else { spec::apply(draft, specs) }
    }

    /// Returns the run to repeat with the draft, and its step.
    fn run_to_repeat(&self, run: &RunState, draft: &str) -> Option<(Recipe, u64)> {
        if !self.continues(run, draft) {
            return None;
        }
        let (open, step) = (run.session.borrow().recipe(), run.frame.step);
        Some(match &self.replay {
            Some((replay, Some(original))) if *replay == open => {
                (original.clone(), if step == open.length { original.length } else { step })
            }
            _ => (open, step),
        })
    }

    /// Detaches the draft from a built-in program, so that the editor shows that program's own source next.
    fn forget_built_in(&mut self) {
        if !is_user_program(&self.slug) {
            self.slug.clear();
        }
    }

    /// Takes note of the open program, and returns whether it is a version of the draft.
    fn follow(&mut self, slug: &str) -> bool {
        let is_replay = self.replay.as_ref().is_some_and(|(replay, _)| replay.protocol == slug);
        let is_version = std::mem::replace(&mut self.slug, slug.into()) == slug || is_replay;
        if !is_version {
            (self.replay, self.is_replaced) = (None, false);
        }
        is_version || self.lab.is_some()
    }
}

/// Returns the protocol slug for the source `draft`. If it equals the source of the program `open`, returns `open`,
/// so that a built-in program keeps its name until it is edited.
fn slug_of(draft: &str, open: &str) -> String {
    let is_unchanged = PROGRAMS.source(open).is_some_and(|source| source.text() == draft.trim_end());
    if is_unchanged { open.into() } else { ProgramSource::slug_of(draft) }
}

/// Returns whether an edit removes several lines at once, or most of a text, as pasting another program over it does.
fn removes_much(old: &str, new: &str) -> bool {
    let kept = BTreeSet::from_iter(new.lines().map(str::trim));
    old.lines().filter(|line| !kept.contains(line.trim())).count() > 2 || new.len() < old.len() / 2
}

#[hook]
pub(super) fn use_program() -> ProgramState {
    use_context().expect("the component is inside a ProgramProvider")
}

/// Properties of [`ProgramProvider`].
#[derive(Properties, PartialEq)]
pub struct ProgramProviderProps {
    /// The lab whose draft is edited. It must not change.
    #[prop_or_default]
    pub lab: Option<LabState>,
    /// The button that opens the next lab, shown once this lab is solved.
    #[prop_or_default]
    pub next_lab: Option<Html>,
    /// The content.
    pub children: Html,
}

impl ToolState for ProgramState {
    fn provider(children: Html) -> Html {
        html! { <ProgramProvider>{ children }</ProgramProvider> }
    }
}

/// Provides the editor's state. A lab has a provider of its own.
#[component]
pub fn ProgramProvider(ProgramProviderProps { lab, next_lab, children }: &ProgramProviderProps) -> Html {
    let (run, drafts, dispatcher) = (use_run(), use_drafts(), use_dispatcher());
    let is_tool_open =
        use_layout().shows(Tool::Program) && run.shown_lab().is_none() && run.lesson_loading.is_none();
    let kind = use_memo((), |()| draft_kind(lab.as_ref()));
    let draft = use_draft(&kind);
    let (play, test) = (use_task::<PlayProgram>(), use_task::<TestProgram>());
    let base =
        use_mut_ref(|| EditBase { lab: lab.clone(), slug: drafts.get(BASE_DRAFT), ..EditBase::default() });
    let source = use_memo((draft.text.clone(), run.id), |(text, _)| base.borrow().source(&run, text));
    let slug = use_memo((source.clone(), run.entry.meta.slug), |(source, open)| slug_of(source, open));
    let open = PROGRAMS.source(run.entry.meta.slug);
    let is_current = *slug == run.entry.meta.slug;
    let mistake = play.result().filter(|_| !is_current).and_then(|result| (*result).clone().err());
    use_change(run.entry.meta.slug, move |slug| match open {
        // Under the editor's own address, the draft's run is still to come.
        None if is_tool_open && location::fragment() != EDITOR => {
            dispatcher.send_background(LayoutAction::ToggleTool(Tool::Program))
        }
        Some(open) if !specs_of(slug).is_empty() => _ = Storage::Session.set(WITH_SPECS_KEY, open.text()),
        _ => {}
    });
    let latest = use_latest((draft.clone(), base.clone()));
    let on_change = use_callback((), move |action: DraftAction, ()| {
        let (draft, base) = latest.borrow().clone();
        let action = match action {
            DraftAction::Edit(text) if removes_much(&draft.text, &text) => {
                DraftAction::Replace { text, is_built_in: false }
            }
            action => action,
        };
        base.borrow_mut().is_replaced |= matches!(action, DraftAction::Replace { .. } | DraftAction::Open(_));
        if base.borrow().lab.is_none() {
            drafts.set(BASE_DRAFT, &base.borrow().slug);
        }
        draft.dispatch(action);
    });
    let on_test = use_test(&test, &play, slug);
    let stages = use_stage_tests(lab.clone(), draft.text.clone());
    let on_test =
        use_memo((), |()| stages.as_ref().map_or(on_test, |stages| stages.on_test.reform(|()| None)));
    let editor = (*use_memo((), |()| EditorSlot::default())).clone();
    let is_open = is_tool_open || lab.is_some();
    let debugger = use_debugger(stages.clone(), is_open, is_current);
    let state = ProgramState {
        draft: (*draft).clone(),
        source,
        stages,
        next_lab: next_lab.clone(),
        is_current,
        mistake,
        play,
        test,
        editor,
        debugger,
        on_change,
        on_test: (*on_test).clone(),
    };
    use_replay(state.clone(), draft.dispatcher(), base, is_open);
    html! { <ContextProvider<ProgramState> context={state}>{ children.clone() }</ContextProvider<ProgramState>> }
}

/// While the editor is open, plays the draft shortly after each change.
#[hook]
fn use_replay(
    state: ProgramState,
    draft: UseReducerDispatcher<Draft>,
    base: Rc<RefCell<EditBase>>,
    is_open: bool,
) {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    let key = (is_open, run.id, state.draft.text.clone());
    let latest = use_latest((key.clone(), run.clone()));
    let own_base = base.clone();
    use_effect_with((is_open, run.id), move |_| own_base.borrow_mut().forget_built_in());
    use_effect_with(key.clone(), move |_| {
        let open = PROGRAMS.source(run.entry.meta.slug).filter(|_| is_open);
        let other = open.filter(|source| !base.borrow_mut().follow(source.slug()));
        let is_due = is_open && !state.is_current;
        if let Some(source) = other.filter(|_| is_due) {
            draft.dispatch(DraftAction::Show(spec::split(source.text()).0.into()));
        }
        let play = move || {
            let edit = Edit {
                source: state.source.to_string(),
                run: base.borrow().run_to_repeat(&latest.borrow().1, &state.draft.text),
            };
            let original = edit.run.clone().map(|(recipe, _)| recipe);
            let open = if original.is_some() || state.stages.is_some() {
                RunAction::OpenEdited
            } else {
                RunAction::OpenFragment
            };
            // The link of the played run may have no room for the source.
            PROGRAMS.add_user_source(&edit.source);
            state.play.take_worker_of(&state.test);
            state.play.refresh_then(edit, move |result| {
                let Some(Ok(played)) = result.as_deref().ok().filter(|_| latest.borrow().0 == key) else {
                    return;
                };
                base.borrow_mut().is_replaced = false;
                base.borrow_mut().replay = Some((played.recipe.clone(), original.clone()));
                dispatcher.send_background(open(with_step(&played.recipe.to_link(), played.step)));
            });
        };
        let timer = (is_due && other.is_none()).then(|| Timeout::new(DEBOUNCE_MS, play));
        move || drop(timer)
    });
}

/// Returns the callback of the *Test* button. A test waits until the draft, which has this slug, has been played.
#[hook]
fn use_test(
    test: &TaskHandle<TestProgram>,
    play: &TaskHandle<PlayProgram>,
    slug: Rc<String>,
) -> Callback<()> {
    let (run, dispatcher) = (use_run(), use_dispatcher());
    // A test sets this parameter itself, so opening its failure must not clear the test's result.
    let test_param = playground_program::Program::of(run.entry).and_then(|program| program.test_param());
    let params = run.recipe.params.iter().filter(|param| Some(*param) != test_param.as_ref()).cloned();
    let start = (*slug == run.entry.meta.slug).then(|| Recipe {
        params: params.collect(),
        node_numbers: run.recipe.node_numbers.clone(),
        names: run.recipe.names.clone(),
        regions: run.recipe.regions.clone(),
        ..Recipe::of(run.entry.meta)
    });
    let layout = use_layout();
    let is_open = use_latest(layout.shows(Tool::Program));
    let is_wanted = use_state_eq(|| false);
    let (outdated, set_wanted) = (test.clone(), is_wanted.setter());
    use_change(start.clone(), move |_| outdated.clear());
    use_change(slug, move |_| set_wanted.set(false));
    let (test, play, set_wanted) = (test.clone(), play.clone(), is_wanted.setter());
    use_effect_with(start.filter(|_| *is_wanted), move |start| {
        let Some(start) = start.clone() else { return };
        set_wanted.set(false);
        test.take_worker_of(&play);
        test.start_then(Request { start, runs: None, faults: None }, move |report| {
            if let Some(failure) = report.as_ref().ok().and_then(|report| report.failure.as_ref())
                && *is_open.borrow()
            {
                dispatcher.send_background(RunAction::OpenFragment(failure.recipe.to_link()));
                dispatcher.send_background(LayoutAction::ShowPicture(MainPicture::Debugger));
            }
        });
    });
    use_callback(is_wanted.setter(), |(), set_wanted| set_wanted.set(true))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typing_joining_and_indenting_lines_make_no_new_draft() {
        let edits = ["a\nb\nc\nd!", "a\nbc\nd", " a\n b\n c\n d", "a\nx\ny\nz", "a"];
        assert_eq!(edits.map(|new| removes_much("a\nb\nc\nd", new)), [false, false, false, true, true]);
    }
}
