//! The text editor. `static/programs/editor.js` has the other side.

use super::debugger::use_debugger;
use super::state::{ProgramState, use_program};
use crate::components::draft::DraftAction;
use crate::state::{LayoutAction, use_dispatcher, use_layout};
use crate::ui::{Button, dom};
use crate::worker::jobs::program::Mistake;
use gloo_timers::callback::Timeout;
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

// Lines count from 1, and 0 is none.
#[wasm_bindgen]
extern "C" {
    #[derive(Clone, PartialEq)]
    pub(super) type Editor;

    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = createEditor)]
    async fn create_editor(
        parent: &Element,
        text: &str,
        on_change: JsValue,
        on_test: JsValue,
    ) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, js_name = setText)]
    fn set_text(this: &Editor, text: &str);

    #[wasm_bindgen(method, js_name = setError)]
    fn set_error(this: &Editor, line: u32, message: &str);

    #[wasm_bindgen(method, js_name = markLine)]
    fn mark_line(this: &Editor, line: u32);

    #[wasm_bindgen(method, js_name = goToLine)]
    fn go_to_line(this: &Editor, line: u32);
}

/// Holds the editor and its element once they have loaded. They outlast the panel, and so do the cursor and the undo history.
#[derive(Clone, Default, PartialEq)]
pub(super) struct EditorSlot(Rc<OnceCell<(Editor, Element)>>);

#[derive(Properties, PartialEq)]
pub(super) struct CodeEditorProps {
    pub(super) mistake: Option<Mistake>,
    /// The line of the handler that has just run.
    pub(super) marked_line: Option<u32>,
    /// Whether the run is on screen.
    pub(super) shows_run: bool,
}

/// The draft's text.
#[component]
pub(super) fn CodeEditor(CodeEditorProps { mistake, marked_line, shows_run }: &CodeEditorProps) -> Html {
    let (state, layout, dispatcher) = (use_program(), use_layout(), use_dispatcher());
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
        Some(Mistake { line: Some(line), text }) => editor.set_error(*line, text),
        _ => editor.set_error(0, ""),
    });
    use_editor(&editor, *marked_line, |editor, line| editor.mark_line(line.unwrap_or(0)));
    use_debugger(editor.clone(), *shows_run);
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
                { Html::VRef(element.into()) }
            } else if let Some(reason) = (*failure).clone() {
                <p role="alert">{ reason }</p>
                <Button label="Try again" onclick={move |_| failure.set(None)} />
            } else {
                <p class="fine">{ "Loading the editor…" }</p>
            }
        </div>
    }
}

/// Passes a value to the editor once that has loaded, and again whenever it changes.
#[hook]
fn use_editor<T: PartialEq + 'static>(editor: &Option<Editor>, value: T, pass: fn(&Editor, &T)) {
    use_effect_with((editor.clone(), value), move |(editor, value)| {
        editor.iter().for_each(|editor| pass(editor, value))
    });
}

async fn load(ProgramState { draft, editor, on_change, on_test, .. }: ProgramState) -> Result<(), JsValue> {
    let element = dom::document().create_element("div")?;
    element.set_id("program-editor");
    let on_change = Closure::<dyn Fn(String)>::new(move |text| on_change.emit(DraftAction::Edit(text)));
    let on_test = Closure::<dyn Fn()>::new(move || on_test.emit(()));
    let created =
        create_editor(&element, &draft.text, on_change.into_js_value(), on_test.into_js_value()).await?;
    _ = editor.0.set((created.unchecked_into(), element));
    Ok(())
}
