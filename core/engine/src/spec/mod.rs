//! What a protocol declares as constant data: roles, messages, operations, parameters and rules.

pub(crate) mod action;
pub(crate) mod cast;
pub(crate) mod citation;
pub(crate) mod load;
pub(crate) mod main_action;
pub(crate) mod message;
pub(crate) mod operation;
pub(crate) mod param;
pub mod rule;
pub(crate) mod value;
pub(crate) mod verb;
