//! Configurations: which servers vote, and which only receive entries (§6; thesis chapter 4).

pub use playground_engine::toolkit::servers::ServerSet;
use playground_engine::value::{Phrase, Say};
use std::fmt;

/// A configuration, as an entry of the log carries it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct Config {
    /// The servers that vote and count. While a change by joint consensus is under way, C_new.
    pub voters: ServerSet,
    /// C_old during a change by joint consensus, when decisions need a majority of both C_old and C_new. Otherwise empty.
    pub old: ServerSet,
    /// The learners: they receive entries, but do not vote or count towards a majority (thesis §4.2.1).
    pub learners: ServerSet,
}

impl Config {
    /// Returns whether this is a joint-consensus configuration, C_old,new (§6).
    pub const fn is_joint(self) -> bool {
        !self.old.is_empty()
    }

    /// Returns all voting servers, of both C_old and C_new.
    pub const fn electorate(self) -> ServerSet {
        self.voters.or(self.old)
    }

    /// Everybody who is sent entries.
    pub const fn members(self) -> ServerSet {
        self.electorate().or(self.learners)
    }

    /// Returns whether `set` contains a majority of the voters; in a joint configuration, of both C_old and C_new (§6).
    pub fn has_majority(self, set: ServerSet) -> bool {
        let of = |voters: ServerSet| set.and(voters).count() >= voters.majority();
        of(self.voters) && (self.old.is_empty() || of(self.old))
    }

    /// Returns the minimum number of servers that must join `set` for it to contain a majority. A server that is in both C_old and
    /// C_new counts towards both majorities.
    pub fn missing(self, set: ServerSet) -> usize {
        let lacks = |voters: ServerSet| voters.majority().saturating_sub(set.and(voters).count());
        if !self.is_joint() {
            return lacks(self.voters);
        }
        let (new, old) = (lacks(self.voters), lacks(self.old));
        let in_both = self.voters.and(self.old);
        let for_both = in_both.count() - in_both.and(set).count();
        new + old - new.min(old).min(for_both)
    }
}

impl fmt::Display for Config {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(f, "{} and {}", self.old, self.voters)?;
        } else {
            write!(f, "{}", self.voters)?;
        }
        if self.learners.is_empty() { Ok(()) } else { write!(f, ", learning {}", self.learners) }
    }
}

impl Say for Config {
    fn phrase(&self) -> Phrase {
        let voters =
            if self.is_joint() { (self.old, " and ", self.voters).phrase() } else { self.voters.phrase() };
        if self.learners.is_empty() { voters } else { (voters, ", learning ", self.learners).phrase() }
    }
}
