//! The panel of the history: the verdict, the bars, what is weaker; importing and exporting.

use super::{Recounting, Side, bars, events};
use crate::desk::{Ask, Desk, drafts, grouped};
use crate::dom;
use crate::icons::Icon;
use crate::late::desk_wire::{HISTORY, Wish};
use crate::late::wire::{Judged, NIL_READS, Standing, Weaker};
use crate::tag::{button, check, div, is_checked, tag, text_of, words};
use playground_core::linearizability::ModelKind;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The panel.
pub(crate) fn draw(desk: &Desk) -> Vec<Html> {
    let (history, ask) = (&desk.history, &desk.ask);
    let side = |side: Side, word: &'static str| {
        button("press", Ask::press(ask, Ask::History(Recounting::Side(side))))
            .truth("aria-pressed", history.side == side)
            .text(word)
            .done()
    };
    let judged = match history.side {
        Side::Run => history.run.as_ref(),
        Side::Import => history.imported.as_ref(),
        Side::Export | Side::Events => None,
    };
    let close = button("quiet", Ask::wish(ask, Wish::Close(HISTORY)))
        .set("aria-label", "Close the history")
        .put(Icon::Close.draw());
    let head = div("header", "history-head")
        .key(0)
        .put(words(
            "h2",
            if history.side == Side::Events { "All that happened" } else { "What the clients saw" },
        ))
        .put(verdict(judged.map(AsRef::as_ref), history.is_waiting))
        .put(
            div("div", "press-row")
                .put(side(Side::Run, "This run"))
                .put(side(Side::Events, "All events"))
                .put(side(Side::Import, "Import"))
                .put(side(Side::Export, "Export")),
        )
        .put(close);
    let trouble = history.trouble.as_ref().map(|why| trouble(why));
    let mut all = vec![head.done()];
    match history.side {
        Side::Run => all.extend(trouble),
        Side::Events => {
            all.extend(trouble);
            all.extend(events::draw(desk));
        }
        Side::Import => all.push(import(desk, trouble)),
        Side::Export => {
            all.extend(trouble);
            all.extend(history.written.as_ref().map(|own| written(own, ask)));
        }
    }
    all.extend(judged.map(|judged| shown(desk, judged)).into_iter().flatten());
    all
}

fn trouble(why: &str) -> Html {
    div("p", "history-trouble")
        .key(1)
        .set("role", "alert")
        .set("id", "history-trouble")
        .text(why.to_owned())
        .done()
}

/// The verdict in a few words. It is a live region.
fn verdict(judged: Option<&Judged>, is_waiting: bool) -> Html {
    let (class, text) = match judged {
        None if is_waiting => ("verdict", "Judging"),
        None => ("verdict", ""),
        Some(judged) => match judged.standing {
            Standing::Explained => ("verdict explained", &*judged.verdict),
            Standing::Unexplained => ("verdict unexplained", &*judged.verdict),
            Standing::Empty | Standing::Unknown => ("verdict", &*judged.verdict),
        },
    };
    div("p", class).set("role", "status").text(text.to_owned()).done()
}

/// The drawing of a judged history.
fn shown(desk: &Desk, judged: &Judged) -> Vec<Html> {
    let (before, after) = judged.left_out;
    let left_out = (before + after > 0).then(|| {
        let text = format!(
            "{} operations are drawn; {before} before them and {after} after are not.",
            judged.bars.len()
        );
        div("p", "fine").key(6).text(text).done()
    });
    let notes = (!judged.notes.is_empty())
        .then(|| div("p", "fine").key(7).set("id", "history-notes").text(judged.notes.join(" ")).done());
    let mut all = vec![div("p", "because").key(4).text(judged.because.clone()).done()];
    all.extend(notes);
    if !judged.bars.is_empty() {
        let list = (!judged.weaker.is_empty())
            .then(|| div("ul", "weaker").key(2).all(judged.weaker.iter().map(weaker)));
        let body = div("div", "history-body").key(5).put(bars::figure(judged, &desk.ask)).put_if(list);
        all.push(body.done());
    }
    all.extend(left_out);
    if !judged.bars.is_empty() {
        all.push(bars::table(judged, &desk.ask));
    }
    all
}

fn weaker(own: &Weaker) -> Html {
    let (class, sign, said) = match own.holds {
        Some(true) => ("kept", "✓", " holds. "),
        Some(false) => ("not-kept", "✗", " does not hold. "),
        None => ("unknown", "?", " is not judged. "),
    };
    div("li", class)
        .put(div("span", "sign").set("aria-hidden", "true").text(sign))
        .put(tag("p").put(words("b", own.name.clone())).text(said).text(own.text.clone()))
        .done()
}

/// From outside: a model, a file or a text.
fn import(desk: &Desk, trouble: Option<Html>) -> Html {
    let (history, ask) = (&desk.history, &desk.ask);
    let models = ModelKind::ALL.map(ModelKind::id);
    let model = select("history-model", &models, history.options.model, ask, Recounting::Model);
    let asked = ask.clone();
    let on_file = Callback::from(move |event: Event| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        let Some(input) = input else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            asked.emit(Ask::History(Recounting::Chosen(file)));
        }
        // A browser tells of the same file a second time only if it was forgotten.
        input.set_value("");
    });
    let on_initial = ask.reform(|event: Event| Ask::History(Recounting::Initial(text_of(&event))));
    let on_edit = ask.reform(|_: InputEvent| Ask::History(Recounting::Edited));
    let initial = tag("input")
        .set("id", "history-initial")
        .set("type", "text")
        .set("size", "6")
        .set("placeholder", "nothing")
        .set("title", "What the object held before anything happened, such as 0")
        .value(dom::typed_in("history-initial").unwrap_or_else(|| history.options.initial.clone()).into())
        .on_input(on_edit.clone())
        .on_change(on_initial);
    let file = tag("input")
        .set("type", "file")
        .set("id", "history-file")
        .set("accept", ".edn,.jsonl,.json,.txt,.log")
        .on_change(on_file);
    let file = tag("label").set("class", "press file").text("Choose a file").put(file);
    let text = tag("textarea")
        .key(3)
        .set("id", "history-text")
        .set(drafts::ATTRIBUTE, "history-text")
        .on_input(on_edit)
        .set("rows", "4")
        .set_if(history.file.is_some(), "hidden", "")
        .set("spellcheck", "false")
        .set("aria-label", "A history as text")
        .set_if(trouble.is_some(), "aria-describedby", "history-trouble")
        .set(
            "placeholder",
            "{:process 0, :type :invoke, :f :write, :value 3}\n{:process 0, :type :ok, :f :write, :value 3}",
        );
    let judge = button("press primary judge", Ask::press(ask, Ask::History(Recounting::Judge))).text("Judge");
    div("div", "history-import")
        .key(2)
        .put(
            div("div", "press-row")
                .key(2)
                .put(tag("label").set("for", "history-model").text("Judge as"))
                .put(model)
                .put(tag("label").set("for", "history-initial").text("that held at first"))
                .put(initial)
                .put(judge)
                .put(file),
        )
        .put(assumptions(desk))
        .put_if(history.file.as_ref().map(|file| shown_file(file, ask)))
        .put(text)
        .put_if(trouble)
        .put(
            div("p", "fine")
                .key(4)
                .text("Paste or choose Jepsen’s history.edn, history.txt or jepsen.log, JSON lines, or Porcupine’s operations as JSON. Nothing leaves this browser."),
        )
        .done()
}

/// Returns a list to choose from; `request` gets the position of the choice.
fn select(
    id: &'static str,
    labels: &[&'static str],
    chosen: usize,
    ask: &Callback<Ask>,
    request: fn(usize) -> Recounting,
) -> Html {
    let on_change = ask.reform(move |event: Event| {
        let picked = event.target_dyn_into::<HtmlSelectElement>().map_or(0, |select| select.selected_index());
        Ask::History(request(usize::try_from(picked).unwrap_or(0)))
    });
    let options =
        labels.iter().enumerate().map(|(at, label)| tag("option").chosen(at == chosen).text(*label).done());
    tag("select").set("id", id).on_change(on_change).all(options).done()
}

/// Returns the options for what the checker may assume: about reads of nil, and about timestamps.
fn assumptions(desk: &Desk) -> Html {
    let (options, ask) = (&desk.history.options, &desk.ask);
    let labels = NIL_READS.map(|(_, label)| label);
    let on_times = ask.reform(|event: Event| Ask::History(Recounting::IgnoreTimes(is_checked(&event))));
    div("div", "press-row")
        .key(6)
        .put(tag("label").set("for", "history-nil-reads").text("Reads of nil"))
        .put(select("history-nil-reads", &labels, options.nil_reads, ask, Recounting::NilReads))
        .put(check("Order by lines, not timestamps", options.ignores_times, on_times))
        .done()
}

/// The file that stands in place of the text.
fn shown_file((name, bytes): &(String, Rc<[u8]>), ask: &Callback<Ask>) -> Html {
    let away =
        button("press", Ask::press(ask, Ask::History(Recounting::PutAway))).text("Paste a text instead");
    let lines = bytes.split_inclusive(|byte| *byte == b'\n').count();
    let size = if lines == 1 { "1 line".into() } else { format!("{} lines", grouped(lines as u64)) };
    div("p", "history-shown")
        .key(5)
        .put(tag("b").text(name.clone()))
        .put(words("span", size))
        .put(away)
        .done()
}

/// The run's own as text.
fn written((text, as_json): &(String, bool), ask: &Callback<Ask>) -> Html {
    let press = |class: &'static str, word: &'static str, asked: Recounting| {
        button(class, Ask::press(ask, Ask::History(asked))).text(word)
    };
    let form = |json: bool, word: &'static str| {
        press("press", word, Recounting::Write(json)).truth("aria-pressed", *as_json == json)
    };
    let area = tag("textarea")
        .set("id", "history-written")
        .set("readonly", "")
        .set("rows", "6")
        .set("aria-label", "The history of this run as text")
        .value(text.clone().into())
        .select_all();
    div("div", "history-import")
        .key(3)
        .put(
            div("div", "press-row")
                .put(form(false, "EDN"))
                .put(form(true, "JSON lines"))
                .put(press("press", "Copy", Recounting::Copy))
                .put(press("press", "Download", Recounting::Save)),
        )
        .put(area)
        .put_if((!as_json).then(|| {
            div("p", "fine").text(
                "For Knossos, clients are numbered from 0. A value [key value] is a tuple of jepsen.independent, and \
                 every key begins at 0.",
            )
        }))
        .done()
}
