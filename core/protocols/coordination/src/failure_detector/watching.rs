//! Heartbeats, how their absence is judged, and what is done when a node returns.

use super::message::Msg;
use super::state::{Data, Detector, Node, Pair, Peer, Timer, Version};
use super::{FailureDetector, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::Ctx;
use playground_engine::time::LocalTime;
use playground_engine::toolkit::phi::Phi;
use playground_engine::trace::MarkKind;
use std::time::Duration;

/// Returns the number of a timeline mark, which encodes the suspected node and the detector.
pub(super) const fn about(node: NodeId, by: Detector) -> u64 {
    node.0 as u64 * 2 + by as u64
}

impl FailureDetector {
    /// Sends a heartbeat to every peer and schedules the next heartbeat (1996, Figure 10, task 1).
    pub(super) fn beat(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        s.beats = s.beats.saturating_add(1);
        ctx.why(&rules::BEATS, [], ());
        for peer in &mut s.peers {
            peer.was_told = false;
            let heartbeat =
                Msg::Heartbeat { started: s.started, number: s.beats, versions: s.data.versions() };
            ctx.send(peer.node, heartbeat);
        }
        ctx.set_timer(Timer::Beat, self.beat_us, self.beat_us);
    }

    /// Restarts the measurements of silence if this node's last check is overdue. The node was then paused, or its clock jumped, so
    /// the silence says nothing about its peers. A peer that both detectors suspect keeps its measurement.
    fn wake(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        let now = ctx.clock();
        let away_us = now.0.saturating_sub(s.looked_at.0);
        let was_paused = away_us > self.look_us + self.beat_us;
        if was_paused {
            ctx.why(&rules::WAKES, [], Duration::from_micros(away_us));
        }
        s.looked_at = if was_paused { now } else { s.looked_at.min(now) };
        for peer in &mut s.peers {
            let is_lost = peer.suspected == [true; 2];
            peer.heard = if was_paused && !is_lost { now } else { peer.heard.min(now) };
        }
    }

    /// Checks each peer's silence and raises new suspicions, by timeout (1996, Figure 10, task 2) and by phi (2004).
    pub(super) fn look(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node) {
        self.wake(ctx, s);
        s.looked_at = ctx.clock();
        let mut finds_nobody = true;
        for peer in &mut s.peers {
            let silence_us = peer.silence_us(s.looked_at);
            let phi = self.phi_after(peer, silence_us);
            let judged = [silence_us > peer.timeout_us, phi >= Phi::whole(self.threshold)];
            let [by_timeout, by_phi] = [0, 1].map(|by| judged[by] && !peer.suspected[by]);
            let [silence, timeout] = [silence_us, peer.timeout_us].map(Duration::from_micros);
            match (by_timeout, by_phi) {
                (false, false) => continue,
                (true, false) => ctx.why(&rules::BY_TIMEOUT, [true], (peer.node, silence, timeout)),
                (false, true) => ctx.why(&rules::BY_PHI, [true], (peer.node, silence, phi, self.threshold)),
                (true, true) => {
                    ctx.why(&rules::BY_BOTH, [true; 2], (peer.node, silence, timeout, phi, self.threshold));
                }
            }
            finds_nobody = false;
            for (by, is_new) in [(Detector::Timeout, by_timeout), (Detector::Phi, by_phi)] {
                if is_new {
                    peer.suspected[by as usize] = true;
                    ctx.mark_of(MarkKind::Lost, about(peer.node, by));
                }
            }
        }
        if finds_nobody {
            ctx.why(&rules::LOOKS, [], ());
        }
        ctx.set_timer(Timer::Look, self.look_us, self.look_us);
    }

    pub(super) fn on_heartbeat(
        &self,
        ctx: &mut Ctx<'_, Self>,
        s: &mut Node,
        from: NodeId,
        heartbeat: (LocalTime, u64),
        versions: &[Option<Version>],
    ) {
        self.wake(ctx, s);
        let Some(peer) = s.peers.iter_mut().find(|peer| peer.node == from) else { return };
        if peer.newest >= Some(heartbeat) {
            return ctx.why(&rules::IGNORES, [false], from);
        }
        let (now, before) = (ctx.clock(), peer.newest.replace(heartbeat));
        let interval_us = peer.silence_us(now);
        let is_reborn = before.is_some_and(|(started, _)| started < heartbeat.0);
        // Phi learns neither from an outage nor from the zero intervals between heartbeats that queued up while this node was paused.
        let is_outage = is_reborn || interval_us > self.longest_us;
        if before.is_some() && interval_us > 0 && (!is_outage || self.learns_outages) {
            peer.arrivals.push(interval_us, self.window as usize);
        }
        peer.heard = now;
        let suspected = std::mem::take(&mut peer.suspected);
        if is_reborn {
            ctx.why(&rules::REBORN, [], from);
        } else if suspected == [false; 2] {
            ctx.why(&rules::HEARS, [], from);
        } else {
            self.admit(ctx, peer, suspected, before.is_some());
        }
        peer.returns |= is_reborn || suspected[self.acts_on as usize];
        if self.resynchronise(ctx, &s.data, peer, versions) {
            s.taken_back = Some(from);
        }
    }

    /// Handles a heartbeat from a suspected peer, and increases the timeout if it had expired (1996, Figure 10, task 3). A peer
    /// that was never heard before may have been down, so its suspicion is not marked as a mistake.
    fn admit(&self, ctx: &mut Ctx<'_, Self>, peer: &mut Peer, suspected: [bool; 2], was_heard: bool) {
        if suspected[Detector::Timeout as usize] {
            peer.too_short_us = peer.timeout_us;
            if !self.never_longer {
                peer.timeout_us = peer.timeout_us.saturating_add(self.longer_us).min(self.longest_us);
            }
        }
        let (node, timeout) = (peer.node, Duration::from_micros(peer.timeout_us));
        if !was_heard {
            return ctx.why(&rules::HEARS_FIRST, [], (node, timeout));
        }
        match suspected {
            [true, true] => ctx.why(&rules::BOTH_WRONG, [!self.never_longer], (node, timeout)),
            [true, false] => ctx.why(&rules::TIMEOUT_WRONG, [!self.never_longer], (node, timeout)),
            _ => ctx.why(&rules::PHI_WRONG, [], node),
        }
        for by in Detector::ALL.iter().filter(|by| suspected[**by as usize]) {
            ctx.mark_of(MarkKind::NewTerm, about(node, *by));
        }
    }

    /// Sends `peer` the writes that it lacks according to the `versions` in its heartbeat. Readmits a returning peer that lacks
    /// nothing, and returns whether the peer was readmitted.
    fn resynchronise(
        &self,
        ctx: &mut Ctx<'_, Self>,
        data: &Data,
        peer: &mut Peer,
        versions: &[Option<Version>],
    ) -> bool {
        let lacking = data.lacking(versions);
        let has_all = lacking.is_empty();
        if !has_all && !self.no_resync {
            if !std::mem::replace(&mut peer.was_told, true) {
                let rule = if peer.returns { &rules::SENDS_MISSED } else { &rules::SENDS_AGAIN };
                ctx.why(rule, [], peer.node);
                ctx.send(peer.node, Msg::Data { pairs: lacking });
            }
            return false;
        }
        let is_taken_back = std::mem::take(&mut peer.returns);
        if is_taken_back {
            ctx.why(&rules::TAKES_BACK, [has_all], peer.node);
            ctx.mark(MarkKind::Decided);
        }
        is_taken_back
    }

    pub(super) fn on_data(&self, ctx: &mut Ctx<'_, Self>, s: &mut Node, from: NodeId, pairs: Vec<Pair>) {
        for pair in pairs {
            if s.data.take(pair) {
                ctx.why(&rules::TAKES, [], (pair.0, pair.1.value, from));
            } else {
                ctx.why(&rules::HAS, [false], (pair.0, from));
            }
        }
    }
}
