//! Times work on the page, in headless Chromium, from the user's action until the result is in the document.

use crate::cases::{REPEATS, Run, Work, in_repository};
use crate::quorum::SHEET;
use anyhow::{Context, Result, ensure};
use playground_tests::{Page, Server, Visit};
use serde_json::json;
use std::fs;
use std::path::Path;
use std::time::Duration;

/// The page offers no sweep with fewer seeds, so only the large sweep is timed there.
const SEEDS: u64 = 100;

/// The functions that the scripts of this file use.
const HELPERS: &str = "
    const find = selector => document.querySelector(selector);
    const until = async test => { while (!test()) await new Promise(requestAnimationFrame) };
    const shown = selector => until(() => find(selector));
    const atStep = step => until(() => find('.readout b')?.textContent.replace(/\\D/g, '') === String(step));
    const rest = () => new Promise(resolve => setTimeout(resolve, 300));
    const press = key => document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
    const button = words => [...document.querySelectorAll('button')].find(own => own.textContent.startsWith(words));
    const click = async words => { await until(() => button(words)); button(words).click() };
    const change = async (selector, members) => {
        await shown(selector);
        const field = Object.assign(find(selector), members);
        for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind, { bubbles: true }));
        await new Promise(requestAnimationFrame);
    };
    const upload = (selector, name, text) => {
        const data = new DataTransfer();
        data.items.add(new File([text], name));
        return change(selector, { files: data.files });
    };
    const texts = arguments;";

/// What a visitor does. The scripts may await, and get some texts in `texts`.
struct Plan {
    address: String,
    /// A script that prepares the work. Without such a script, the time includes loading the page.
    before: Option<String>,
    timed: String,
    texts: Vec<String>,
}

pub(crate) fn time(product: &Path, work: &Work) -> Result<Option<f64>> {
    let Some(Plan { address, before, timed, texts }) = plan(work)? else { return Ok(None) };
    let server = Server::start(&product.join("site"), "/")?;
    let mut page = Page::open(&Visit::wide().still(), &server.url(&address))?;
    page.set_patience(Duration::from_secs(90));
    let began = before.map_or("const began = 0;".into(), |own| {
        format!("{own}; await rest(); const began = performance.now();")
    });
    // The driver limits the time of one script, so the script only starts the work.
    let script = format!(
        "{HELPERS} (async () => {{ {began} {timed}; return (performance.now() - began) / 1000 }})()
         .then(seconds => self.timing = {{ seconds }}, error => self.timing = {{ error: String(error) }})"
    );
    let start = |page: &Page| {
        page.eval_with(&script, &Vec::from_iter(texts.iter().map(|text| json!(text)))).map(drop)
    };
    match work {
        // Otherwise the browser would save the file in the working directory.
        Work::Export(_) => _ = page.download(start)?,
        _ => start(&page)?,
    }
    page.wait_until("return !!self.timing")?;
    let timing = page.eval("return self.timing")?;
    page.close();
    ensure!(timing["error"].is_null(), "{}", timing["error"]);
    timing["seconds"].as_f64().context("no time").map(Some)
}

fn plan(work: &Work) -> Result<Option<Plan>> {
    let read = |path: &str| fs::read_to_string(in_repository(path));
    let plan = |address: String, before: &str, timed: &str| Plan {
        address,
        before: (!before.is_empty()).then(|| before.into()),
        timed: timed.into(),
        texts: vec![],
    };
    let at = |run: &Run, step: u64| (format!("#{}@{step}", run.link), format!("await atStep({step})"));
    Ok(Some(match work {
        Work::Open(run) => {
            let (address, ready) = at(run, run.steps);
            plan(address, "", &ready)
        }
        Work::Step(run) => {
            let (first, last) = (run.steps.saturating_sub(REPEATS), run.steps);
            let (address, ready) = at(run, first);
            let steps = format!(
                "for (let step = {first} + 1; step <= {last}; step++) {{ press('ArrowRight'); await atStep(step) }}"
            );
            plan(address, &ready, &steps)
        }
        Work::Seek(run) => {
            let (address, ready) = at(run, run.steps);
            let seeks = format!(
                "const slider = find('.scrubber'), box = slider.getBoundingClientRect();
                 for (let i = 0; i < {REPEATS}; i++) {{
                     const clientX = box.left + box.width * i / {REPEATS};
                     for (const kind of ['pointerdown', 'pointerup']) slider.dispatchEvent(new PointerEvent(kind, {{ clientX, bubbles: true }}));
                     await new Promise(requestAnimationFrame);
                 }}
                 if (slider.ariaValueNow === slider.ariaValueMax && slider.ariaValueMax > {REPEATS}) throw 'the slider has not moved'"
            );
            plan(address, &ready, &seeks)
        }
        Work::Search(slug, limit) => {
            let before = format!(
                "await atStep(0); await rest(); press('x'); await shown('#ask-properties'); find('#ask-properties').click(); await shown('.explore .start');
                 for (const [id, value] of Object.entries({{ states: {limit}, 'random-runs': 0, crashes: 1, commands: 1 }})) {{
                     if (find('#bound-' + id)) await change('#bound-' + id, {{ value }});
                 }}"
            );
            plan(
                format!("#{slug}@0"),
                &before,
                "find('.explore .start').click(); await until(() => find('.outcome p') && !find('.explore progress'))",
            )
        }
        Work::Sweep(run, SEEDS) => {
            let (address, ready) = at(run, run.steps);
            let sweep = "await click('Run with many seeds'); await until(() => find('.swept') && !find('.sweep progress'))";
            plan(address, &format!("{ready}; await rest(); press('m'); await shown('.sweep')"), sweep)
        }
        Work::Lesson(name) => plan(
            format!("?lesson=course/{name}.md"),
            "",
            "await shown('.lesson-text'); await shown('.readout b')",
        ),
        Work::Lab(name) => {
            let before = "await shown('[data-lab][data-program]'); await rest(); const starter = location.hash;
                await upload('#program-file', 'a.js', texts[0]); await until(() => location.hash !== starter)";
            let test = "find('.program .primary').click(); await shown('.lab-score progress'); await until(() => !find('.lab-score progress'));
                if (find('.lab-sign:not([title=passed])')) throw find('.lab-score p').textContent";
            let texts = vec![read(&format!("tests/labs/{name}/solution.js"))?];
            Plan { texts, ..plan(format!("?lesson=course/lab-{name}.md"), before, test) }
        }
        Work::Grade { lesson, answers } => {
            let before = "await click('Mark homework'); await upload('#marking-lesson', 'a.md', texts[0]); await shown('.marking-task');
                await upload('#marking-answers', 'a.csv', texts[1]); await shown('.marking-controls .primary:not([aria-disabled])')";
            let grade = "find('.marking-controls .primary').click(); await shown('.marking-class')";
            Plan { texts: vec![lesson.clone(), answers.clone()], ..plan("#teaching".into(), before, grade) }
        }
        Work::Exercise(text) | Work::Key(text) => {
            let before = "await change('#exercise-text', { value: texts[0] }); await until(() => find('.exercise-picture')?.textContent.includes('e49'))";
            let mut key =
                String::from("await change('#exercise-text', { value: texts[0].replace('P0:', 'P0x:') });");
            if let Work::Exercise(_) = work {
                key += "await until(() => find('.exercise-picture').textContent.includes('P0x'));";
            }
            key += "await new Promise(requestAnimationFrame)";
            Plan { texts: vec![text.clone()], ..plan("#exercise/diagram".into(), before, &key) }
        }
        Work::Sheets(copies) => {
            let before = format!(
                "await click('Print sheets'); await upload('#printed-lesson', 'a.md', texts[0]); await change('#print-copies', {{ value: {copies} }})"
            );
            let draw = "await click('Draw'); await until(() => button('Save the keys'))";
            Plan { texts: vec![read(SHEET)?], ..plan("#teaching".into(), &before, draw) }
        }
        Work::Export(run) => {
            let (address, ready) = at(run, run.steps);
            let before = format!(
                "{ready}; await click('Share'); await click('Export');
                 for (const [label, value] of [['Picture', 'Figure'], ['Format', 'PDF'], ['Steps', 'Every step']]) {{
                     await change(`.export-form [aria-label=${{label}}]`, {{ value }});
                 }}"
            );
            let save = "find('.export-save button').click(); await until(() => find('.export-save p').textContent.includes('.pdf'))";
            plan(address, &before, save)
        }
        Work::Sweep(..) => return Ok(None),
    }))
}
