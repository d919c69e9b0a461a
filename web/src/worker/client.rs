//! The line from the desk to an engine.

use super::messages::{READY, Reply, Request, pack, unpack};
use crate::ui::dom;
use gloo_events::EventListener;
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    ErrorEvent, Event, MessageChannel, MessageEvent, MessagePort, Worker, WorkerOptions, WorkerType,
};
use yew::Callback;

/// The script that starts an engine in a worker. Its query says of which build, and which engine.
const SCRIPT: &str = "/late.js?";
/// The global that this script sets: a function that starts an engine there.
const HERE: &str = "playgroundEngine";

/// What a worker reports.
#[derive(Debug, Clone, PartialEq)]
pub enum WorkerEvent {
    /// A reply to a request. `Reply::Ready` is never passed on.
    Reply(Reply),
    /// The worker could not be loaded or has stopped. The reason is a clause, such as “the worker could not be loaded”.
    Failed(String),
}

/// A line to an engine, which starts with it. Dropping it ends whatever is done there, at once.
pub struct WorkerClient(Rc<RefCell<Inner>>);

struct Inner {
    engine: &'static str,
    port: Option<MessagePort>,
    worker: Option<Worker>,
    /// Asked before the module listened.
    waiting: Vec<Vec<u8>>,
    is_ready: bool,
    listeners: Vec<EventListener>,
    heard: Callback<WorkerEvent>,
}

impl WorkerClient {
    /// Starts a worker.
    pub fn start(heard: Callback<WorkerEvent>) -> Self {
        let engine = "worker";
        let (waiting, listeners) = (vec![], vec![]);
        let inner = Inner { engine, port: None, worker: None, waiting, is_ready: false, listeners, heard };
        let line = Self(Rc::new(RefCell::new(inner)));
        if start_worker(&line.0).is_none() {
            start_here(&line.0);
        }
        line
    }

    /// Asks for something; the answers come to who opened the line.
    pub fn send(&self, request: &Request) {
        let mut inner = self.0.borrow_mut();
        let bytes = pack(request);
        if !inner.is_ready {
            inner.waiting.push(bytes);
        } else if let Some(port) = &inner.port {
            send(port, &bytes);
        }
    }
}

impl Drop for WorkerClient {
    fn drop(&mut self) {
        let mut inner = self.0.borrow_mut();
        inner.hang_up();
    }
}

impl Inner {
    fn hang_up(&mut self) {
        self.listeners.clear();
        if let Some(worker) = self.worker.take() {
            worker.terminate();
        }
        if let Some(port) = self.port.take() {
            // For a module in this page: an empty message is the last one.
            send(&port, &[]);
            port.close();
        }
    }
}

/// Puts bytes into a port.
pub fn send(port: &MessagePort, bytes: &[u8]) {
    let _ = port.post_message(&Uint8Array::from(bytes));
}

/// The bytes of a message.
pub fn bytes_of(event: &Event) -> Vec<u8> {
    let data = event.dyn_ref::<MessageEvent>().map(MessageEvent::data);
    data.and_then(|data| data.dyn_into::<Uint8Array>().ok()).map_or_else(Vec::new, |bytes| bytes.to_vec())
}

/// A fresh channel whose one end is listened to; returns the other.
fn channel(inner: &Rc<RefCell<Inner>>) -> Option<MessagePort> {
    let channel = MessageChannel::new().ok()?;
    let near = channel.port1();
    let weak = Rc::downgrade(inner);
    let listener = EventListener::new(&near, "message", move |event| hear(&weak, event));
    near.start();
    let mut inner = inner.borrow_mut();
    inner.port = Some(near);
    inner.listeners.push(listener);
    Some(channel.port2())
}

fn hear(inner: &Weak<RefCell<Inner>>, event: &Event) {
    let Some(inner) = inner.upgrade() else { return };
    let bytes = bytes_of(event);
    let heard = {
        let mut inner = inner.borrow_mut();
        if bytes == READY {
            inner.is_ready = true;
            let waiting = std::mem::take(&mut inner.waiting);
            if let Some(port) = &inner.port {
                waiting.iter().for_each(|bytes| send(port, bytes));
            }
        }
        inner.heard.clone()
    };
    if let Some(reply) = unpack(&bytes).filter(|reply| *reply != Reply::Ready) {
        heard.emit(WorkerEvent::Reply(reply));
    }
}

/// The script's address. The page may lie under any path, so it is taken from where the page says it lies.
fn address(engine: &str) -> String {
    let base = dom::document().base_uri().ok().flatten().unwrap_or_default();
    let base = base.split(['?', '#']).next().unwrap_or_default();
    let build = dom::by_id("loader").and_then(|loader| loader.get_attribute("data-build"));
    let folder = &base[..base.rfind('/').map_or(0, |slash| slash + 1)];
    [folder, &build.unwrap_or_default(), SCRIPT, engine].concat()
}

/// Starts a worker; `None` where that is not possible.
fn start_worker(inner: &Rc<RefCell<Inner>>) -> Option<()> {
    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&address(inner.borrow().engine), &options).ok()?;
    let far = channel(inner)?;
    let weak = Rc::downgrade(inner);
    let on_error = EventListener::new(&worker, "error", move |event| {
        let Some(inner) = weak.upgrade() else { return };
        if inner.borrow().is_ready {
            let why = event.dyn_ref::<ErrorEvent>().map(ErrorEvent::message).unwrap_or_default();
            lose(&inner, &why);
        } else {
            // It never began, so nothing is lost: this thread does the work itself.
            inner.borrow_mut().hang_up();
            start_here(&inner);
        }
    });
    worker.post_message_with_transfer(&far, &Array::of1(&far)).ok()?;
    let mut inner = inner.borrow_mut();
    inner.listeners.push(on_error);
    inner.worker = Some(worker);
    Some(())
}

fn lose(inner: &Rc<RefCell<Inner>>, why: &str) {
    let heard = inner.borrow().heard.clone();
    heard.emit(WorkerEvent::Failed(why.to_owned()));
}

/// Has the engine started in this thread, where it works in slices.
fn start_here(inner: &Rc<RefCell<Inner>>) {
    let Some(far) = channel(inner) else {
        return lose(inner, "this browser has no message channels");
    };
    let engine = inner.borrow().engine;
    let start = Reflect::get(&dom::window(), &HERE.into()).ok().and_then(|start| start.dyn_into().ok());
    let started = start.and_then(|start: Function| start.call2(&JsValue::NULL, &engine.into(), &far).ok());
    let Some(started) = started.and_then(|started| started.dyn_into::<Promise>().ok()) else {
        return lose(inner, "no engine can start here");
    };
    let inner = Rc::downgrade(inner);
    spawn_local(async move {
        if JsFuture::from(started).await.is_err()
            && let Some(inner) = inner.upgrade()
        {
            lose(&inner, "the engine could not be loaded");
        }
    });
}
