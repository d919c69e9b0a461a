//! The query of an address, which says how the page looks.
//!
//! An unknown parameter is ignored with a warning in the console. A malformed value gives the default and a notice.

use super::homework;
use crate::playback::speed::Speed;
use crate::ui::theme::Theme;
use js_sys::Array;
use playground_course::lesson::StudentId;
use playground_maelstrom::check::Verdict;
use playground_service::address::parse_step;
use web_sys::UrlSearchParams;

/// The longest query that is read.
pub const QUERY_BYTES_MAX: usize = 4 * 1024;
/// The notice quotes this much of a malformed value.
const QUOTED_CHARS_MAX: usize = 40;
/// The notice lists this many malformed values.
const LISTED_ERRORS_MAX: usize = 8;

/// The query parameters.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Query {
    /// `embed`: show the compact layout for a frame in another page.
    pub embed: bool,
    /// `controls`: which controls to show. By default all, and [`Controls::Min`] in a frame.
    pub controls: Option<Controls>,
    /// `panel`: which panels to show; empty for the default.
    pub panels: Vec<PanelName>,
    /// `autoplay`: start playing at once, unless the user prefers reduced motion.
    pub autoplay: bool,
    /// `autoplay=0`: stay paused even when a slide deck shows the frame.
    pub never_autoplays: bool,
    /// `speed`: play by the clock, at this many simulated seconds per second.
    pub speed: Option<f64>,
    /// `load=click`: load the module only after a click. The loader script implements it.
    pub load_on_click: bool,
    /// `theme`: overrides the user's stored choice.
    pub theme: Option<Theme>,
    /// `links=0`: offer no links to other sites.
    pub hides_links: bool,
    /// `step`: the step to open at.
    pub step: Option<u64>,
    /// `host`: the origin that may send commands.
    pub host: Option<String>,
    /// `label`: the title of an embedded run, in the place of its own.
    pub label: Option<String>,
    /// `question`: a question to show over the caption.
    pub question: Option<String>,
    /// `ask`: the id of the system's listed question to answer.
    pub ask: Option<String>,
    /// `goal`: the condition that answers the question, as after `until` in the run language.
    pub goal: Option<String>,
    /// `since`: the step from which the goal counts.
    pub since: Option<u64>,
    /// `lesson`: the address of a lesson on this site. With `homework`, the [homework's address](homework::address).
    pub lesson: Option<String>,
    /// `recording`: the address of a recording on this site.
    pub recording: Option<String>,
    /// `maelstrom-verdict`: the verdict in the store that `recording` was converted from. A recording's file holds none.
    pub maelstrom_verdict: Option<Verdict>,
    /// `task`: the id of the lesson's task that the fragment's run answers.
    pub task: Option<String>,
    /// `shared`: show the answer to `task` as a shared attack, rather than as a handed-in answer.
    pub shared: bool,
    /// `student`: whose variant of the lesson the fragment answers.
    pub student: Option<StudentId>,
    /// `page`: the number of the page to open, from 1.
    pub page: Option<usize>,
    /// `vote`: show only the lesson's questions, for a phone in a lecture.
    pub vote: bool,
    /// `present`: open as a presentation.
    pub present: bool,
    /// `homework`: the ids of the lesson's tasks that are set as homework, separated by commas.
    pub homework: Option<String>,
    /// `homework-id`: which homework the fragment answers, if a link has carried that homework.
    pub homework_id: Option<String>,
}

/// Which playback controls are shown. Pause and “Open in full” always are.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Controls {
    /// All.
    Full,
    /// Back, play, step and next.
    Min,
    /// Only play and pause.
    None,
}

/// A value of the `panel` parameter.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PanelName {
    /// The stage: the topology and the system's figure.
    Stage,
    /// The topology without the figure.
    Topology,
    /// The figure without the topology.
    Figure,
    /// The slider that moves through the run's steps.
    Timeline,
    /// The space-time diagram.
    Spacetime,
    /// The state of the selection.
    State,
    /// The list of events.
    Log,
    /// The measures.
    Measures,
    /// The properties.
    Properties,
}

/// A problem with a query parameter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum QueryError {
    /// No parameter has this name.
    Unknown(String),
    /// A malformed value, with what was expected.
    Malformed(String),
}

impl Query {
    /// Parses a query without its `?`. It needs a browser.
    pub fn parse(query: &str) -> (Self, Vec<QueryError>) {
        if query.len() > QUERY_BYTES_MAX {
            let error = QueryError::Malformed("all of them, since the address is too long".into());
            return (Self::default(), vec![error]);
        }
        // A name alone, as in `?embed`, means 1. `URLSearchParams` would not tell it from an empty value.
        let complete = |pair: &str| {
            if pair.is_empty() || pair.contains('=') { pair.into() } else { format!("{pair}=1") }
        };
        let query: Vec<String> = query.split('&').map(complete).collect();
        let params =
            UrlSearchParams::new_with_str(&query.join("&")).into_iter().flat_map(|params| params.entries());
        Self::from_pairs(params.flatten().filter_map(|pair| {
            let pair = Array::from(&pair);
            Some((pair.get(0).as_string()?, pair.get(1).as_string()?))
        }))
    }

    /// Returns whether a panel is shown, given whether it is by default.
    pub fn shows(&self, panel: PanelName, by_default: bool) -> bool {
        if self.panels.is_empty() { by_default } else { self.panels.contains(&panel) }
    }

    /// Returns whether the topology and the figure are shown.
    pub fn stage_parts(&self) -> [bool; 2] {
        [PanelName::Topology, PanelName::Figure]
            .map(|part| self.shows(PanelName::Stage, true) || self.shows(part, true))
    }

    fn from_pairs(pairs: impl IntoIterator<Item = (String, String)>) -> (Self, Vec<QueryError>) {
        let (mut query, mut errors) = (Self::default(), Vec::new());
        for (name, value) in pairs {
            let (name, value) = (sanitise(&name), sanitise(&value));
            match query.set(&name, &value) {
                Ok(true) => {}
                Ok(false) => errors.push(QueryError::Unknown(name.chars().take(QUOTED_CHARS_MAX).collect())),
                Err(expected) => {
                    let quoted: String = value.chars().take(QUOTED_CHARS_MAX).collect();
                    errors.push(QueryError::Malformed(format!("{name}={quoted} (wanted {expected})")));
                }
            }
        }
        if let (Some(lesson), Some(selection)) = (&mut query.lesson, &query.homework) {
            *lesson = homework::address(lesson, selection);
        }
        (query, errors)
    }

    /// Sets a parameter, and returns whether it exists. The error says which values it takes.
    fn set(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
        const STEP: &str = "a whole number, 0 or more";
        let flag = |no: &str, yes: &str| (value == no || value == yes).then_some(value == yes);
        let text =
            || (!value.is_empty() && !value.contains(char::REPLACEMENT_CHARACTER)).then(|| value.to_owned());
        match name {
            "embed" => self.embed = flag("0", "1").ok_or("0, 1")?,
            "controls" => self.controls = Some(Controls::parse(value).ok_or("full, min, none")?),
            "panel" => {
                let panels: Option<_> = value.split(',').map(PanelName::parse).collect();
                self.panels = panels.ok_or(
                    "any of stage, topology, figure, timeline, spacetime, state, log, measures, properties",
                )?;
            }
            "autoplay" => {
                self.autoplay = flag("0", "1").ok_or("0, 1")?;
                self.never_autoplays = !self.autoplay;
            }
            "speed" => {
                let speed = value.parse().ok().filter(|speed| Speed::CLOCK_RANGE.contains(speed));
                self.speed = Some(speed.ok_or("0.001 to 16")?);
            }
            "load" => self.load_on_click = flag("auto", "click").ok_or("auto, click")?,
            "theme" => {
                self.theme = Some(Theme::parse(value).ok_or("auto, light, dark, projector, contrast")?)
            }
            "links" => self.hides_links = flag("1", "0").ok_or("1, 0")?,
            "step" => self.step = Some(parse_step(value).ok_or(STEP)?),
            "host" => self.host = Some(is_origin(value).then(|| value.into()).ok_or("an origin")?),
            "label" => self.label = Some(text().ok_or("a title")?),
            "question" => self.question = Some(text().ok_or("a sentence")?),
            "ask" => self.ask = Some(text().ok_or("the id of a listed question")?),
            "goal" => self.goal = Some(text().ok_or("a condition, as after `until` in the run language")?),
            "since" => self.since = Some(value.parse().map_err(|_| STEP)?),
            "lesson" => self.lesson = Some(text().ok_or("the address of a Markdown file")?),
            "recording" => self.recording = Some(text().ok_or("the address of a recording")?),
            "maelstrom-verdict" => {
                let mut verdicts = [Verdict::Valid, Verdict::Invalid, Verdict::Unknown].into_iter();
                let verdict = verdicts.find(|verdict| verdict.title().eq_ignore_ascii_case(value));
                self.maelstrom_verdict = Some(verdict.ok_or("valid, invalid, unknown")?);
            }
            "task" => self.task = Some(text().ok_or("the id of a task")?),
            "student" => {
                self.student = Some(text().and_then(|id| StudentId::parse(&id).ok()).ok_or("a student id")?)
            }
            "page" => {
                let number = value.parse().ok().filter(|number| *number > 0);
                self.page = Some(number.ok_or("a page number, 1 or more")?);
            }
            "shared" => self.shared = flag("0", "1").ok_or("0, 1")?,
            "vote" => self.vote = flag("0", "1").ok_or("0, 1")?,
            "present" => self.present = flag("0", "1").ok_or("0, 1")?,
            "homework-id" => self.homework_id = Some(text().ok_or("the id of homework")?),
            "homework" => self.homework = Some(text().ok_or("the ids of tasks")?),
            _ => return Ok(false),
        }
        Ok(true)
    }
}

impl Controls {
    fn parse(word: &str) -> Option<Self> {
        match word {
            "full" => Some(Self::Full),
            "min" => Some(Self::Min),
            "none" => Some(Self::None),
            _ => None,
        }
    }
}

impl PanelName {
    fn parse(word: &str) -> Option<Self> {
        match word {
            "stage" => Some(Self::Stage),
            "topology" => Some(Self::Topology),
            "figure" => Some(Self::Figure),
            "timeline" => Some(Self::Timeline),
            "spacetime" => Some(Self::Spacetime),
            "state" => Some(Self::State),
            "log" => Some(Self::Log),
            "measures" => Some(Self::Measures),
            "properties" => Some(Self::Properties),
            _ => None,
        }
    }
}

/// Returns one message for all malformed values; `None` if there are none.
pub(super) fn describe_malformed(errors: &[String]) -> Option<String> {
    let list = errors[..errors.len().min(LISTED_ERRORS_MAX)].join("; ");
    let more = match errors.len().saturating_sub(LISTED_ERRORS_MAX) {
        0 => String::new(),
        count => format!("; and {count} more"),
    };
    (!errors.is_empty()).then(|| {
        format!("These settings in the address are invalid, so their defaults are used: {list}{more}.")
    })
}

fn is_origin(text: &str) -> bool {
    let host = text.strip_prefix("https://").or(text.strip_prefix("http://"));
    host.is_some_and(|host| !host.is_empty() && !host.contains('/'))
}

/// Replaces control characters and those that change the direction of text.
fn sanitise(text: &str) -> String {
    let is_hidden = |c: char| {
        c.is_control()
            || matches!(c, '\u{200e}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    text.chars().map(|c| if is_hidden(c) { char::REPLACEMENT_CHARACTER } else { c }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A valid value other than the default for each parameter.
    const EXAMPLES: [(&str, &str); 24] = [
        ("ask", "two-leaders"),
        ("embed", "1"),
        ("controls", "min"),
        ("panel", "stage,log"),
        ("autoplay", "1"),
        ("speed", ".1"),
        ("load", "click"),
        ("theme", "dark"),
        ("links", "0"),
        ("step", "12"),
        ("host", "https://course.example"),
        ("question", "Can two lead at once?"),
        ("goal", "n1 is leader and n2 is leader"),
        ("since", "12"),
        ("lesson", "course/raft.md"),
        ("maelstrom-verdict", "valid"),
        ("task", "1"),
        ("student", "s1234"),
        ("homework-id", "0123abcd"),
        ("page", "3"),
        ("shared", "1"),
        ("vote", "1"),
        ("present", "1"),
        ("homework", "1,lose-write"),
    ];

    fn parse(name: &str, value: &str) -> (Query, Vec<QueryError>) {
        Query::from_pairs([(name.into(), value.into())])
    }

    #[test]
    fn every_parameter_is_read() {
        for (name, value) in EXAMPLES {
            let (query, errors) = parse(name, value);
            assert_eq!(errors, [], "{name}");
            assert_ne!(query, Query::default(), "{name}={value}");
        }
    }

    #[test]
    fn a_malformed_value_gives_the_default_and_an_error() {
        let hidden = EXAMPLES.map(|(name, _)| (name, "\u{202e}"));
        let out_of_range = [
            ("speed", "0"),
            ("speed", "17"),
            ("speed", "NaN"),
            ("step", "-1"),
            ("step", ""),
            ("page", "0"),
            ("page", "two"),
            ("panel", "stage,lasers"),
            ("host", "evil.example"),
        ];
        for (name, value) in hidden.into_iter().chain(out_of_range) {
            let (query, errors) = parse(name, value);
            assert_eq!(query, Query::default(), "{name}={value}");
            assert!(matches!(errors[..], [QueryError::Malformed(_)]), "{name}={value}: {errors:?}");
        }
    }

    #[test]
    fn many_errors_make_one_message_of_bounded_length() {
        let message = |count: usize| describe_malformed(&vec!["x=1 (wanted 0)".to_owned(); count]);
        assert_eq!(message(0), None);
        assert!(message(8).is_some_and(|text| text.matches("x=1").count() == 8 && !text.contains("more")));
        assert!(message(12).is_some_and(|text| text.ends_with("x=1 (wanted 0); and 4 more.")));
        let (_, errors) = parse("step", &format!("-{}", "9".repeat(3_000)));
        assert!(matches!(&errors[..], [QueryError::Malformed(text)] if text.chars().count() < 100));
    }

    #[test]
    fn a_long_text_is_kept_whole() {
        let text = "n1 is leader and ".repeat(200) + "violation";
        assert_eq!(parse("goal", &text).0.goal.as_ref(), Some(&text));
        assert_eq!(parse("question", &text).0.question.as_ref(), Some(&text));
    }

    #[test]
    fn a_query_that_is_too_long_is_refused_whole() {
        let (query, errors) = Query::parse(&format!("question=Why&goal={}", "x".repeat(QUERY_BYTES_MAX)));
        assert_eq!(query, Query::default());
        assert_eq!(errors, [QueryError::Malformed("all of them, since the address is too long".into())]);
    }

    #[test]
    fn an_unknown_parameter_is_reported_by_name() {
        assert_eq!(parse("utm_source", "x").1, [QueryError::Unknown("utm_source".into())]);
    }

    #[test]
    fn a_step_beyond_every_number_is_the_end() {
        assert_eq!(parse("step", "99999999999999999999").0.step, Some(u64::MAX));
    }
}
