//! The members of a cluster.

/// A member of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// The display name, such as `n1` for a server or `c1` for a client.
    pub name: String,
    /// Server or client.
    pub kind: MemberKind,
    /// The layout group. Servers of different bands are drawn apart: in Paxos, proposers 0, acceptors 1, learners 2.
    pub band: u8,
}

impl Member {
    /// Creates a server in band 0.
    pub fn server(name: impl Into<String>) -> Self {
        Self { name: name.into(), kind: MemberKind::Server, band: 0 }
    }

    /// Creates a client in band 0.
    pub fn client(name: impl Into<String>) -> Self {
        Self { name: name.into(), kind: MemberKind::Client, band: 0 }
    }

    /// Returns this member moved to `band`.
    #[must_use]
    pub fn in_band(self, band: u8) -> Self {
        Self { band, ..self }
    }
}

/// The kind of a member, which decides how and where it is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum MemberKind {
    /// A node that runs the protocol.
    Server,
    /// A node that sends requests to the servers. It is drawn smaller, at the edge of the picture.
    Client,
}
