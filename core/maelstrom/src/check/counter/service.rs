//! Looks for the cause of a wrong count in the nodes' use of the key-value services: a stale read, or a lost update.
//!
//! Only keys that hold integers are understood, and a cause is given only if its numbers fit the count.

use super::Cause;
use crate::check::operations::end_us;
use playground_recording::follow::delivered_us;
use playground_recording::{EndpointId, EndpointKind, Message, Operation, Recording, text};
use playground_workload::Object;
use playground_workload::rules::counter::Sums;
use std::collections::BTreeMap;

/// Looks for a stale read or a lost update at a key-value service that explains why the final `read` returned the wrong `count`.
pub(super) fn cause(recording: &Recording, read: &Operation, count: i128, allowed: &Sums) -> Option<Cause> {
    let keys = replay(recording, end_us(read));
    stale_read(recording, &keys, read.node, |lag| allowed.contains(count + lag))
        .or_else(|| lost_update(recording, &keys, count))
}

/// The state of each key in the key-value services, indexed by `(service, key as JSON)`.
type Keys<'a> = BTreeMap<(EndpointId, &'a str), Key>;

#[derive(Default)]
struct Key {
    /// The latest write or swap.
    stored: Option<Access>,
    /// Each node's last read, unless it has written since.
    reads: BTreeMap<EndpointId, KeyRead>,
    /// The first lost update of this key, as three accesses: a node reads the key, a greater value is stored, and the node overwrites it.
    overwrite: Option<[Access; 3]>,
}

struct KeyRead {
    returned: Access,
    /// The value that the key really held at the time of the read.
    stored: Option<Access>,
}

/// A value that a service returned or stored for a node.
#[derive(Clone, Copy)]
struct Access {
    node: EndpointId,
    value: i128,
    time_us: u64,
    /// The index of the message that holds the value.
    message: u32,
}

/// Replays the requests that the services have answered, in the order of the replies.
fn replay(recording: &Recording, until_us: u64) -> Keys<'_> {
    let (mut keys, mut requests) = (Keys::new(), BTreeMap::new());
    let is_service = |id: EndpointId| recording.kind(id) == EndpointKind::Service;
    let messages = (0..).zip(&recording.messages).take_while(|(_, message)| message.sent_us <= until_us);
    for (index, message) in messages.filter(|(_, own)| is_service(own.from) || is_service(own.to)) {
        let body = Object::parse(&message.body).unwrap_or_default();
        if is_service(message.to) {
            requests.insert((message.from, message.to, body.json("msg_id")), (index, body));
        } else if let Some((asked, request)) =
            requests.remove(&(message.to, message.from, body.json("in_reply_to")))
        {
            // After a truncated request, the state of every key is unknown.
            let Some(name) = request.json("key") else {
                keys.retain(|(service, _), _| *service != message.from);
                continue;
            };
            let key = keys.entry((message.from, name)).or_default();
            let has_arrived = delivered_us(message).is_some_and(|time_us| time_us <= until_us);
            match body.get("type") {
                Some("read_ok") if has_arrived => {
                    key.on_read(message.to, Access::of(message, body.get("value"), index))
                }
                Some("write_ok") => {
                    key.on_write(message.to, Access::of(message, request.get("value"), asked))
                }
                Some("cas_ok") => key.store(message.to, Access::of(message, request.get("to"), asked)),
                _ => {}
            }
        }
    }
    keys
}

impl Access {
    fn of(reply: &Message, value: Option<i64>, message: u32) -> Option<Self> {
        Some(Self { node: reply.to, value: value?.into(), time_us: reply.sent_us, message })
    }
}

impl Key {
    fn on_read(&mut self, node: EndpointId, returned: Option<Access>) {
        self.reads.remove(&node);
        self.reads.extend(returned.map(|returned| (node, KeyRead { returned, stored: self.stored })));
    }

    fn on_write(&mut self, node: EndpointId, written: Option<Access>) {
        if let (Some(read), Some(stored), Some(written)) = (self.reads.get(&node), self.stored, written)
            && read.returned.value < stored.value
            && stored.node != node
        {
            self.overwrite.get_or_insert([read.returned, stored, written]);
        }
        self.store(node, written);
    }

    fn store(&mut self, node: EndpointId, written: Option<Access>) {
        self.reads.remove(&node);
        self.stored = written;
    }
}

/// Returns the stale reads of `node` from key-value services as the cause of a wrong count, if they account for the whole error.
/// `is_difference` decides that, given the total by which the returned values were below the stored values.
fn stale_read(
    recording: &Recording,
    keys: &Keys<'_>,
    node: EndpointId,
    is_difference: impl Fn(i128) -> bool,
) -> Option<Cause> {
    let stale = Vec::from_iter(keys.iter().filter_map(|((service, name), key)| {
        let (service, read) = (recording.name(*service), key.reads.get(&node)?);
        let stored =
            read.stored.filter(|stored| service != "lin-kv" && stored.value != read.returned.value)?;
        Some((service, name, read.returned, stored))
    }));
    let &(service, name, returned, stored) = stale.first()?;
    let lag = stale.iter().map(|(.., returned, stored)| stored.value - returned.value).sum();
    is_difference(lag).then(|| Cause {
        text: format!(
            "{service} answered {}'s read of {} at {} with the stale value {}, as it may, although {} had stored {} at {}",
            recording.name(node),
            text::excerpt(name),
            text::time(returned.time_us),
            returned.value,
            recording.name(stored.node),
            stored.value,
            text::time(stored.time_us)
        ),
        time_us: returned.time_us,
        messages: vec![stored.message, returned.message],
    })
}

/// Finds an overwritten value in a key that ends with the wrong count.
fn lost_update(recording: &Recording, keys: &Keys<'_>, count: i128) -> Option<Cause> {
    keys.iter().find_map(|((service, name), key)| {
        key.stored.filter(|stored| stored.value == count)?;
        let [read, lost, written] = key.overwrite?;
        Some(Cause {
            text: format!(
                "{} read {} from {} in {} and wrote {} at {}, over the {} that {} had stored",
                recording.name(read.node),
                read.value,
                text::excerpt(name),
                recording.name(*service),
                written.value,
                text::time(written.time_us),
                lost.value,
                recording.name(lost.node)
            ),
            time_us: written.time_us,
            messages: vec![read.message, lost.message, written.message],
        })
    })
}
