//! The button that saves a run or a lesson as one HTML file. `static/standalone/save.js` assembles the file.

use crate::navigation::location;
use crate::state::{use_run, use_task};
use crate::worker::jobs::MakeHandout;
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Properties of [`SaveAsHtml`].
#[derive(Properties, PartialEq)]
pub struct SaveAsHtmlProps {
    /// The title and the Markdown of the lesson to save, in place of the open run.
    #[prop_or_default]
    pub lesson: Option<(AttrValue, AttrValue)>,
    /// Whether to save the students' copy of that lesson.
    #[prop_or_default]
    pub removes_solutions: bool,
}

/// The button that saves the open run or a lesson as one HTML file, with its progress and outcome.
#[component]
pub fn SaveAsHtml(props: &SaveAsHtmlProps) -> Html {
    let (run, handout) = (use_run(), use_task::<MakeHandout>());
    let status = use_state(|| Status::Idle);
    let is_saving = matches!(*status, Status::Saving { .. });
    let can_retry = matches!(*status, Status::Failed { .. }) && location::site_of_saved_file().is_none();
    let onclick = {
        let (lesson, removes_solutions, set_status) =
            (props.lesson.clone(), props.removes_solutions, status.setter());
        move |_| {
            if is_saving {
                return;
            }
            let content = match &lesson {
                Some((title, text)) => Content::Lesson { title: title.to_string(), lesson: text.to_string() },
                None => Content::Run { title: run.title(), fragment: run.screen_fragment() },
            };
            set_status.set(Status::Saving { share: 0.0 });
            let set_status = set_status.clone();
            match content {
                Content::Lesson { title, lesson } if removes_solutions => {
                    handout.start_then(lesson, move |copy| match copy {
                        Ok(copy) => {
                            let content = Content::Lesson { title: title.clone(), lesson: copy.to_string() };
                            spawn_local(save(content, set_status.clone()));
                        }
                        Err(why) => set_status.set(Status::Failed {
                            reason: format!("Its solutions could not be removed: {why}."),
                        }),
                    })
                }
                content => spawn_local(save(content, set_status)),
            }
        }
    };
    let message = match &*status {
        Status::Idle if props.lesson.is_none() => "Opens this run in a browser, without a network.".into(),
        Status::Idle if props.removes_solutions => "Saves the students’ copy.".into(),
        Status::Idle | Status::Failed { .. } => String::new(),
        Status::Saving { .. } => "Packing the simulator…".into(),
        Status::Saved(SavedFile { name, bytes }) => format!("Downloading {name} ({:.1} MB).", bytes / 1e6),
    };
    html! {
        <div class="save-as-html">
            // A disabled button would lose the focus.
            <button type="button" class="button" aria-disabled={is_saving.then_some("true")} {onclick}>
                { if can_retry { "Try again" } else { "Save as one HTML file" } }
            </button>
            <span class="fine" role="status">{ message }</span>
            if let Status::Saving { share } = *status {
                <progress aria-label="Saving" value={share.to_string()} />
            }
            if let Status::Failed { reason } = &*status {
                <p class="lost" role="alert">{ format!("No file was saved. {reason}") }</p>
            }
        </div>
    }
}

/// What the file opens: `Content` in `save.js`.
#[derive(Serialize)]
#[serde(untagged)]
enum Content {
    Run { title: String, fragment: String },
    Lesson { title: String, lesson: String },
}

#[derive(Deserialize)]
struct SavedFile {
    name: String,
    bytes: f64,
}

enum Status {
    Idle,
    Saving {
        /// How much of the work is done, from 0 to 1.
        share: f64,
    },
    Saved(SavedFile),
    Failed {
        /// Whole sentences.
        reason: String,
    },
}

// Defined in `static/loader/on-demand.js`.
#[wasm_bindgen]
extern "C" {
    /// Downloads the file, and returns a [`SavedFile`]. The message of its error is for the user.
    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = saveAsHtml)]
    async fn save_as_html(content: JsValue, on_progress: &JsValue) -> Result<JsValue, JsValue>;
}

/// Saves the file, and reports the progress and the outcome.
async fn save(content: Content, set_status: UseStateSetter<Status>) {
    let on_progress = Closure::<dyn Fn(f64)>::new({
        let set_status = set_status.clone();
        move |share| set_status.set(Status::Saving { share })
    });
    let content = serde_wasm_bindgen::to_value(&content).expect("strings can be converted");
    let saved = save_as_html(content, on_progress.as_ref()).await;
    set_status.set(match saved.and_then(|file| Ok(serde_wasm_bindgen::from_value(file)?)) {
        Ok(file) => Status::Saved(file),
        Err(error) => {
            let message = error.dyn_ref::<js_sys::Error>().map(js_sys::Error::message);
            Status::Failed { reason: message.map(String::from).unwrap_or_default() }
        }
    });
}
