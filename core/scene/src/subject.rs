//! Names what a shape shows, so that the page can highlight and select it.

use playground_engine::id::{MessageId, NodeId};

/// What an element shows, as named by its `data-lit` attribute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    /// `n3`
    Node(NodeId),
    /// `m17`
    Message(MessageId),
    /// `l0-2`
    Link(NodeId, NodeId),
    /// The line between two sides of a partition: `f0-1`
    Partition(usize, usize),
    /// The mark of a single cut link: `t0-2`
    CutLink(NodeId, NodeId),
}

impl Subject {
    /// Parses the value of a `data-lit` attribute.
    pub fn parse(text: &str) -> Option<Self> {
        let (kind, rest) = text.split_at_checked(1)?;
        match kind {
            "n" => rest.parse().ok().map(|id| Self::Node(NodeId(id))),
            "m" => rest.parse().ok().map(|id| Self::Message(MessageId(id))),
            _ => {
                let (a, b) = rest.split_once('-')?;
                let (a, b): (u16, u16) = (a.parse().ok()?, b.parse().ok()?);
                match kind {
                    "l" => Some(Self::Link(NodeId(a), NodeId(b))),
                    "f" => Some(Self::Partition(a.into(), b.into())),
                    "t" => Some(Self::CutLink(NodeId(a), NodeId(b))),
                    _ => None,
                }
            }
        }
    }

    /// Returns the value for a `data-lit` attribute.
    pub fn attribute(self) -> String {
        match self {
            Self::Node(id) => format!("n{}", id.0),
            Self::Message(id) => format!("m{}", id.0),
            Self::Link(a, b) => format!("l{}-{}", a.0, b.0),
            Self::Partition(a, b) => format!("f{a}-{b}"),
            Self::CutLink(a, b) => format!("t{}-{}", a.0, b.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_written_is_read() {
        for subject in [
            Subject::Node(NodeId(2)),
            Subject::Message(MessageId(17)),
            Subject::Link(NodeId(0), NodeId(11)),
            Subject::Partition(0, 12),
            Subject::CutLink(NodeId(3), NodeId(1)),
        ] {
            assert_eq!(Subject::parse(&subject.attribute()), Some(subject));
        }
        for bad in ["", "x1", "x1-2", "n", "l3", "f1", "n-1", "é"] {
            assert_eq!(Subject::parse(bad), None, "{bad}");
        }
    }
}
