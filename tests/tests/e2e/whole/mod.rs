//! Every system, and every page of every lesson, is shown whole: no text is clipped, no control covered, and no shape is outside
//! its picture. Each test loads the page once.

use crate::figures::KEY_STEPS;
use crate::steps::{at_step, ready, texts};
use anyhow::{Result, ensure};
use playground_tests::{Page, Visit};

const DESKTOP: Visit = Visit::wide().plain().still();

/// Makes a frame of 700 px, which gets the height that it asks for, the host page's content.
const EMBED: &str = "
    const frame = Object.assign(document.createElement('iframe'), {width: 700, height: 560, frameBorder: 0, src: '../?embed=1#raft'});
    addEventListener('message', ({data}) => { if (data.type === 'resize') frame.height = data.height });
    document.body.replaceChildren(frame)";

/// Takes one step towards the page after `arguments[0]`, and returns whether that is shown.
const TURN_PAGE: &str = "
    const find = selector => document.querySelector(selector);
    if (parseInt(find('.guide-place').textContent) > arguments[0]) return true;
    (find('.prediction:not(:has([aria-pressed=true])) .option') ?? find('#task-menu .item:last-child')
        ?? find('[popovertarget=task-menu]') ?? find('.guide-buttons .button')).click()";

pub(crate) fn flaws(page: &Page) -> Result<Vec<String>> {
    texts(page, concat!(include_str!("flaws.js"), "return findFlaws()"))
}

/// Lists the parts of a lesson's page that are not on the screen together. See `first-screen.js`.
pub(crate) fn parts_off_screen(page: &Page) -> Result<Vec<String>> {
    texts(
        page,
        concat!(include_str!("flaws.js"), include_str!("first-screen.js"), "return findPartsOffScreen()"),
    )
}

/// Checks every page for flaws, and those of lessons also with `lesson_flaws`.
fn check_everything(page: &Page, lesson_flaws: fn(&Page) -> Result<Vec<String>>) -> Result<()> {
    ready(page)?;
    let size = page.eval("return innerWidth")?;
    let mut count = 0;
    let mut check = |place: String| {
        let of_lesson = if page.count("[data-lesson]")? > 0 { lesson_flaws(page)? } else { vec![] };
        for flaw in of_lesson.into_iter().chain(flaws(page)?) {
            eprintln!("{size}, {place}: {flaw}");
            count += 1;
        }
        anyhow::Ok(())
    };
    for (slug, step) in KEY_STEPS.into_iter().chain([("ping-pong", 1)]) {
        page.eval(&format!("location.hash = '{slug}@{step}'"))?;
        page.wait_for(&format!("[data-protocol={slug}]"))?;
        at_step(page, step)?;
        check(format!("#{slug}@{step}"))?;
        page.eval("document.body.dispatchEvent(new KeyboardEvent('keydown', {key: '1', bubbles: true}))")?;
        page.wait_for(".toolbar")?;
        check(format!("#{slug}@{step} with a selection"))?;
    }
    for (index, title) in open_course(page)?.into_iter().enumerate() {
        open_course(page)?;
        page.eval(&format!("document.querySelectorAll('.course-lesson')[{index}].click()"))?;
        page.wait_until_with(
            "return document.querySelector(':is([data-lesson], [data-lab][data-program]) h1')?.textContent.replace(/^Lab .: /, '') === arguments[0]",
            &[title.as_str().into()],
        )?;
        for number in 1_u32.. {
            check(format!("{title}, page {number}"))?;
            if page.count(".lesson-summary, [data-lab]")? > 0 {
                break;
            }
            page.wait_until_with(TURN_PAGE, &[number.into()])?;
        }
    }
    ensure!(count == 0, "{count} flaws");
    Ok(())
}

/// Opens the course's index, and returns the titles of its lessons.
fn open_course(page: &Page) -> Result<Vec<String>> {
    page.eval("location.hash = 'course'")?;
    page.wait_for(".course-lesson b")?;
    texts(page, "return [...document.querySelectorAll('.course-lesson b')].map(e => e.textContent)")
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn everything_is_whole_on_a_desktop() {
    DESKTOP.run("whole-desktop", "#raft", |page| check_everything(page, |_| Ok(vec![])));
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn everything_is_whole_in_a_frame() {
    DESKTOP.sized(800, 1200).run("whole-frame", "hosts/plain.html", |page| {
        page.eval(EMBED)?;
        page.enter_frame("iframe")?;
        check_everything(page, |_| Ok(vec![]))
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn everything_is_whole_on_a_phone_and_each_page_of_a_lesson_fits_one_screen() {
    Visit::phone()
        .plain()
        .still()
        .sized(390, 664)
        .run("whole-phone", "#raft", |page| check_everything(page, parts_off_screen));
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn each_kind_of_flaw_is_found() {
    DESKTOP.run("whole-detectors", "#raft", |page| {
        ready(page)?;
        for (selector, style, flaw) in [
            (".brand", "width: 40px; overflow: hidden", "clipped: Quorum Playground"),
            (".top [title=Share]", "position: absolute; right: 8px", "covered: Help"),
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
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_message_that_touches_a_small_node_does_not_take_its_clicks() {
    DESKTOP.sized(700, 740).run("whole-small-nodes", "?embed=1&lesson=course/failure-detection.md", |page| {
        page.wait_for(".guide-place")?;
        page.wait_until_with(TURN_PAGE, &[11.into()])?;
        at_step(page, 635)?;
        assert_eq!(flaws(page)?, [""; 0]);
        Ok(())
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_part_of_a_lesson_that_leaves_the_screen_is_found() {
    Visit::phone().plain().still().sized(390, 664).run("whole-off-screen", "?lesson=course/hash-ring.md", |page| {
        page.wait_for(".prediction .option")?;
        assert_eq!(parts_off_screen(page)?, [""; 0]);
        page.eval("document.querySelector('.prediction .asked').style.cssText = 'position: static; margin-top: 400px'")?;
        assert_eq!(parts_off_screen(page)?.first().map(String::as_str), Some("off the screen: the question"));
        Ok(())
    });
}
