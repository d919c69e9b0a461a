//! The editor of programs, with the *Test* button and what the current step has logged.

mod editor;
mod files;
mod output;
mod state;

pub use files::add_stored_sources;
pub(super) use files::on_save;
pub(super) use state::ProgramProvider;

use crate::components::draft::not_stored_warning;
use crate::components::inspector::SelectionDetails;
use crate::components::panel::ToolPanel;
use crate::state::{LayoutAction, Phase, Selection, Tool, use_dispatcher, use_layout, use_run};
use crate::ui::hooks::use_change;
use crate::ui::{Button, Icon, IconButton};
use crate::worker::jobs::program::Mistake;
use editor::CodeEditor;
use files::FileButtons;
use output::{handler_of_step, status, step_log};
use state::use_program;
use web_sys::Element;
use yew::prelude::*;

/// The editor's panel.
#[component]
pub fn ProgramTool() -> Html {
    let (state, run, layout, dispatcher) = (use_program(), use_run(), use_layout(), use_dispatcher());
    // The run's lines mean nothing in a text that has changed since.
    let program = run.program().filter(|_| state.is_current);
    let mistake = state.mistake.clone().or_else(|| program?.error(&*run.session.borrow()).map(Mistake::from));
    let handler = program.and_then(|program| handler_of_step(program, &run));
    let output = use_node_ref();
    // In one column, the verdict may be below the window's edge.
    let verdict_box = output.cast::<Element>().filter(|_| layout.is_column());
    use_change(state.test.phase(), move |phase| {
        if let Some(element) = verdict_box.filter(|_| *phase != Phase::Idle) {
            element.scroll_into_view();
        }
    });
    html! {
        <ToolPanel id={Tool::Program.element_id()} class="program" label="Program">
            <header class="heading">
                <h2>{ "Program" }</h2>
                <div class="button-row">
                    <FileButtons />
                    <Button label="Test" class="primary" description="Test under many seeds and faults (Ctrl+Enter)"
                        onclick={state.on_test.reform(|_| ())} />
                </div>
                <IconButton icon={Icon::Close} title="Close the editor" onclick={dispatcher.callback(LayoutAction::ToggleTool(Tool::Program))} />
            </header>
            if !state.draft.is_stored {
                { not_stored_warning(on_save(state.draft.text.clone(), &dispatcher)) }
            }
            <CodeEditor mistake={mistake.clone()} marked_line={handler.map(|(_, line)| line)} />
            <div ref={output} class="program-output" role="group" aria-label="Output" tabindex="0">
                { status(&state, mistake, &run, &dispatcher) }
                { for handler.map(|handler| step_log(handler, &run, &dispatcher)) }
                if layout.selection != Selection::Nothing {
                    <SelectionDetails />
                }
            </div>
        </ToolPanel>
    }
}
