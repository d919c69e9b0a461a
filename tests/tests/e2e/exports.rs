//! Share → Export, and printing.

use crate::figures::{key_steps, open};
use crate::npm_package::node;
use crate::same_verdicts::cli::quorum;
use crate::steps::{axe, click_text, from_header, place, press_until, ready, until_gone};
use anyhow::{Context, Result, ensure};
use playground_tests::{Page, Visit, target_folder};
use serde_json::json;
use std::fs;
use std::path::Path;

const SAVE: &str = ".export-save button";
/// Maximum number of steps in the export dialog's default range.
const RANGE_STEPS_MAX: u64 = 200;

/// A script that parses `arguments[0]` with Mermaid, and returns the error message, or `null` on success.
const CHECK_MERMAID: &str = "return mermaid.parse(arguments[0]).then(() => null, String)";

/// Returns the faults of a log by ShiViz's rules: its default pattern matches every line, a host's counter grows by 1, and a clock
/// is the maximum of the clocks of the earlier events that it names.
const CHECK_SHIVIZ: &str = r"
const [pattern, delimiter, ...lines] = arguments[0].trimEnd().split('\n');
const expected = /(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/gm;
const events = [...lines.join('\n').matchAll(expected)].map(match => match.groups);
if (pattern !== expected.source || delimiter || events.length * 2 !== lines.length) return ['lines do not match'];
const seen = {};
return events.filter(({ host, clock }) => {
    const counts = JSON.parse(clock);
    if (counts[host] !== (seen[host] ??= []).length + 1) return true;
    const causes = Object.entries(counts).map(([other, count]) => other === host ? seen[host].at(-1) ?? {} : seen[other]?.[count - 1]);
    seen[host].push(counts);
    return !causes.every(cause => cause && Object.entries(cause).every(([other, count]) => count <= counts[other]));
}).map(({ event }) => event);";

/// Returns the texts of an SVG document whose outlines overlap those of another or leave the figure.
const CHECK_TEXTS: &str = r"
const svg = new DOMParser().parseFromString(arguments[0], 'image/svg+xml').documentElement;
if (svg.querySelector('parsererror') || !svg.querySelector('text')) return ['not a figure'];
document.body.append(svg);
const frame = svg.querySelector('rect').getBoundingClientRect();
const boxes = [...svg.querySelectorAll('text')].map(text => [text.textContent, text.previousElementSibling.getBoundingClientRect()]);
svg.remove();
const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
return boxes.filter(([, box], at) => box.width > 0 && (box.left < frame.left || box.right > frame.right
    || boxes.slice(0, at).some(([, other]) => meet(box, other)))).map(([text]) => text);";

fn open_exports(page: &Page) -> Result<()> {
    ready(page)?;
    from_header(page, "Share")?;
    click_text(page, ".share-tabs button", "Export")
}

/// Returns the page's heading, which names the system and the scenario, and is also the title of exported files.
fn run_title(page: &Page) -> Result<String> {
    Ok(serde_json::from_value(page.eval("return document.querySelector('.top h1').textContent")?)?)
}

/// Sets fields, each found by its label.
fn choose(page: &Page, fields: &[(&str, &str)]) -> Result<()> {
    let set = "const field = document.querySelector(`.export-form [aria-label='${arguments[0]}']`); if (!field) return false; \
               field.value = arguments[1]; return field.value && field.dispatchEvent(new Event('change', {bubbles: true}))";
    fields.iter().try_for_each(|(label, value)| page.wait_until_with(set, &[json!(label), json!(value)]))
}

/// Saves with some fields set, and returns the name and the content of the file.
fn download(page: &Page, fields: &[(&str, &str)]) -> Result<(String, Vec<u8>)> {
    choose(page, fields)?;
    let path =
        page.download(|page| page.click(SAVE)).with_context(|| format!("{:?}", page.text(".export-save")))?;
    Ok((path.file_name().context("no name")?.display().to_string(), fs::read(&path)?))
}

fn until_preview(page: &Page, words: &str) -> Result<()> {
    let shows = "const box = document.querySelector('.export-preview'), image = box?.querySelector('img'); \
                 return (image?.naturalWidth ? decodeURIComponent(image.src) : box?.textContent)?.includes(arguments[0])";
    page.wait_until_with(shows, &[json!(words)])
}

/// Returns the file that `quorum export` writes, without a heading.
fn written_by_quorum(line: &str, name: &str) -> Result<Vec<u8>> {
    let path = target_folder().join(name).display().to_string();
    let output = quorum(["export", "--title", "", "-o", &path].into_iter().chain(line.split(' ')), None)?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    Ok(fs::read(path)?)
}

/// Runs `quorum export` with the given `title` and the space-separated arguments in `line`, and returns its standard output.
fn printed_by_quorum(line: &str, title: &str) -> Result<String> {
    let output = quorum(["export", "--title", title].into_iter().chain(line.split(' ')), None)?;
    ensure!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?)
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_page_saves_the_picture_on_the_screen_with_the_bytes_of_quorum_in_any_theme() {
    Visit::wide().dark().still().run("exports", "#pbft/normal-request@12", |page| {
        open_exports(page)?;
        until_preview(page, "After step 12,")?;
        click_text(page, ".export-form .check", "Heading")?;
        for (fields, name, flags) in [
            (&[][..], "pbft-figure-step-12.png", "--figure --at 12"),
            (
                &[("Format", "Animated GIF"), ("From step", "11")],
                "pbft-figure.gif",
                "--figure --from 11 --to 12",
            ),
            (&[("Picture", "Topology"), ("Format", "PDF")], "pbft-topology-step-12.pdf", "--stage --at 12"),
            (&[("Picture", "Space-time"), ("Format", "SVG")], "pbft-space-time.svg", "--from 11 --to 12"),
        ] {
            let (saved_name, bytes) = download(page, fields)?;
            assert_eq!(saved_name, name);
            ensure!(
                bytes == written_by_quorum(&format!("pbft/normal-request {flags}"), name)?,
                "{name} differs"
            );
        }
        let (name, bytes) = download(page, &[("Steps", "Every step")])?;
        ensure!(
            name == "pbft-space-time.zip"
                && String::from_utf8_lossy(&bytes).contains("pbft-space-time-2.svg")
        );
        axe(page)?;
        page.key("Escape")?;
        save_a_system_in_javascript_as_text(page)
    });
}

fn save_a_system_in_javascript_as_text(page: &Page) -> Result<()> {
    open(page, "snapshot", 12)?;
    open_exports(page)?;
    let title = run_title(page)?;
    for (picture, format, flags) in [
        ("Space-time", "Mermaid", "--from 1 --to 12"),
        ("Space-time", "ShiViz", "--from 1 --to 12"),
        ("Topology", "SVG", "--stage --at 12"),
    ] {
        let (_, bytes) = download(page, &[("Picture", picture), ("Format", format)])?;
        let line = format!("snapshot {flags} --format {}", format.to_lowercase());
        ensure!(bytes == printed_by_quorum(&line, &title)?.as_bytes(), "{format} differs");
    }
    Ok(())
}

#[test]
#[ignore = "needs Node.js and the npm tarball: cargo xtask test"]
fn the_npm_package_writes_the_bytes_of_quorum() -> Result<()> {
    for format in ["svg", "png", "pdf"] {
        let script = format!(
            "import {{ open }} from 'quorum-playground'; \
             process.stdout.write(open('raft@130').export('{format}', {{ title: '', grey: true, width: 600 }}).files[0])"
        );
        let output = node().args(["--input-type=module", "--eval", &script]).output()?;
        let wanted = written_by_quorum("raft@130 --figure --grey --width 600", &format!("raft.{format}"))?;
        ensure!(output.stdout == wanted, "{format} differs. {}", String::from_utf8_lossy(&output.stderr));
    }
    Ok(())
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn a_long_export_fits_a_phone_shows_its_progress_and_is_cancelled_by_keyboard() {
    Visit::phone().sized(390, 664).still().run("long-export", "#raft@130", |page| {
        open_exports(page)?;
        choose(page, &[("Steps", "Every step"), ("From step", "9"), ("To step", "8")])?;
        until_preview(page, "The first step, 9, is after the last, 8.")?;
        choose(page, &[("To step", "130")])?;
        until_preview(page, "After step 130,")?;
        let [_, top, _, height] = place(page, SAVE)?;
        ensure!(top + height < 664.0, "Save is out of sight");
        assert_eq!(
            page.eval("const it = document.querySelector('dialog'); return it.scrollWidth - it.clientWidth")?,
            0
        );
        press_until(page, "Tab", "return document.activeElement.textContent === 'Save'")?;
        page.key("Enter")?;
        page.wait_for(".export-save progress[max='122']")?;
        page.key("Enter")?;
        page.wait_until(
            "return document.querySelector('.export-save [role=status]').textContent.startsWith('Cancelled')",
        )
    });
}

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn every_system_exports_valid_texts_and_readable_figures_and_a_print_takes_one_page() {
    Visit::wide().still().run("all-exports", "#raft@1", |page| {
        ready(page)?;
        print_pictures_with_their_sentences(page)?;
        load_mermaid(page)?;
        key_steps().into_iter().try_for_each(|(slug, step)| check_exports(page, slug, step).context(slug))
    });
}

fn print_pictures_with_their_sentences(page: &Page) -> Result<()> {
    for (slug, step) in
        key_steps().into_iter().filter(|(slug, _)| ["raft", "pbft", "quorum", "retry"].contains(slug))
    {
        open(page, slug, step)?;
        for orientation in ["portrait", "landscape"] {
            ensure!(
                String::from_utf8_lossy(&page.print(orientation)?).contains("/Count 1\n"),
                "{slug}, {orientation}"
            );
        }
    }
    Ok(())
}

fn load_mermaid(page: &Page) -> Result<()> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../node_modules/mermaid/dist/mermaid.min.js");
    let mermaid = fs::read_to_string(path).context("mermaid is not installed: run `cargo xtask setup`")?;
    // The bundle expects its top-level variable to be global, but the driver runs it as a function.
    page.eval(&mermaid.replacen(
        "var __esbuild_esm_mermaid_nm;",
        "globalThis.__esbuild_esm_mermaid_nm = {};",
        1,
    ))?;
    ensure!(
        page.eval_with(CHECK_MERMAID, &[json!("sequenceDiagram\n n1->>n2: a; b")])?.is_string(),
        "the parser is strict"
    );
    Ok(())
}

/// Validates the space-time SVG downloaded from the page, then the Mermaid, ShiViz and cluster SVG output of `quorum export` for that run.
fn check_exports(page: &Page, slug: &str, step: u64) -> Result<()> {
    open(page, slug, step)?;
    open_exports(page)?;
    let (_, diagram) = download(page, &[("Picture", "Space-time"), ("Format", "SVG")])?;
    assert_eq!(page.eval_with(CHECK_TEXTS, &[json!(String::from_utf8(diagram)?)])?, json!([]), "{slug}");
    page.key("Escape")?;
    until_gone(page, "dialog")?;

    let title = run_title(page)?;
    let range = format!("{slug} --from {} --to {step}", step.saturating_sub(RANGE_STEPS_MAX) + 1);
    for (line, check, wanted) in [
        (format!("{range} --format mermaid"), CHECK_MERMAID, json!(null)),
        (format!("{range} --format shiviz"), CHECK_SHIVIZ, json!([])),
        (format!("{slug} --stage --at {step} --format svg"), CHECK_TEXTS, json!([])),
    ] {
        assert_eq!(page.eval_with(check, &[json!(printed_by_quorum(&line, &title)?)])?, wanted, "{line}");
    }
    Ok(())
}
