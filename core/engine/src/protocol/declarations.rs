//! What a protocol declares: the constants of a protocol in Rust, or the tables of a program.

use super::{Checks, Meta, Property, Protocol, Words};

/// Each field takes the place of the constant of that name in [`Protocol`].
pub struct Declarations<P: Protocol> {
    /// The description.
    pub meta: &'static Meta,
    /// The properties.
    pub properties: &'static [Property<P>],
    /// The other checks.
    pub checks: &'static Checks<P>,
    /// What conditions can name.
    pub words: &'static Words<P>,
}

/// Returns the declarations of `protocol`.
#[inline]
pub(crate) fn declared<P: Protocol>(protocol: &P) -> Declarations<P> {
    match protocol.program_hooks() {
        Some(hooks) => hooks.declarations(),
        None => Declarations {
            meta: const { &P::META },
            properties: P::PROPERTIES,
            checks: const { &P::CHECKS },
            words: const { &P::WORDS },
        },
    }
}
