//! Every system, and every page of every lesson, is shown whole: no text is clipped, no control covered, and no shape is outside
//! its picture.

mod catalogue;
mod course;
mod next_step;

use crate::figures::open;
use crate::steps::{ready, texts};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};
use serde_json::json;

const DESKTOP: Visit = Visit::wide().plain().still();
const PHONE: Visit = Visit::phone().plain().still().sized(390, 664);

/// Makes a frame of 700 px, which gets the height that it asks for, the host page's content.
const EMBED: &str = "
    const frame = Object.assign(document.createElement('iframe'), {width: 700, height: 560, frameBorder: 0, src: '../?embed=1#raft'});
    addEventListener('message', ({data}) => { if (data.type === 'resize') frame.height = data.height });
    document.body.replaceChildren(frame)";

/// The kind of display to test on: a desktop, an embedded iframe or a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Screen {
    Desktop,
    Frame,
    Phone,
}

impl Screen {
    /// Loads the page on this kind of display, and fails the test if `find_flaws` reports any problem.
    fn check(self, name: &str, find_flaws: impl FnOnce(&Page) -> Result<Vec<String>>) {
        let (visit, address) = match self {
            Self::Desktop => (DESKTOP.dark(), "#raft"),
            Self::Frame => (DESKTOP.sized(800, 1200), "hosts/plain.html"),
            Self::Phone => (PHONE, "#raft"),
        };
        visit.run(&format!("whole-{name}-{self:?}"), address, |page| {
            if self == Self::Frame {
                page.eval(EMBED)?;
                page.enter_frame("iframe")?;
            }
            ready(page)?;
            let found = find_flaws(page)?;
            ensure!(found.is_empty(), "{} flaws:\n{}", found.len(), found.join("\n"));
            Ok(())
        });
    }
}

/// Returns the page's layout problems: content that a user cannot see or reach. See `flaws.js`.
pub(crate) fn flaws(page: &Page) -> Result<Vec<String>> {
    texts(page, concat!(include_str!("../settle.js"), include_str!("flaws.js"), "return findFlaws()"))
}

/// Returns the parts of a lesson page that should be visible immediately but require scrolling. See `first-screen.js`.
pub(crate) fn parts_off_screen(page: &Page) -> Result<Vec<String>> {
    texts(
        page,
        concat!(include_str!("../settle.js"), include_str!("first-screen.js"), "return findPartsOffScreen()"),
    )
}

/// Taps *Try it* under a task's text, and waits for the task's picture.
pub(crate) fn try_it(page: &Page) -> Result<()> {
    page.tap(".try-it")?;
    page.wait_until("return !!document.querySelector('[data-view=trying]') && scrollY === 0")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn each_kind_of_flaw_is_found() {
    DESKTOP.run("whole-detectors", "#raft", |page| {
        ready(page)?;
        clip_cover_and_displace_elements(page)?;
        lay_a_text_over_another(page)?;
        push_a_question_off_the_screen(page)
    });
}

fn clip_cover_and_displace_elements(page: &Page) -> Result<()> {
    for (selector, style, flaw) in [
        (".brand", "width: 40px; overflow: hidden", "clipped: Quorum Playground"),
        (".top [title=Share]", "position: absolute; right: 8px", "covered: Menu"),
        (".node .node-card", "translate: 0 -900px", "outside: rect of .node-card"),
    ] {
        assert_eq!(flaws(page)?, [""; 0]);
        let set_style =
            |style| page.eval(&format!("document.querySelector('{selector}').style.cssText = '{style}'"));
        set_style(style)?;
        assert_eq!(flaws(page)?.first().map(String::as_str), Some(flaw));
        set_style("")?;
    }
    Ok(())
}

fn lay_a_text_over_another(page: &Page) -> Result<()> {
    open(page, "pbft", 1)?;
    assert_eq!(
        page.eval("return [...document.fonts].map(font => font.family + ' ' + font.status)")?,
        json!(["Inter loaded"])
    );
    page.eval(
        "const title = document.querySelector('.figures figcaption'), copy = title.cloneNode(true); \
         copy.style.position = 'absolute'; title.before(copy)",
    )?;
    let title = page.text(".figures figcaption")?;
    assert_eq!(catalogue::overlaps(page)?, [format!("{title} / {title}")]);
    Ok(())
}

fn push_a_question_off_the_screen(page: &mut Page) -> Result<()> {
    page.become_viewer(&PHONE)?;
    page.goto(&page.server().url("?lesson=course/hash-ring.md"))?;
    page.wait_for(".prediction .option")?;
    assert_eq!(parts_off_screen(page)?, [""; 0]);
    page.eval("document.querySelector('.prediction .asked').style.cssText = 'margin-bottom: 700px'")?;
    assert_eq!(parts_off_screen(page)?.first().map(String::as_str), Some("off the screen: the question"));
    Ok(())
}
