//! The functions at which `xtask/src/split.rs` cuts the page of a release into parts.

use playground_site::{for_each_protocol, for_each_tool, is_included, list_systems, name_of};
use playground_web::components::page;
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

/// Declares the part of a protocol, if this build includes the protocol.
macro_rules! declare_protocol {
    ($package:ident, $module:ident, $protocol:ident) => {{
        const SLUG: &str = name_of!($package::$module::$protocol).0;
        const IS_INCLUDED: bool = is_included(SLUG);
        if IS_INCLUDED {
            // The splitter exports every split point, so only an empty function keeps the protocol out of the site.
            declare!(SLUG, $module, if IS_INCLUDED {
                protocols::register($package::entries_without_checker::$module());
            });
        }
    }};
}

macro_rules! declare_tool {
    ($part:ident) => {
        declare!(stringify!($part), $part, page::parts::$part())
    };
}

/// Lists the systems, and declares how to download each part.
pub(crate) fn install_for_page() {
    list_systems();
    for_each_protocol!(declare_protocol);
    for_each_tool!(declare_tool);
}
