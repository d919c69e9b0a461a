//! The protocols that this build includes, and the interpreter of programs.

mod listing;

pub use listing::Listing;

use crate::parts;
use futures::future::join;
use js_sys::Reflect;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_engine::view::PropertyView;
use playground_program::catalogue::PROGRAM_NAMES;
use playground_program::interpreter::Interpreter;
use playground_program::listing::GoalState;
use playground_program::{Catalogue, PROGRAM_PREFIX, Programs};
use std::cell::Cell;
use std::sync::OnceLock;
use wasm_bindgen::prelude::*;

/// The registry of JavaScript programs. The registry has no interpreter until a program is needed.
pub static PROGRAMS: Programs = Programs::new();
/// Set by the part [`parts::PROGRAMS`] in the page, and by that part's checker in a worker.
static PROGRAM_CODE: OnceLock<ProgramCode> = OnceLock::new();

/// The entry points into the code that runs programs.
struct ProgramCode {
    set_interpreter: fn(&Programs, Interpreter),
    goal_state: fn(&Session, &PropertyView) -> Option<GoalState>,
}

thread_local! {
    /// The Rust protocols that have loaded. An entry has a model checker only in a worker that has searched.
    static LOADED: Cell<&'static [Entry]> = const { Cell::new(&[]) };
}

/// Registers a Rust protocol, in the place of any earlier entry with its slug.
pub fn register(entry: &Entry) {
    let others = LOADED.get().iter().filter(|own| own.meta.slug != entry.meta.slug);
    // Open runs still refer to the earlier list.
    LOADED.set(Vec::from_iter(others.chain([entry]).copied()).leak());
}

/// Registers the code that plays JavaScript programs in the page.
pub fn register_programs() {
    register_program_code(Programs::set_interpreter_without_checker);
}

/// Registers the code that plays and model-checks JavaScript programs in a worker.
pub fn register_programs_with_checker() {
    register_program_code(Programs::set_interpreter);
}

fn register_program_code(set_interpreter: fn(&Programs, Interpreter)) {
    _ = PROGRAM_CODE
        .set(ProgramCode { set_interpreter, goal_state: playground_program::listing::goal_state });
}

/// Returns the state of a program's liveness; `None` for any other property.
pub fn goal_state(session: &Session, property: &PropertyView) -> Option<GoalState> {
    (PROGRAM_CODE.get()?.goal_state)(session, property)
}

/// Returns the catalogue of the Rust protocols and the JavaScript programs that have loaded.
pub fn catalogue() -> Catalogue {
    #[cfg(test)]
    LOADED.set(playground_core::registry::catalogue());
    Catalogue::new(LOADED.get(), &PROGRAMS).listing(Listing::protocol_names())
}

/// Returns the protocol that opens when the URL names no run: the catalogue's first that has loaded.
///
/// # Panics
/// Panics if no protocol has loaded.
pub fn first() -> &'static Entry {
    let mut loaded = Listing::all().iter().filter_map(|listing| find(listing.slug).ok());
    loaded.next().expect("an address without a run waits for a protocol")
}

/// Returns the protocol with this slug.
///
/// # Errors
/// No protocol with the slug has loaded.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    catalogue().find(slug)
}

/// Returns the protocol of a recipe.
///
/// # Errors
/// The protocol has not loaded.
pub fn entry_of(recipe: &Recipe) -> Result<&'static Entry, OpenError> {
    catalogue().entry_of(recipe)
}

/// Returns whether a slug is that of a user's program, and not of a built-in one.
pub fn is_user_program(slug: &str) -> bool {
    slug.starts_with(PROGRAM_PREFIX)
}

/// Loads the interpreter, so that [`find`] can return a user's program. A failure is reported later, when one is opened.
pub async fn enable_programs() {
    start_interpreter(parts::PROGRAMS).await;
}

/// Loads the sources of the built-in programs, unless they have loaded. A failure is reported later, when one is opened.
pub async fn load_built_in_programs() {
    if !has_built_in_programs()
        && let Ok(sources) = load_systems().await
    {
        playground_interpreter::add_sources(&PROGRAMS, &sources);
    }
}

/// Returns whether the sources of the built-in programs have loaded. They all arrive in one file.
pub fn has_built_in_programs() -> bool {
    PROGRAM_NAMES.iter().any(|(slug, _)| PROGRAMS.source(slug).is_some())
}

#[wasm_bindgen]
extern "C" {
    /// Returns an object with the source of each built-in program, by slug. Defined in `static/loader/on-demand.js`.
    #[wasm_bindgen(catch, js_namespace = playgroundLoader, js_name = loadSystems)]
    async fn load_systems() -> Result<JsValue, JsValue>;
}

/// Starts the interpreter unless it runs already, and loads the part `adapter` that calls it. Returns whether both have loaded.
pub async fn start_interpreter(adapter: &str) -> bool {
    let connect =
        async { playground_interpreter::connect(from_loader("loadInterpreter")?.unchecked_ref()).await.ok() };
    let (interpreter, _) = join(connect, parts::load(adapter)).await;
    if let Some((interpreter, code)) = interpreter.zip(PROGRAM_CODE.get()) {
        (code.set_interpreter)(&PROGRAMS, interpreter);
    }
    PROGRAMS.has_interpreter()
}

fn from_loader(name: &str) -> Option<JsValue> {
    let loader = Reflect::get(&js_sys::global(), &"playgroundLoader".into()).ok()?;
    Reflect::get(&loader, &name.into()).ok()
}

/// Returns the message for an error. For an unknown protocol it lists those of this build, not those of the whole catalogue.
pub fn describe(error: &OpenError) -> String {
    let included = || Listing::all().iter().map(|listing| listing.slug).collect::<Vec<_>>().join(", ");
    let not_downloaded = |slug| {
        format!("“{slug}” is not part of this copy of the site. Open it on the site, with a connection")
    };
    match error {
        OpenError::MissingSource => {
            "it does not hold its program. Open the program's file in the editor, and then this link again"
                .into()
        }
        OpenError::MissingInterpreter { slug } if is_user_program(slug) => {
            "this run is a program's, and the interpreter is not loaded".into()
        }
        OpenError::MissingInterpreter { slug } => not_downloaded(slug),
        OpenError::UnknownProtocol { slug, .. } if !parts::is_loaded(slug) => not_downloaded(slug),
        OpenError::UnknownProtocol { slug, known } if known.contains(&slug.as_str()) => {
            format!("this site was built without the protocol “{slug}”: it has {}", included())
        }
        OpenError::UnknownProtocol { slug, .. } => {
            format!("there is no protocol “{slug}”: wanted one of {}", included())
        }
        _ => error.to_string(),
    }
}
