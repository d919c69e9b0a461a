//! Regions: named groups of nodes, with a round trip for each pair of regions.

use super::id::NodeId;
use super::member::Member;
use serde::{Deserialize, Serialize};

/// Maximum number of regions in a run.
pub const REGIONS_MAX: usize = 6;
/// Maximum round trip, in milliseconds.
pub const ROUND_TRIP_MS_MAX: u32 = 10_000;
/// The default round trip between two regions, in milliseconds.
pub const BETWEEN_MS: u32 = 70;
/// The default round trip within a region, in milliseconds.
pub const WITHIN_MS: u32 = 2;

/// The regions of a recipe. Without any, the run has one data centre.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Regions(pub Vec<Region>);

/// One of the [`Regions`].
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Region {
    /// The name, which also selects the region's nodes in the run language.
    pub name: String,
    /// The original names of the nodes that are placed here. Nodes that no region lists are spread evenly.
    pub nodes: Vec<String>,
    /// The round trip to each earlier region, and then the round trip within this region, in milliseconds.
    pub round_trips_ms: Vec<u32>,
}

impl Regions {
    /// Creates regions with these names and the default round trips, over which all nodes are spread evenly.
    pub fn named(names: &[&str]) -> Self {
        let mut regions = Self::default();
        names.iter().for_each(|name| regions.add(name));
        regions
    }

    /// Adds a region with the default round trips.
    pub fn add(&mut self, name: &str) {
        let round_trips_ms = [vec![BETWEEN_MS; self.0.len()], vec![WITHIN_MS]].concat();
        self.0.push(Region { name: name.into(), nodes: vec![], round_trips_ms });
    }

    /// Returns the index of the region with this name, in any case.
    pub fn find(&self, name: &str) -> Option<usize> {
        self.0.iter().position(|own| own.name.eq_ignore_ascii_case(name))
    }

    /// Returns the indexes of each pair of different regions, the lower index first.
    pub fn pairs(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        let count = self.0.len();
        (0..count).flat_map(move |one| (one + 1..count).map(move |other| (one, other)))
    }

    /// Returns the round trip between two regions, or within one, in milliseconds.
    pub fn round_trip_ms(&self, one: usize, other: usize) -> u32 {
        self.0[one.max(other)].round_trips_ms[one.min(other)]
    }

    /// Sets the round trip between two regions, or within one, in milliseconds.
    pub fn set_round_trip_ms(&mut self, one: usize, other: usize, ms: u32) {
        self.0[one.max(other)].round_trips_ms[one.min(other)] = ms;
    }

    /// Returns the longest round trip in milliseconds, or 0 without regions.
    pub fn longest_round_trip_ms(&self) -> u32 {
        self.0.iter().flat_map(|region| &region.round_trips_ms).copied().max().unwrap_or(0)
    }

    /// Returns whether there are at most [`REGIONS_MAX`] regions, with one valid round trip for each pair.
    pub(crate) fn is_valid(&self) -> bool {
        self.0.len() <= REGIONS_MAX
            && (1..).zip(&self.0).all(|(count, region)| region.round_trips_ms.len() == count)
            && self.longest_round_trip_ms() <= ROUND_TRIP_MS_MAX
    }
}

/// The regions of an open run, with the region of each node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RegionMap {
    /// The recipe's regions, without the names of nodes that do not exist under its parameters.
    pub regions: Regions,
    /// For each node, the index of its region.
    indexes: Vec<usize>,
}

impl RegionMap {
    /// Places `members` in `regions`, which must be valid. Returns `None` if there is no region.
    pub(crate) fn new(regions: &Regions, members: &[Member]) -> Option<Self> {
        regions.0.first()?;
        let (mut regions, mut placed) = (regions.clone(), vec![None; members.len()]);
        for (index, region) in regions.0.iter_mut().enumerate() {
            region.nodes.retain(|name| {
                let node =
                    members.iter().position(|own| own.name == *name).filter(|node| placed[*node].is_none());
                node.inspect(|node| placed[*node] = Some(index)).is_some()
            });
        }
        let (mut indexes, mut rest) = (vec![], &placed[..]);
        for group in members.chunk_by(|one, other| prefix(one) == prefix(other)) {
            let own = rest.split_off(..group.len()).expect("the groups add up to the members");
            indexes.extend(spread(own, regions.0.len()));
        }
        Some(Self { regions, indexes })
    }

    /// Returns the index of a node's region.
    pub fn region_of(&self, node: NodeId) -> usize {
        self.indexes[node.index()]
    }

    /// Returns the nodes in the region with this index.
    pub fn nodes_in(&self, region: usize) -> Vec<NodeId> {
        (0..self.indexes.len()).map(NodeId::at).filter(|node| self.region_of(*node) == region).collect()
    }

    /// Returns the time that a message takes from one node to another, in microseconds: half a round trip.
    pub(crate) fn one_way_us(&self, from: NodeId, to: NodeId) -> u64 {
        u64::from(self.regions.round_trip_ms(self.region_of(from), self.region_of(to))) * 500
    }
}

fn prefix(member: &Member) -> &str {
    member.name.trim_end_matches(|letter: char| letter.is_ascii_digit())
}

/// Returns a region for each of some similar nodes. Those that are not `placed` fill the emptiest regions, and neighbours stay together.
fn spread(placed: &[Option<usize>], region_count: usize) -> Vec<usize> {
    let mut counts = vec![0; region_count];
    placed.iter().flatten().for_each(|region| counts[*region] += 1);
    let mut take_emptiest = || {
        let emptiest = (0..region_count).min_by_key(|region| counts[*region]).expect("there is a region");
        counts[emptiest] += 1;
        emptiest
    };
    let mut free = Vec::from_iter(placed.iter().filter(|own| own.is_none()).map(|_| take_emptiest()));
    free.sort_by_key(|region| std::cmp::Reverse(*region));
    placed.iter().filter_map(|own| own.or_else(|| free.pop())).collect()
}
