//! The run on screen under many seeds: how its measures are spread, and under other values of a parameter beside that.

mod draft;
mod taken;

use super::history::save::copy;
use super::{Ask, Desk};
use crate::chart::spread::{self, Row};
use crate::controls::pick::{numbered, pick};
use crate::late::line::{Heard, Line, engine_for};
use crate::late::measure::said;
use crate::late::wire::{Reply, Request, Swept, SweptMeasure};
use crate::tag::{button, div, number_field, said as told_wanted, tag, words};
use playground_core::measure::Milli;
use playground_core::param::{ParamKind, ParamSpec};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_core::sweep::Spread;
use taken::{csv, json};
use yew::prelude::*;

/// How many seeds can be asked for.
const COUNTS: [u64; 4] = [100, 1_000, 10_000, 100_000];
/// Quantiles that are told, in per mille.
const QUANTILES: [(usize, &str); 3] =
    [(500, "half within"), (900, "9 of 10 within"), (990, "99 of 100 within")];

/// A request to the sweep.
#[derive(Debug, Clone, PartialEq)]
pub enum Sweeping {
    /// Take as many seeds, by position.
    Count(usize),
    /// Show another measure, by position.
    Measure(usize),
    /// Play it again with other values of this parameter, by its position from 1; 0 for none.
    Param(usize),
    /// With this one.
    Value(u64),
    /// Begin.
    Start,
    /// Give up; what has come out stays.
    Cancel,
    /// Copy the values shown, as JSON or else as CSV.
    Copy(bool),
    /// The worker's answer.
    Heard(Heard),
}

/// The sweep.
#[derive(Default)]
pub(super) struct Sweep {
    count: usize,
    measure: usize,
    other: Option<Other>,
    /// Results: of the run as it is, and with each other value.
    swept: Vec<Swept>,
    /// Which of them is being played.
    at: usize,
    trouble: Option<String>,
    line: Option<Line>,
    /// The link of the run that is being swept.
    link: String,
    /// The link of the whole run on screen.
    pub(super) whole: String,
    /// Whether the form has been filled from its draft.
    is_restored: bool,
}

/// The parameter that is changed.
#[derive(Debug)]
struct Other {
    /// Its position.
    at: usize,
    /// Its value in the run.
    now: u64,
    /// Its other values: all of them if there are few.
    values: Vec<u64>,
}

impl Sweep {
    /// Forgets the results and stops the worker. The form comes back from its draft.
    pub(super) fn forget(&mut self) {
        *self = Self { whole: std::mem::take(&mut self.whole), ..Self::default() };
    }

    /// Forgets the runs with other values, and whoever is still playing some.
    fn leave_others(&mut self) {
        self.line = None;
        self.swept.truncate(1);
    }

    fn ask_for_more(&self, params: &'static [ParamSpec]) {
        let other = self.other.as_ref().and_then(|other| {
            let value = other.values.get(self.at.checked_sub(1)?)?;
            Some((params[other.at].id.to_owned(), *value))
        });
        let seeds = (self.swept[self.at].next, COUNTS[self.count] + 1);
        if let Some(line) = &self.line {
            line.ask(&Request::Sweep { link: self.link.clone(), other, seeds });
        }
    }

    /// The measures that have something to show.
    fn shown(&self) -> Vec<(usize, &SweptMeasure)> {
        let has_any = |own: &(usize, &SweptMeasure)| !own.1.values.is_empty();
        let first = self.swept.first().into_iter();
        first.flat_map(|swept| swept.measures.iter().enumerate()).filter(has_any).collect()
    }

    /// The measure shown, of each rule that was played by, with the name of that rule. It may have no value under one.
    fn chosen(&self, params: &'static [ParamSpec]) -> Vec<(String, &SweptMeasure)> {
        let Some((at, _)) = self.shown().into_iter().min_by_key(|(at, _)| at.abs_diff(self.measure)) else {
            return vec![];
        };
        let measures = self.swept.iter().filter_map(|swept| swept.measures.get(at));
        self.labels(params).into_iter().zip(measures).collect()
    }

    /// The name of each rule: the run as it is, and each other value.
    fn labels(&self, params: &'static [ParamSpec]) -> Vec<String> {
        let Some(Other { at, now, values }) = &self.other else { return vec!["as it is".into()] };
        let spec = &params[*at];
        let value = |value: &u64| {
            let unit = if let ParamKind::Number { unit, .. } = spec.kind { unit } else { "" };
            [spec.title, " ", &spec.show(*value), if unit.is_empty() { "" } else { " " }, unit].concat()
        };
        std::iter::once(value(now) + ", as it is").chain(values.iter().map(value)).collect()
    }
}

/// The parameters of the run on screen, and their values there.
fn params_of(link: &str) -> (&'static [ParamSpec], Vec<(String, u64)>) {
    let recipe = Recipe::from_link(link).ok();
    let found = recipe.and_then(|recipe| Some((registry::form(&recipe.protocol)?.params, recipe.params)));
    found.unwrap_or_default()
}

/// A value that differs from the present one: the other word of a flag, the next of several, twice the number.
fn other_value(spec: &ParamSpec, now: u64) -> u64 {
    let (least, most) = spec.bounds();
    match spec.kind {
        ParamKind::Number { .. } if now.saturating_mul(2) <= most && now > 0 => now * 2,
        _ if now < most => now + 1,
        _ => least,
    }
}

/// More values than these are too many to stand under one another.
const VALUES_MAX: usize = 7;

/// The other values of a parameter: all of them if it is one of several words, else one.
fn other_values(spec: &ParamSpec, now: u64) -> Vec<u64> {
    let (least, most) = spec.bounds();
    match spec.kind {
        ParamKind::Number { .. } => vec![other_value(spec, now)],
        _ => (least..=most).filter(|value| *value != now).take(VALUES_MAX).collect(),
    }
}

impl Desk {
    /// Does what is asked of the sweep.
    pub(super) fn sweep(&mut self, asked: Sweeping) {
        let (params, changed) = params_of(&self.link);
        let own = &mut self.sweep;
        let is_edit = matches!(asked, Sweeping::Count(_) | Sweeping::Param(_) | Sweeping::Value(_));
        match asked {
            Sweeping::Count(count) => own.count = count.min(COUNTS.len() - 1),
            Sweeping::Measure(measure) => own.measure = measure,
            Sweeping::Param(at) => {
                own.leave_others();
                own.other = at.checked_sub(1).and_then(|at| {
                    let spec = params.get(at)?;
                    let now = changed
                        .iter()
                        .find(|(id, _)| id == spec.id)
                        .map_or(spec.default_value(), |own| own.1);
                    Some(Other { at, now, values: other_values(spec, now) })
                });
            }
            Sweeping::Value(value) => {
                own.leave_others();
                if let Some(other) = &mut own.other {
                    other.values = vec![value];
                }
            }
            Sweeping::Start => {
                let rules = 1 + own.other.as_ref().map_or(0, |other| other.values.len());
                own.swept = vec![Swept { next: 1, ..Swept::default() }; rules];
                (own.at, own.trouble) = (0, None);
                own.link.clone_from(&own.whole);
                let ask = self.ask.clone();
                let heard = move |heard| ask.emit(Ask::Sweep(Sweeping::Heard(heard)));
                own.line = Some(Line::open(engine_for(&self.link), Callback::from(heard)));
                own.ask_for_more(params);
            }
            Sweeping::Cancel => own.line = None,
            Sweeping::Copy(as_json) => {
                let text = if as_json { json(own, params) } else { csv(own, params) };
                copy(text, if as_json { "JSON" } else { "CSV" });
            }
            Sweeping::Heard(heard) => self.hear_sweep(heard, params),
        }
        if is_edit {
            self.save_sweep(params);
        }
    }

    fn hear_sweep(&mut self, heard: Heard, params: &'static [ParamSpec]) {
        let own = &mut self.sweep;
        match heard.unpack() {
            Ok(Some(Reply::Swept(more))) if own.at < own.swept.len() => {
                merge(&mut own.swept[own.at], more);
                if own.swept[own.at].next > COUNTS[own.count] {
                    own.at += 1;
                }
                if own.at >= own.swept.len() {
                    own.line = None;
                } else {
                    own.ask_for_more(params);
                }
            }
            Ok(Some(Reply::Refused(why))) | Err(why) => (own.line, own.trouble) = (None, Some(why)),
            Ok(_) => {}
        }
    }
}

fn merge(swept: &mut Swept, more: Swept) {
    swept.next = more.next;
    swept.left_out += more.left_out;
    for (at, own) in more.measures.into_iter().enumerate() {
        match swept.measures.get_mut(at) {
            Some(known) => {
                known.values.extend(own.values);
                known.seeds.extend(own.seeds);
            }
            None => swept.measures.push(own),
        }
    }
}

/// The sweep as a part of the panel of measures.
pub(super) fn draw(desk: &Desk) -> Html {
    let (own, ask) = (&desk.sweep, &desk.ask);
    let (params, _) = params_of(&desk.link);
    let position = |text: String| text.parse().unwrap_or(0);
    let on_count = ask.reform(move |text: String| Ask::Sweep(Sweeping::Count(position(text))));
    let counts: Vec<String> =
        COUNTS.iter().map(|count| format!("{} seeds", super::grouped(*count))).collect();
    let press = |class: &'static str, word: &'static str, asked: Sweeping| {
        button(class, Ask::press(ask, Ask::Sweep(asked))).text(word)
    };
    let start = match own.line {
        Some(_) => press("press", "Cancel", Sweeping::Cancel),
        None => press("press primary", "Play under many seeds", Sweeping::Start),
    };
    let progress = own.line.as_ref().map(|_| {
        let done = own.swept.iter().map(|swept| swept.next.saturating_sub(1)).sum();
        tag("progress")
            .number("max", COUNTS[own.count] * own.swept.len() as u64)
            .number("value", done)
            .set("aria-label", "Seeds played")
    });
    let trouble = own.trouble.as_ref().map(|why| {
        div("p", "lost")
            .set("role", "alert")
            .text(format!("The run could not be played under other seeds: {why}."))
    });
    div("section", "sweep")
        .key(6)
        .put(words("h3", "The same run under other seeds"))
        .put(div("p", "fine").text(
            "A scenario is played by its script. What you did yourself is done again at the same times.",
        ))
        .put(pick(
            "How many".into(),
            "",
            numbered(counts.iter().map(String::as_str)),
            &own.count.to_string(),
            &on_count,
        ))
        .put(other(own, params, ask))
        .put(div("div", "press-row").put(start))
        .slot(progress)
        .slot(trouble)
        .slot((!own.shown().is_empty()).then(|| results(own, params, ask)))
        .done()
}

/// The choice of a parameter with whose other values it is played again.
fn other(own: &Sweep, params: &'static [ParamSpec], ask: &Callback<Ask>) -> Html {
    let mut options =
        numbered(std::iter::once("nothing beside it").chain(params.iter().map(|spec| spec.title)));
    for (at, (_, word)) in options.iter_mut().enumerate().skip(1) {
        *word = ["beside other values of: ", params[at - 1].title].concat().into();
    }
    let on_param = ask.reform(|text: String| Ask::Sweep(Sweeping::Param(text.parse().unwrap_or(0))));
    let chosen = own.other.as_ref().map_or(0, |other| other.at + 1);
    let row = div("div", "row").put(pick("Beside it".into(), "", options, &chosen.to_string(), &on_param));
    let Some((other, spec)) = own.other.as_ref().and_then(|other| Some((other, params.get(other.at)?)))
    else {
        return row.done();
    };
    // Of several words all stand beside each other: there is nothing to choose.
    let ParamKind::Number { unit, .. } = spec.kind else { return row.done() };
    let set = ask.reform(|value: u64| Ask::Sweep(Sweeping::Value(value)));
    let value = other.values.first().copied().unwrap_or_default();
    let field = number_field("sweep-value".into(), value, spec.bounds(), set);
    let field = field.set("aria-label", spec.title).done();
    let field = div("span", "measure").put(field).put(div("span", "unit").text(unit));
    row.put(field).put(told_wanted()).done()
}

/// The picture of the measure that is shown, with its numbers.
fn results(own: &Sweep, params: &'static [ParamSpec], ask: &Callback<Ask>) -> Html {
    let chosen = own.chosen(params);
    let Some((_, first)) = chosen.first() else { return Html::default() };
    let options: Vec<(AttrValue, AttrValue)> =
        own.shown().iter().map(|(at, own)| (at.to_string().into(), own.title.clone().into())).collect();
    let at = own.shown().iter().find(|(_, own)| own.id == first.id).map_or(0, |(at, _)| *at);
    let on_pick = ask.reform(|text: String| Ask::Sweep(Sweeping::Measure(text.parse().unwrap_or(0))));
    let row = |(label, own): &(String, &SweptMeasure)| Row {
        label: label.clone(),
        spread: Spread::of(own.values.clone()),
        theory: own.theory,
    };
    let rows: Vec<Row> = chosen.iter().map(row).collect();
    let head = std::iter::once("").chain(rows.iter().map(|row| row.label.as_str()));
    let head = tag("tr").all(head.map(|label| tag("th").set("scope", "col").text(label.to_owned())));
    let line = |name: &str, value: &dyn Fn(&Row) -> Option<u64>| {
        let cells = rows.iter().map(|row| {
            let told = value(row).map_or_else(String::new, |value| said(first.unit, Milli(value)));
            div("td", "value").text(told)
        });
        tag("tr").put(tag("th").set("scope", "row").text(name.to_owned())).all(cells)
    };
    let quantiles =
        QUANTILES.iter().map(|(per_mille, name)| line(name, &|row| row.spread.quantile(*per_mille)));
    let counts = rows.iter().zip(&own.swept);
    let counts = counts.map(|(row, swept)| (row.spread.values().len() as u64, swept.next.saturating_sub(1)));
    let lacks_some = counts.clone().any(|(with, all)| with < all);
    let runs = counts.map(|(with, all)| {
        let told = [super::grouped(with), " of ".into(), super::grouped(all)].concat();
        div("td", "value").text(told)
    });
    let lacking = lacks_some.then(|| {
        let told = "A run has no value if what is measured had not happened by its end. \
                    A run of your own lasts as long as the one on screen, or ten seconds if that has not begun.";
        div("p", "fine").text(told)
    });
    let body = tag("tbody")
        .put(tag("tr").put(tag("th").set("scope", "row").text("runs with a value")).all(runs))
        .all(quantiles)
        .put(line("mean", &|row| row.spread.mean()))
        .put_if(first.theory.map(|_| line("theory", &|row| row.theory)));
    let left_out = own.swept.iter().map(|swept| swept.left_out).sum::<u64>();
    let left_out = (left_out > 0).then(|| {
        let told = "Commands of this run that could not be done under another seed: ";
        div("p", "fine").text([told, &super::grouped(left_out), "."].concat())
    });
    let copies = [("Copy as CSV", false), ("Copy as JSON", true)].map(|(word, as_json)| {
        button("press", Ask::press(ask, Ask::Sweep(Sweeping::Copy(as_json)))).text(word)
    });
    let table = div("table", if rows.len() > 2 { "measured compared" } else { "measured" });
    div("div", "swept")
        .put(pick("Measure".into(), "", options, &at.to_string(), &on_pick))
        .put(div("p", "fine").text(first.text.clone()))
        .all(spread::draw(&rows, first.unit))
        .put(div("div", "compared-frame").put(table.put(tag("thead").put(head)).put(body)))
        .put_if(lacking)
        .put_if(left_out)
        .put(div("div", "press-row").all(copies))
        .done()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_kinds_of_jitter_stand_under_one_another() {
        let params = registry::find("retry").expect("retry is in the catalogue").meta.params;
        let at = params.iter().position(|spec| spec.id == "jitter").expect("it has a jitter");
        let other = Some(Other { at, now: 0, values: other_values(&params[at], 0) });
        let labels = Sweep { other, ..Sweep::default() }.labels(params);
        assert_eq!(labels, ["Jitter full, as it is", "Jitter none", "Jitter equal", "Jitter decorrelated"]);
    }

    #[test]
    fn another_value_is_another_one() {
        for entry in registry::catalogue() {
            for spec in entry.meta.params {
                let now = spec.default_value();
                let (others, (least, most)) = (other_values(spec, now), spec.bounds());
                let is_other = |other: &u64| *other != now && (least..=most).contains(other);
                assert!(!others.is_empty() && others.iter().all(is_other), "{} {}", entry.meta.slug, spec.id);
            }
        }
    }
}
