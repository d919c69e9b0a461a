//! The functions at which `xtask/src/split.rs` cuts the page of a release into parts.

use playground_web::components::page;
use playground_web::parts;
use playground_web::protocols::{self, Listing};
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

/// Defines `install_for_page`.
macro_rules! split {
    (protocols { $($slug:literal => $package:ident :: $module:ident,)* } others { $($part:ident,)* }) => {
        /// Lists the systems, and declares how to download each part.
        pub(crate) fn install_for_page() {
            Listing::install(playground_site::is_included);
            $(
                #[cfg(feature = $slug)]
                declare!($slug, $module, protocols::register($package::entries_without_checker::$module()));
            )*
            $(declare!(stringify!($part), $part, page::parts::$part());)*
        }
    };
}

playground_site::with_parts!(split);
