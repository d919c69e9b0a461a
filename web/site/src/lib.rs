//! The systems that a build of the site includes: all of them, or those that `cargo xtask build --protocols` names.
//!
//! No other crate of the page depends on a protocol, so an edit to a handler recompiles only its own crate and this one.

use playground_web::components::page::parts;
use playground_web::protocols::{self, Listing};
use playground_web::worker::{jobs, server};

/// Expands to `$call!(package, module, Type);` for each protocol in Rust, in the order of the catalogue.
#[macro_export]
macro_rules! for_each_protocol {
    ($call:ident) => {
        playground_consensus::for_each_system!(playground_consensus, $call);
        playground_byzantine::for_each_system!(playground_byzantine, $call);
        playground_replication::for_each_system!(playground_replication, $call);
        playground_coordination::for_each_system!(playground_coordination, $call);
    };
}

/// Expands to `$call!(name);` for each part of the page that is not a protocol. Each is a function in [`parts`].
#[macro_export]
macro_rules! for_each_tool {
    ($call:ident) => {
        $crate::for_each_tool!($call:
            catalogue course decoder diagram editor exercise history inspector lessons measures pairs
            programs recording search share slides teaching
        );
    };
    ($call:ident: $($part:ident)*) => { $($call!($part);)* };
}

/// Expands to `$call!(name);` for each part that has jobs of the worker. Each is a function in [`jobs`].
#[macro_export]
macro_rules! for_each_job_part {
    ($call:ident) => {
        $crate::for_each_tool!($call:
            export_jobs grading_jobs history_jobs lesson_jobs measure_jobs program_jobs recording_jobs search_jobs text_jobs
        );
    };
}

/// Expands to the slug and the title of a protocol, without linking the protocol.
#[macro_export]
macro_rules! name_of {
    ($protocol:ty) => {
        const {
            let meta = <$protocol as playground_engine::protocol::Protocol>::META;
            (meta.slug, meta.title)
        }
    };
}

/// Tells the page or the worker which systems exist, and which of them this build includes.
pub fn list_systems() {
    let mut names = Vec::new();
    macro_rules! list {
        ($package:ident, $module:ident, $protocol:ident) => {
            names.extend([name_of!($package::$module::$protocol)])
        };
    }
    for_each_protocol!(list);
    Listing::install(names, is_included);
}

/// Registers the protocols of this build, from their crates' module `$entries`. The others are not linked.
macro_rules! register_protocols {
    ($entries:ident) => {
        macro_rules! register {
            ($package:ident, $module:ident, $protocol:ident) => {
                if const { is_included(name_of!($package::$module::$protocol).0) } {
                    protocols::register($package::$entries::$module());
                }
            };
        }
        for_each_protocol!(register);
    };
}

/// Registers all parts of a page that is not split. The protocols have no model checkers, because searches run only in the worker.
pub fn install_for_page() {
    macro_rules! install {
        ($part:ident) => {
            parts::$part()
        };
    }
    list_systems();
    register_protocols!(entries_without_checker);
    for_each_tool!(install);
}

/// Registers all parts of a worker that is not split.
pub fn install_for_worker() {
    macro_rules! install {
        ($part:ident) => {
            jobs::$part()
        };
    }
    list_systems();
    register_protocols!(entries);
    protocols::register_programs_with_checker();
    server::register();
    for_each_job_part!(install);
}

/// Returns whether this build includes the system `slug`. `PLAYGROUND_PROTOCOLS` selects some, with commas between their slugs.
pub const fn is_included(slug: &str) -> bool {
    match option_env!("PLAYGROUND_PROTOCOLS") {
        Some(slugs) => is_listed(slug.as_bytes(), slugs.as_bytes()),
        None => true,
    }
}

/// Returns whether `item` is one of the comma-separated items of `list`. It runs while compiling, where `str::split` cannot.
const fn is_listed(item: &[u8], list: &[u8]) -> bool {
    let mut length = 0;
    while length < list.len() && list[length] != b',' {
        length += 1;
    }
    let (first, rest) = list.split_at(length);
    first.eq_ignore_ascii_case(item) || matches!(rest, [_comma, rest @ ..] if is_listed(item, rest))
}
