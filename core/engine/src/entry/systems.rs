//! Sets of systems: how a front end tells the engine which systems exist, and how a crate lists its own.
//!
//! Architecture invariant: the engine knows the name of no system, so a new system does not recompile it.

use super::run_header::protocol_name;
use super::{Entry, OpenError, shortened};
use crate::base::suggest::{did_you_mean, folded};
use crate::language::{cleaned, lines_of};
use crate::run::recipe::REVISION;
use crate::stored::system_names::SYNONYMS;

/// The slug and the title of a system.
pub type SystemName = (&'static str, &'static str);

/// The systems that a run text or an address can name.
pub trait Systems: Sync {
    /// Returns the names of the systems, in the order of the catalogue.
    fn names(&self) -> Vec<SystemName>;

    /// Returns the entry of the system with this slug.
    ///
    /// # Errors
    /// There is no such system, or it cannot be loaded.
    fn find(&self, slug: &str) -> Result<&'static Entry, OpenError>;

    /// Returns the revision whose defaults a run text gets.
    fn revision(&self) -> u32 {
        REVISION
    }

    /// Returns the slug of the system that a name means: its slug or its title in any spelling, such as `Two Phase Commit`.
    fn slug_named(&self, name: &str) -> Option<&'static str> {
        let name = folded(name);
        let names = self.names().into_iter().flat_map(|(slug, title)| [(slug, slug), (title, slug)]);
        names.chain(SYNONYMS).find(|(known, _)| folded(known) == name).map(|(_, slug)| slug)
    }

    /// Returns the slug of the system that a run text names in its first line.
    fn slug_in(&self, text: &str) -> Option<&'static str> {
        let text = cleaned(text).ok()?;
        let mut words = lines_of(&text).next()?.ok()?;
        self.slug_named(&protocol_name(&mut words)?.1)
    }

    /// Returns a suggestion to append to an error, if `name` is a misspelt slug. Otherwise returns an empty text.
    fn suggestion(&self, name: &str) -> String {
        match self.slug_named(name) {
            Some(_) => String::new(),
            None => did_you_mean(name, self.names().into_iter().map(|(slug, _)| slug)),
        }
    }

    /// Returns the error for a slug that none of the systems has.
    fn unknown(&self, slug: &str) -> OpenError {
        let known = self.names().into_iter().map(|(slug, _)| slug).collect();
        OpenError::UnknownProtocol { slug: shortened(slug), known }
    }
}

impl Systems for &'static [Entry] {
    fn names(&self) -> Vec<SystemName> {
        self.iter().map(|entry| (entry.meta.slug, entry.meta.title)).collect()
    }

    fn find(&self, slug: &str) -> Result<&'static Entry, OpenError> {
        self.iter().find(|entry| entry.meta.slug == slug).ok_or_else(|| self.unknown(slug))
    }
}

/// Lists the systems of a crate in `core/protocols/`, in the order of the catalogue. Every front end derives its list from these.
///
/// Each item is `module::Type`. The module is named like the slug, with `_` for `-`.
#[doc(hidden)]
#[macro_export]
macro_rules! systems {
    ($($module:ident :: $protocol:ident,)*) => {
        /// The entry of each system.
        pub mod entries {
            $(
                /// Returns the entry of this system.
                // Not inlined, so that the simulator's code for this system is compiled here once, and not by each caller.
                #[inline(never)]
                pub fn $module() -> &'static $crate::entry::Entry {
                    const { &$crate::entry::Entry::of::<super::$module::$protocol>() }
                }
            )*
        }

        /// The entry of each system without its model checker. The page uses these, because searches run only in the worker.
        pub mod entries_without_checker {
            $(
                /// Returns the entry of this system.
                #[inline(never)]
                pub fn $module() -> &'static $crate::entry::Entry {
                    const { &$crate::entry::Entry::without_checker::<super::$module::$protocol>() }
                }
            )*
        }

        /// Expands to `$call!($package, module, Type);` for each system of this crate, whose name is `$package`.
        #[macro_export]
        macro_rules! for_each_system {
            ($package:ident, $call:ident) => { $($call!($package, $module, $protocol);)* };
        }
    };
}
