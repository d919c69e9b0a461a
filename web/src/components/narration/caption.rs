//! The caption of the figure, in the margin or under the stage: what to watch for; at the end of a story, what was decided and what
//! to try next. Its height never changes, so nothing jumps.

use crate::app::App;
use crate::ask::Ask;
use crate::tag::{button, div, tag};
use crate::terms;
use crate::why::main_why;
use playground_core::protocol::Meta;
use playground_core::registry::Entry;
use playground_core::scenario::Scenario;
use playground_core::trace::{Mark, MarkKind};
use yew::prelude::*;

/// The caption, or at the end of a run what it came to.
pub(crate) fn draw(app: &App) -> Html {
    if app.playing || !app.run.is_at_end() && app.run.frame.idle.is_none() {
        let story = story(app);
        return div("div", "caption").put(div("p", "story").all(terms::taught(&app.scene(), story))).done();
    }
    let [counts, ends] = outcome(app);
    let ends = (!ends.is_empty()).then(|| div("span", "moral").text(ends));
    let told = tag("p").put(div("span", "counts").text(counts)).put_if(ends);
    div("div", "caption over").set("role", "status").put(told).put(what_next(app)).done()
}

/// The caption: what to watch for. Before its opening step, and in another future, that of a scenario would be wrong.
pub(crate) fn story(app: &App) -> &'static str {
    if app.run.frame.manual {
        return "By hand: tap a message to deliver it. Press longer to read, drop or copy it. Let them all go under Choose, Network.";
    }
    let is_told =
        app.run.plot.is_none_or(|(opens_at, _)| app.run.frame.step >= opens_at) && !app.run.is_other_future();
    app.run.scenario.filter(|_| is_told).map_or(app.run.entry.meta.summary, |scenario| scenario.caption)
}

/// The caption of a scenario that rests at its opening step: where it has no place of its own, it is read there before anything else.
pub(crate) fn premise(app: &App) -> Option<&'static str> {
    let opens = app.run.plot.is_some_and(|(opens_at, end)| opens_at == app.run.frame.step && opens_at < end);
    let is_fresh = opens && !app.playing && !app.run.is_other_future();
    app.run.scenario.filter(|_| is_fresh).map(|scenario| scenario.caption)
}

/// Buttons for the end of a run: replay, and the next scenario.
fn what_next(app: &App) -> Html {
    let press =
        |asked: Ask, class, text: &'static str| button(class, Ask::press(&app.ask, asked)).text(text).done();
    let next = next_of(app.run.entry, app.run.scenario).map(|next| {
        let on_press = Ask::press(&app.ask, Ask::Scenario(next.id.into()));
        button("press next", on_press).set("title", next.title).text(["Next: ", next.title].concat()).done()
    });
    div("div", "press-row").put(press(Ask::Replay, "press", "Replay")).put_if(next).done()
}

/// The outcome of a run: why it ended, its marks by number, and what it comes to or else the most important one.
fn outcome(app: &App) -> [String; 2] {
    let frame = &app.run.frame;
    let head = match frame.idle {
        Some(_) => crate::acts::idle_words(frame.idle),
        None => "The story ends here.".into(),
    };
    let marks = app.run.session.look().marks().to_vec();
    let seen: Vec<Mark> = marks.into_iter().filter(|mark| mark.step <= frame.step).collect();
    // Failures come before decisions.
    let last = [MarkKind::Violation, MarkKind::Lost, MarkKind::Decided]
        .iter()
        .find_map(|kind| seen.iter().rev().find(|mark| mark.kind == *kind));
    let is_its_end = app.run.plot.is_some_and(|(_, end)| end == frame.step) && !app.run.is_other_future();
    let ends = app.run.scenario.filter(|_| is_its_end).map_or("", |scenario| scenario.ends);
    if !ends.is_empty() {
        return [[&head, " ", &counts(app.run.entry.meta, &seen), " "].concat(), ends.into()];
    }
    let last = last.and_then(|mark| {
        let steps = app.run.session.look().steps(mark.step..mark.step + 1);
        let why = main_why(steps.first()?)?.thought.plain();
        Some(format!(" At step {}, {why}.", mark.step))
    });
    [format!("{head} {}{}", counts(app.run.entry.meta, &seen), last.unwrap_or_default()), String::new()]
}

/// `In all: 3 commits, 1 loss.`, in the protocol's own words.
fn counts(meta: &Meta, marks: &[Mark]) -> String {
    let counted = [MarkKind::Elected, MarkKind::Decided, MarkKind::Lost, MarkKind::Violation];
    let said = counted.iter().filter_map(|kind| {
        let [_, one, many] = meta.mark_words(*kind);
        let mut numbers: Vec<u64> =
            marks.iter().filter(|mark| mark.kind == *kind).map(|mark| mark.number).collect();
        if meta.shared_marks.contains(kind) {
            numbers.sort_unstable();
            numbers.dedup();
        }
        match numbers.len() {
            0 => None,
            1 => Some(["1 ", one].concat()),
            count => Some([&count.to_string(), " ", many].concat()),
        }
    });
    let said: Vec<String> = said.collect();
    match said.is_empty() {
        false => ["In all: ", &said.join(", "), "."].concat(),
        true if meta.group == "Consensus" => "Nothing was decided.".into(),
        // Other systems are not there to decide.
        true => String::new(),
    }
}

/// The story that follows from a scenario: the catalogue has them in the order of a course. From a run of one's own none does.
fn next_of(entry: &Entry, present: Option<&Scenario>) -> Option<&'static Scenario> {
    let present = present?;
    entry.scenarios.iter().skip_while(|scenario| scenario.id != present.id).nth(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::catalogue;
    use playground_core::time::Time;

    #[test]
    fn what_was_decided_is_counted_in_words() {
        let mark = |kind| Mark { step: 1, at: Time(0), node: None, kind, number: 0 };
        let told = |at: usize, marks: &[Mark]| counts(catalogue()[at].meta, marks);
        assert_eq!(told(0, &[]), "Nothing was decided.");
        let marks = [MarkKind::Decided, MarkKind::Lost, MarkKind::Lost, MarkKind::Fault].map(mark);
        assert_eq!(told(0, &marks), "In all: 1 commit, 2 losses.");
        for (at, entry) in catalogue().iter().enumerate().filter(|(_, entry)| entry.meta.slug == "pbft") {
            let said = told(at, &[mark(MarkKind::Elected), mark(MarkKind::Decided), mark(MarkKind::Decided)]);
            assert_eq!(said, "In all: 1 new view, 2 executions by replicas.", "{}", entry.meta.title);
        }
    }

    #[test]
    fn a_write_that_four_servers_lose_is_one_write() {
        let lost = |number| Mark { step: 1, at: Time(0), node: None, kind: MarkKind::Lost, number };
        let entry = catalogue().iter().find(|entry| entry.meta.slug == "partition").expect("it is there");
        assert_eq!(counts(entry.meta, &[7, 8, 7, 7].map(lost)), "In all: 2 writes lost.");
    }

    #[test]
    fn stories_lead_from_the_first_to_the_last() {
        for entry in catalogue() {
            let (mut at, mut told) = (entry.scenarios.first(), 0);
            while let Some(scenario) = at {
                (at, told) = (next_of(entry, Some(scenario)), told + 1);
            }
            assert_eq!(told, entry.scenarios.len(), "{}", entry.meta.slug);
        }
    }
}
