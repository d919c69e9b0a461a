//! Samples per-node gauges over simulated time, by replaying the recipe on demand.

use super::Session;
use crate::base::id::NodeId;
use crate::base::quantity::Milli;
use crate::base::time::Time;
use crate::view::{Curve, GaugeView};

/// Number of equal intervals into which a run's duration is divided for sampling.
const INTERVALS: u64 = 240;
/// Maximum number of nodes that each get a curve. With more, the highest, median and lowest values are shown.
const OWN_CURVES_MAX: usize = 4;

/// The time in nanoseconds, and the values indexed by gauge and then by node.
type Sample = (i64, Vec<Vec<Option<i64>>>);

impl Session {
    /// Returns the curves of the protocol's gauges up to the current step. It seeks through the run for that.
    pub(crate) fn gauge_views(&mut self) -> Vec<GaugeView> {
        let gauges = self.any_world().gauge_specs();
        if gauges.is_empty() {
            return vec![];
        }
        let end = self.now().us();
        let mut samples: Vec<Sample> = vec![];
        for at in 0..=INTERVALS {
            let step = self.step_at(Time(end * at / INTERVALS));
            self.seek(step);
            samples.push(sample(self, gauges.len(), end * at / INTERVALS));
        }
        let views = gauges.iter().enumerate().map(|(nth, gauge)| GaugeView {
            title: gauge.title,
            unit: gauge.unit,
            curves: curves(self, &samples, nth)
                .into_iter()
                .chain(theory(self, &samples, gauge.id, nth))
                .collect(),
        });
        views.collect()
    }
}

/// Returns the curve that theory predicts, starting at the first sample with a positive value.
fn theory(session: &Session, samples: &[Sample], id: &str, nth: usize) -> Option<Curve> {
    let world = session.any_world();
    if !world.theory_applies(id, &session.disturbances()) {
        return None;
    }
    let is_above_0 = |(_, gauges): &&Sample| gauges[nth].iter().flatten().any(|value| *value > 0);
    let (first, _) = samples.iter().find(is_above_0)?;
    let point = |(at, _): &Sample| {
        let after_us = at.checked_sub(*first).filter(|after| *after >= 0)? / 1_000;
        let Milli(value) = world.expected(id, after_us.cast_unsigned())?;
        Some((*at, i64::try_from(value).unwrap_or(i64::MAX)))
    };
    let points: Vec<_> = samples.iter().filter_map(point).collect();
    (!points.is_empty()).then(|| Curve { label: "theory".into(), is_theory: true, points })
}

fn sample(session: &Session, gauges: usize, at_us: u64) -> Sample {
    let world = session.any_world();
    let value = |gauge: usize, node: usize| {
        world.gauge(gauge, NodeId::at(node)).map(|Milli(value)| i64::try_from(value).unwrap_or(i64::MAX))
    };
    let all = (0..gauges).map(|gauge| (0..world.roster().len()).map(|node| value(gauge, node)).collect());
    (i64::try_from(at_us.saturating_mul(1_000)).unwrap_or(i64::MAX), all.collect())
}

fn curves(session: &Session, samples: &[Sample], nth: usize) -> Vec<Curve> {
    let count = samples.first().map_or(0, |(_, gauges)| gauges[nth].len());
    let with: Vec<usize> =
        (0..count).filter(|node| samples.iter().any(|(_, gauges)| gauges[nth][*node].is_some())).collect();
    let curve = |label: String, points: Vec<(i64, i64)>| Curve { label, is_theory: false, points };
    if with == [0] {
        // The first node reports a gauge that describes the whole cluster.
        let points = samples.iter().filter_map(|(at, gauges)| Some((*at, gauges[nth][0]?)));
        return vec![curve("in all".into(), points.collect())];
    }
    if with.len() <= OWN_CURVES_MAX {
        let own = |node: &usize| {
            let points = samples.iter().filter_map(|(at, gauges)| Some((*at, gauges[nth][*node]?)));
            curve((session as &Session).name(NodeId::at(*node)), points.collect())
        };
        return with.iter().map(own).collect();
    }
    let ranked = |label: &str, rank: fn(usize) -> usize| {
        let point = |(at, gauges): &Sample| {
            let mut values: Vec<i64> = gauges[nth].iter().copied().flatten().collect();
            values.sort_unstable();
            let rank = rank(values.len().checked_sub(1)?);
            Some((*at, values[rank]))
        };
        curve(label.into(), samples.iter().filter_map(point).collect())
    };
    vec![ranked("highest", |last| last), ranked("middle", |last| last / 2), ranked("lowest", |_| 0)]
}
