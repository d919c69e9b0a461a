//! Two runs side by side, in step, with their first difference marked. [`playground_course::side_by_side`] aligns them.

mod choice;
mod comparison;
mod controls;
mod difference;
mod side;
mod view;

pub use choice::CompareTab;

use crate::components::tools::kept::ToolState;
use crate::state::{RunAction, use_dispatcher};
use crate::ui::{Dialog, focus};
use comparison::{Loading, use_comparison};
use std::rc::Rc;
use view::ComparisonView;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The `(title, link)` of each of two runs to show side by side. The links have no `@step` suffix.
pub type RunPair = [(String, String); 2];

/// The callback that opens the dialog.
#[derive(Clone, PartialEq)]
pub(super) struct Opener(Callback<RunPair>);

/// Returns the callback that shows two runs side by side.
#[hook]
pub fn use_side_by_side() -> Callback<RunPair> {
    use_context::<Opener>().expect("a SideBySideProvider is above every tool").0
}

impl ToolState for Opener {
    fn provider(children: Html) -> Html {
        html! { <SideBySideProvider>{ children }</SideBySideProvider> }
    }
}

/// Provides [`use_side_by_side`], and renders the dialog while it is open.
#[component]
fn SideBySideProvider(props: &ChildrenProps) -> Html {
    let dispatcher = use_dispatcher();
    let pair = use_state(|| None::<Rc<RunPair>>);
    let opened_from = use_mut_ref(|| None);
    let open = {
        let (set_pair, opened_from) = (pair.setter(), opened_from.clone());
        use_callback((), move |pair: RunPair, ()| {
            opened_from.replace(focus::active_element());
            dispatcher.send_background(RunAction::Pause);
            set_pair.set(Some(Rc::new(pair)));
        })
    };
    // The browser restores the focus only for a dialog that stays in the document.
    use_effect_with(pair.is_some(), move |is_open| {
        if !is_open && let Some(element) = opened_from.take() {
            focus::focus(&element);
        }
    });
    let set_pair = pair.setter();
    let on_close = use_callback((), move |(), ()| set_pair.set(None));
    html! {
        <ContextProvider<Opener> context={Opener(open)}>
            { props.children.clone() }
            if let Some(pair) = (*pair).clone() {
                <Dialog title="Two runs side by side" on_close={on_close.clone()}>
                    <Content {pair} {on_close} />
                </Dialog>
            }
        </ContextProvider<Opener>>
    }
}

#[derive(Properties, PartialEq)]
struct ContentProps {
    pair: Rc<RunPair>,
    on_close: Callback<()>,
}

/// The progress while the runs are played, and then the runs, or why they cannot be shown.
#[component]
fn Content(ContentProps { pair, on_close }: &ContentProps) -> Html {
    match use_comparison(pair) {
        Loading::Playing(share) => html! {
            <div class="side-by-side-loading">
                <label for="side-by-side-progress">{ "Playing both runs…" }</label>
                <progress id="side-by-side-progress" value={share.to_string()} />
                <button type="button" class="button" onclick={on_close.reform(|_| ())}>{ "Cancel" }</button>
            </div>
        },
        Loading::Failed(reason) => html! {
            <p class="side-by-side-error" role="alert">{ format!("These runs can't be compared: {reason}.") }</p>
        },
        Loading::Ready(comparison) => html! { <ComparisonView {comparison} {on_close} /> },
    }
}
