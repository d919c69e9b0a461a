//! Parses text into [`Line`]s and checks everything that can be checked without playing: commands, names, operations and their
//! arguments, message kinds, behaviours and ranges.

use super::ParseError;
use super::condition::Until;
use super::messages::Messages;
use super::operations::{args, operation, verb};
use super::selector::{Cast, Selector, name_prefix};
use super::statement::{Line, MessageVerb, Moment, NodeVerb, Shown, Statement, Stop, TimerName};
use super::words::{Words, is_among, quoted};
use crate::base::id::NodeId;
use crate::base::suggest::{did_you_mean, nearest, suggestion};
use crate::run::meta::Meta;

/// The command keywords, as listed in the error for an unknown command.
const VERBS: &str = "crash, restart, pause, resume, cut, heal, links, clock of, disk of, fire, deliver, drop, copy, delay, settle, by hand, \
                     by itself, run, step, wait, until, at, call, open here, show";

/// Synonyms, each with its command. A name defined by `call` takes precedence.
const SYNONYMS: [(&str, &str); 22] = [
    ("kill", "crash"),
    ("recover", "restart"),
    ("revive", "restart"),
    ("freeze", "pause"),
    ("suspend", "pause"),
    ("unfreeze", "resume"),
    ("unpause", "resume"),
    ("partition", "cut"),
    ("split", "cut"),
    ("disconnect", "cut"),
    ("isolate", "isolate"),
    ("reconnect", "heal"),
    ("link", "links"),
    ("all links", "links"),
    ("the clock of", "clock of"),
    ("the disk of", "disk of"),
    ("lose", "drop"),
    ("duplicate", "copy"),
    ("sleep", "run"),
    ("advance", "run"),
    ("print", "show"),
    ("trigger", "fire"),
];

/// Words that may mean more than one thing, each with what to write instead.
const AMBIGUOUS: [(&[&str], &str); 7] = [
    (&["stop", "halt", "fail", "shutdown", "shut"], "crash” or “pause"),
    (&["start", "boot", "wake", "continue"], "restart” or “resume"),
    (&["reboot", "bounce"], "crash” and then “restart"),
    (&["fix", "repair", "restore", "connect", "join"], "heal” or “restart"),
    (&["check", "assert", "expect", "verify"], "show properties” or “until"),
    (&["network", "latency", "loss"], "links take 10 ms, lose 5 %"),
    (&["elect", "timeout"], "fire"),
];

/// Node commands written after the node: `n1 crashes`.
pub(super) const NODE_EVENTS: [(&[&str], NodeVerb); 4] = [
    (&["crashes", "dies", "goes down"], NodeVerb::Crash),
    (&["restarts", "recovers", "comes back"], NodeVerb::Restart),
    (&["pauses", "freezes"], NodeVerb::Pause),
    (&["resumes"], NodeVerb::Resume),
];

/// Returns whether `word` is a command, a part of a command or a synonym.
pub(super) fn is_command_word(word: &str) -> bool {
    let synonyms = SYNONYMS.iter().map(|(synonym, _)| *synonym);
    VERBS.split([',', ' ']).chain(synonyms).any(|own| own.eq_ignore_ascii_case(word))
}

/// Reads the lines after the header.
pub(super) struct Parser {
    pub(super) meta: &'static Meta,
    pub(super) cast: Cast,
    /// The nodes that earlier lines have mentioned by name.
    pub(super) named: Vec<NodeId>,
    /// The number of operations in the schedules so far.
    pub(super) scheduled_count: usize,
}

pub(super) type Read<T> = Result<T, ParseError>;

impl Parser {
    pub(super) fn new(meta: &'static Meta, cast: Cast) -> Self {
        Self { meta, cast, named: vec![], scheduled_count: 0 }
    }

    /// Reads one line, which is not empty.
    pub(super) fn line(&mut self, words: &mut Words<'_>) -> Read<Line> {
        let place = words.place();
        if self.cast.called(words.peek()).is_none() {
            words.takes("then");
        }
        let is_quiet = words.takes("quietly");
        let mut moment = None;
        if words.has_moment() || words.is_next("at") {
            moment = Some(read_moment(words)?);
            words.takes(",");
        }
        if let Some(schedule) = self.schedule(words) {
            return Ok(Line { place, moment, statement: schedule?, is_quiet });
        }
        let has_semicolon = words.all().any(|word| word.ends_with(';'));
        let statement = self.statement(words).and_then(|statement| {
            if has_semicolon { words.end().map(|()| statement) } else { Ok(statement) }
        });
        let statement = statement.map_err(|error| {
            if has_semicolon {
                place.error("wanted one statement a line: “;” does not separate them")
            } else {
                error
            }
        })?;
        if moment.is_none() && words.has_moment() && !statement.runs() {
            moment = Some(read_moment(words)?);
        }
        let hint = ": write “run” and the time on the next line, and undo it on the one after";
        words.end().map_err(|error| error.with_hint(if words.is_next("for") { hint } else { "" }))?;
        if !matches!(statement, Statement::Rename { .. }) {
            self.named.extend(words.all().filter_map(|word| self.cast.node(word)));
        }
        Ok(Line { place, moment, statement, is_quiet })
    }

    fn statement(&mut self, words: &mut Words<'_>) -> Read<Statement> {
        let place = words.place();
        if words.is_next("protocol") {
            return Err(place.error("a text holds one run, and its protocol is named once"));
        }
        let is_called = self.cast.called(words.peek()).is_some();
        if !is_called && words.is_at(0, &["with", "seed"]) {
            return Err(
                place.error("“with” and “seed” stand right after “protocol”, before anything happens")
            );
        }
        if self.cast.is_name_line(words) {
            return Err(place.error("“name” must come right after “protocol”, before anything happens"));
        }
        if !is_called && words.takes("reseed") {
            return Ok(Statement::Reseed(words.number("a seed", 0, u64::MAX)?));
        }
        let command = verbs().find(|verb| words.takes(verb)).or_else(|| {
            SYNONYMS.iter().find(|(word, _)| !is_called && words.takes(word)).map(|(_, command)| *command)
        });
        match command.unwrap_or_default() {
            "crash" => self.node(words, NodeVerb::Crash),
            "restart" => self.node(words, NodeVerb::Restart),
            "pause" => self.node(words, NodeVerb::Pause),
            "resume" => self.node(words, NodeVerb::Resume),
            "clock of" => self.clock(words),
            "disk of" => self.disk(words),
            "fire" => self.fire(words),
            "cut" => self.cut(words, false),
            "isolate" => self.cut(words, true),
            "heal" => self.heal(words),
            "links" => self.links(words),
            "deliver" => self.messages(words, MessageVerb::Deliver),
            "drop" => self.messages(words, MessageVerb::Drop),
            "copy" => self.messages(words, MessageVerb::Copy),
            "delay" => self.delay(words),
            "settle" => Ok(Statement::Settle),
            "by hand" => Ok(Statement::Manual(true)),
            "by itself" => Ok(Statement::Manual(false)),
            "open here" => Ok(Statement::OpenHere),
            "step" => step(words),
            "run" | "wait" if words.takes_any(&["until", "till"]) => self.until(words),
            "run" => run(words),
            "wait" => self.wait(words),
            "until" => self.until(words),
            "show" => self.show(words),
            "call" => self.call(words),
            _ => self.node_statement(words),
        }
    }

    fn call(&mut self, words: &mut Words<'_>) -> Read<Statement> {
        let selector = self.cast.actor_before_name(words)?;
        if let Some(name) = self.cast.node(words.peek()) {
            words.take();
            return Ok(Statement::Rename { selector, name, named: self.named.clone() });
        }
        Ok(Statement::Call { selector, name: self.cast.call(words)? })
    }

    fn node(&self, words: &mut Words<'_>, verb: NodeVerb) -> Read<Statement> {
        Ok(Statement::Node { verb, selector: self.cast.actors(words)? })
    }

    fn fire(&self, words: &mut Words<'_>) -> Read<Statement> {
        let selector = self.actor(words)?;
        let at = words.place();
        if words.takes("timer") {
            let number = words.number("the number of a running timer", 1, 255)?;
            return Ok(Statement::Fire { selector, at, timer: TimerName::Number(number as u8 - 1) });
        }
        let label = words.take_until(&[]);
        if label.is_empty() {
            return Err(words.wanted("a timer, such as election timeout"));
        }
        Ok(Statement::Fire { selector, at, timer: TimerName::Label(label) })
    }

    fn some_messages(&self, words: &mut Words<'_>) -> Read<Messages> {
        Messages::read(&self.cast, words)
    }

    fn messages(&self, words: &mut Words<'_>, verb: MessageVerb) -> Read<Statement> {
        Ok(Statement::Messages { verb, messages: self.some_messages(words)? })
    }

    fn delay(&self, words: &mut Words<'_>) -> Read<Statement> {
        let messages = self.some_messages(words)?;
        if !words.takes("by") {
            return Err(words.wanted("“by” and a time"));
        }
        Ok(Statement::Messages { verb: MessageVerb::Delay { by_us: words.time()? }, messages })
    }

    /// Parses the rest of `wait 20 ms`, `wait 3 steps` or `wait for a commit`.
    fn wait(&self, words: &mut Words<'_>) -> Read<Statement> {
        let has_for = words.takes("for");
        if words.is_at(1, &STEPS) {
            run(words)
        } else if has_for && !words.peek().starts_with(|letter: char| letter.is_ascii_digit()) {
            self.until(words)
        } else {
            Ok(Statement::Wait(words.time()?))
        }
    }

    fn until(&self, words: &mut Words<'_>) -> Read<Statement> {
        if words.peek().parse::<f64>().is_ok() && words.peek_at(1).is_empty() {
            return Err(words.no_time(&[]));
        }
        // `at most` also counts nodes.
        if words.is_next("at most")
            && let Ok(statement) = words.try_parse(|words| self.condition(words))
        {
            return Ok(statement);
        }
        if let Some(stop) = stop(words) {
            return Ok(Statement::RunTo(words.time()?, stop));
        }
        // A program may have a field or a property with this name.
        if !self.cast.begins_own_name(words) && words.takes("step") {
            return Ok(Statement::StepTo(words.number("a step", 0, super::STEPS_MAX)?));
        }
        self.condition(words)
    }

    fn condition(&self, words: &mut Words<'_>) -> Read<Statement> {
        match Until::read(&self.cast, words, true) {
            Err(error) if error.is_inexact() => {
                words.skip(words.remaining());
                Ok(Statement::Inexact(error))
            }
            until => until.map(Statement::Until),
        }
    }

    fn show(&self, words: &mut Words<'_>) -> Read<Statement> {
        const PROPERTIES: [&str; 5] = ["properties", "anomalies", "verdicts", "violations", "invariants"];
        let is_called = self.cast.called(words.peek()).is_some();
        if words.is_at(1, &["logs", "messages", "properties", "state", "log", "figure", "figures"]) {
            words.takes_any(&["the", "all"]);
        }
        let shown = match () {
            () if is_called && !words.is_at(0, &["logs", "messages", "properties"]) => {
                Shown::Nodes(self.cast.actors(words)?)
            }
            () if words.takes_any(&["logs of", "log of"]) => Shown::LogsOf(self.cast.actors(words)?),
            () if self.cast.node(words.peek_at(1)).is_some() && words.takes_any(&["logs", "log"]) => {
                Shown::LogsOf(self.cast.actors(words)?)
            }
            () if words.takes("state of") => Shown::Nodes(self.cast.actors(words)?),
            () if words.takes_any(&["logs", "log", "state", "status"]) => Shown::Logs,
            () if words.takes_any(&["messages sent", "message counts"]) => Shown::Sent(read_since(words)?),
            () if words.takes_any(&["messages in flight", "messages"]) => Shown::Messages,
            () if words.takes_any(&PROPERTIES) => Shown::Properties,
            () if !self.cast.is_role(words.peek()) && words.takes_any(&["figure", "figures"]) => {
                Shown::Figures
            }
            () => {
                let (word, place) = (words.peek(), words.place());
                Shown::Nodes(self.cast.actors(words).map_err(|error| {
                    if error.place != place {
                        return error;
                    }
                    let roles = self.meta.roles.iter().copied();
                    let known = ["logs", "messages", "figure"].into_iter().chain(PROPERTIES).chain(roles);
                    let hint = match self.cast.similar_role(word).or_else(|| nearest(word, known)) {
                        Some(meant) => suggestion(meant),
                        None => self.cast.similar_name(word).map(suggestion).unwrap_or_default(),
                    };
                    let found = if word.is_empty() { "the end of the line".into() } else { quoted(word) };
                    let (names, roles) = (self.cast.names(), self.meta.roles.join(", "));
                    place.error(format!(
                        "wanted logs, messages, properties, figure, a node ({names}) or a role ({roles}), not {found}{hint}"
                    ))
                })?)
            }
        };
        Ok(Statement::Show(shown))
    }

    pub(super) fn actor(&self, words: &mut Words<'_>) -> Read<Selector> {
        self.cast.actor(words)
    }

    /// Says that the run has no node called `name`, and lists the nodes.
    pub(super) fn no_node(&self, name: &str) -> String {
        let mut text = format!("this run has no node {}: its nodes are {}", quoted(name), self.cast.names());
        if let Some(spec) = super::clients_param(self.meta)
            && let Some(count) = name.strip_prefix(['c', 'C']).and_then(|digits| digits.parse::<u8>().ok())
            && count > 0
        {
            text += &format!(" (“with {} {count}” asks for {count} clients)", spec.id);
        }
        text
    }

    /// Returns the error for a line that starts with neither a command nor a node.
    fn no_command(&self, words: &Words<'_>) -> ParseError {
        let word = words.peek();
        if word.len() > 1 && name_prefix(word).len() == 1 {
            return words.place().error(self.no_node(word));
        }
        let ambiguous = AMBIGUOUS.iter().find(|(known, _)| is_among(word, known)).map(|(_, meant)| *meant);
        let known = verbs().chain(SYNONYMS.map(|(word, _)| word)).chain(["with", "seed"]);
        let is_operation = self.cast.operations.iter().any(|spec| is_among(word, &[spec.id, &verb(spec)]));
        let hint = match ambiguous.or_else(|| nearest(word, known.chain(self.meta.roles.iter().copied()))) {
            _ if is_operation => " (an operation stands after the node that does it)".into(),
            _ if self.meta.params.iter().any(|spec| is_among(word, &[spec.id])) => {
                suggestion(&format!("with {word} …"))
            }
            Some(meant) if !word.ends_with(|letter: char| letter.is_ascii_digit()) => suggestion(meant),
            _ => self.cast.similar_name(word).map(suggestion).unwrap_or_default(),
        };
        let (found, names) = (quoted(word), self.cast.names());
        words.place().error(format!(
            "there is no command {found}: wanted one of {VERBS}; or who does what, of {names}{hint}"
        ))
    }

    /// Parses a line that starts with nodes: `c1 puts x 3`, `n2 now equivocates`.
    fn node_statement(&self, words: &mut Words<'_>) -> Read<Statement> {
        let first = words.peek();
        let is_node = words.look_ahead(|words| self.actor(words).is_ok());
        if !is_node && !self.cast.knows(first) && !self.cast.is_role(first) {
            return Err(self.no_command(words));
        }
        let selector = self.actor(words)?;
        if words.takes_any(&["is now", "are now", "now"]) {
            let names =
                std::iter::once("honest").chain(self.meta.behaviours.iter().map(|behaviour| behaviour.name));
            let Some(found) = words.take_longest(names.clone()) else {
                let error = words.wanted(&names.clone().collect::<Vec<_>>().join(", "));
                return Err(error.with_hint(&did_you_mean(words.peek(), names)));
            };
            return Ok(Statement::Node { verb: NodeVerb::Behave(found as u8), selector });
        }
        if words.takes("will choose") {
            let mut answers = vec![];
            while !words.is_at_end() {
                answers.push(words.number("a choice", 0, u32::MAX.into())? as u32);
                words.takes(",");
            }
            return Ok(Statement::Node { verb: NodeVerb::Choose(answers), selector });
        }
        if let Some(at) = operation(&self.cast, words) {
            return Ok(Statement::Invoke {
                selector,
                operation: at as u8,
                args: args(&self.cast, &self.cast.operations[at], words)?,
            });
        }
        if let Some((_, verb)) = NODE_EVENTS.iter().find(|(phrases, _)| words.takes_any(phrases)) {
            return Ok(Statement::Node { verb: verb.clone(), selector });
        }
        let behaviours = self.meta.behaviours.iter().map(|behaviour| behaviour.name);
        if let Some(at) = words.take_longest(behaviours) {
            return Ok(Statement::Node { verb: NodeVerb::Behave(at as u8 + 1), selector });
        }
        let verbs: Vec<_> = self
            .cast
            .operations
            .iter()
            .map(verb)
            .chain(["now".into(), "crashes".into(), "restarts".into()])
            .collect();
        let hint = did_you_mean(words.peek_at(words.is_next("is").into()), verbs.iter().map(String::as_str));
        Err(words.wanted(&format!("what to do: {}", verbs.join(", "))).with_hint(&hint))
    }
}

const STEPS: [&str; 2] = ["step", "steps"];

/// Returns the keywords that start a statement.
fn verbs() -> impl Iterator<Item = &'static str> {
    VERBS.split(", ").filter(|verb| *verb != "at")
}

/// Parses `at 2 s` or `after 500 ms`.
fn read_moment(words: &mut Words<'_>) -> Read<Moment> {
    let is_relative = words.take().eq_ignore_ascii_case("after");
    Ok(if is_relative { Moment::After(words.time()?) } else { Moment::At(words.time()?) })
}

/// Parses `since step 40`, if it comes next. `since open here` states the default.
fn read_since(words: &mut Words<'_>) -> Read<Option<u64>> {
    if !words.takes_any(&["since", "from"]) || words.takes("open here") {
        return Ok(None);
    }
    if !words.takes("step") {
        return Err(words.wanted("“step” and a number"));
    }
    words.number("a step", 0, super::STEPS_MAX).map(Some)
}

/// Parses `step`. A number after it is rejected, since `step 3` could mean three steps or the third.
fn step(words: &Words<'_>) -> Read<Statement> {
    match words.peek().parse::<u64>() {
        Ok(count) => {
            let hint = suggestion(&format!("run {count} steps” or “until step {count}"));
            Err(words.wanted("the end of the line").with_hint(&hint))
        }
        Err(_) => Ok(Statement::Steps(1)),
    }
}

/// Parses the rest of `run 400 ms` or `run 3 steps`.
fn run(words: &mut Words<'_>) -> Read<Statement> {
    words.takes_any(&["for another", "for", "another", "by"]);
    if let Some(stop) = stop(words) {
        return Ok(Statement::Run(words.time()?, stop));
    }
    if !words.is_at(1, &STEPS) {
        return Err(words.no_time(&["steps"]));
    }
    let steps = words.number("steps", 1, super::STEPS_MAX)?;
    words.take();
    Ok(Statement::Steps(steps))
}

/// Returns the stop mode if `at most` or a time comes next. Consumes `at most`.
fn stop(words: &mut Words<'_>) -> Option<Stop> {
    if words.takes("at most") { Some(Stop::AtMost) } else { words.has_time().then_some(Stop::Exactly) }
}
