//! Builds the node and message frames of a world.

use super::AnyWorld;
use crate::base::id::{MessageId, NodeId};
use crate::kernel::{Cut, Flight, Hold, PendingLoss};
use crate::view::{
    Answer, FlightFate, FlightFrame, Lens, NodeFrame, NodeView, Panel, QuorumView, Status, TimerFrame,
};

/// With more messages in flight than this, their summaries are omitted: formatting them takes longer than the step, and nobody
/// reads thousands.
const SUMMARIES_MAX: usize = 1_000;

impl dyn AnyWorld + '_ {
    pub(crate) fn node_frames(&self, lens: &Lens) -> Vec<NodeFrame> {
        let waiting = self.kernel().waiting();
        waiting
            .iter()
            .enumerate()
            .map(|(at, waiting)| self.node_frame_with(NodeId::at(at), *waiting, lens))
            .collect()
    }

    pub(crate) fn node_frame(&self, id: NodeId, lens: &Lens) -> NodeFrame {
        self.node_frame_with(id, self.kernel().waiting()[id.index()], lens)
    }

    fn node_frame_with(&self, id: NodeId, waiting: usize, lens: &Lens) -> NodeFrame {
        let member = &self.roster()[id.index()];
        let (mut view, meta) = (self.node_view(id, lens), self.meta());
        self_check!(meta.has_role(&view.role), "{} lacks the role {}", meta.slug, view.role);
        if !lens.panels {
            view.panels.retain(|panel| matches!(panel, Panel::Log(_)));
        }
        self.mark_unreachable(id, &mut view);
        let behaviour = usize::from(self.kernel().behaviour(id));
        NodeFrame {
            id,
            name: member.name.clone(),
            kind: member.kind,
            band: member.band,
            status: self.kernel().status(id),
            behaviour: behaviour.checked_sub(1).and_then(|at| Some(meta.behaviours.get(at)?.name)),
            waiting,
            timers: self.timer_frames(id),
            clock_error_us: self.kernel().clock_error_us(id),
            clock_drift_ppm: self.kernel().clock_drift_ppm(id),
            disk: self.disk_state(id),
            view,
            card: None,
            roster: self.shared_roster(),
        }
    }

    fn timer_frames(&self, id: NodeId) -> Vec<TimerFrame> {
        let frame = |(label, slot)| {
            let running = self.kernel().timer(slot)?;
            Some(TimerFrame { label, set_at: running.set_at, due: running.due })
        };
        self.timers(id).into_iter().filter_map(frame).collect()
    }

    /// Changes `Awaited` to `Unreachable` for each peer that is cut off or crashed. A protocol cannot do this, as it cannot see
    /// faults.
    fn mark_unreachable(&self, me: NodeId, view: &mut NodeView) {
        let panels = view.panels.iter_mut().filter_map(|panel| match panel {
            Panel::Quorum(quorum) => Some(quorum),
            _ => None,
        });
        for QuorumView { notches, .. } in panels.chain(view.quorum.as_mut()) {
            for notch in
                notches.iter_mut().filter(|notch| notch.answer == Answer::Awaited && notch.node != me)
            {
                let cut = self.kernel().cut(me, notch.node).is_some()
                    || self.kernel().cut(notch.node, me).is_some();
                if cut || self.kernel().status(notch.node) == Status::Crashed {
                    notch.answer = Answer::Unreachable;
                }
            }
        }
    }

    pub(crate) fn flight_frames(&self, with_summaries: bool) -> Vec<FlightFrame> {
        let slots = self.kernel().slots_by_message();
        let has_summary = with_summaries && slots.len() <= SUMMARIES_MAX;
        let frame = |slot: &u32| Some(self.flight_frame(*slot, self.kernel().flight(*slot)?, has_summary));
        slots.iter().filter_map(frame).collect()
    }

    fn flight_frame(&self, slot: u32, flight: &Flight, has_summary: bool) -> FlightFrame {
        let fate = match (flight.pending_loss, flight.hold) {
            _ if self.kernel().is_unsaved(flight) => FlightFate::HeldAtDisk,
            (_, Some(Hold::Disk)) => FlightFate::HeldAtDisk,
            (Some(pending_loss), _) => {
                FlightFate::Dies { at: flight.due(), at_cut: pending_loss == PendingLoss::Cut }
            }
            (None, Some(Hold::Manual)) => FlightFate::HeldByHand,
            (None, Some(Hold::Cut)) => FlightFate::HeldAtCut,
            (None, Some(Hold::Paused)) => FlightFate::HeldAtDoor,
            (None, None) => self.fate_in_transit(flight),
        };
        FlightFrame {
            id: flight.id,
            from: flight.from,
            to: flight.to,
            kind: flight.kind,
            summary: if has_summary { self.message_summary(slot) } else { String::new() },
            label: None,
            look: None,
            sent_at: flight.sent_at,
            arrives_at: flight.arrives_at,
            fate,
            copy_of: (flight.copy_of > 0).then_some(MessageId(flight.copy_of)),
            forged: flight.forged.0,
            sent_step: flight.sent_step,
        }
    }

    /// Returns the fate of a message that is not yet held, assuming that its link does not change.
    fn fate_in_transit(&self, flight: &Flight) -> FlightFate {
        let kernel = self.kernel();
        match kernel.cut(flight.from, flight.to) {
            Some(_) if kernel.is_manual() => FlightFate::Arrives,
            Some(Cut::Holds) => FlightFate::HeldAtCut,
            Some(Cut::Loses) if kernel.status(flight.to) != Status::Paused => {
                FlightFate::Dies { at: flight.arrives_at.max(kernel.now()), at_cut: true }
            }
            _ => FlightFate::Arrives,
        }
    }
}
