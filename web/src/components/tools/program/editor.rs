//! The text editor, with the marks of the draft's mistake and of the current step.

use super::code_mirror::{Editor, create_editor};
use super::debugger::BreakpointBar;
use super::splitter::{Dimension, Splitter};
use super::state::{ProgramState, use_program};
use crate::components::draft::DraftAction;
use crate::state::{LayoutAction, RunState, use_dispatcher, use_layout, use_run};
use crate::ui::{Button, dom};
use gloo_timers::callback::Timeout;
use playground_program::ProgramError;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct CodeEditorProps {
    pub(super) mistake: Option<ProgramError>,
    /// The line of the handler that has just run.
    pub(super) marked_line: Option<u32>,
    /// Whether the run is on screen.
    pub(super) shows_run: bool,
}

/// The draft's text.
#[component]
pub(super) fn CodeEditor(CodeEditorProps { mistake, marked_line, shows_run }: &CodeEditorProps) -> Html {
    let (state, layout, dispatcher) = (use_program(), use_layout(), use_dispatcher());
    let run = use_run();
    // The handler that reveals a failure is rarely its cause. It is marked only if it threw, or if the user has gone there.
    let marks_step = mistake.is_some() || state.debugger.target.is_some() || !is_at_failure(&state, &run);
    let marked_line = marked_line.filter(|_| marks_step);
    let (ran, target) = if state.is_current && *shows_run {
        state.debugger.marked_lines(run.frame.step)
    } else {
        (vec![], None)
    };
    let run_lines = (if marks_step { ran } else { vec![] }, target);
    let has_breakpoints = state.debugger.has_breakpoints;
    let failure = use_state(|| None::<String>);
    let (editor, element) = state.editor.0.get().cloned().unzip();
    let (text, set_failure) = (state.draft.text.clone(), failure.setter());
    use_effect_with(editor.is_none() && failure.is_none(), move |must_load| {
        if *must_load {
            wasm_bindgen_futures::spawn_local(async move {
                let error = load(state).await.err();
                set_failure.set(error.map(|error| error.unchecked_into::<js_sys::Error>().message().into()));
            });
        }
    });
    use_editor(&editor, text, |editor, text| editor.set_text(text));
    use_editor(&editor, mistake.clone(), |editor, mistake| match mistake {
        Some(ProgramError { line: Some(line), text }) => editor.set_error(*line, text),
        _ => editor.set_error(0, ""),
    });
    use_editor(&editor, marked_line, |editor, line| editor.mark_line(line.unwrap_or(0)));
    use_editor(&editor, run_lines, |editor, (lines, target)| editor.mark_run(lines, target.unwrap_or(0)));
    use_effect_with(editor.zip(layout.wanted_line), move |wanted| {
        // Deferred, so that a panel that is opening does not take the focus back.
        let timer = wanted.clone().map(|(editor, line)| {
            Timeout::new(0, move || {
                editor.go_to_line(line);
                dispatcher.send_background(LayoutAction::LineShown);
            })
        });
        move || drop(timer)
    });
    html! {
        <div class="program-source">
            if let Some(element) = element {
                <div class="editor-frame">
                    { Html::VRef(element.into()) }
                    if has_breakpoints {
                        <BreakpointBar />
                    }
                    <Splitter dimension={Dimension::Width} />
                    <Splitter dimension={Dimension::Height} />
                </div>
            } else if let Some(reason) = (*failure).clone() {
                <p role="alert">{ reason }</p>
                <Button label="Try again" onclick={move |_| failure.set(None)} />
            } else {
                <p class="fine">{ "Loading the editor…" }</p>
            }
        </div>
    }
}

/// Returns whether the run fails at the current step. A lab's test knows that step before the trace has arrived.
fn is_at_failure(state: &ProgramState, run: &RunState) -> bool {
    let tested =
        state.stages.as_ref().and_then(|stages| stages.failure(&run.recipe)).map(|failure| failure.step);
    let evidence = state.debugger.trace.as_ref().and_then(|trace| trace.evidence.as_ref());
    [tested, evidence.map(|evidence| evidence.step)].contains(&Some(run.frame.step))
}

/// Calls `pass` with the editor and `value` once the editor has loaded, and again whenever `value` changes.
#[hook]
fn use_editor<T: PartialEq + 'static>(editor: &Option<Editor>, value: T, pass: fn(&Editor, &T)) {
    use_effect_with((editor.clone(), value), move |(editor, value)| {
        editor.iter().for_each(|editor| pass(editor, value))
    });
}

async fn load(state: ProgramState) -> Result<(), JsValue> {
    let ProgramState { draft, editor, debugger, on_change, on_test, .. } = state;
    let element = dom::document().create_element("div")?;
    element.set_id("program-editor");
    let on_change = Closure::<dyn Fn(String)>::new(move |text| on_change.emit(DraftAction::Edit(text)));
    let on_test = Closure::<dyn Fn()>::new(move || on_test.emit(()));
    let on_breakpoints = Closure::<dyn Fn(Vec<u32>)>::new(move |lines| debugger.set_breakpoints.set(lines));
    let created = create_editor(
        &element,
        &draft.text,
        on_change.into_js_value(),
        on_test.into_js_value(),
        on_breakpoints.into_js_value(),
    )
    .await?;
    _ = editor.0.set((created.unchecked_into(), element));
    Ok(())
}
