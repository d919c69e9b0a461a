//! The functions at which `xtask/src/split.rs` cuts the module of a release into parts.

use playground_site::{
    for_each_job_part, for_each_protocol, for_each_tool, is_included, list_systems, name_of,
};
use playground_web::components::page;
use playground_web::worker::{self, jobs};
use playground_web::{parts, protocols};
use wasm_split_helpers::{SplitLoaderError, wasm_split};

/// Declares the part `$name`, which holds all the code that only `$register` reaches.
macro_rules! declare {
    ($name:expr, $function:ident, $register:expr) => {{
        #[wasm_split($function, fallible)]
        fn $function() -> Result<(), SplitLoaderError> {
            $register;
            Ok(())
        }
        parts::declare($name, || Box::pin(async { $function().await.is_ok() }));
    }};
}

/// Declares the parts of a protocol and of its model checker, if this build includes the protocol.
macro_rules! declare_protocol {
    ($package:ident, $module:ident, $protocol:ident) => {{
        const SLUG: &str = name_of!($package::$module::$protocol).0;
        const IS_INCLUDED: bool = is_included(SLUG);
        if IS_INCLUDED {
            // The splitter exports every split point, so only an empty function keeps the protocol out of the site.
            declare!(SLUG, $module, if IS_INCLUDED {
                protocols::register($package::entries_without_checker::$module());
            });
            pastey::paste! {
                declare!(&parts::checker_of(SLUG), [<$module _checker>], if IS_INCLUDED {
                    protocols::register($package::entries::$module());
                });
            }
        }
    }};
}

macro_rules! declare_tool {
    ($part:ident) => {
        declare!(stringify!($part), $part, page::parts::$part())
    };
}

macro_rules! declare_jobs {
    ($part:ident) => {
        declare!(stringify!($part), $part, jobs::$part())
    };
}

fn declare_systems() {
    list_systems();
    for_each_protocol!(declare_protocol);
}

/// Lists the systems, and declares how to download each part of the page.
pub(crate) fn install_for_page() {
    declare_systems();
    for_each_tool!(declare_tool);
}

/// Lists the systems, and declares how to download each part of a worker.
pub(crate) fn install_for_worker() {
    declare_systems();
    for_each_job_part!(declare_jobs);
    declare!(parts::SERVER, server, worker::server::register());
    declare!(
        &parts::checker_of(parts::PROGRAMS),
        programs_checker,
        protocols::register_programs_with_checker()
    );
}
