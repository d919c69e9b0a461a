//! Keeps the ids of calls out of a handler's input and output. `runtime/ids.js` has the other side.
//!
//! Each `node.call` has a new id, such as `n1#17`. If handlers saw those ids, no two heartbeats would have the same input, and the
//! cache would never hit. So a handler first runs with the ids of its message hidden, and writes placeholders. Only a handler that
//! uses a hidden id runs again with the real message.

use serde::Deserialize;
use serde_json::value::RawValue;
use std::borrow::Cow;

/// The prefix of a placeholder for a call id. It is followed by `n` for the handler's nth `node.call`, or by 0 for the received message's id.
const PLACEHOLDER: &str = "\u{fdd0}#";

/// The call ids in a message's `msg_id` and `in_reply_to` fields, as unquoted slices of the message's JSON.
#[derive(Default, Clone, Copy)]
pub(crate) struct MessageIds<'a> {
    pub(crate) msg_id: Option<&'a str>,
    pub(crate) in_reply_to: Option<&'a str>,
}

impl<'a> MessageIds<'a> {
    pub(crate) fn of(json: &'a str) -> Self {
        #[derive(Deserialize)]
        struct Envelope<'a> {
            #[serde(borrow)]
            msg_id: Option<&'a RawValue>,
            in_reply_to: Option<&'a RawValue>,
        }
        let call_id = |value: Option<&'a RawValue>| {
            value?.get().strip_prefix('"')?.strip_suffix('"').filter(|id| id.contains('#'))
        };
        // Most programs make no calls, and their messages need not be parsed.
        match json.contains('#').then(|| serde_json::from_str(json)) {
            Some(Ok(Envelope { msg_id, in_reply_to })) => {
                Self { msg_id: call_id(msg_id), in_reply_to: call_id(in_reply_to) }
            }
            _ => Self::default(),
        }
    }

    /// Returns `json` with these ids replaced by empty strings, and the names of the affected fields. `self` must borrow from `json`.
    pub(crate) fn hide(self, json: &'a str) -> (Cow<'a, str>, Vec<&'static str>) {
        let mut ids = [("msg_id", self.msg_id), ("in_reply_to", self.in_reply_to)];
        // Removing the later id first leaves the earlier one in its place.
        if self.msg_id.map(str::as_ptr) < self.in_reply_to.map(str::as_ptr) {
            ids.reverse();
        }
        let (mut hidden, mut fields) = (Cow::Borrowed(json), vec![]);
        for (field, id) in ids {
            let Some(id) = id else { continue };
            let start = id.as_ptr().addr() - json.as_ptr().addr();
            hidden.to_mut().replace_range(start..start + id.len(), "");
            fields.push(field);
        }
        (hidden, fields)
    }
}

/// The data needed to replace the placeholders in a handler's output with real call ids, such as `n1#17`.
pub(crate) struct Placeholders<'a> {
    /// The name of the node that ran the handler, which is the prefix of its call ids.
    pub(crate) node: &'a str,
    /// How many times the node used `node.call` before this step.
    pub(crate) call_count: u64,
    /// The `msg_id` of the message being handled, if it is a call id.
    pub(crate) received: Option<&'a str>,
}

impl Placeholders<'_> {
    /// Returns `text` with its placeholder, if any, replaced by the real id.
    pub(crate) fn fill<'t>(&self, text: &'t str) -> Cow<'t, str> {
        let Some((before, rest)) = text.split_once(PLACEHOLDER) else { return text.into() };
        let after = rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
        match (rest[..rest.len() - after.len()].parse::<u32>(), self.received) {
            (Ok(0), Some(id)) => format!("{before}{id}{after}").into(),
            (Ok(number @ 1..), _) => {
                format!("{before}{}#{}{after}", self.node, self.call_count + u64::from(number)).into()
            }
            _ => text.into(),
        }
    }
}
