//! Renders components in the test page, with the real state around them.

use js_sys::Promise;
use playground_web::components::tools::ToolStates;
use playground_web::navigation::location;
use playground_web::state::{
    Action, Dispatcher, RunAction, RunState, StateProvider, use_dispatcher, use_run,
};
use playground_web::ui::dom;
use std::cell::RefCell;
use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Waker};
use std::time::Duration;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event, EventInit, HtmlElement, KeyboardEvent, KeyboardEventInit};
use yew::platform::time::sleep;
use yew::prelude::*;

/// How often a wait looks before the test fails, and the time between two looks.
const POLLS_MAX: u32 = 3_000;
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Rendered content. Dropping it unmounts the content.
pub(crate) struct Mounted {
    root: Element,
    app: Option<AppHandle<Root>>,
    probe: Probed,
}

/// The dispatcher and the run of the latest render.
type Probed = Rc<RefCell<Option<(Dispatcher, Rc<RunState>)>>>;

/// Renders `content` as a page that was opened at `address`, such as `?embed=1#raft@40`, with empty storage.
///
/// No style sheet is loaded, and every worker fails to load.
pub(crate) async fn mount(address: &str, content: Html) -> Mounted {
    playground_site::install_for_page();
    // A failed test leaves its content behind, and the one before this may still be unmounting.
    sleep(Duration::ZERO).await;
    if let Some(left_over) = dom::by_id("mounted") {
        left_over.remove();
    }
    for storage in [dom::window().local_storage(), dom::window().session_storage()] {
        storage.unwrap().unwrap().clear().unwrap();
    }
    install_failing_loader();
    set_address(address).await;
    let root = dom::document().create_element("div").unwrap();
    root.set_id("mounted");
    dom::document().body().unwrap().append_child(&root).unwrap();
    let probe = Probed::default();
    let on_render = {
        let probe = probe.clone();
        Callback::from(move |state| drop(probe.replace(Some(state))))
    };
    let app =
        yew::Renderer::<Root>::with_root_and_props(root.clone(), RootProps { content, on_render }).render();
    let mounted = Mounted { root, app: Some(app), probe };
    mounted.wait_until("the first render", || mounted.probe.borrow().is_some()).await;
    mounted
}

impl Mounted {
    /// Returns the run as of the latest render.
    pub(crate) fn run(&self) -> Rc<RunState> {
        self.probe.borrow().as_ref().unwrap().1.clone()
    }

    /// Sends an action as a user would, and waits for the render.
    pub(crate) async fn send(&self, action: impl Into<Action>) {
        // A render takes only microtasks. Without a task in between, a loop of actions would keep the browser from answering
        // its driver.
        sleep(Duration::ZERO).await;
        let dispatcher = self.probe.borrow().as_ref().unwrap().0.clone();
        dispatcher.send(action);
        render().await;
    }

    /// Takes one step, and waits until its animation has ended.
    pub(crate) async fn step(&self) {
        let next = self.run().frame.step + 1;
        self.send(RunAction::Step).await;
        self.wait_until("the next step", || self.run().frame.step >= next).await;
    }

    /// Returns the first element that matches.
    pub(crate) fn find(&self, selector: &str) -> HtmlElement {
        let found = self.root.query_selector(selector).unwrap();
        found.unwrap_or_else(|| panic!("no {selector} in {}", self.root.inner_html())).unchecked_into()
    }

    /// Returns the text of the first element that matches.
    pub(crate) fn text(&self, selector: &str) -> String {
        self.find(selector).text_content().unwrap_or_default()
    }

    /// Returns the `value` of the first form control that matches `selector`.
    pub(crate) fn value(&self, selector: &str) -> String {
        js_sys::Reflect::get(&self.find(selector), &"value".into()).unwrap().as_string().unwrap()
    }

    /// Returns the texts of all elements that match.
    pub(crate) fn texts(&self, selector: &str) -> Vec<String> {
        let nodes = self.root.query_selector_all(selector).unwrap();
        (0..nodes.length()).filter_map(|index| nodes.item(index)?.text_content()).collect()
    }

    /// Returns the number of elements that match.
    pub(crate) fn count(&self, selector: &str) -> usize {
        self.texts(selector).len()
    }

    /// Returns an attribute of the first element that matches.
    pub(crate) fn attribute(&self, selector: &str, name: &str) -> Option<String> {
        self.find(selector).get_attribute(name)
    }

    /// Clicks the first element that matches, and waits for the render.
    pub(crate) async fn click(&self, selector: &str) {
        self.find(selector).click();
        render().await;
    }

    /// Clicks the button with this text, and waits for the render.
    pub(crate) async fn click_button(&self, text: &str) {
        let texts = self.texts("button");
        let index = texts
            .iter()
            .position(|other| other == text)
            .unwrap_or_else(|| panic!("no “{text}” in {texts:?}"));
        let button = self.root.query_selector_all("button").unwrap().item(index as u32).unwrap();
        button.unchecked_into::<HtmlElement>().click();
        render().await;
    }

    /// Sets the value of a field or list, fires `input` and `change`, and waits for the render.
    pub(crate) async fn enter(&self, selector: &str, value: &str) {
        let field = self.find(selector);
        js_sys::Reflect::set(&field, &"value".into(), &value.into()).unwrap();
        let options = EventInit::new();
        options.set_bubbles(true);
        for name in ["input", "change"] {
            field.dispatch_event(&Event::new_with_event_init_dict(name, &options).unwrap()).unwrap();
        }
        render().await;
    }

    /// Presses a key, such as `Enter` or `Shift+Enter`, on the first element that matches, and waits for the render.
    pub(crate) async fn press(&self, selector: &str, key: &str) {
        let options = KeyboardEventInit::new();
        options.set_key(key.trim_start_matches("Shift+"));
        options.set_shift_key(key.starts_with("Shift+"));
        options.set_bubbles(true);
        let event = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &options).unwrap();
        self.find(selector).dispatch_event(&event).unwrap();
        render().await;
    }

    /// Waits until an element matches.
    pub(crate) async fn wait_for(&self, selector: &str) {
        self.wait_until(selector, || self.count(selector) > 0).await;
    }

    /// Waits until a condition holds.
    pub(crate) async fn wait_until(&self, what: &str, condition: impl Fn() -> bool) {
        for _ in 0..POLLS_MAX {
            render().await;
            if condition() {
                return;
            }
            sleep(POLL_INTERVAL).await;
        }
        panic!("waited in vain for {what} in {}", self.root.inner_html());
    }
}

impl Drop for Mounted {
    fn drop(&mut self) {
        self.probe.take();
        if let Some(app) = self.app.take() {
            app.destroy();
        }
    }
}

/// Renders what is pending. Futures that were spawned run meanwhile, but no timer and no animation frame.
async fn render() {
    // The first poll does all the work. To be ready, `flush` needs an idle scheduler too, and a slow machine never has one while a run
    // plays: each animation frame arrives before the scheduler has finished with the last.
    let flush = || _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
    flush();
    JsFuture::from(Promise::resolve(&JsValue::NULL)).await.unwrap();
    flush();
}

/// Stands in for `static/loader.js`. The test page has no module to start again, so both ways to start a worker fail.
fn install_failing_loader() {
    let source = "globalThis.playgroundLoader = {
        download: address => fetch(address),
        startWorker() { throw new Error('no worker'); },
        async serveInPage() { throw new Error('no worker'); },
    }";
    js_sys::eval(source).unwrap();
}

/// Writes the address bar. Chromium ignores more than 200 writes in ten seconds, so this waits until one has taken effect.
async fn set_address(address: &str) {
    let url = web_sys::Url::new(&(location::base_url() + address)).unwrap().href();
    let history = dom::window().history().unwrap();
    for _ in 0..POLLS_MAX {
        history.replace_state_with_url(&JsValue::NULL, "", Some(&url)).unwrap();
        if dom::window().location().href().unwrap() == url && history.state().unwrap().is_null() {
            return;
        }
        sleep(POLL_INTERVAL).await;
    }
    panic!("the browser refuses the address {url}");
}

#[derive(Properties, PartialEq)]
struct RootProps {
    content: Html,
    on_render: Callback<(Dispatcher, Rc<RunState>)>,
}

#[component]
fn Root(props: &RootProps) -> Html {
    html! {
        <StateProvider>
            <ToolStates>
                <Probe content={props.content.clone()} on_render={&props.on_render} />
            </ToolStates>
        </StateProvider>
    }
}

#[component]
fn Probe(props: &RootProps) -> Html {
    props.on_render.emit((use_dispatcher(), use_run()));
    props.content.clone()
}
