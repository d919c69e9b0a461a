//! Checks for protocols that treat a timeout as a crash, and so assume a synchronous network.

use crate::base::id::NodeId;
use crate::base::link::Shape;
use crate::base::time::Time;
use crate::kernel::Flight;
use crate::kernel::trace::Trigger;
use crate::protocol::{Observation, Protocol};
use crate::run::measure::Setting;
use crate::view::Status;

/// Describes a message that takes `bound_us` or longer, or waits for a hanging disk. Messages to crashed nodes do not count.
pub fn late_message<P: Protocol>(step: &Observation<'_, P>, bound_us: u64) -> Option<String> {
    let describe = |flight: &Flight| {
        let how = if step.kernel.is_unsaved(flight) {
            "waits for a hanging disk".into()
        } else if flight.arrives_at.max(step.now()).since(flight.sent_at) >= bound_us {
            format!("takes {} or longer", Time(bound_us))
        } else {
            return None;
        };
        Some(format!("a message from {} to {} {how}", step.say(flight.from), step.say(flight.to)))
    };
    let flights = step.kernel.flights().map(|(_, flight)| flight);
    flights.filter(|flight| step.status(flight.to) != Status::Crashed).find_map(describe)
}

/// Describes the message that the step lost, if `matters` accepts its kind and neither its sender nor its receiver has crashed.
pub fn lost_message<P: Protocol>(step: &Observation<'_, P>, matters: fn(u8) -> bool) -> Option<String> {
    let record = step.kernel.log().record.as_ref()?;
    let (Trigger::Dropped { from, kind, .. }, Some(to)) = (&record.trigger, record.node) else { return None };
    let is_alive = |node: NodeId| step.status(node) != Status::Crashed;
    (matters(*kind) && is_alive(*from) && is_alive(to))
        .then(|| format!("a message from {} to {} was lost", step.say(*from), step.say(to)))
}

/// Returns the node whose timer the step fired, and the label of the timer.
pub fn fired_timer<P: Protocol>(step: &Observation<'_, P>) -> Option<(NodeId, &'static str)> {
    let Trigger::Fired { label } = step.kernel.log().record.as_ref()?.trigger else { return None };
    Some((step.actor?, label))
}

/// Returns the longest time that a message can take, in microseconds. `None` if links differ or their latency has no bound.
pub fn delay_max_us(setting: &Setting<'_>) -> Option<u64> {
    setting.latency?.0.iter().try_fold(0, |longest, (_, shape)| match *shape {
        Shape::Constant { us } | Shape::Uniform { max_us: us, .. } => Some(u64::from(us).max(longest)),
        Shape::Normal { .. } | Shape::Exponential { .. } | Shape::Pareto { .. } => None,
    })
}
