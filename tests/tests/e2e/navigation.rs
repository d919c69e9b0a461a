//! The ways between the parts of the site.

use crate::lesson_editor::says;
use crate::steps::{axe, click_text, from_header, ready, texts, until_gone};
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_header_leads_everywhere_from_a_tour_a_lesson_and_a_lab() {
    for (name, visit) in [("header-wide", Visit::wide()), ("header-phone", Visit::phone())] {
        visit.still().run(name, "#raft", |page| {
            for (address, content) in [
                ("index.html#pbft/first-minute", ".tour"),
                ("?lesson=course/chain.md", "[data-lesson]"),
                ("?lesson=course/lab-echo.md", "[data-lab][data-program]"),
            ] {
                page.goto(&page.server().url(address))?;
                page.wait_for(content)?;
                page.click("[popovertarget=main-menu]")?;
                page.wait_for("#main-menu a")?;
                let labels = texts(
                    page,
                    "return [...document.querySelectorAll('.top :is(a, button)')].map(e => e.textContent)",
                )?;
                for label in ["Systems", "Course", "Labs", "Your program", "Maelstrom", "Manual"] {
                    assert!(labels.iter().any(|own| own == label), "{address}: {label}");
                }
                click_text(page, "#main-menu a", "Your program")?;
                page.wait_for(".program [aria-label='Close the editor']")?;
            }
            Ok(())
        });
    }
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_system_leads_to_its_lab_and_back_and_the_course_continues_there() {
    Visit::wide().still().run("related", "#quorum", |page| {
        ready(page)?;
        click_text(page, "summary", "In the course")?;
        click_text(page, ".related button", "Lab: A quorum register")?;
        page.wait_for("[data-lab][data-program]")?;
        from_header(page, "System: Quorum")?;
        page.wait_for("[data-protocol=quorum]")?;
        from_header(page, "Course")?;
        click_text(page, ".course button", "Continue: Lab 6")?;
        until_gone(page, "dialog")?;
        says(page, "h1", "Lab 6")
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_labs_and_the_lecturers_tools_have_addresses() {
    Visit::wide().still().run("course-tabs", "#labs", |page| {
        page.wait_for(".course-lesson")?;
        assert_eq!([page.count(".course-lesson")?, page.count("[data-kind=Lab]")?], [8, 8]);
        click_text(page, ".course button", "For lecturers")?;
        page.wait_until("return location.hash === '#teaching'")?;
        axe(page)?;
        page.back()?;
        page.wait_for("[data-kind=Lab]")
    });
}
