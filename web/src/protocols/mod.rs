//! The protocols that this build includes, and the interpreter of programs.

mod listing;

pub use listing::Listing;

use js_sys::Reflect;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::internal::PROTOCOL_NAMES;
use playground_program::catalogue::is_built_in_program;
use playground_program::interpreter::{HostFault, Interpreter};
use playground_program::{Catalogue, PROGRAM_PREFIX, Programs};
use std::sync::OnceLock;
use wasm_bindgen::{JsCast, JsValue};

static INCLUDED: OnceLock<Included> = OnceLock::new();
/// The registry of JavaScript programs. The registry has no interpreter until a program is needed.
pub static PROGRAMS: Programs = Programs::new();

struct Included {
    entries: Vec<Entry>,
    /// Returns whether the built-in program with the given slug is listed on this site.
    lists_program: fn(&str) -> bool,
}

/// Registers this build's protocols, and a filter for which built-in programs to list. Call it first at start-up; later calls do nothing.
pub fn install(entries: Vec<Entry>, lists_program: fn(&str) -> bool) {
    INCLUDED.get_or_init(|| Included { entries, lists_program });
}

fn included() -> &'static Included {
    #[cfg(test)]
    INCLUDED.get_or_init(|| Included {
        entries: playground_core::registry::catalogue().into(),
        lists_program: |_| true,
    });
    INCLUDED.get().expect("the entry point has installed the protocols")
}

/// Returns this build's Rust protocols, in catalogue order. Their entries support model checking only in the worker.
pub fn all() -> &'static [Entry] {
    &included().entries
}

/// Returns the catalogue of this build's Rust protocols and the JavaScript programs.
pub fn catalogue() -> Catalogue {
    Catalogue::new(all(), &PROGRAMS)
}

/// Returns the default protocol, which opens when the URL does not name one.
///
/// # Panics
/// Panics if no protocol is installed.
pub fn first() -> &'static Entry {
    all().first().expect("a site has at least one protocol")
}

/// Returns the included protocol with this slug.
///
/// # Errors
/// No included protocol has the slug.
pub fn find(slug: &str) -> Result<&'static Entry, OpenError> {
    catalogue().find(slug)
}

/// Returns whether a slug is that of a user's program, and not of a built-in one.
pub fn is_user_program(slug: &str) -> bool {
    slug.starts_with(PROGRAM_PREFIX)
}

/// Loads the interpreter and the built-in programs, so that [`find`] can return programs. A failure is reported later, when one is opened.
pub async fn enable_programs() {
    if let Some(interpreter) = load_interpreter().await {
        playground_interpreter::add_sources(&PROGRAMS, &from_loader("systems").unwrap_or_default());
        PROGRAMS.set_interpreter_without_checker(interpreter);
    }
}

/// Returns the message for a run that cannot be opened because [`enable_programs`] has failed.
pub fn download_failure() -> String {
    format!("This run can't be opened: {}. Check your connection.", HostFault::NoInterpreter)
}

/// Downloads and starts the interpreter, unless it runs already.
pub async fn load_interpreter() -> Option<Interpreter> {
    playground_interpreter::connect(from_loader("loadInterpreter")?.unchecked_ref()).await.ok()
}

fn from_loader(name: &str) -> Option<JsValue> {
    let loader = Reflect::get(&js_sys::global(), &"playgroundLoader".into()).ok()?;
    Reflect::get(&loader, &name.into()).ok()
}

/// Returns the message for an error. For an unknown protocol it lists those of this build, not those of the whole catalogue.
pub fn describe(error: &OpenError) -> String {
    let OpenError::UnknownProtocol { slug } = error else { return error.to_string() };
    let included = Listing::all().iter().map(|listing| listing.meta.slug).collect::<Vec<_>>().join(", ");
    if is_user_program(slug) {
        "it does not hold its program. Open the program's file in the editor, and then this link again".into()
    } else if is_built_in_program(slug) {
        format!("“{slug}” has not been downloaded. Open it once on the site, with a connection")
    } else if PROTOCOL_NAMES.iter().any(|(own, _)| own == slug) {
        format!("this site was built without the protocol “{slug}”: it has {included}")
    } else {
        format!("there is no protocol “{slug}”: wanted one of {included}")
    }
}
