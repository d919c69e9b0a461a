//! Idempotency keys, which let a server apply a repeated request only once: Leach, *Designing robust and predictable APIs with
//! idempotency* (2017).
//!
//! A key is a client and a request number. The server keeps each client's highest number and one bit for each of the last 64. An
//! older request counts as done, because it may already have taken effect.

use crate::base::id::NodeId;

/// Number of request numbers remembered per client.
const REMEMBERED: u32 = u64::BITS;

/// The keys of completed requests.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Keys(Vec<(u32, u64)>);

impl Keys {
    /// Returns whether a request is done, or too old to be remembered.
    pub fn has(&self, client: NodeId, number: u32) -> bool {
        let Some(&(newest, done)) = self.0.get(client.index()) else { return false };
        newest.checked_sub(number).is_some_and(|back| back >= REMEMBERED || done >> back & 1 == 1)
    }

    /// Returns whether a request is remembered as done. Unlike [`Self::has`], returns `false` for one that is too old.
    pub fn remembers(&self, client: NodeId, number: u32) -> bool {
        let is_recent = |(newest, _): &(u32, u64)| newest.saturating_sub(number) < REMEMBERED;
        self.0.get(client.index()).is_some_and(is_recent) && self.has(client, number)
    }

    /// Forgets the requests of a client.
    pub fn forget(&mut self, client: NodeId) {
        if let Some(keys) = self.0.get_mut(client.index()) {
            *keys = (0, 0);
        }
    }

    /// Records that a request is done.
    pub fn note(&mut self, client: NodeId, number: u32) {
        if self.0.len() <= client.index() {
            self.0.resize(client.index() + 1, (0, 0));
        }
        let (newest, done) = &mut self.0[client.index()];
        if number > *newest {
            *done = done.checked_shl(number - *newest).unwrap_or(0);
            *newest = number;
        }
        *done |= 1_u64.checked_shl(*newest - number).unwrap_or(0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_recorded_key_stays_done() {
        let (one, other) = (NodeId(1), NodeId(2));
        let mut keys = Keys::default();
        keys.note(one, 3);
        keys.note(one, 1);
        assert_eq!([1, 2, 3, 4].map(|number| keys.has(one, number)), [true, false, true, false]);
        assert!(!keys.has(other, 3));
        keys.note(one, 66);
        assert_eq!(
            [2, 3, 4, 66].map(|number| keys.has(one, number)),
            [true, true, false, true],
            "2 is too old"
        );
        assert_eq!([2, 3].map(|number| keys.remembers(one, number)), [false, true]);
        keys.note(one, 2);
        keys.note(one, 1_000);
        assert_eq!([66, 999, 1_000].map(|number| keys.has(one, number)), [true, false, true]);
    }
}
