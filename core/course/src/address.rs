//! The address of a run: a link or a scenario's name, then optionally `@STEP`, then optionally an ending that gives its [`Mode`].
//!
//! It may stand alone, or after the `#` of a URL. The page, `quorum`, the npm package and lessons all read it here.

use crate::lesson::truncated;
use percent_encoding::percent_decode_str;
use playground_engine::entry::{Entry, OpenError, Opened, Systems as _};
use playground_engine::recipe::{LINK_CHARS_MAX, LinkError, Recipe};
use playground_engine::script::did_you_mean;
use playground_engine::time::Time;
use playground_program::Catalogue;
use std::fmt;
use std::num::IntErrorKind;

/// What follows the step in an address whose run is shown with its tour.
pub const TOUR_SUFFIX: char = '!';
/// The name of a protocol's tour, in the place of a scenario's id: `raft/first-minute`.
pub const TOUR_NAME: &str = "first-minute";
/// The name of a protocol's [live cluster](crate::live), in the place of a scenario's id: `raft/live`. It may also follow a link.
pub const LIVE_NAME: &str = "live";
/// What follows the link of a live cluster that is paused.
const PAUSED_NAME: &str = "paused";
/// What stands between the step of a live cluster and its time.
const TIME_MARK: char = 't';

/// A run, and the step at which to open it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Address {
    /// The run.
    pub target: Target,
    /// The step to open at, if not the run's own. It may lie beyond the run's end.
    pub step: Option<u64>,
    /// How the page shows the run. The other front ends ignore this.
    pub mode: Mode,
}

/// How the page shows the run of an address. It is displayed as the ending that follows the step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Mode {
    /// As an ordinary run.
    #[default]
    Plain,
    /// As a guided tour: `!`, or `!5` for the fifth screen.
    Tour {
        /// The number of the tour's screen, from 1.
        screen: Option<usize>,
    },
    /// As a live cluster: `/live` or `/paused`, after a time such as `t250000`.
    Live {
        /// The displayed time, if it is later than the time of the address's step.
        time: Option<Time>,
        /// Whether the cluster opens paused.
        is_paused: bool,
    },
}

impl Mode {
    /// Splits a fragment into its run with the step, and its mode. An ending that is not a mode stays with the run.
    fn split_off(fragment: &str) -> (&str, Self) {
        if let Some((run, screen)) = fragment.rsplit_once(TOUR_SUFFIX)
            && (screen.is_empty() || parse_step(screen).is_some())
        {
            return (run.trim_end_matches(TOUR_SUFFIX), Self::Tour { screen: screen.parse().ok() });
        }
        let is_live =
            |(link, end): &(&str, &str)| link.contains('.') && [LIVE_NAME, PAUSED_NAME].contains(end);
        let Some((run, end)) = fragment.rsplit_once('/').filter(is_live) else {
            return (fragment, Self::Plain);
        };
        let with_time = run.rsplit_once(TIME_MARK).filter(|(run, _)| run.contains('@'));
        let with_time = with_time.and_then(|(run, time)| Some((run, Some(Time(parse_step(time)?)))));
        let (run, time) = with_time.unwrap_or((run, None));
        (run, Self::Live { time, is_paused: end == PAUSED_NAME })
    }
}

impl fmt::Display for Mode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Plain => Ok(()),
            Self::Tour { screen: None } => write!(f, "{TOUR_SUFFIX}"),
            Self::Tour { screen: Some(screen) } => write!(f, "{TOUR_SUFFIX}{screen}"),
            Self::Live { time, is_paused } => {
                if let Some(time) = time {
                    write!(f, "{TIME_MARK}{}", time.us())?;
                }
                write!(f, "/{}", if is_paused { PAUSED_NAME } else { LIVE_NAME })
            }
        }
    }
}

/// What an address names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Target {
    /// A run, by its link. It opens at its last step.
    Link {
        /// The link alone: `v1.…`.
        link: String,
        /// The decoded link.
        recipe: Recipe,
    },
    /// A scenario or a tour: `raft/figure-8`. It opens at the step that it names.
    Named {
        /// The protocol's slug or title.
        protocol: String,
        /// The scenario's id, [`TOUR_NAME`] or [`LIVE_NAME`]; `None` for the first scenario.
        scenario: Option<String>,
    },
}

impl Address {
    /// Parses an address such as `raft/figure-8@40`, or a URL with one as its fragment. The address may be percent-encoded.
    /// As in the browser, a `step=` query parameter overrides `@STEP`.
    ///
    /// # Errors
    /// `text` does not identify a run, has a step that is not a number, or contains a link that cannot be decoded.
    pub fn parse(text: &str) -> Result<Self, AddressError> {
        let text = text.trim();
        let (page, fragment) = text.rsplit_once('#').unwrap_or(("", text));
        let fragment = percent_decode_str(fragment).decode_utf8_lossy();
        let (run, mode) = Mode::split_off(&fragment);
        let (name, own_step) = split(run, '@');
        if name.is_empty() || name.contains("://") {
            return Err(AddressError::NoRun);
        }
        let own_step = own_step.map(|step| parse_step(step).ok_or(AddressError::Step)).transpose();
        // No name of a protocol or scenario has a dot.
        let target = if name.contains('.') || name.len() > LINK_CHARS_MAX {
            Target::Link { recipe: Recipe::from_link(name).map_err(AddressError::Link)?, link: name.into() }
        } else {
            let (protocol, scenario) = split(name, '/');
            Target::Named { protocol: protocol.into(), scenario: scenario.map(Into::into) }
        };
        Ok(Self { target, step: step_of_query(page).or(own_step?), mode })
    }

    /// Looks up the protocol of the addressed run in `catalogue`.
    ///
    /// # Errors
    /// The protocol is not in the catalogue.
    pub fn entry(&self, catalogue: Catalogue) -> Result<&'static Entry, AddressError> {
        match &self.target {
            Target::Link { recipe, .. } => Ok(catalogue.entry_of(recipe)?),
            Target::Named { protocol, .. } => find_protocol(catalogue, protocol),
        }
    }

    /// Returns whether the address names a scenario, and no step of it.
    pub fn names_scenario_start(&self) -> bool {
        let is_scenario = |name: Option<&str>| !matches!(name, Some(TOUR_NAME | LIVE_NAME));
        self.step.is_none()
            && matches!(&self.target, Target::Named { scenario, .. } if is_scenario(scenario.as_deref()))
    }

    /// Plays the whole run, and leaves it at the address's step, or at its end if that comes first.
    ///
    /// # Errors
    /// The protocol or the scenario is unknown, or the run cannot be played.
    pub fn open(&self, catalogue: Catalogue) -> Result<Opened, AddressError> {
        let entry = self.entry(catalogue)?;
        let mut opened = match &self.target {
            Target::Link { recipe, .. } => open_recipe(entry, recipe)?,
            Target::Named { scenario, .. } => {
                open_scenario(entry, scenario.as_deref(), catalogue.revision())?
            }
        };
        if let Some(step) = self.step {
            opened.opens_at = opened.session.seek(step.min(opened.session.length()));
        }
        Ok(opened)
    }
}

/// Why an address cannot be read or opened. It is displayed as a clause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AddressError {
    /// The address is empty, or a URL without a fragment.
    NoRun,
    /// The step is not a whole number.
    Step,
    /// The link cannot be decoded into a recipe.
    Link(LinkError),
    /// The run cannot be opened.
    Open {
        /// The reason.
        error: OpenError,
        /// ` (did you mean “…”?)` after a misspelt name, or else empty.
        suggestion: String,
    },
}

impl fmt::Display for AddressError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoRun => f.write_str("the address names no run: wanted a link or a scenario after “#”"),
            Self::Step => f.write_str("the step in the address is not a whole number"),
            Self::Link(error) => error.fmt(f),
            Self::Open { error, suggestion } => write!(f, "{error}{suggestion}"),
        }
    }
}

impl std::error::Error for AddressError {}

impl From<OpenError> for AddressError {
    fn from(error: OpenError) -> Self {
        Self::Open { error, suggestion: String::new() }
    }
}

/// Finds a protocol by its slug or its title, ignoring case.
///
/// # Errors
/// The protocol is not in the catalogue.
pub fn find_protocol(catalogue: Catalogue, name: &str) -> Result<&'static Entry, AddressError> {
    let found = catalogue.find(catalogue.slug_named(name).unwrap_or(name));
    found.map_err(|error| AddressError::Open { error, suggestion: catalogue.suggestion(name) })
}

/// If the link of `run` would not open, returns the number of first steps whose link does open, and the reason as a clause.
pub fn link_overflow(run: &Recipe) -> Option<(u64, String)> {
    let error = Recipe::from_link(&run.to_link()).err()?;
    let opens = |steps: &u64| Recipe::from_link(&truncated(run, *steps).to_link()).is_ok();
    // A link grows mainly with its commands, so the first step that does not fit is among theirs.
    let steps = Vec::from_iter(run.commands.iter().map(|(step, _)| *step));
    let fitting = steps.partition_point(opens).checked_sub(1).map_or(0, |last| steps[last]);
    Some((fitting, format!("from here on, the run does not fit in a link: {error}")))
}

/// Returns whether `id` names the live cluster of `entry`. A program's own scenario of that name comes first.
pub fn names_live_cluster(entry: &Entry, id: &str) -> bool {
    id == LIVE_NAME && entry.scenarios.iter().all(|scenario| scenario.id != id)
}

/// Parses a step number. A number too large for `u64` becomes `u64::MAX`, which is beyond the end of every run.
pub fn parse_step(text: &str) -> Option<u64> {
    let is_digits = text.bytes().all(|byte| byte.is_ascii_digit());
    match text.parse::<u64>() {
        Ok(step) => Some(step),
        Err(error) => (is_digits && *error.kind() == IntErrorKind::PosOverflow).then_some(u64::MAX),
    }
}

/// Returns the last valid `step=` of a URL's query. The page ignores an invalid one too.
fn step_of_query(url: &str) -> Option<u64> {
    let mut steps = url.rsplit(['?', '&']).filter_map(|part| part.strip_prefix("step="));
    steps.find_map(|step| parse_step(&percent_decode_str(step).decode_utf8_lossy()))
}

fn split(text: &str, separator: char) -> (&str, Option<&str>) {
    text.split_once(separator).map_or((text, None), |(before, after)| (before, Some(after)))
}

fn open_recipe(entry: &Entry, recipe: &Recipe) -> Result<Opened, AddressError> {
    let session = entry.open(recipe)?;
    Ok(Opened { opens_at: session.present(), session })
}

fn open_scenario(entry: &Entry, id: Option<&str>, revision: u32) -> Result<Opened, AddressError> {
    if let (Some(TOUR_NAME), Some(tour)) = (id, entry.meta.tour) {
        let params = tour.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
        return open_recipe(entry, &Recipe { params, seed: tour.seed, ..Recipe::of(entry.meta) });
    }
    let ids = || entry.named_runs().map(|scenario| scenario.id);
    if id.is_some_and(|id| names_live_cluster(entry, id)) {
        return open_recipe(entry, &crate::live::recipe(entry));
    }
    // The first scenario stands in for a missing tour.
    let Some(id) = id.filter(|id| *id != TOUR_NAME).or_else(|| ids().next()) else {
        return open_recipe(entry, &Recipe::of(entry.meta));
    };
    entry.scenario_in(id, revision).map_err(|error| match error {
        OpenError::UnknownScenario { .. } => {
            AddressError::Open { error, suggestion: did_you_mean(id, ids()) }
        }
        _ => error.into(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue;

    fn link() -> String {
        Recipe { length: 120, ..Recipe::new("raft") }.to_link()
    }

    fn opens_at(text: &str) -> Result<u64, String> {
        let opened = Address::parse(text).and_then(|address| address.open(catalogue()));
        let Opened { session, opens_at } = opened.map_err(|error| error.to_string())?;
        assert_eq!(session.present(), opens_at);
        Ok(opens_at)
    }

    #[test]
    fn every_spelling_of_a_step_is_read() {
        for form in [
            "LINK@94",
            "#LINK@94",
            " LINK@94!\n",
            "LINK@94/live",
            "LINK%4094",
            "LINK%4094%21",
            "https://user@example.org/play/?theme=dark#LINK@94",
            "https://example.org/?step=94#LINK",
            "https://example.org/?theme=dark&step=94#LINK@3",
            "?step=x#LINK@94",
            "?step=5&step=94&step=#LINK",
            "?step=%394#LINK",
            "raft/figure-8@94",
            "#raft%2Ffigure-8%4094",
            "Raft/figure-8@94!",
        ] {
            assert_eq!(opens_at(&form.replace("LINK", &link())), Ok(94), "{form}");
        }
    }

    #[test]
    fn an_address_keeps_its_link_and_its_tour() {
        let Address { target, step, mode } = Address::parse(&format!("#{}@0!", link())).unwrap();
        assert!(matches!(target, Target::Link { link: own, .. } if own == link()));
        assert_eq!((step, mode), (Some(0), Mode::Tour { screen: None }));
        assert_eq!(Address::parse("raft").unwrap().mode, Mode::Plain);
    }

    #[test]
    fn a_link_opens_at_its_end_at_the_latest() {
        for step in ["", "@121", "@99999999999999999999"] {
            assert_eq!(opens_at(&(link() + step)), Ok(120), "{step}");
        }
    }

    #[test]
    fn a_tour_opens_at_the_start_of_its_run() {
        let address = Address::parse("raft/first-minute").unwrap();
        let recipe = address.open(catalogue()).unwrap().session.recipe();
        let tour = address.entry(catalogue()).unwrap().meta.tour.unwrap();
        assert_eq!((recipe.seed, recipe.length), (tour.seed, 0));
    }

    #[test]
    fn a_live_cluster_has_no_script() {
        let recipe = Address::parse("raft/live").unwrap().open(catalogue()).unwrap().session.recipe();
        assert_eq!(recipe, Recipe::new("raft"));
    }

    #[test]
    fn each_mode_is_read_as_it_is_written() {
        for (ending, mode) in [
            ("", Mode::Plain),
            ("!", Mode::Tour { screen: None }),
            ("!12", Mode::Tour { screen: Some(12) }),
            ("/live", Mode::Live { time: None, is_paused: false }),
            ("t250000/paused", Mode::Live { time: Some(Time(250_000)), is_paused: true }),
        ] {
            let address = Address::parse(&format!("{}@9{ending}", link())).unwrap();
            assert_eq!((address.step, address.mode, mode.to_string()), (Some(9), mode, ending.into()));
        }
        for ending in ["t5", "t/live", "t5x/live", "!x"] {
            assert_eq!(Address::parse(&format!("{}@9{ending}", link())), Err(AddressError::Step), "{ending}");
        }
    }

    #[test]
    fn nothing_in_a_fragment_is_ignored() {
        for text in ["raft@", "raft@-1", "raft@9x", "raft@1@2", "raft@99999999999999999999x"] {
            assert_eq!(Address::parse(text), Err(AddressError::Step), "{text}");
        }
        for text in ["", "#", "#@3", "https://example.org/", "https://example.org/?step=3#"] {
            assert_eq!(Address::parse(text), Err(AddressError::NoRun), "{text}");
        }
        assert!(matches!(Address::parse("v1.abc"), Err(AddressError::Link(_))));
    }

    #[test]
    fn a_misspelt_name_gets_a_suggestion() {
        assert!(opens_at("raft/figure8").unwrap_err().ends_with("(did you mean “figure-8”?)"));
        assert!(opens_at("paxso").unwrap_err().ends_with("(did you mean “paxos”?)"));
    }
}
