//! The program of the page, and the parts of it that come when they are wanted ([`playground_web::parts`]).
#![cfg_attr(
    not(debug_assertions),
    expect(unsafe_code, reason = "names for the linker say where a part begins")
)]

use playground_web::{app, parts, trouble};

/// As fast as the usual one, and five kilobytes smaller.
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

/// Declares parts: the name of each, and how it is put to use.
///
/// In a release, whatever only `installed` reaches leaves the program and becomes the part's file. `wasm_split_cli_support` finds the
/// two ends by their names, and a call of `install` leads to `installed` once that is there.
macro_rules! parts {
    ($($name:ident: $install:expr;)*) => {
        $(mod $name {
            #[cfg(not(debug_assertions))]
            #[link(wasm_import_module = "__wasm_split_placeholder__")]
            unsafe extern "C" {
                #[link_name = concat!("__wasm_split_00", stringify!($name), "00_import_00000000000000000000000000000000")]
                pub(crate) safe fn install();
            }

            #[cfg(not(debug_assertions))]
            #[unsafe(export_name = concat!("__wasm_split_00", stringify!($name), "00_export_00000000000000000000000000000000"))]
            extern "C" fn installed() {
                $install;
            }

            #[cfg(debug_assertions)]
            pub(crate) fn install() {
                $install;
            }
        })*

        static PARTS: &[parts::Part] = &[$((stringify!($name), || $name::install())),*];
    };
}

macro_rules! with_protocols {
    ($($protocol:ident)*) => {
        parts! {
            $($protocol: playground_web::shelf::stock(std::slice::from_ref(playground_core::registry::pages::$protocol()));)*
            workshop: playground_web::layout::furnish();
            side: playground_web::layout::furnish_side();
            charts: playground_web::shelf::furnish_charts();
            crowd: playground_web::shelf::furnish_crowd();
            desk: playground_web::late::host::furnish(playground_web::desk::hear);
        }
    };
}
playground_core::each_protocol!(with_protocols);

fn main() {
    trouble::watch();
    parts::declare(PARTS);
    wasm_bindgen_futures::spawn_local(app::start());
}
