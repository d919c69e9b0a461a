//! The page's side of the worker: starts it, sends requests, and reports its replies.
//!
//! A second instance of the module runs in a Web Worker. Where none can start, as in a frame without an origin, it runs in the page's thread.
//! Either way the two sides talk through a message channel. gloo-worker and yew-agent do not fit: they have no such fallback,
//! and do not report a worker that fails to load.

use super::messages::{Reply, Request, pack, unpack};
use crate::protocols::{self, PROGRAMS};
use futures::future::join;
use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{ErrorEvent, Event, MessageChannel, MessageEvent, MessagePort, Worker};
use yew::Callback;

/// The clause that reports a failed download. An update of the site removes the files of the previous build, and trying again cannot help then.
pub(super) const NOT_LOADED: &str =
    "the simulator could not be loaded. If the site was updated, reload the page";

/// A running worker. Dropping the client cancels all of its work at once.
pub(super) struct WorkerClient(Rc<RefCell<State>>);

impl WorkerClient {
    /// Starts a worker. `on_event` gets its replies, or a clause that says why it could not be loaded or has stopped. After a
    /// failure to load, a new client requests the worker's files again.
    pub(super) fn start(on_event: Callback<Result<Reply, String>>) -> Self {
        let state = State {
            connection: None,
            is_loaded: false,
            is_defining: false,
            sent_slugs: vec![],
            queue: VecDeque::new(),
            on_event,
        };
        let state = Rc::new(RefCell::new(state));
        if start_in_thread(&state).is_err() {
            start_in_page(&state);
        }
        Self(state)
    }

    /// Sends a request, or queues it while the worker loads.
    pub(super) fn send(&self, request: &Request) {
        self.0.borrow_mut().send(request.clone());
    }

    /// Returns whether the worker's module has loaded, and is not waiting for the interpreter.
    pub(super) fn is_ready(&self) -> bool {
        let state = self.0.borrow();
        state.is_loaded && !state.is_defining
    }

    /// Returns whether the worker has a thread of its own. One that fails to load moves into the page's thread later.
    pub(super) fn has_thread(&self) -> bool {
        self.0.borrow().connection.as_ref().is_some_and(|connection| connection.thread.is_some())
    }
}

impl Drop for WorkerClient {
    fn drop(&mut self) {
        // The listeners hold the state, so only this frees it.
        self.0.borrow_mut().connection = None;
    }
}

/// Sends bytes through a port.
pub(super) fn post_bytes(port: &MessagePort, bytes: &[u8]) {
    port.post_message(&Uint8Array::from(bytes)).expect("a byte array can be cloned");
}

/// Returns the bytes of a port's message, or none if it holds something else.
pub(super) fn message_bytes(event: &Event) -> Vec<u8> {
    let data = event.dyn_ref::<MessageEvent>().map(MessageEvent::data);
    data.and_then(|data| data.dyn_into::<Uint8Array>().ok()).map_or_else(Vec::new, |bytes| bytes.to_vec())
}

// Defined in `static/loader/workers.js`. These functions throw in a document without that script, such as a component test.
#[wasm_bindgen]
extern "C" {
    /// Starts a Web Worker of this build, which waits for a message with a port to serve.
    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = startWorker)]
    fn start_worker() -> Result<Worker, JsValue>;

    /// Starts a second instance of the module in the page's own thread, where it serves requests on `port`. Fails if it does not load, or later panics.
    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = serveInPage)]
    async fn serve_in_page(port: MessagePort) -> Result<JsValue, JsValue>;
}

struct State {
    /// `None` once the client is dropped.
    connection: Option<Connection>,
    /// Whether the worker's module has loaded.
    is_loaded: bool,
    /// Whether the worker has yet to answer a [`Request::Define`].
    is_defining: bool,
    /// The slugs of the programs whose sources the worker has been given.
    sent_slugs: Vec<String>,
    /// Requests that are not sent yet. They wait here, because a Web Worker that fails to load would lose them.
    queue: VecDeque<Request>,
    on_event: Callback<Result<Reply, String>>,
}

impl State {
    fn send(&mut self, request: Request) {
        // A run text names its program only by its slug.
        let unsent = PROGRAMS
            .sources()
            .into_iter()
            .filter(|own| self.sent_slugs.iter().all(|slug| slug != own.slug()));
        let sources = Vec::from_iter(unsent.map(|own| (own.slug().to_owned(), own.text().to_owned())));
        self.sent_slugs.extend(sources.iter().map(|(slug, _)| slug.clone()));
        self.queue.extend((!sources.is_empty()).then_some(Request::Define(sources)));
        self.queue.push_back(request);
        self.flush();
    }

    /// Sends the queued requests if the worker is ready.
    fn flush(&mut self) {
        let Some(connection) = self.connection.as_ref().filter(|_| self.is_loaded) else { return };
        while !self.is_defining
            && let Some(request) = self.queue.pop_front()
        {
            self.is_defining = matches!(request, Request::Define(_));
            post_bytes(&connection.port, &pack(&request));
        }
    }
}

/// The page's end of a channel. Dropping it stops the other end.
struct Connection {
    port: MessagePort,
    /// The Web Worker at the other end, or `None` if the module runs in the page's thread.
    thread: Option<Worker>,
    listeners: Vec<EventListener>,
}

impl Connection {
    /// Opens a channel, and returns it with the port for the worker.
    fn open(state: &Rc<RefCell<State>>) -> (Self, MessagePort) {
        let channel = MessageChannel::new().expect("every browser with WebAssembly has message channels");
        let (port, state) = (channel.port1(), Rc::clone(state));
        let listener = EventListener::new(&port, "message", move |event| on_message(&state, event));
        port.start();
        (Self { port, thread: None, listeners: vec![listener] }, channel.port2())
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        match &self.thread {
            Some(thread) => thread.terminate(),
            // An empty message tells the server to stop.
            None => post_bytes(&self.port, &[]),
        }
        self.port.close();
    }
}

fn start_in_thread(state: &Rc<RefCell<State>>) -> Result<(), JsValue> {
    let thread = start_worker()?;
    let (mut connection, worker_port) = Connection::open(state);
    let shared = Rc::clone(state);
    connection.listeners.push(EventListener::new(&thread, "error", move |event| on_error(&shared, event)));
    connection.thread.insert(thread).post_message_with_transfer(&worker_port, &Array::of1(&worker_port))?;
    state.borrow_mut().connection = Some(connection);
    Ok(())
}

fn start_in_page(state: &Rc<RefCell<State>>) {
    let (connection, worker_port) = Connection::open(state);
    state.borrow_mut().connection = Some(connection);
    let state = Rc::clone(state);
    spawn_local(async move {
        let Err(error) = serve_in_page(worker_port).await else { return };
        let is_loaded = state.borrow().is_loaded;
        let panic = is_loaded.then(|| error.unchecked_into::<js_sys::Error>().message().into());
        emit(&state, Err(panic.unwrap_or_else(|| NOT_LOADED.into())));
    });
}

fn on_message(state: &Rc<RefCell<State>>, event: &Event) {
    let Some(reply) = unpack(&message_bytes(event)) else { return };
    if let Reply::WantsPrograms(restart) = reply {
        let state = Rc::clone(state);
        // The page loads the programs first, so it can open any run in the job's report.
        return spawn_local(async move {
            join(protocols::enable_programs(), protocols::load_built_in_programs()).await;
            state.borrow_mut().send(restart);
        });
    }
    if let Reply::Ready | Reply::Defined(_) = reply {
        let mut state = state.borrow_mut();
        (state.is_loaded, state.is_defining) = (true, false);
        if reply == Reply::Defined(false) {
            // The next request tries again. Until then, only the jobs that need a program fail.
            state.sent_slugs.clear();
        }
        state.flush();
    }
    emit(state, Ok(reply));
}

/// Handles the Web Worker's `error` event, which also signals a panic or an unexpected exit.
/// If the worker never loaded, falls back to running on the page's thread.
fn on_error(state: &Rc<RefCell<State>>, event: &Event) {
    if state.borrow().is_loaded {
        let message = event.dyn_ref::<ErrorEvent>().map(ErrorEvent::message).unwrap_or_default();
        // Browsers put these words before the message of an error.
        emit(state, Err(message.trim_start_matches("Uncaught ").trim_start_matches("Error: ").to_owned()));
    } else {
        // The Web Worker has not received any request, so the page's thread can take over.
        start_in_page(state);
    }
}

/// Reports an event, unless the client is dropped.
fn emit(state: &RefCell<State>, event: Result<Reply, String>) {
    // The callback may send a request or drop the client, so the state must not be borrowed while it runs.
    let (is_connected, on_event) = {
        let state = state.borrow();
        (state.connection.is_some(), state.on_event.clone())
    };
    if is_connected {
        on_event.emit(event);
    }
}
