//! What a session shows of its current step.

use super::Session;
use crate::base::id::NodeId;
use crate::base::link::{Latency, LinkProfile};
use crate::base::regions::RegionMap;
use crate::base::time::Time;
use crate::run::meta::Meta;
use crate::run::vocabulary::Vocabulary;
use crate::spec::param::{ParamGroup, ParamSpec, Params};
use crate::view::{Annotations, Frame, Idle, Lens, NodeFrame, VerdictView};
use std::sync::Arc;

impl Session {
    /// Returns the protocol's description.
    pub fn meta(&self) -> &'static Meta {
        self.world.meta()
    }

    /// Returns the values of the parameters.
    pub fn params(&self) -> &Params {
        &self.params
    }

    /// Returns the current step.
    pub fn present(&self) -> u64 {
        self.world.step()
    }

    /// Returns the simulated time of the current step.
    pub fn now(&self) -> Time {
        self.world.now()
    }

    /// Returns a hash of the whole state at the current step. Equal recipes give equal fingerprints on every machine.
    pub fn fingerprint(&self) -> u64 {
        self.world.fingerprint()
    }

    /// Returns the frame of the current step.
    pub fn frame(&self, lens: &Lens) -> Frame {
        self.names.with_story_names(self.build_frame(lens, true))
    }

    /// Returns the frame of the current step as it is at `time`, while the run waits for its next step.
    ///
    /// A time before the current step counts as that step's time, and a time after the next step as the next step's.
    pub fn frame_at(&mut self, time: Time, lens: &Lens) -> Frame {
        self.read_at(time, |session| session.frame(lens))
    }

    /// Calls `read`, which must take no step, while the session's world is a copy at `time`. See [`Session::frame_at`].
    pub(super) fn read_at<T>(&mut self, time: Time, read: impl FnOnce(&mut Self) -> T) -> T {
        let Some(time) = self.next_at().map(|next| time.min(next)).filter(|time| *time > self.now()) else {
            return read(self);
        };
        let later = self.world.snapshot_at(time);
        let world = std::mem::replace(&mut self.world, later);
        let result = read(self);
        self.world = world;
        result
    }

    /// Returns a frame that is cheap to build, for searches. It uses [`Lens::BARE`] and has no story names.
    ///
    /// Message summaries are empty, because computing a summary may run a program's JavaScript.
    #[doc(hidden)]
    pub fn search_frame(&self) -> Frame {
        self.build_frame(&Lens::BARE, false)
    }

    /// Returns one node's part of the [`Frame`], or `None` if there is no such node.
    pub fn node(&self, id: NodeId, lens: &Lens) -> Option<NodeFrame> {
        let world = self.any_world();
        (id.index() < world.roster().len()).then(|| self.names.with_story_names(world.node_frame(id, lens)))
    }

    /// Returns the name of a node, or its formatted id if there is no such node.
    pub fn name(&self, id: NodeId) -> String {
        let roster = &self.names.roster;
        roster.get(id.index()).map_or_else(|| id.to_string(), |member| member.name.clone())
    }

    /// Returns the current profile of the link from one node to another.
    pub fn link(&self, from: NodeId, to: NodeId) -> &LinkProfile {
        self.any_world().kernel().link(from, to)
    }

    /// Returns the current latency, or `None` if it differs between links.
    pub fn latency(&self) -> Option<&Latency> {
        self.any_world().kernel().latency()
    }

    /// Returns the regions, if the run has any.
    pub fn regions(&self) -> Option<&Arc<RegionMap>> {
        self.any_world().kernel().regions()
    }

    /// Returns each timeout that is too short for the run's regions, with a value that fits.
    pub fn short_timeouts(&self) -> Vec<(&'static ParamSpec, u64)> {
        let longest_ms = self.regions().map_or(0, |map| u64::from(map.regions.longest_round_trip_ms()));
        let too_short = |(spec, value): (&'static ParamSpec, u64)| {
            let (_, round_trips) = self.meta().timeouts.iter().find(|(id, _)| *id == spec.id)?;
            let fitting = (round_trips * longest_ms).min(spec.bounds().1);
            (value < fitting).then_some((spec, fitting))
        };
        self.params.iter().filter_map(too_short).collect()
    }

    /// Returns the values and situations that conditions can name.
    pub fn vocabulary(&self) -> Vocabulary {
        self.any_world().vocabulary()
    }

    fn build_frame(&self, lens: &Lens, with_summaries: bool) -> Frame {
        let next_at = self.next_at();
        Frame {
            step: self.world.step(),
            head: self.current_branch().head,
            now: self.world.now(),
            next_at,
            idle: match next_at {
                None if self.is_full() => Some(Idle::Full),
                None => self.world.idle(),
                Some(_) => None,
            },
            manual: self.world.kernel().is_manual(),
            twins: self
                .params
                .changed()
                .filter(|(spec, _)| spec.group == ParamGroup::Twin)
                .map(|(spec, _)| spec.title)
                .collect(),
            nodes: self.world.node_frames(lens),
            flights: self.world.flight_frames(with_summaries),
            cuts: self.world.cut_links(),
            regions: self.regions().cloned(),
            phases: self.world.phases(),
            overview: self
                .world
                .overview(self.current_branch().so_far(&*self.world, &self.world.cut_links())),
            last: self.last_step(),
            verdicts: self.verdicts(),
            annotations: Annotations::default(),
        }
    }

    fn verdicts(&self) -> Vec<VerdictView> {
        let present = self.world.step();
        let properties = self.properties.iter().zip(&self.current_branch().broken);
        properties
            .map(|((id, text), broken)| VerdictView {
                id,
                text,
                holds: broken.as_ref().is_none_or(|broken| broken.step > present),
                broken_at: broken.as_ref().map(|broken| broken.step),
                witness: broken.as_ref().map(|broken| self.with_story_names(broken.witness.clone())),
            })
            .collect()
    }
}
