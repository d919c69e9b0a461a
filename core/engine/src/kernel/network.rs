//! The links of a run. Per-link tables are allocated on first use, so a large cluster with uniform links needs none.

use crate::base::action::{CutFate, Ways};
use crate::base::id::NodeId;
use crate::base::link::{Latency, LinkProfile};
use crate::base::regions::RegionMap;
use crate::base::shown::Shown;
use crate::view::CutLink;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The links between `node_count` nodes.
#[derive(Debug, Clone, Hash)]
pub(super) struct Network {
    node_count: usize,
    /// The link profiles. Index 0 is the default.
    profiles: Vec<LinkProfile>,
    /// Index into `profiles` for each directed link; empty while all are 0. Snapshots share the tables.
    profile_of: Arc<Vec<u8>>,
    /// Cut state of each directed link; empty while none is cut.
    cuts: Arc<Vec<Option<Cut>>>,
    cut_list: CutList,
    /// Latest arrival so far on each ordered link, in microseconds; empty while none is ordered.
    busy_until: Vec<u64>,
    /// Whether all links keep order, whatever their profiles. It is constant in a run, and so not hashed.
    pub(super) is_fifo: Shown<bool>,
    /// The regions, if the run has any. They are constant too.
    pub(super) regions: Shown<Option<Arc<RegionMap>>>,
}

/// The cut links for frames, by sender and then receiver. Rebuilt on each change. Derived data, so it is not hashed.
#[derive(Debug, Clone, Default)]
struct CutList(Arc<[CutLink]>);

impl Hash for CutList {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// What a cut link does with its messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Cut {
    Loses,
    Holds,
}

impl From<CutFate> for Cut {
    fn from(fate: CutFate) -> Self {
        match fate {
            CutFate::Lose => Self::Loses,
            CutFate::Hold => Self::Holds,
        }
    }
}

impl Network {
    pub(super) fn new(node_count: usize, profile: LinkProfile) -> Self {
        Self {
            node_count,
            profiles: vec![profile],
            profile_of: Arc::default(),
            cuts: Arc::default(),
            cut_list: CutList::default(),
            busy_until: vec![],
            is_fifo: Shown(false),
            regions: Shown(None),
        }
    }

    /// Returns the approximate size of the tables, in bytes.
    pub(super) fn bytes(&self) -> usize {
        size_of_val(&self.profile_of[..]) + size_of_val(&self.cuts[..]) + size_of_val(&self.busy_until[..])
    }

    fn at(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * self.node_count + to.index()
    }

    /// Draws the arrival time, loss and duplication of a message sent at `now`. Preserves order and spacing if the link has them.
    #[inline(always)]
    pub(super) fn travel(
        &mut self,
        from: NodeId,
        to: NodeId,
        now: u64,
        random: &mut crate::base::random::Stream,
    ) -> Travel {
        let at = self.at(from, to);
        let profile = &self.profiles[self.position(at)];
        // The distance takes the place of the default latency. A link that has been slowed down adds its own latency.
        let latency_us = match &self.regions.0 {
            None => profile.latency.sample(random),
            Some(regions) if profile.latency.is_default() => regions.one_way_us(from, to),
            Some(regions) => regions.one_way_us(from, to) + profile.latency.sample(random),
        };
        let mut arrives = now + latency_us;
        if self.is_fifo.0 || profile.fifo || profile.spacing_us > 0 {
            if self.busy_until.is_empty() {
                self.busy_until = vec![0; self.node_count * self.node_count];
            }
            arrives = arrives.max(self.busy_until[at] + u64::from(profile.spacing_us));
            self.busy_until[at] = arrives;
        }
        let (loss, twice) = (profile.loss_permille, profile.duplicate_permille);
        // A node always reaches itself.
        let lost = from != to && random.permille(loss);
        Travel { arrives, lost, twice: from != to && random.permille(twice) }
    }

    /// Returns whether a link delivers in the order of sending.
    pub(super) fn is_ordered(&self, from: NodeId, to: NodeId) -> bool {
        let profile = self.profile(from, to);
        self.is_fifo.0 || profile.fifo || profile.spacing_us > 0
    }

    /// Notes an arrival on an ordered link, in microseconds, so that no message sent later arrives before it.
    pub(super) fn note_arrival(&mut self, from: NodeId, to: NodeId, arrives: u64) {
        let at = self.at(from, to);
        self.busy_until.resize(self.node_count * self.node_count, 0);
        self.busy_until[at] = self.busy_until[at].max(arrives);
    }

    /// Returns the index into `profiles` for the link with index `at`.
    fn position(&self, at: usize) -> usize {
        self.profile_of.get(at).map_or(0, |position| usize::from(*position))
    }

    /// Returns the profile of a link.
    pub(super) fn profile(&self, from: NodeId, to: NodeId) -> &LinkProfile {
        &self.profiles[self.position(self.at(from, to))]
    }

    /// Returns the latency that all links share, or `None` if the run has regions, or individual links have been given a profile.
    pub(super) fn latency(&self) -> Option<&Latency> {
        (self.profile_of.is_empty() && self.regions.0.is_none()).then(|| &self.profiles[0].latency)
    }

    pub(super) fn cut(&self, from: NodeId, to: NodeId) -> Option<Cut> {
        self.cuts.get(self.at(from, to)).copied().flatten()
    }

    /// Cuts or heals the links from one set of nodes to another. A node is never cut from itself.
    pub(super) fn set_cuts(&mut self, from: &[NodeId], to: &[NodeId], ways: Ways, cut: Option<Cut>) {
        if self.cuts.is_empty() {
            if cut.is_none() {
                return;
            }
            self.cuts = Arc::new(vec![None; self.node_count * self.node_count]);
        }
        let cuts = Arc::make_mut(&mut self.cuts);
        let at = |from: &NodeId, to: &NodeId| from.index() * self.node_count + to.index();
        for a in from {
            for b in to {
                if a != b {
                    cuts[at(a, b)] = cut;
                    if ways == Ways::Both {
                        cuts[at(b, a)] = cut;
                    }
                }
            }
        }
        let link = |(at, cut): (usize, &Option<Cut>)| {
            let (from, to) = (NodeId::at(at / self.node_count), NodeId::at(at % self.node_count));
            cut.map(|cut| CutLink { from, to, holds: cut == Cut::Holds })
        };
        self.cut_list = CutList(cuts.iter().enumerate().filter_map(link).collect());
        if self.cut_list.0.is_empty() {
            self.heal_all();
        }
    }

    pub(super) fn heal_all(&mut self) {
        (self.cuts, self.cut_list) = (Arc::default(), CutList::default());
    }

    /// Returns every cut link, by sender and then receiver.
    pub(super) fn all_cuts(&self) -> Arc<[CutLink]> {
        Arc::clone(&self.cut_list.0)
    }

    /// Maximum number of profiles besides the default.
    const PROFILES_MAX: usize = 255;

    /// Returns whether another profile can be added.
    pub(super) fn has_room(&self) -> bool {
        self.profiles.len() <= Self::PROFILES_MAX
    }

    /// Sets the profile of the links from `from` to `to`. `None` means every node.
    pub(super) fn set_profile(&mut self, from: Option<NodeId>, to: Option<NodeId>, profile: LinkProfile) {
        if from.is_none() && to.is_none() {
            self.profiles = vec![profile];
            self.profile_of = Arc::default();
            return;
        }
        let known = self.profiles.iter().position(|other| *other == profile);
        let position = known.unwrap_or(self.profiles.len());
        if known.is_none() {
            self.profiles.push(profile);
        }
        if self.profile_of.is_empty() {
            self.profile_of = Arc::new(vec![0; self.node_count * self.node_count]);
        }
        let profile_of = Arc::make_mut(&mut self.profile_of);
        for a in 0..self.node_count {
            for b in 0..self.node_count {
                if from.is_none_or(|from| from.index() == a) && to.is_none_or(|to| to.index() == b) {
                    profile_of[a * self.node_count + b] = position as u8;
                }
            }
        }
    }
}

/// The effect of a link on one message.
pub(super) struct Travel {
    /// Arrival, in microseconds of simulated time.
    pub(super) arrives: u64,
    /// Whether the message is lost at random.
    pub(super) lost: bool,
    /// Whether the message is duplicated at random.
    pub(super) twice: bool,
}
