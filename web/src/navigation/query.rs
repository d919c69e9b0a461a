//! The address of the page: how it is shown stands in the query, what it shows in the fragment.
//!
//! [`TABLE`] is the one place that knows the query: it makes the parser, the documentation (`documentation`) and the
//! tests. An unknown name is ignored with a warning on the console; a malformed value falls back to the default with a
//! notice. There is never a blank page. The fragment never reaches a server.

use crate::decode::{decode, has, thousandths};
use crate::speed::SPEED_BOUNDS;
use crate::theme::Theme;
use playground_core::recipe::{LENGTH_MAX, LINK_CHARS_MAX, Recipe};

/// Longest fragment that is looked at.
pub const FRAGMENT_BYTES_MAX: usize = 32 * 1024;
/// Longest query that is looked at.
pub const QUERY_BYTES_MAX: usize = 4 * 1024;

/// How the page is shown.
#[derive(Debug, Clone, PartialEq)]
pub struct Presentation {
    /// In a frame of another page.
    pub embed: bool,
    /// Which controls; unless the address says, all of them, and in a frame the few.
    pub controls: Option<Controls>,
    /// Which panels; empty for those that fit the place.
    pub panels: Vec<PanelName>,
    /// Whether the run plays by itself.
    pub autoplay: bool,
    /// Simulated seconds in a second; `None` for the default.
    pub speed: Option<f64>,
    /// Whether a poster waits for a click.
    pub load_on_click: bool,
    /// Colours; `None` for what the reader chose before.
    pub theme: Option<Theme>,
    /// Whether the page offers links out of itself.
    pub links: bool,
    /// The step to open at.
    pub step: Option<u64>,
    /// The origin that may send commands.
    pub host: Option<String>,
    /// A question to whoever opens the page, and the condition that answers it.
    pub question: Option<String>,
    /// That condition, as after `until` in the language for runs.
    pub goal: Option<String>,
    /// The step from which on the goal counts.
    pub since: Option<u64>,
    /// Whether the page measures itself instead.
    pub bench: bool,
}

impl Default for Presentation {
    fn default() -> Self {
        Self {
            embed: false,
            controls: None,
            panels: Vec::new(),
            autoplay: false,
            speed: None,
            load_on_click: false,
            theme: None,
            links: true,
            step: None,
            host: None,
            question: None,
            goal: None,
            since: None,
            bench: false,
        }
    }
}

impl Presentation {
    /// Whether a panel is to be shown, given whether it would be without being asked for.
    pub fn shows(&self, panel: PanelName, by_default: bool) -> bool {
        if self.panels.is_empty() { by_default } else { self.panels.contains(&panel) }
    }
}

/// Which controls are shown. Pause and “open in full” always stay.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Controls {
    /// All.
    Full,
    /// Play, step, back.
    Min,
    /// None but pause.
    None,
}

/// A panel one can ask for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PanelName {
    /// The figure.
    Stage,
    /// The scrubber.
    Timeline,
    /// The lanes.
    Spacetime,
    /// The inspector.
    State,
    /// The list of events.
    Log,
    /// Measures.
    Measures,
    /// Properties.
    Properties,
}

impl PanelName {
    const ALL: [(&'static str, Self); 7] = [
        ("stage", Self::Stage),
        ("timeline", Self::Timeline),
        ("spacetime", Self::Spacetime),
        ("state", Self::State),
        ("log", Self::Log),
        ("measures", Self::Measures),
        ("properties", Self::Properties),
    ];

    fn parse(word: &str) -> Option<Self> {
        Self::ALL.iter().find(|(name, _)| *name == word).map(|(_, panel)| *panel)
    }
}

/// One name of the query.
pub struct Field {
    /// The name.
    pub name: &'static str,
    /// The values, the default first.
    pub values: &'static str,
    /// The description, for the documentation: no page carries it.
    #[cfg(not(target_arch = "wasm32"))]
    pub what: &'static str,
    /// A good value, for the tests and the documentation.
    pub example: &'static str,
    /// Takes a value; `false` if it is malformed, and then nothing has changed.
    take: fn(&mut Presentation, &str) -> bool,
}

/// Every name of the query.
pub const TABLE: &[Field] = &[
    Field {
        name: "embed",
        values: "0, 1",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Stage, why line and a short transport, for a frame in another page.",
        example: "1",
        take: |p, text| assign(&mut p.embed, flag(text)),
    },
    Field {
        name: "controls",
        values: "full, min, none",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Which controls are shown; pause and “open in full” always stay.",
        example: "min",
        take: |p, text| {
            let value = match text {
                "full" => Some(Controls::Full),
                "min" => Some(Controls::Min),
                "none" => Some(Controls::None),
                _ => None,
            };
            assign(&mut p.controls, value.map(Some))
        },
    },
    Field {
        name: "panel",
        values: "any of stage, timeline, spacetime, state, log, measures, properties",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Which panels are shown, separated by commas.",
        example: "stage,log",
        take: |p, text| assign(&mut p.panels, text.split(',').map(PanelName::parse).collect()),
    },
    Field {
        name: "autoplay",
        values: "0, 1",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Plays without being asked, unless the reader prefers less motion.",
        example: "1",
        take: |p, text| assign(&mut p.autoplay, flag(text)),
    },
    Field {
        name: "speed",
        values: "0.001 to 16",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Plays by the clock, so many simulated seconds in a second; else as a story.",
        example: "0.1",
        take: |p, text| {
            let speed = thousandths(text).map(|speed| speed as f64 / 1_000.0);
            let speed = speed.filter(|speed| (SPEED_BOUNDS.0..=SPEED_BOUNDS.1).contains(speed));
            speed.is_some() && assign(&mut p.speed, Some(speed))
        },
    },
    Field {
        name: "load",
        values: "auto, click",
        #[cfg(not(target_arch = "wasm32"))]
        what: "With click, a poster and a Run button come first.",
        example: "click",
        take: |p, text| assign(&mut p.load_on_click, one_of(text, "auto", "click")),
    },
    Field {
        name: "theme",
        values: "auto, light, dark, projector, contrast",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Colours.",
        example: "dark",
        take: |p, text| {
            let theme = Theme::parse(text);
            theme.is_some() && assign(&mut p.theme, Some(theme))
        },
    },
    Field {
        name: "links",
        values: "1, 0",
        #[cfg(not(target_arch = "wasm32"))]
        what: "With 0 the page offers no links out of itself.",
        example: "0",
        take: |p, text| assign(&mut p.links, flag(text)),
    },
    Field {
        name: "step",
        values: "a whole number, 0 or more",
        #[cfg(not(target_arch = "wasm32"))]
        what: "The step to open at.",
        example: "12",
        take: |p, text| is_whole(text) && assign(&mut p.step, Some(Some(text.parse().unwrap_or(u64::MAX)))),
    },
    Field {
        name: "host",
        values: "an origin",
        #[cfg(not(target_arch = "wasm32"))]
        what: "The page that may send commands, as scheme, host and port.",
        example: "https://course.example",
        take: |p, text| {
            let is_origin = ["https://", "http://"].iter().any(|scheme| {
                text.strip_prefix(scheme).is_some_and(|host| !host.is_empty() && !has(host, '/'))
            });
            is_origin && assign(&mut p.host, Some(Some(text.into())))
        },
    },
    Field {
        name: "question",
        values: "a sentence",
        #[cfg(not(target_arch = "wasm32"))]
        what: "A question over the caption; the engine says whether the run on screen answers it.",
        example: "Can two lead at once?",
        take: |p, text| is_readable(text) && assign(&mut p.question, Some(Some(text.into()))),
    },
    Field {
        name: "goal",
        values: "a condition, as after `until` in the language for runs",
        #[cfg(not(target_arch = "wasm32"))]
        what: "What is so once the question is answered.",
        example: "n1 is leader and n2 is leader",
        take: |p, text| is_readable(text) && assign(&mut p.goal, Some(Some(text.into()))),
    },
    Field {
        name: "since",
        values: "a whole number, 0 or more",
        #[cfg(not(target_arch = "wasm32"))]
        what: "The step from which on the goal counts. Without it, the step that the link opens at.",
        example: "12",
        take: |p, text| assign(&mut p.since, text.parse().ok().map(Some)),
    },
    #[cfg(feature = "bench")]
    Field {
        name: "bench",
        values: "0, 1",
        #[cfg(not(target_arch = "wasm32"))]
        what: "Measures the engine and the drawing in this browser.",
        example: "1",
        take: |p, text| assign(&mut p.bench, flag(text)),
    },
];

/// So much of a value is shown to who wrote it.
const VALUE_CHARS_MAX: usize = 40;
/// Slips that are shown one by one.
const SLIPS_TOLD_MAX: usize = 8;

/// One notice for all malformed values; `None` if there were none.
pub fn told(slips: &[String]) -> Option<String> {
    let shown = &slips[..slips.len().min(SLIPS_TOLD_MAX)];
    let mut list = shown.join("; ");
    match slips.len() - shown.len() {
        _ if slips.is_empty() => return None,
        0 => {}
        more => list += &["; and ", &more.to_string(), " more"].concat(),
    }
    Some(
        ["Settings of the address that can't be read, so that their defaults are used: ", &list, "."]
            .concat(),
    )
}

/// An error in a query.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Slip {
    /// No such name: for the console.
    Unknown(String),
    /// A value that can't be read, and what was wanted: for the reader.
    Malformed(String),
}

/// Reads a query, with or without its `?`.
pub fn read(query: &str) -> (Presentation, Vec<Slip>) {
    let mut presentation = Presentation::default();
    let mut slips = Vec::new();
    let query = query.trim_start_matches('?');
    if query.len() > QUERY_BYTES_MAX {
        slips.push(Slip::Malformed("all of them, since the address is too long".into()));
        return (presentation, slips);
    }
    for pair in query.split('&').filter(|pair| !pair.is_empty()) {
        let (name, value) = pair.split_once('=').unwrap_or((pair, "1"));
        let (name, value) = (decode(name), decode(value));
        match TABLE.iter().find(|field| field.name == name) {
            None => slips.push(Slip::Unknown(name)),
            Some(field) if (field.take)(&mut presentation, &value) => {}
            Some(field) => {
                let value: String = value.chars().take(VALUE_CHARS_MAX).collect();
                slips.push(Slip::Malformed([&name, "=", &value, " (wanted ", field.values, ")"].concat()));
            }
        }
    }
    (presentation, slips)
}

/// The content of a fragment.
pub enum Content {
    /// Nothing: the page chooses.
    Nothing,
    /// A run.
    Run(Box<Recipe>),
    /// A protocol by its name, perhaps with one of its scenarios: `#raft/figure-8`, short enough to say aloud.
    Named {
        /// The protocol.
        slug: String,
        /// The scenario; without it, the first.
        scenario: Option<String>,
    },
    /// Something that can't be opened, kept for a report, and why.
    Bad {
        /// The fragment as it came.
        link: String,
        /// The error in it.
        why: String,
    },
}

/// A run and the step to show it at, as a fragment: `v1.…@94`. In one word, so that the step is never that of another run.
pub fn place(link: &str, step: u64) -> String {
    [link, "@", &step.to_string()].concat()
}

/// Returns whether a run's link can be opened again, however many steps the run goes on to take.
pub fn fits_link(recipe: &Recipe) -> bool {
    let longest = Recipe { length: LENGTH_MAX, ..recipe.clone() };
    longest.to_link().len() <= LINK_CHARS_MAX
}

/// A fragment, with or without its `#`, without its step, and the step if it has one. After it may stand that a tale leads there.
pub fn split_step(fragment: &str) -> (&str, Option<u64>) {
    let fragment = fragment.trim_start_matches('#').trim_end_matches(crate::tale::SIGN);
    match fragment.rsplit_once('@') {
        Some((link, step)) if is_whole(step) => (link, Some(step.parse().unwrap_or(u64::MAX))),
        _ => (fragment, None),
    }
}

/// Whether a text is a whole number, however large: one that is too large is beyond the end of every run.
fn is_whole(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Reads a fragment without its step, with or without its `#`.
pub fn read_fragment(fragment: &str) -> Content {
    let link = fragment.trim_start_matches('#');
    if link.is_empty() {
        return Content::Nothing;
    }
    let bad = |why: String| {
        let end = link.char_indices().nth(2 * FRAGMENT_BYTES_MAX).map_or(link.len(), |(at, _)| at);
        Content::Bad { link: link[..end].into(), why }
    };
    if link.len() > FRAGMENT_BYTES_MAX {
        return bad(format!("it is {} bytes long, and at most {FRAGMENT_BYTES_MAX} are read", link.len()));
    }
    let (slug, scenario) = link.split_once('/').map_or((link, None), |(slug, id)| (slug, Some(id)));
    if is_name(slug) && scenario.is_none_or(is_name) {
        return Content::Named { slug: slug.into(), scenario: scenario.map(Into::into) };
    }
    match Recipe::from_link(link) {
        Ok(recipe) => Content::Run(Box::new(recipe)),
        Err(error) => bad(error.to_string()),
    }
}

/// Whether a word could be the name of a protocol or a scenario: no link could, since it has a dot.
fn is_name(word: &str) -> bool {
    let is_short = (1..=64).contains(&word.len());
    is_short && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
}

/// The query as a table in Markdown, for the README.
#[cfg(not(target_arch = "wasm32"))]
pub fn documentation() -> String {
    let mut text = String::from("| name | values, first is default | what it does |\n|---|---|---|\n");
    for Field { name, values, what, .. } in TABLE {
        text += &format!("| `{name}` | {values} | {what} |\n");
    }
    text
}

/// Whether a text is there, and all of it can be shown.
fn is_readable(text: &str) -> bool {
    !text.is_empty() && !has(text, '\u{fffd}')
}

fn assign<T>(place: &mut T, value: Option<T>) -> bool {
    match value {
        Some(value) => {
            *place = value;
            true
        }
        None => false,
    }
}

fn flag(text: &str) -> Option<bool> {
    one_of(text, "0", "1")
}

fn one_of(text: &str, no: &str, yes: &str) -> Option<bool> {
    (text == no || text == yes).then_some(text == yes)
}

#[cfg(test)]
#[path = "route_tests.rs"]
mod tests;
