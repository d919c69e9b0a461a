//! Highlights the node, message or link under the pointer in every drawing that shows it.
//!
//! The highlight is an attribute that is set directly on the elements, so pointer moves cause no render.

use playground_core::id::{MessageId, NodeId};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event};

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

    /// Returns what the target of an event shows, or its nearest ancestor that shows something.
    pub fn of(event: &Event) -> Option<Self> {
        let target = event.target()?.dyn_into::<Element>().ok()?;
        let element = target.closest("[data-lit]").ok().flatten()?;
        Self::parse(&element.get_attribute("data-lit")?)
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

/// Highlights one thing wherever it is drawn, and removes any other highlight.
pub fn set_highlight(subject: Option<Subject>) {
    let Some(document) = web_sys::window().and_then(|window| window.document()) else {
        return;
    };
    for_each_element(&document, "[data-hot]", |element| {
        let _ = element.remove_attribute("data-hot");
    });
    if let Some(subject) = subject {
        for_each_element(&document, &format!("[data-lit='{}']", subject.attribute()), |element| {
            let _ = element.set_attribute("data-hot", "");
        });
    }
}

fn for_each_element(document: &web_sys::Document, selector: &str, act: impl Fn(&Element)) {
    let Ok(list) = document.query_selector_all(selector) else {
        return;
    };
    for index in 0..list.length() {
        if let Some(element) = list.item(index).and_then(|node| node.dyn_into::<Element>().ok()) {
            act(&element);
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
