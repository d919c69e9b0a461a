//! Reads and writes the lines of a header that place nodes in regions: `region West: n1, n2` and `round trip 70 ms`.

use super::{Cast, ParseError, Words, quoted};
use crate::base::id::NodeId;
use crate::base::regions::{REGIONS_MAX, ROUND_TRIP_MS_MAX, Regions};
use crate::base::time::MS;
use crate::run::meta::Meta;
use crate::run::session::Session;

/// Maximum length of a region's name.
const LETTERS_MAX: usize = 16;
const ROUND_TRIP: [&str; 3] = ["round trip", "round trips", "round-trip"];

/// Returns whether a line is about regions. A line may instead begin with a role of such a name.
pub(crate) fn is_region_line(meta: &Meta, words: &Words<'_>) -> bool {
    ["region", "regions"].iter().chain(&ROUND_TRIP).any(|start| words.is_next(start))
        && !meta.roles.iter().any(|role| words.is_next(role))
}

/// Checks the names of a run's regions, which may come from a link.
pub(super) fn check_region_names(session: &Session) -> Result<(), String> {
    let Some(map) = session.regions() else { return Ok(()) };
    let (cast, mut checked) = (Cast { regions: None, ..Cast::new(session) }, Regions::default());
    map.regions.0.iter().try_for_each(|region| cast.add_region(&mut checked, &region.name))
}

/// Returns the lines that [`Cast::read_regions`] reads as `regions`.
pub(super) fn lines(regions: &Regions, cast: &Cast) -> Vec<String> {
    let names = Vec::from_iter(regions.0.iter().map(|region| region.name.as_str()));
    let mut lines = Vec::from_iter(regions.0.iter().map(|region| {
        let nodes = Vec::from_iter(region.nodes.iter().map(|node| cast.story.rename_text(node)));
        format!("region {}{}{}", region.name, if nodes.is_empty() { "" } else { ": " }, nodes.join(", "))
    }));
    let defaults = Regions::named(&names);
    for (one, other) in regions.pairs().chain((0..names.len()).map(|own| (own, own))) {
        let ms = regions.round_trip_ms(one, other);
        if one != other {
            lines.push(format!("round trip between {} and {} {ms} ms", names[one], names[other]));
        } else if ms != defaults.round_trip_ms(one, one) {
            lines.push(format!("round trip within {} {ms} ms", names[one]));
        }
    }
    lines
}

impl Cast {
    /// Returns the nodes in the region with this name, if there is such a region.
    pub(super) fn nodes_in(&self, name: &str) -> Option<Vec<NodeId>> {
        let map = self.regions.as_ref()?;
        Some(map.nodes_in(map.regions.find(name)?))
    }

    /// Reads all [lines about regions](is_region_line). A round trip may come before its regions.
    pub(crate) fn read_regions(&self, lines: &mut [Words<'_>]) -> Result<Regions, ParseError> {
        let mut regions = Regions::default();
        lines.sort_by_key(|words| ROUND_TRIP.iter().any(|start| words.is_next(start)));
        for words in lines {
            if words.takes_any(&ROUND_TRIP) {
                read_round_trip(&mut regions, words)?;
            } else if words.takes("regions") {
                self.read_region_name(&mut regions, words)?;
                while words.takes_any(&[", and", ",", "and"]) {
                    self.read_region_name(&mut regions, words)?;
                }
            } else {
                words.take();
                self.read_region_name(&mut regions, words)?;
                words.takes(":");
                self.read_nodes(&mut regions, words)?;
            }
            words.end()?;
        }
        Ok(regions)
    }

    fn read_region_name(&self, regions: &mut Regions, words: &mut Words<'_>) -> Result<(), ParseError> {
        let place = words.place();
        // All words before a colon are meant as the name, as in `region US East: n1`.
        let name = words.rest().split_once(':').map_or(words.peek(), |(name, _)| name.trim_end());
        self.add_region(regions, name).map_err(|why| place.error(why))?;
        words.take();
        Ok(())
    }

    fn add_region(&self, regions: &mut Regions, name: &str) -> Result<(), String> {
        let is_word = name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.bytes().all(|letter| letter.is_ascii_alphanumeric() || letter == b'-');
        let why = if regions.0.len() == REGIONS_MAX {
            return Err(format!("a run has at most {REGIONS_MAX} regions"));
        } else if !is_word || name.len() > LETTERS_MAX {
            format!("wanted 1 to {LETTERS_MAX} ASCII letters, digits and dashes, beginning with a letter")
        } else if regions.find(name).is_some() {
            "a region has that name already".into()
        } else if let Some(why) = self.conflict(name).or(self.range(name).map(|_| "that is a range of nodes"))
        {
            why.into()
        } else {
            regions.add(name);
            return Ok(());
        };
        Err(format!("a region can't be named {}: {why}", quoted(name)))
    }

    /// Reads the nodes of the last region, to the end of the line.
    fn read_nodes(&self, regions: &mut Regions, words: &mut Words<'_>) -> Result<(), ParseError> {
        while !words.is_at_end() {
            let nodes = self.range(words.peek()).or_else(|| Some(vec![self.node(words.peek())?]));
            for node in nodes.ok_or_else(|| words.wanted(&format!("a node: {}", self.names())))? {
                let original = &self.members[node.index()].name;
                if let Some(other) = regions.0.iter().find(|region| region.nodes.contains(original)) {
                    return Err(words.place().error(format!(
                        "{} is in {} already",
                        self.name(node),
                        other.name
                    )));
                }
                regions.0.last_mut().expect("the line has added a region").nodes.push(original.clone());
            }
            words.take();
            words.takes_any(&[", and", ",", "and"]);
        }
        Ok(())
    }
}

/// Reads what follows `round trip`: `70 ms`, `between West and East 70 ms` or `within West 2 ms`.
fn read_round_trip(regions: &mut Regions, words: &mut Words<'_>) -> Result<(), ParseError> {
    if regions.0.is_empty() {
        return Err(words.place().error("a round trip needs regions, such as “regions North, West, East”"));
    }
    let pairs = if words.takes("between") {
        let one = region(regions, words)?;
        if !words.takes("and") {
            return Err(words.wanted("“and”"));
        }
        vec![(one, region(regions, words)?)]
    } else if words.takes("within") {
        let own = region(regions, words)?;
        vec![(own, own)]
    } else if words.has_time() {
        regions.pairs().collect()
    } else {
        return Err(words.wanted("a time such as 70 ms, “between” two regions, or “within” one"));
    };
    words.takes_any(&["is", "takes", "="]);
    let place = words.place();
    let us = words.time()?;
    let ms = u32::try_from(us / MS).ok().filter(|ms| us.is_multiple_of(MS) && *ms <= ROUND_TRIP_MS_MAX);
    let ms = ms.ok_or_else(|| {
        place.error(format!("wanted a round trip in whole milliseconds, up to {ROUND_TRIP_MS_MAX}"))
    })?;
    pairs.into_iter().for_each(|(one, other)| regions.set_round_trip_ms(one, other, ms));
    Ok(())
}

fn region(regions: &Regions, words: &mut Words<'_>) -> Result<usize, ParseError> {
    let names = || Vec::from_iter(regions.0.iter().map(|region| region.name.as_str())).join(", ");
    let found = regions.find(words.peek().trim_end_matches(':'));
    let index = found.ok_or_else(|| words.wanted(&format!("a region: {}", names())))?;
    words.take();
    Ok(index)
}
