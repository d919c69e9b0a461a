//! Operations that several protocols offer, and their arguments.

use super::registers::{KEYS, WORDS, WORDS_FROM};
use super::servers::SERVERS_MAX;
use crate::base::member::MemberKind;
use crate::spec::operation::{AT, ArgSpec, OperationKind, OperationSpec, WHO_LEADS};

/// Declares a client operation that may change state.
pub const fn operation(id: &'static str, title: &'static str, args: &'static [ArgSpec]) -> OperationSpec {
    OperationSpec {
        id,
        title,
        on: MemberKind::Client,
        kind: OperationKind::Write,
        args,
        ..OperationSpec::DEFAULT
    }
}

/// Declares a read-only client operation.
pub const fn question(id: &'static str, title: &'static str, args: &'static [ArgSpec]) -> OperationSpec {
    operation(id, title, args).of_kind(OperationKind::Read)
}

/// Declares an administrative operation on a server.
pub const fn at_servers(id: &'static str, title: &'static str, args: &'static [ArgSpec]) -> OperationSpec {
    OperationSpec {
        id,
        title,
        on: MemberKind::Server,
        kind: OperationKind::Steer,
        args,
        ..OperationSpec::DEFAULT
    }
}

/// Declares an argument that selects a register.
pub const fn key() -> ArgSpec {
    ArgSpec::named("key", KEYS.len() as u64 - 1, 0, &KEYS)
}

/// Declares a numeric argument from 0 to 999.
pub const fn number(id: &'static str, default: u64) -> ArgSpec {
    ArgSpec::number(id, 999, default)
}

/// Declares an argument for a register's value: a number or a word.
pub const fn value(id: &'static str, default: u64) -> ArgSpec {
    ArgSpec { words: &WORDS, words_from: WORDS_FROM as u64, ..number(id, default) }
}

const ASKED_NAMES: [&str; SERVERS_MAX + 1] = [
    WHO_LEADS, "n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9", "n10", "n11", "n12", "n13", "n14", "n15",
];

/// Declares the argument that selects the server a client tries first. 0 means the presumed leader.
pub const fn at() -> ArgSpec {
    ArgSpec::named(AT, SERVERS_MAX as u64, 0, &ASKED_NAMES)
}

const SERVER_NAMES: [&str; SERVERS_MAX] =
    ["n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9", "n10", "n11", "n12", "n13", "n14", "n15"];

/// Declares an argument that selects a server.
pub const fn server(id: &'static str, default: u64) -> ArgSpec {
    ArgSpec::named(id, SERVERS_MAX as u64 - 1, default, &SERVER_NAMES)
}
