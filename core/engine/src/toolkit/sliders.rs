//! Sliders that several protocols offer: clock speed, jitter and asymmetric latency.

use crate::base::action::{CLOCK_SPEED_MAX_PERCENT, Command};
use crate::base::id::NodeId;
use crate::base::link::{Latency, LinkProfile, Shape};
use crate::base::time::MS;
use crate::run::session::Session;
use crate::run::slider::Slider;

/// The speed of a node's own clock, in per cent of the true time.
pub const CLOCK_SPEED: Slider = Slider {
    id: "clock-speed",
    title: "Speed of its clock",
    help: "At 50 % its clock takes two seconds for one. At 0 it stands still.",
    unit: "%",
    range: (0, CLOCK_SPEED_MAX_PERCENT as u64),
    step: 5,
    value: |_, node| u64::try_from(node.clock_drift_ppm / PPM + 100).ok(),
    command: |_, node, percent| Command::ClockSpeed { node: node.id, percent: percent as u8 },
};

/// Parts per million in one per cent.
const PPM: i32 = 10_000;

/// The maximum random latency that every link adds to the minimum latency.
pub const JITTER: Slider = Slider {
    id: "jitter",
    title: "Jitter of all links",
    help: "Messages take 10 ms, and by chance up to so much more.",
    unit: "ms",
    range: (0, 300),
    step: 10,
    value: |session, _| {
        let (least_us, most_us) = ends(session.latency()?)?;
        (least_us == LEAST_US).then(|| u64::from(most_us - least_us) / MS)
    },
    command: |session, node, ms| Command::Link {
        from: None,
        to: None,
        profile: between(session.link(node.id, node.id), LEAST_US, LEAST_US + us(ms)),
    },
};

/// The extra latency of messages from a node over messages to it. It is measured against nodes of the other kind: servers for a
/// client, and clients for a server.
pub const ASYMMETRY: Slider = Slider {
    id: "asymmetry",
    title: "Messages from it take longer by",
    help: "Those to it take as long as before.",
    unit: "ms",
    range: (0, 150),
    step: 10,
    value: |session, node| {
        let mut longer = others(session, node.id).map(|other| {
            let there = ends(&session.link(node.id, other).latency)?;
            let back = ends(&session.link(other, node.id).latency)?;
            let by_us = there.0.checked_sub(back.0)?;
            (back.1.checked_add(by_us) == Some(there.1)).then_some(by_us)
        });
        let by_us = longer.next()??;
        longer.all(|other| other == Some(by_us)).then_some(u64::from(by_us) / MS)
    },
    command: |session, node, ms| {
        let back = others(session, node.id)
            .next()
            .map_or_else(LinkProfile::default, |other| session.link(other, node.id).clone());
        let (least_us, most_us) = ends(&back.latency).unwrap_or((LEAST_US, 2 * LEAST_US));
        let profile = between(&back, least_us + us(ms), most_us + us(ms));
        Command::Link { from: Some(node.id), to: None, profile }
    },
};

/// The shortest latency of links with jitter, in microseconds.
const LEAST_US: u32 = 10 * MS as u32;

const fn us(ms: u64) -> u32 {
    (ms * MS) as u32
}

/// Returns the nodes of another kind than `id`. They are its peers if servers talk only to clients.
fn others(session: &Session, id: NodeId) -> impl Iterator<Item = NodeId> {
    let roster = session.any_world().roster();
    let kind = roster[id.index()].kind;
    (0..roster.len()).map(NodeId::at).filter(move |other| roster[other.index()].kind != kind)
}

/// Returns the minimum and maximum of a uniform or constant latency, in microseconds, or `None` for any other distribution.
fn ends(latency: &Latency) -> Option<(u32, u32)> {
    match latency.0.as_slice() {
        [(_, Shape::Uniform { min_us, max_us })] => Some((*min_us, *max_us)),
        [(_, Shape::Constant { us })] => Some((*us, *us)),
        _ => None,
    }
}

/// Returns the profile with a uniform latency from `min_us` to `max_us`.
fn between(profile: &LinkProfile, min_us: u32, max_us: u32) -> LinkProfile {
    LinkProfile { latency: Latency(vec![(1, Shape::Uniform { min_us, max_us })]), ..profile.clone() }
}
