//! Keyboard shortcuts.

use yew::prelude::*;

/// TODO: old `keys::listen`, `App::do_verb`, `Ask::{Nth, Links, Partition, CopyLink, Letter}`.
#[hook]
pub fn use_keyboard_shortcuts() {}
