//! Help: how to begin, the signs of the stage, the words of the subject, and the keyboard map.

use super::{Ask, Desk};
use crate::late::desk_wire::Wish;
use crate::stage::legend::{BAR, CELL, PENNANT, ROUND};
use crate::stage::svg::{path, svg};
use crate::tag::{check, div, is_checked, tag, words};
use yew::prelude::*;

/// For somebody who has just come.
const BEGIN: &str = "Play tells the run as a story, and stops where there is something to read. Next goes to the next \
    turning point, Step takes a single step, Back undoes one. Then lend a hand: touch a server to crash it, draw a line \
    across the stage to cut the network.";

/// The signs of the stage: the class and the path of each, as the stage draws it, and what it means.
const SIGNS: &[(&str, &str, &str)] = &[
    (
        "sign-line",
        DISC,
        "A circle is a server, a square a client. The arc around a server is its patience: it runs down.",
    ),
    ("sign-line", LEADS, "Two rims: this server leads."),
    (
        "notch-mark is-yes",
        BAR,
        "Bars around a server are the answers it waits for, filled once they are in. Past the mark it has enough.",
    ),
    ("sign-fill", PILL, "A pill is a message on its way. The legend says what its letters stand for."),
    ("sign-line", TORN, "A torn edge: it lies, or was changed by somebody who does."),
    (
        "cell-mark is-committed",
        CELL,
        "A square is an entry of a server’s list, the log, with the value it writes; the small number over it is the term it came in. Solid: it is there to stay.",
    ),
    ("cell-mark is-uncommitted", CELL, "Dashed: not yet on enough servers, so it may still be lost."),
    ("cell-mark is-doomed", CELL, "Red: it will be lost. Others have agreed on something else."),
    (
        "cell-mark",
        ROUND,
        "Round: an entry that writes nothing, of a new leader that wants to know where it stands.",
    ),
    (
        "cell-mark is-committed",
        PENNANT,
        "A flag says how far a server knows the list to be agreed on, or has carried it out.",
    ),
    ("sign-line", DISK, "What stands on a line is on disk: a crash leaves it."),
];

const DISC: &str = "M-7 0A7 7 0 1 0 7 0A7 7 0 1 0-7 0";
const LEADS: &str = "M-8 0A8 8 0 1 0 8 0A8 8 0 1 0-8 0M-4.5 0A4.5 4.5 0 1 0 4.5 0A4.5 4.5 0 1 0-4.5 0";
const PILL: &str = "M-3-5H3A5 5 0 0 1 3 5H-3A5 5 0 0 1-3-5";
const TORN: &str = "M-8 0L-5-5L-2.5-2.5L0-6L2.5-2.5L5-5L8 0L5 5L2.5 2.5L0 6L-2.5 2.5L-5 5Z";
const DISK: &str = "M-8 0V4H8V0";

/// Words that the papers take for granted.
const WORDS: &[(&str, &str)] = &[
    ("quorum", "So many servers that any two such groups share one. Mostly it is a majority: three of five."),
    (
        "term",
        "A stretch of time with one leader at most, known by its number. Other papers say ballot, epoch or view.",
    ),
    (
        "log",
        "The list of commands that every server keeps. Each command in it is an entry, and its place is its index.",
    ),
    (
        "committed",
        "Agreed on for good: no later leader can lack it. Only then is a client told that it is done.",
    ),
    ("heartbeat", "A message that says no more than: I am still here."),
    ("partition", "The network is cut, and each side hears only itself."),
    (
        "property",
        "A guarantee that must be true after every step. The page checks each, and says so when one is broken.",
    ),
    (
        "assumption",
        "A condition that a property depends on, such as disks that keep their data. A run that violates it makes the property “not guaranteed here”.",
    ),
    (
        "anomaly",
        "Harm that happened, such as a lost acknowledged write or a stale read. It is reported even where the design allows it.",
    ),
    ("broken twin", "The same protocol without one of its rules, to see what that rule is for."),
    ("seed", "The number that all chance of a run comes from. The same seed gives the same run."),
];

/// Each key as it is written, what it does, and whether it can be switched off: those of [`crate::keys::ask_of`].
const LINES: &[(&str, &str, bool)] = &[
    ("Space", "Play or pause", false),
    ("→", "Take one step", false),
    ("←", "Go one step back", false),
    ("Shift →", "Go to the next interesting event", false),
    ("Shift ←", "Go back to the last one", false),
    ("+", "Show less time in the lanes, but larger", true),
    ("−", "Show more time in the lanes", true),
    ("Home", "Go to the beginning", false),
    ("Esc", "Close what was opened last, or let go of what is selected", false),
    ("1 – 9", "Select a node", true),
    ("c", "Crash the marked node, or start it", true),
    ("z", "Pause it, or let it go on", true),
    ("i", "Isolate it, or cut the marked link", true),
    ("r", "Rejoin it, or heal the link", true),
    ("f", "Fire its first timer", true),
    ("o", "Ask for its first operation", true),
    ("k", "Go through the links of the selected node", true),
    ("p", "How to cut the network", true),
    ("d", "Drop the marked message", true),
    ("g", "Deliver it now", true),
    ("u", "Duplicate it", true),
    ("y", "Delay it", true),
    ("x", "Find a bad future", true),
    ("h", "What the clients saw", true),
    ("m", "Measures of the run", true),
    ("l", "Copy the link to this step", true),
    ("?", "Show these keys", true),
];

/// The inside of the help.
pub(super) fn draw(desk: &Desk) -> Vec<Html> {
    let letters = desk.now.letters;
    let on_letters = desk.ask.reform(|event: Event| Ask::Wish(Wish::Letters(is_checked(&event))));
    let rows = LINES.iter().map(|(shown, what, is_letter)| {
        let off = *is_letter && !letters;
        let shown = tag("th").set("scope", "row").put(words("kbd", *shown)).done();
        let what = tag("td").text(*what).text(if off { " (switched off)" } else { "" }).done();
        tag("tr").set_if(off, "class", "off").put(shown).put(what).done()
    });
    let table = div("table", "keys").key(1).put(tag("tbody").all(rows)).done();
    let choice = check("Letters and digits are keys", letters, on_letters).key(2).done();
    let rule = div("p", "fine").key(0).text(
        "A key does the same wherever you are on the page. Only a text keeps its keys until Esc, a list its arrows and \
         letters, a slider its arrows, and a window like this one all of them. Enter presses what has the focus.",
    );
    let more = div("p", "fine").key(3).text(
        "On the stage, Tab goes to nodes, links and messages, ↑ and ↓ from one to the next. Enter selects, and once more goes \
         to what can be done. A letter acts on what has the ring; a cut that has it is healed by r. Draw a line across the \
         stage to cut links.",
    );
    let begin = tag("section").key(4).put(words("h3", "How to begin")).put(words("p", BEGIN));
    let signs =
        SIGNS.iter().map(|(class, d, meaning)| tag("li").put(sign(class, d)).put(words("span", *meaning)));
    let signs = tag("section").key(5).put(words("h3", "What you see")).put(div("ul", "signs").all(signs));
    let own = desk.now.terms;
    let common = WORDS
        .iter()
        .filter(|(word, _)| own.iter().all(|(forms, _)| forms.split('|').all(|form| form != *word)));
    let meant = own.iter().chain(common).map(|(forms, meaning)| {
        tag("div").put(words("dt", forms.split('|').next().unwrap_or(forms))).put(words("dd", *meaning))
    });
    let meant = tag("section").key(6).put(words("h3", "Words")).put(div("dl", "glossary").all(meant));
    let keys = words("h3", "Keys").key(7);
    vec![begin.done(), signs.done(), meant.done(), keys.done(), rule.done(), table, choice, more.done()]
}

/// A sign as it is drawn on the stage.
fn sign(class: &'static str, d: &str) -> Html {
    let class = ["legend-mark ", class].concat();
    svg!("svg", "class" = &class, "width" = "22", "height" = "22", "viewBox" = "-11 -11 22 22",
        "aria-hidden" = "true"; vec![path("", d)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ask::Ask as Asked;
    use crate::keys::ask_of;

    /// A key as browsers call it, and whether it goes with shift.
    fn key_of(shown: &str) -> (&str, bool) {
        let (shift, name) = shown.strip_prefix("Shift ").map_or((false, shown), |name| (true, name));
        let key = match name {
            "Space" => " ",
            "→" => "ArrowRight",
            "←" => "ArrowLeft",
            "−" => "-",
            "Esc" => "Escape",
            "1 – 9" => "7",
            name => name,
        };
        (key, shift)
    }

    #[test]
    fn each_key_that_is_told_of_does_something() {
        for (shown, _, is_letter) in LINES {
            let (key, shift) = key_of(shown);
            let asked = ask_of(key, shift).expect(shown);
            assert_eq!(matches!(asked, Asked::Letter(_)), *is_letter, "{shown}");
        }
    }

    #[test]
    fn every_key_that_does_something_is_told_of() {
        let told: Vec<(&str, bool)> = LINES.iter().map(|(shown, ..)| key_of(shown)).collect();
        let typed: Vec<String> = (' '..='~').map(String::from).collect();
        let named =
            ["ArrowRight", "ArrowLeft", "ArrowUp", "ArrowDown", "Home", "End", "Escape", "Enter", "Tab"];
        for key in typed.iter().map(String::as_str).chain(named) {
            for shift in [false, true] {
                let is_told = |(own, with): &(&str, bool)| {
                    let is_same = *own == key
                        || (*own == "+" && key == "=")
                        || (*own == "7" && ("1"..="9").contains(&key));
                    // Of these it does not matter: some keyboards need shift to write them.
                    is_same && (*with == shift || ["+", "-", "?", "Escape"].contains(own))
                };
                assert_eq!(ask_of(key, shift).is_some(), told.iter().any(is_told), "{key:?} {shift}");
            }
        }
    }
}
