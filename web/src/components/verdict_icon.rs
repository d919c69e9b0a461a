//! The icons of verdicts and anomalies. Each has its own shape, so none depends on colour.

use crate::tag::{div, tag};
use playground_core::view::{Findings, PropertyView, Standing};
use yew::Html;

/// An icon, in the order of severity.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lamp {
    /// A green disc: the property holds.
    Holds,
    /// A hollow diamond with a dash: the run has violated an assumption of the property.
    NotGuaranteed,
    /// A triangle: an anomaly has happened.
    Anomaly,
    /// A hollow diamond with a cross: the property was not guaranteed, and has failed.
    Failed,
    /// A filled diamond with a cross: the property is broken.
    Broken,
}

const DIAMOND: &str = "M7 0.5L13.5 7L7 13.5L0.5 7z";
const CROSS: &str = "M4.8 4.8l4.4 4.4M9.2 4.8l-4.4 4.4";

impl Lamp {
    /// The icon of a property.
    pub fn of(property: &PropertyView) -> Self {
        match (property.standing(), &property.failure) {
            (Standing::Holds, _) => Self::Holds,
            (Standing::NotGuaranteed, None) => Self::NotGuaranteed,
            (Standing::NotGuaranteed, Some(_)) => Self::Failed,
            (Standing::Broken, _) => Self::Broken,
        }
    }

    /// The most severe icon of all properties and anomalies.
    pub fn worst(findings: &Findings) -> Self {
        let anomaly = findings.anomalies.first().map(|_| Self::Anomaly);
        findings.properties.iter().map(Self::of).chain(anomaly).max().unwrap_or(Self::Holds)
    }

    /// Its CSS class.
    pub const fn class(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::NotGuaranteed => "not-guaranteed",
            Self::Anomaly => "anomaly",
            Self::Failed => "failed",
            Self::Broken => "broken",
        }
    }

    /// Draws it.
    pub fn draw(self) -> Html {
        let svg = tag("svg")
            .set("class", format!("lamp {}", self.class()))
            .set("viewBox", "0 0 14 14")
            .set("width", "14")
            .set("height", "14")
            .set("aria-hidden", "true")
            .set("focusable", "false");
        let (outline, sign) = match self {
            Self::Holds => return svg.put(tag("circle").set("cx", "7").set("cy", "7").set("r", "5")).done(),
            Self::NotGuaranteed => (DIAMOND, "M4.5 7h5"),
            Self::Anomaly => ("M7 1L13.3 12.8H0.7z", "M7 5v4M7 10v1.6"),
            Self::Failed | Self::Broken => (DIAMOND, CROSS),
        };
        svg.put(div("path", "lamp-outline").set("d", outline))
            .put(div("path", "lamp-sign").set("d", sign))
            .done()
    }
}
