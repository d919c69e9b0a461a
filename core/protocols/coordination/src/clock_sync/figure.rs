//! The figures: the latest exchange with its four timestamps, and each clock's error over true time.

use super::annotations::ROUND_OF;
use super::message::Msg;
use super::state::{Disk, Reading, Round, State};
use super::view::{RIGHT_US, milli, signed};
use super::{Algorithm, ClockSync, rules};
use playground_engine::action::Command;
use playground_engine::id::NodeId;
use playground_engine::measure::Unit;
use playground_engine::protocol::{Cell, Message, Past, PastMessage, PastStep, Protocol, Tone};
use playground_engine::time::{LocalTime, MS, Time};
use playground_engine::toolkit::pictures::{as_node, violation};
use playground_engine::toolkit::servers::ServerSet;
use playground_engine::toolkit::time_exchange::{Exchange, Offset, Sample};
use playground_engine::view::Axis;
use playground_engine::view::figure::plot::{self, LineKind, Plot};
use playground_engine::view::figure::stamped::{Arrival, Stamped, StampedEvent, StampedMessage};
use playground_engine::view::figure::{Figure, FigureBody};

/// The number of steps that the figures look back.
pub(super) const STEPS: u64 = 600;
/// Minimum span of the plot's time axis, in microseconds.
const SPAN_MIN_US: u64 = 100 * MS;
/// Minimum clock error that the plot's vertical axis includes, in microseconds.
const ERROR_MIN_US: u64 = 10 * MS;
/// Maximum number of correct servers that the label of true time names.
const NAMES_MAX: usize = 3;

/// A request, and what has become of it.
struct Progress<'a> {
    request: &'a PastMessage<Msg>,
    reply: Option<&'a PastMessage<Msg>>,
    /// The four timestamps, once the reply has been accepted.
    exchange: Option<Exchange>,
}

impl ClockSync {
    pub(super) fn figures_of(&self, past: &Past<'_, Self>) -> Vec<Figure> {
        let id = as_node(past.subject.value(ROUND_OF)).unwrap_or_default();
        let mut main = self.round_figure(past, id).unwrap_or_else(|| self.exchange_figure(past, id));
        // The properties are meant for the time of a step. Between steps a slewed clock has moved on, so the verdicts decide.
        let has_failed = past.findings.properties.iter().any(|property| property.failure.is_some());
        if let Some(violation) =
            past.actor().filter(|_| has_failed && !main.is_harmful).and_then(|id| violation(self, past, id))
        {
            main = main.warning(violation);
        }
        vec![main.about(past.subject.clone()), self.error_figure(past)]
    }

    /// Builds the figure of node `id`'s latest request and reply, with their timestamps.
    fn exchange_figure(&self, past: &Past<'_, Self>, id: NodeId) -> Figure {
        let progress = past
            .steps
            .iter()
            .rev()
            .filter_map(|step| progress_at(past, step))
            .find(|it| it.request.from == id);
        let other = progress.as_ref().map(|it| it.request.to).or_else(|| self.peers(id).next());
        let (asker, other) = (past.name(id), past.name(other.unwrap_or_default()));
        let mut diagram = Stamped::new(vec![other.clone(), asker.clone()], 4);
        let sample = progress.as_ref().and_then(|it| it.exchange).map(|exchange| exchange.sample());
        diagram.formulas = self.formulas(past, progress.as_ref().and_then(|it| it.exchange));
        if let Some(progress) = &progress {
            draw_exchange(&mut diagram, progress);
        }
        let conclusion = match (&progress, sample) {
            (_, Some(sample)) => {
                let side = if sample.offset.0 < 0 { "behind" } else { "ahead" };
                let (size, bound) = (tenths(sample.offset.0.unsigned_abs()), tenths(sample.bound_us()));
                let drift = progress.as_ref().and_then(|it| drift_note(it, sample)).unwrap_or_default();
                format!(
                    "{asker}'s sample says that {other} was {size} {side}, give or take δ/2 = {bound}.{drift}"
                )
            }
            (None, _) => format!("{asker} is not reading a clock. That takes one request and its reply."),
            (Some(Progress { request, reply, .. }), _) => match (reply, reply.unwrap_or(request).end) {
                (None, None) => format!("{asker} sent a request at T1, by its own clock."),
                (Some(_), None) => {
                    let stamps = if matches!(self.algorithm, Algorithm::Ntp) { "T2 and T3" } else { "T3" };
                    format!("{other} replied with {stamps}, by its own clock.")
                }
                (_, Some(end)) if end.is_lost => {
                    "The message is lost, so this exchange gives no sample.".into()
                }
                (_, Some(_)) => format!("{asker} ignored the reply: it no longer waited for it."),
            },
        };
        let title = match self.algorithm {
            Algorithm::Ntp => "NTP: one exchange (not to scale)",
            Algorithm::Cristian => "Cristian’s algorithm: one exchange (not to scale)",
            Algorithm::Berkeley => "Berkeley algorithm: the master reads a clock (not to scale)",
        };
        Figure::new(title, FigureBody::Stamped(diagram)).concluding(conclusion)
    }

    /// Returns the formulas for delay and offset, each with its result. Cristian's formulas are NTP's with T2 = T3.
    fn formulas(&self, past: &Past<'_, Self>, exchange: Option<Exchange>) -> Vec<(String, String)> {
        let [delay, offset] = match self.algorithm {
            Algorithm::Ntp => ["delay δ = (T4 − T1) − (T3 − T2)", "offset θ = ((T2 − T1) + (T3 − T4)) / 2"],
            Algorithm::Cristian | Algorithm::Berkeley => {
                ["round trip δ = T4 − T1", "offset θ = T3 + δ/2 − T4"]
            }
        };
        let results = exchange.map(|exchange| {
            let Exchange { t1, t2, t3, t4 } = exchange;
            let [t1, t2, t3, t4] = [t1, t2, t3, t4].map(|time| LocalTime(tenths(time.0).us()));
            let [exact, shown] = [exchange, Exchange { t1, t2, t3, t4 }]
                .map(|it| it.sample())
                .map(|it| [tenths(it.delay_us).to_string(), past.nodes.say(signed(it.offset.0))]);
            // The timestamps are drawn rounded, so a reader's result can differ in the last digit.
            [0, 1].map(|at| format!("{}{}", if exact[at] == shown[at] { "" } else { "about " }, exact[at]))
        });
        [delay, offset]
            .map(String::from)
            .into_iter()
            .zip(results.unwrap_or_else(|| ["?".into(), "?".into()]))
            .collect()
    }

    /// Returns the plot of the clocks' errors.
    fn error_figure(&self, past: &Past<'_, Self>) -> Figure {
        let skipped = steps_to_skip(past);
        let since = skipped.checked_sub(1).map_or(past.since(), |last| past.steps[last].at);
        let until = past.now.max(since.after(SPAN_MIN_US));
        let mut plot = Plot::over_time(since, until, Axis::new("clock error", Unit::Micros))
            .including(plot::time(until), plot::count(ERROR_MIN_US));
        let mut correct_servers = ServerSet::default();
        for (id, _) in past.nodes.iter() {
            let points = errors(past, id, skipped);
            let is_reference = self.is_server(id) && self.algorithm != Algorithm::Berkeley;
            if !is_reference {
                plot = plot.line(past.name(id), LineKind::Measured, points);
            } else if points.iter().any(|(_, error)| *error != 0) {
                plot = plot.line(past.name(id), LineKind::Toned(Tone::D), points);
            } else {
                correct_servers = correct_servers.with(id);
            }
        }
        let true_time = vec![(plot::time(since), 0), (plot::time(until), 0)];
        let label = if correct_servers.is_empty() || correct_servers.count() > NAMES_MAX {
            "0: true time".into()
        } else {
            format!("true time, {}", past.nodes.say(correct_servers))
        };
        plot = plot.line(label, LineKind::Theory, true_time);
        let worst = self.worst_clock(past);
        let target_us = past.nodes.clock_error_us(worst) + past.nodes.slew_left_us(worst);
        // A clock that has just begun to slew away from true time still looks right.
        if target_us.unsigned_abs() > past.nodes.clock_error_us(worst).unsigned_abs() + RIGHT_US {
            plot = plot.limit(format!("{}’s target", past.name(worst)), milli(target_us));
        }
        let band = error_band(past, since);
        // A band that starts now has no width, so its label would refer to nothing.
        if band.first().is_some_and(|(start, ..)| *start < plot::time(past.now)) {
            let whose = if self.nodes > 1 { format!("{}’s", past.name(NodeId(0))) } else { "the".into() };
            // The band bounds an estimate, and not the clock, which drifts and may still be slewing.
            plot = plot.band(format!("bound of {whose} last correction"), band);
        }
        let title = if skipped > 0 {
            format!("Each clock against true time, since a large correction at {}", since.short())
        } else {
            "Each clock against true time".into()
        };
        self.conclude_errors(past, Figure::new(title, FigureBody::Plot(plot)))
    }

    /// Returns the client whose clock is furthest from true time.
    fn worst_clock(&self, past: &Past<'_, Self>) -> NodeId {
        self.cast()
            .of(super::NODE)
            .max_by_key(|id| past.nodes.clock_error_us(*id).unsigned_abs())
            .unwrap_or_default()
    }

    /// Adds the sentence under the plot, about the worst clock. It is a warning if that node followed a falseticker.
    fn conclude_errors(&self, past: &Past<'_, Self>, figure: Figure) -> Figure {
        let error = |id| past.nodes.clock_error_us(id);
        if self.algorithm == Algorithm::Berkeley {
            let errors = || past.nodes.iter().map(|(id, _)| error(id));
            let (low, high) = (errors().min().unwrap_or(0), errors().max().unwrap_or(0));
            let spread = tenths(high.abs_diff(low));
            return figure.concluding(format!(
                "The clocks are within {spread} of each other. No node knows the true time."
            ));
        }
        let id = self.worst_clock(past);
        let (name, left_us) = (past.name(id), past.nodes.slew_left_us(id));
        let rank = if self.nodes > 1 && !Offset(error(id)).about().is_zero() {
            ", the least accurate client,"
        } else {
            ""
        };
        let mut text = format!("{name}{rank} is {}", distance(error(id)));
        if !Offset(left_us).about().is_zero() {
            let is_away = (error(id) + left_us).unsigned_abs() > error(id).unsigned_abs() + RIGHT_US;
            let verb = if is_away { "but is slewing away" } else { "and is slewing" };
            text += &format!(", {verb}, with {} to go", tenths(left_us.unsigned_abs()));
            if past.actor() == Some(id)
                && past.steps.last().is_some_and(|step| step.rules.contains(&rules::MADE_UP.words.id))
            {
                text += ": its timer fired early";
            }
        }
        let Some(round) = past.nodes.state(id).and_then(|state| state.round.as_ref()) else {
            return figure.concluding(text + ".");
        };
        if round.offset.is_none() {
            return figure.concluding(text + ". It found no majority of servers that agree.");
        }
        let misleading = servers(round, |it| {
            it.counts && self.is_false(it.node) && error(it.node).unsigned_abs() > it.sample.bound_us()
        });
        if !misleading.is_empty() {
            return figure
                .warning(format!("{text}. It took a wrong time from {}.", past.nodes.say(misleading)));
        }
        if let Some(outvoted) = self.outvoted(past, id) {
            text += &format!(". The majority of servers outvoted {outvoted}");
        }
        figure.concluding(text + ".")
    }

    /// Returns the names of the servers that NTP's majority outvoted in a node's last round, if there are any.
    fn outvoted(&self, past: &Past<'_, Self>, id: NodeId) -> Option<String> {
        let round = past.nodes.state(id)?.round.as_ref()?;
        let has_majority = self.algorithm == Algorithm::Ntp && !self.trusts_first && round.offset.is_some();
        let rejected = servers(round, |reading| !reading.counts);
        (has_majority && !rejected.is_empty()).then(|| past.nodes.say(rejected))
    }
}

/// Returns a note if the measured round-trip delay δ differs from the messages' true travel time by more than a rounding error.
fn drift_note(progress: &Progress<'_>, sample: Sample) -> Option<String> {
    const ROUNDING_US: u64 = 100;
    let leg_us = |message: &PastMessage<Msg>| Some(tenths(message.end?.at.since(message.sent_at)).us());
    let true_us = leg_us(progress.request)? + leg_us(progress.reply?)?;
    (true_us.abs_diff(tenths(sample.delay_us).us()) > ROUNDING_US)
        .then(|| format!(" It measured δ on its own clock: the messages really took {}.", Time(true_us)))
}

/// Returns the servers whose readings in a round meet a condition.
fn servers(round: &Round, is_wanted: impl Fn(&Reading) -> bool) -> ServerSet {
    let wanted = round.readings.iter().filter(|reading| is_wanted(reading));
    wanted.map(|reading| reading.node).fold(ServerSet::default(), ServerSet::with)
}

/// Rounds microseconds to a tenth of a millisecond. Clock readings are rounded like offsets, so that a reader can check the formulas.
pub(super) const fn tenths(us: u64) -> Time {
    Time(us).after(50).cut_to(100)
}

/// Formats a clock reading in milliseconds, so that readings can be subtracted as they stand: `1412.3 ms`.
pub(super) fn reading(time: LocalTime) -> String {
    let tenths = tenths(time.0).us() / 100;
    format!("{}.{} ms", tenths / 10, tenths % 10)
}

/// Describes a clock's error: `25 ms ahead of true time`.
fn distance(error_us: i64) -> String {
    match Offset(error_us).about().as_micros() as u64 {
        0 => "on true time".into(),
        us if error_us < 0 => format!("{} behind true time", Time(us)),
        us => format!("{} ahead of true time", Time(us)),
    }
}

pub(super) fn running(cell: &Cell<State, Disk>) -> Option<&State> {
    match cell {
        Cell::Up(state) => Some(state),
        Cell::Down(_) => None,
    }
}

/// Returns the exchange that a step advanced: by accepting a reply, answering a request, or sending one.
fn progress_at<'a>(past: &'a Past<'_, ClockSync>, step: &PastStep<ClockSync>) -> Option<Progress<'a>> {
    let sent_in = |step: u64| past.messages.iter().filter(move |message| message.sent_step == step);
    let delivered = step.delivered.and_then(|id| past.message(id));
    match delivered.map(|message| (message, *message.msg)) {
        Some((request, Msg::Request { .. })) => {
            Some(Progress { request, reply: sent_in(step.step).next(), exchange: None })
        }
        Some((reply, Msg::Reply { t1, .. })) if !step.rules.contains(&rules::IGNORES.words.id) => {
            let (_, exchange) = running(&step.change.as_ref()?.after)?.exchange?;
            let request = past.messages.iter().rev().find(|request| {
                (request.from, request.to) == (reply.to, reply.from)
                    && matches!(*request.msg, Msg::Request { t1: sent } if sent == t1)
                    && request.end.is_some_and(|end| !end.is_lost && end.step <= reply.sent_step)
            })?;
            Some(Progress { request, reply: Some(reply), exchange: Some(exchange) })
        }
        _ => {
            let request =
                sent_in(step.step).find(|it| matches!(*it.msg, Msg::Request { .. }) && !it.is_duplicate)?;
            Some(Progress { request, reply: None, exchange: None })
        }
    }
}

/// Adds the timestamps and the messages of an exchange. Row 0 is the clock that is read, and row 1 the node that asks.
fn draw_exchange(diagram: &mut Stamped, Progress { request, reply, exchange }: &Progress<'_>) {
    let mut stamps = match *reply.unwrap_or(request).msg {
        Msg::Reply { t1, t2, t3 } => vec![t1, t2, t3],
        Msg::Request { t1 } | Msg::Adjust { t1, .. } => vec![t1],
    };
    stamps.extend(exchange.map(|exchange| exchange.t4));
    for ((badge, row), time) in [("T1", 1), ("T2", 0), ("T3", 0), ("T4", 1)].into_iter().zip(stamps) {
        diagram.events.push(StampedEvent::new(row, badge, vec![reading(time)]));
    }
    let legs = [(Some(*request), "request", 0, 0), (*reply, "reply", 2, 1)];
    for (message, name, sent, to) in legs {
        let Some(message) = message else { continue };
        let (arrival, label) = match message.end {
            None => (Arrival::InFlight, name.into()),
            Some(end) if sent + 1 < diagram.events.len() => {
                (Arrival::Received(sent + 1), format!("{name}, {}", tenths(end.at.since(message.sent_at))))
            }
            Some(end) if end.is_lost => (Arrival::Lost, name.into()),
            Some(_) => (Arrival::Lost, format!("{name}, ignored")),
        };
        diagram.messages.push(StampedMessage::new(sent, to, arrival, message.msg.kind(), label));
    }
}

/// Returns how many steps the plot leaves out: those up to an early correction of an error so large that it would flatten
/// everything since.
fn steps_to_skip(past: &Past<'_, ClockSync>) -> usize {
    const RATIO: u64 = 4;
    let is_early_correction = |step: &PastStep<ClockSync>| {
        step.rules.contains(&rules::STEPS.words.id)
            && step.at.since(past.since()) < past.now.since(past.since()) / RATIO
    };
    let Some(index) = past.steps.iter().rposition(is_early_correction) else { return 0 };
    let peak_us = |steps: &[PastStep<ClockSync>]| {
        steps
            .iter()
            .flat_map(|step| &step.clock_errors_us)
            .map(|error| error.unsigned_abs())
            .max()
            .unwrap_or(0)
    };
    let (before, after) = past.steps.split_at(index);
    if peak_us(before) / RATIO > peak_us(after) { index + 1 } else { 0 }
}

/// Returns the points of a clock's error over time, after `skipped` steps. A step of the clock is two points at one time.
fn errors(past: &Past<'_, ClockSync>, id: NodeId, skipped: usize) -> Vec<(i64, i64)> {
    let mut points: Vec<(i64, i64)> = vec![];
    let mut add = |at: Time, error_us: i64| {
        let point = (plot::time(at), error_us.saturating_mul(1_000));
        match &mut points[..] {
            [.., last] if *last == point => {}
            [.., before, last] if before.1 == point.1 && last.1 == point.1 => *last = point,
            _ => points.push(point),
        }
    };
    for (index, step) in past.steps.iter().enumerate().skip(skipped.saturating_sub(1)) {
        let Some(&error_us) = step.clock_errors_us.get(id.index()) else { continue };
        let change = step.change.as_ref().filter(|change| change.node == id);
        let jump_us = match step.command {
            Some(Command::ClockJump { node, by_us }) if node == id => by_us,
            _ if step.rules.contains(&rules::STEPS.words.id) => {
                change.and_then(|change| running(&change.after)).map_or(0, |state| state.effects.moved_us)
            }
            _ => 0,
        };
        let before_us = error_us.saturating_sub(jump_us);
        if index == 0 && skipped == 0 {
            add(past.since(), before_us);
        }
        if index >= skipped {
            add(step.at, before_us);
        }
        add(step.at, error_us);
    }
    add(past.now, past.nodes.clock_error_us(id));
    points
}

/// Returns the band of ±δ/2 around true time, for the first node: from each of its rounds on, the error bound of the samples
/// that it used. A Berkeley master gives no bound.
fn error_band(past: &Past<'_, ClockSync>, since: Time) -> Vec<(i64, i64, i64)> {
    let bound_us = |round: &Round| {
        let used = round.readings.iter().filter(|reading| reading.counts && round.within.is_some());
        used.map(|reading| reading.sample.bound_us()).max()
    };
    let point =
        |at: Time, bound_us| (plot::time(at.max(since)), -plot::count(bound_us), plot::count(bound_us));
    let (mut points, mut current) = (vec![], None);
    for (at, cell) in past.states(NodeId(0)) {
        let bound = running(cell).and_then(|state| bound_us(state.round.as_ref()?));
        if bound.is_some() && bound != current {
            points.extend([current, bound].into_iter().flatten().map(|bound_us| point(at, bound_us)));
            current = bound;
        }
    }
    points.extend(current.map(|bound_us| point(past.now, bound_us)));
    points
}
