//! Keeps a tool's state, such as a finished search, while its panel is closed.
//!
//! A tool's provider is mounted when the tool is first used, and stays. It stands beside the page, because putting it around the
//! page would mount the whole page anew. Its context is therefore passed up to [`ToolStates`], and from there down to [`Kept`].

use std::any::{Any, TypeId};
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// A tool's state, which a provider holds and hands down as a context.
pub(super) trait ToolState: Clone + PartialEq + 'static {
    /// Renders the provider of this state around `children`.
    fn provider(children: Html) -> Html;
}

/// The states of the tools that have been used, in the order of their first use.
#[derive(Clone, Default)]
struct States(Rc<Vec<State>>);

#[derive(Clone)]
struct State {
    id: TypeId,
    provider: Html,
    /// The provider's context; `None` until the provider has rendered.
    value: Option<Rc<dyn Any>>,
}

enum Action {
    /// Mounts the provider of the state with this type, unless it is mounted.
    Mount(TypeId, Html),
    /// Sets the value of the state with this type.
    Set(TypeId, Rc<dyn Any>),
}

impl Reducible for States {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let (Action::Mount(id, _) | Action::Set(id, _)) = action;
        let mut states = self.0.to_vec();
        match (action, states.iter_mut().find(|state| state.id == id)) {
            (Action::Mount(_, provider), None) => states.push(State { id, provider, value: None }),
            (Action::Set(_, value), Some(state)) => state.value = Some(value),
            _ => return self,
        }
        Rc::new(Self(Rc::new(states)))
    }
}

impl PartialEq for States {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Holds the providers of the tools that have been used.
#[component]
pub fn ToolStates(props: &ChildrenProps) -> Html {
    let states = use_reducer(States::default);
    let provider = |(index, state): (usize, &State)| html! { <key={index}>{ state.provider.clone() }</> };
    html! {
        <ContextProvider<UseReducerDispatcher<States>> context={states.dispatcher()}>
            <ContextProvider<States> context={(*states).clone()}>{ props.children.clone() }</ContextProvider<States>>
            { Html::from_iter(states.0.iter().enumerate().map(provider)) }
        </ContextProvider<UseReducerDispatcher<States>>>
    }
}

/// Provides the state `T` as a context, and mounts its provider on first use. Inside a provider of `T`, as in a lab, it adds nothing.
#[component]
pub(super) fn Kept<T: ToolState>(props: &ChildrenProps) -> Html {
    let is_provided = use_context::<T>().is_some();
    let actions = use_actions();
    // The actions are sent while rendering, and not by effects, so that no effect sees a missing or outdated tool.
    use_memo((), |()| {
        if !is_provided {
            actions.dispatch(Action::Mount(TypeId::of::<T>(), T::provider(html! { <PassUp<T> /> })));
        }
    });
    let kept = use_kept::<T>();
    html! {
        if is_provided {
            { props.children.clone() }
        } else if let Some(value) = kept {
            <ContextProvider<T> context={(*value).clone()}>{ props.children.clone() }</ContextProvider<T>>
        }
    }
}

/// Returns the state `T`, or `None` if its tool has not been used.
#[hook]
pub(super) fn use_kept<T: 'static>() -> Option<Rc<T>> {
    let states = use_context::<States>();
    states?.0.iter().find_map(|state| state.value.clone()?.downcast().ok())
}

/// Passes each value of the context `T` to [`ToolStates`].
#[component]
fn PassUp<T: ToolState>() -> Html {
    let value = use_context::<T>().expect("the provider has this context");
    use_actions().dispatch(Action::Set(TypeId::of::<T>(), Rc::new(value)));
    Html::default()
}

#[hook]
fn use_actions() -> UseReducerDispatcher<States> {
    use_context().expect("each tool is inside ToolStates")
}
