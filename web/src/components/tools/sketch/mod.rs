//! The sketch: a space-time diagram that the user draws, and that can be played as a run.
//!
//! Each event shows its logical clock. In an exercise the diagram is generated, and the user fills in the clocks.

mod diagram;
mod draft;
mod model;

use crate::components::panel::ToolPanel;
use crate::navigation::fragment;
use crate::protocols;
use crate::state::{LayoutAction, RunAction, Tool, use_dispatcher, use_drafts};
use crate::ui::Checkbox;
use diagram::Diagram;
use model::SketchAction;
use playground_analysis::drawing::SLUG;
use yew::prelude::*;

/// The panel with the sketch and its buttons.
#[component]
pub fn SketchTool() -> Html {
    let (dispatcher, drafts) = (use_dispatcher(), use_drafts());
    let sketch = use_reducer(|| draft::load(&drafts));
    use_effect_with(((*sketch).clone(), drafts.clone()), |(sketch, drafts)| draft::save(drafts, sketch));

    let on_action = {
        let sketch = sketch.dispatcher();
        Callback::from(move |action| sketch.dispatch(action))
    };
    let on_check = {
        let drafts = drafts.clone();
        on_action.reform(move |_| SketchAction::Check(draft::answers(&drafts)))
    };
    let on_exercise = on_action.reform(move |_| {
        draft::clear_answers(&drafts);
        SketchAction::NewExercise
    });
    let on_play = {
        let (drawing, dispatcher, on_action) =
            (sketch.drawing.clone(), dispatcher.clone(), on_action.clone());
        move |_| match protocols::find(SLUG)
            .map_err(|error| protocols::describe(&error))
            .and_then(|clocks| drawing.play(clocks))
        {
            Ok(recipe) => {
                dispatcher.send(LayoutAction::ToggleTool(Tool::Sketch));
                dispatcher
                    .send(RunAction::OpenFragment(fragment::with_step(&recipe.to_link(), recipe.length)));
            }
            Err(reason) => on_action.emit(SketchAction::ShowHint(format!("This can’t be played: {reason}."))),
        }
    };
    html! {
        <ToolPanel id={Tool::Sketch.element_id()} class="sketch" label="A run of your own">
            <div class="button-row">
                if sketch.is_exercise {
                    <button type="button" class="button" onclick={on_check}>{ "Check" }</button>
                }
                <button type="button" class="button" onclick={on_play}>{ "Play it" }</button>
                <button type="button" class="button" onclick={on_exercise}>{ "Give me an exercise" }</button>
                <button type="button" class="button" onclick={on_action.reform(|_| SketchAction::Clear)}>
                    { "Clear" }
                </button>
                <Checkbox
                    label="Vector clocks"
                    checked={!sketch.is_lamport}
                    on_change={on_action.reform(SketchAction::UseVectorClocks)}
                />
                <button type="button" class="button" onclick={dispatcher.callback(LayoutAction::ToggleTool(Tool::Sketch))}>
                    { "Close" }
                </button>
            </div>
            <p role="status">{ sketch.status() }</p>
            <Diagram sketch={(*sketch).clone()} {on_action} />
        </ToolPanel>
    }
}
