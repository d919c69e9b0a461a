//! The engine as a JavaScript package. `docs/javascript.md` is its manual.
//!
//! The documentation of every exported item also goes into the TypeScript declarations, so it uses JavaScript's names.
//!
//! | module | job |
//! |---|---|
//! | `catalogue` | lists the protocols |
//! | `open` | opens a link, a scenario or a run text, or starts a new run |
//! | `run`, `inspect` | the class `Run`: moving and commands, and reading |
//! | `program` | loads and tests protocols in JavaScript |
//! | `explore` | the model checker |
//! | `search` | finding a run, shortening it, and the likelihood of its outcome |
//! | `history` | the linearizability checker |
//! | `export` | pictures, and diagrams for other programs |
//! | `task` | runs a task of `playground_service`, with a progress callback |
//! | `data` | the plain objects that describe a run |
//! | `arguments`, `error` | check arguments, and throw |
//!
//! `package/` holds the hand-written files of the npm package, and `tests/` a project that uses it. A new function needs a line in
//! `package/index.js`; a new method of `Run` does not.

mod arguments;
mod catalogue;
mod data;
mod error;
mod explore;
mod export;
mod history;
mod inspect;
mod metrics;
mod open;
mod program;
mod protocols;
mod run;
mod search;
mod task;

pub use catalogue::catalogue;
pub use history::check_history;
pub use open::{open, start};
pub use program::{connect_interpreter, define_program};
pub use run::Run;
pub use search::{ask, questions};

use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const HAND_WRITTEN_DECLARATIONS: &str = include_str!("loader.d.ts");
