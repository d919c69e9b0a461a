//! The editor of programs, with the *Test* button and what the current step has logged.

mod code_mirror;
mod debugger;
mod debugger_state;
mod editor;
mod files;
mod output;
mod reference;
mod splitter;
mod stage_tests;
mod stages;
mod state;

pub use debugger::DebuggerPicture;
pub use files::add_stored_sources;
pub(super) use files::on_save;
pub use state::ProgramProvider;

use crate::components::backup::BackupOffer;
use crate::components::draft::not_stored_warning;
use crate::components::inspector::SelectionDetails;
use crate::components::panel::ToolPanel;
use crate::components::tools::kept::Kept;
use crate::state::{
    LayoutAction, MainPicture, Phase, RunState, Selection, Tool, use_dispatcher, use_layout, use_run,
};
use crate::ui::hooks::use_change;
use crate::ui::{Button, Fold, Icon, IconButton, dom};
use editor::CodeEditor;
use files::FileButtons;
use output::{handler_of_step, status, step_log};
use playground_program::spec;
use reference::Reference;
use stage_tests::StageTests;
use stages::{stage_list, stage_result};
use state::{ProgramState, use_program};
use web_sys::Element;
use yew::prelude::*;

/// The editor's panel.
#[component]
pub fn ProgramTool() -> Html {
    html! { <Kept<ProgramState>><ProgramPanel /></Kept<ProgramState>> }
}

#[component]
fn ProgramPanel() -> Html {
    let (state, run, layout, dispatcher) = (use_program(), use_run(), use_layout(), use_dispatcher());
    // The run's lines mean nothing in a text that has changed since.
    let program = run.program().filter(|_| state.is_current);
    let mistake = state.mistake.clone().or_else(|| program?.error(&run.session.borrow()));
    let shows_run = state.stages.is_none() || layout.shows_lab_run;
    let handler = program.filter(|_| shows_run).and_then(|program| handler_of_step(program, &run));
    let has_status = state.mistake.is_some() || has_news(&state, &run, shows_run);
    let (stages, specs) = (state.stages.as_ref(), spec::split(&state.source).1);
    // In one column, the editor's own address would show only the room for the picture.
    let must_reveal = layout.is_column() && stages.is_none() && run.program().is_none();
    use_effect_with((), move |()| {
        if let Some(panel) = dom::by_id(Tool::Program.element_id()).filter(|_| must_reveal) {
            panel.scroll_into_view();
        }
    });
    let output = use_node_ref();
    // In one column, the verdict may be below the window's edge.
    let verdict_box = output.cast::<Element>().filter(|_| layout.is_column());
    use_change(stages.map_or(state.test.phase(), |tests| tests.task.phase()), move |phase| {
        if let Some(element) = verdict_box.filter(|_| *phase != Phase::Idle) {
            element.scroll_into_view_with_bool(false);
        }
    });
    html! {
        <ToolPanel id={Tool::Program.element_id()} class="program" label="Your program">
            <header class="heading">
                <h2>{ "Your program" }</h2>
                <Reference />
                <div class="button-row">
                    <FileButtons />
                    <Button label="Test" class="primary" description="Test under many seeds and faults (Ctrl+Enter)"
                        onclick={state.on_test.reform(|_| ())} />
                </div>
                if stages.is_none() {
                    <IconButton icon={Icon::Close} title="Close the editor" onclick={dispatcher.callback(LayoutAction::ToggleTool(Tool::Program))} />
                }
            </header>
            if !state.draft.is_stored {
                { not_stored_warning(on_save(state.draft.text.clone(), &dispatcher)) }
            }
            <CodeEditor mistake={mistake.clone()} marked_line={handler.map(|(_, line)| line)} {shows_run} />
            { stages.map(|tests| stage_list(tests, state.next_lab.clone())) }
            <div ref={output} class="program-output" role="group" aria-label="Output" tabindex="0">
                if has_status {
                    { status(&state, mistake, &run, &dispatcher) }
                }
                { stages.map(|tests| stage_result(tests, &run, &dispatcher)) }
                if state.draft.is_stored && stages.is_some_and(StageTests::has_just_passed) {
                    <BackupOffer />
                }
                if let Some(handler) = handler.filter(|_| layout.picture != Some(MainPicture::Debugger)) {
                    { step_log(handler, &run, &dispatcher) }
                }
                if stages.is_none() && !specs.is_empty() {
                    <Fold title="A lab’s specs apply to this run and to your edits"><pre translate="no" class="specs">{ specs.trim() }</pre></Fold>
                }
                if layout.selection != Selection::Nothing && shows_run {
                    <SelectionDetails />
                }
            </div>
        </ToolPanel>
    }
}

/// Returns whether the open run needs a line of its own. In a lab, a stage's result already tells of its failure.
fn has_news(state: &ProgramState, run: &RunState, shows_run: bool) -> bool {
    let is_replay = state
        .play
        .result()
        .is_some_and(|result| result.as_ref().as_ref().is_ok_and(|own| own.recipe == *run.recipe));
    state.stages.as_ref().is_none_or(|tests| {
        let is_untested = tests.result(*tests.selected).is_none();
        state.play.phase().error().is_some()
            || is_replay && (tests.is_outdated(*tests.selected) || is_untested && shows_run)
    })
}
