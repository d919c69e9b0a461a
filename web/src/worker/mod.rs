//! Work that takes long, done beside the page: searching futures, judging histories, reading them from text, measuring.
//! The panels of [`crate::desk`] show it.
//!
//! It is done by an *engine*, a module that carries some of the protocols with all that works on them. It is loaded when it is
//! first wanted and runs in a Web Worker. Where no worker can start (in a frame without an origin, in an old browser) it runs
//! in the page's thread, a few milliseconds at a time. The desk and an engine speak through a message port either way, in the
//! words of [`wire`]; the page and the desk in those of [`desk_wire`].
//!
//! | module | where it runs |
//! |---|---|
//! | [`desk_wire`] | what the page and the desk say |
//! | [`host`] | in the page: its end of the desk |
//! | [`wire`] | what the desk and an engine say |
//! | [`line`](mod@line) | in the desk: the line to an engine |
//! | [`look`] | the same, of a run drawn as a whole |
//! | [`serve`], [`search`], [`judge`], [`compare`], [`diagram`], [`measure`], [`sweep`], [`text`], `arrange` | in the engine |

mod arrange;
pub mod compare;
pub mod desk_wire;
pub mod diagram;
pub mod host;
pub mod judge;
pub mod line;
pub mod look;
pub mod measure;
pub mod search;
pub mod serve;
pub mod sweep;
pub mod text;
pub mod wire;

/// An engine with these protocols: the whole of its module.
#[macro_export]
macro_rules! engine {
    ($entries:expr) => {
        /// Serves a port until it is told to end: works for at most `slice_ms` at a time, so that messages get through.
        #[wasm_bindgen::prelude::wasm_bindgen]
        pub fn serve(port: web_sys::MessagePort, slice_ms: f64) {
            $crate::shelf::stock($entries);
            $crate::late::serve::Server::start(port, slice_ms);
        }

        fn main() {}
    };
}
