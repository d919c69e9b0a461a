//! Reads the phase strip that `show.topology` returns, and the tracks of `show.phases`.

use super::shortened;
use crate::call::call_for_json;
use crate::ghost::Ghost;
use crate::protocol::Interpreted;
use crate::reader::Reader;
use playground_engine::protocol::Nodes;
use playground_engine::view::PhaseTrack;

/// Maximum number of phase names in `show.topology.phases`.
const PHASES_MAX: usize = 6;
/// Maximum number of tracks that `show.phases` returns.
const TRACKS_MAX: usize = 32;

/// Returns the tracks of `show.phases`. An error becomes a track, so that the diagram shows it at the steps where it occurs.
pub(crate) fn phase_tracks(protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> Vec<PhaseTrack> {
    if protocol.program.definition.show.phases.is_none() {
        return vec![];
    }
    read_tracks(protocol, nodes)
        .unwrap_or_else(|title| vec![PhaseTrack::new(title, &["error in show.phases"], Some(0))])
}

fn read_tracks(protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> Result<Vec<PhaseTrack>, String> {
    let input = format!("phases {}", Ghost::setup_and_states(protocol, nodes, None).to_json());
    let json = call_for_json(protocol.program, input)
        .map_err(|error| error.within("show.phases", None).to_string())?;
    let mut tracks: Vec<PhaseTrack> = vec![];
    for item in Reader::new(&json, "show.phases").items(TRACKS_MAX)? {
        let Some(track) = read(&item)? else { continue };
        let is_new = tracks.iter().all(|other| other.title != track.title);
        item.require(is_new && !track.title.is_empty(), "a title of its own")?;
        tracks.push(track);
    }
    Ok(tracks)
}

/// Parses the optional `phases` object of `show.topology`: `{ title, names, current }`.
pub(super) fn read(own: &Reader<'_>) -> Result<Option<PhaseTrack>, String> {
    if !own.is_given() {
        return Ok(None);
    }
    own.allow(&["title", "names", "current"])?;
    let (list, current) = (own.field("names"), own.field("current"));
    let mut names = vec![];
    for item in list.items(PHASES_MAX)? {
        let name = item.string()?;
        item.require(!name.is_empty() && !names.contains(&name), "a name of its own")?;
        names.push(name);
    }
    list.require(!names.is_empty(), "at least one name")?;
    Ok(Some(PhaseTrack {
        title: own.field("title").text()?,
        current: current.is_given().then(|| current.choice(&names)).transpose()?,
        phases: list.list(PHASES_MAX, |name| Ok(shortened(name.text()?).into()))?,
    }))
}
