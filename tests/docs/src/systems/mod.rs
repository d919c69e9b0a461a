//! Generates a page for each system, and their index `docs/systems.md`, from the catalogue.

pub(crate) mod html;

use expect_test::expect_file;
use playground_core::param::{Bound, ParamGroup, ParamKind, ParamSpec, node_numbers};
use playground_core::protocol::{ArgSpec, Meta, OperationSpec, Twin};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_core::registry::Entry;
use playground_core::scenario::GROUPS;
use playground_core::time::{MS, S};
use playground_core::view::{GoalView, MemberKind};
use playground_engine::internal::{GuaranteeCase, guarantees};
use playground_program::listing::{cited_text, lists_assumption, lists_property};

use crate::failures;
use crate::markdown::{Markdown, check_page, escape};
use crate::page::root;

/// The relative URL from a system's page in the manual to the site's root. Links with this prefix work only in the built manual.
pub(crate) const SITE: &str = "../../";
/// The protocol that exists only as an example for authors.
const EXAMPLE: &str = "ping-pong";

#[test]
fn the_pages_of_the_systems_match_the_catalogue() {
    let systems = || {
        playground_quickjs::catalogue(registry::catalogue()).all().filter(|entry| entry.meta.slug != EXAMPLE)
    };
    check_page("systems", |out| {
        out.raw(include_str!("introduction.md"));
        out.table("## Index", ["system", "address", "question"], systems().map(index_row));
    });
    for entry in systems() {
        check_page(&format!("systems/{}", entry.meta.slug), |out| write_system(out, entry));
    }
    // One test checks both lists, because two tests would rewrite the file at the same time.
    check_chapters("systems", systems().map(|entry| link(entry.meta)));
    check_chapters("failures", failures::all().iter().map(|failure| failure.link("")));
}

/// Asserts that `links` are the chapters from `folder` in `docs/SUMMARY.md`. The file's other lines are not checked.
fn check_chapters(folder: &str, links: impl Iterator<Item = String>) {
    let index = format!("]({folder}.md)\n");
    let chapter = format!("]({folder}/");
    let snapshot = expect_file![root().join("docs/SUMMARY.md")];
    let stored = snapshot.data();
    let others = String::from_iter(stored.split_inclusive('\n').filter(|line| !line.contains(&chapter)));
    let chapters = String::from_iter(links.map(|link| format!("  - {link}\n")));
    snapshot.assert_eq(&others.replace(&index, &format!("{index}{chapters}")));
}

fn link(meta: &Meta) -> String {
    format!("[{}](systems/{}.md)", escape(meta.title), meta.slug)
}

fn index_row(entry: &Entry) -> [String; 3] {
    let Meta { slug, question, .. } = entry.meta;
    [link(entry.meta), format!("`#{slug}`"), escape(question)]
}

fn write_system(out: &mut Markdown, entry: &Entry) {
    let meta = entry.meta;
    let session = entry.open(&Recipe::of(meta)).unwrap();
    out.raw(&format!("# {}", escape(meta.title)));
    out.paragraph(&format!("**{}** {}", escape(meta.question), escape(meta.summary)));
    out.raw(&html::figure(meta));
    out.paragraph(&locations(meta));
    let mut guarantees = guarantees(entry, &Recipe::of(meta));
    guarantees.retain(|own| own.cases.iter().any(|case| lists_property(meta.slug, own.id, case.text)));
    let cases = guarantees
        .iter()
        .flat_map(|own| own.cases.iter().map(move |case| guarantee_item(entry, own.id, case)));
    out.list("## Guarantees", cases);
    out.list("## Liveness goals", session.goals().iter().map(goal_item));
    write_scenarios(out, entry);
    let modelled = failures::all().into_iter().filter(|own| own.systems.iter().any(|slug| slug == meta.slug));
    out.list("## Real failures", modelled.map(|failure| failure.link("../")));
    out.list("## Simplifications", entry.meta.simplifications.iter().map(|text| escape(text)));
    let sources = meta.sources.iter().map(|source| format!("[{}](<{}>)", escape(source.title), source.url));
    out.list("## Sources", sources);
    let anomalies = session.anomaly_specs().into_iter();
    let anomalies = anomalies.map(|kind| [code(kind.id()), escape(kind.title()), code(kind.condition())]);
    out.table("## Anomalies", ["id", "anomaly", "condition"], anomalies);
    let situations = session.vocabulary().situations.into_iter();
    out.table(
        "## Situations",
        ["condition", "meaning"],
        situations.map(|own| [code(own.names[0]), escape(own.meaning)]),
    );
    let twins = meta.twins.iter().map(|twin| twin_row(meta, twin));
    out.table("## Rules that can be switched off", ["setting", "breaks", "what changes"], twins);
    write_parameters(out, meta);
    if let Some(rows) = meta.given {
        out.raw("## Given state");
        let example = code(&format!("{}1: {}", rows.prefix, rows.example));
        out.paragraph(&format!(
            "A run can [begin from rows](../given-state.md). Each row has {}: {example}.",
            rows.holds
        ));
    }
    let operations = meta.operations.iter().map(operation_row);
    out.table("## Operations", ["id", "label", "on a", "arguments"], operations);
}

fn write_scenarios(out: &mut Markdown, entry: &Entry) {
    out.raw("## Scenarios");
    out.paragraph("Open a scenario to play it on this page.");
    let mut scenarios: Vec<_> = entry.scenarios.iter().collect();
    scenarios.sort_by_key(|scenario| entry.group(scenario) as usize);
    for group in scenarios.chunk_by(|one, next| entry.group(one) == entry.group(next)) {
        out.raw(&format!("### {}", escape(GROUPS[entry.group(group[0]) as usize])));
        for scenario in group {
            out.raw(&html::scenario(
                &format!("{}/{}", entry.meta.slug, scenario.id),
                scenario.title,
                scenario.caption,
            ));
        }
    }
}

/// Returns sentences that say where to find a system in the page, in run texts and in the code.
fn locations(meta: &Meta) -> String {
    let slug = meta.slug;
    let path = if playground_program::catalogue::is_built_in_program(slug) {
        format!("core/program/systems/{slug}.js")
    } else {
        folder_of(slug)
    };
    format!(
        "[Open it in the playground]({SITE}index.html#{slug}). A run text names it with `protocol {slug}`, and its code is in `{path}`."
    )
}

fn folder_of(slug: &str) -> String {
    let repository = crate::page::root();
    let packages =
        std::fs::read_dir(repository.join("core/protocols")).unwrap().map(|entry| entry.unwrap().file_name());
    let mut folders = packages
        .map(|package| format!("core/protocols/{}/src/{}/", package.display(), slug.replace('-', "_")));
    folders.find(|folder| repository.join(folder).is_dir()).expect("every protocol has a folder")
}

fn guarantee_item(entry: &Entry, id: &str, case: &GuaranteeCase) -> String {
    let modes = case.modes.as_ref().map(|modes| format!(", with {}", escape(modes))).unwrap_or_default();
    let mut item = format!("**`{id}`**{modes}: {}", escape(&cited_text(entry, id, case.text)));
    for assumption in case.assumptions.iter().filter(|own| lists_assumption(entry, own)) {
        // The session is at step 0, where only parameters can violate an assumption.
        let remark =
            if assumption.violation.is_some() { " (not so with the default parameters)" } else { "" };
        item += &format!(" *Assumes* that {}{remark}.", escape(assumption.text));
    }
    item
}

fn goal_item(goal: &GoalView) -> String {
    let limit = match goal.within_us {
        us if us.is_multiple_of(S) => format!("{} s", us / S),
        us => format!("{} ms", us as f64 / MS as f64),
    };
    format!("**`{}`**, within {limit}: {}", goal.id, escape(goal.text))
}

fn twin_row(meta: &Meta, twin: &Twin) -> [String; 3] {
    let spec_of =
        |id: &str| meta.params.iter().find(|spec| spec.id == id).expect("a twin sets known parameters");
    let settings = twin.params.iter().map(|(id, value)| format!("`{id}={}`", spec_of(id).show(*value)));
    // The first parameter makes the twin. Any others set up what it needs.
    let help = spec_of(twin.params[0].0).help;
    [comma_separated(settings), code(twin.breaks), format!("**{}.** {}", escape(twin.title), escape(help))]
}

fn write_parameters(out: &mut Markdown, meta: &Meta) {
    let is_under_twins = |spec: &ParamSpec| {
        spec.group == ParamGroup::Twin
            && spec.kind == ParamKind::Flag { default: false }
            && meta.twins.iter().any(|twin| twin.params.contains(&(spec.id, 1)))
    };
    let rows = meta.params.iter().filter(|spec| !is_under_twins(spec)).map(parameter_row);
    out.table("## Parameters", ["id", "default", "values", "meaning"], rows);
}

fn parameter_row(spec: &ParamSpec) -> [String; 4] {
    let default = spec.show(spec.default_value());
    let (default, values) = match spec.kind {
        _ if spec.kind == node_numbers::EXTRA => (code(&default), "a node's number, or `none`".to_owned()),
        ParamKind::Number { min, max, unit, .. } => {
            let with_unit = |number: String| format!("{number} {unit}").trim_end().to_owned();
            (with_unit(default), with_unit(format!("{min} to {max}")))
        }
        ParamKind::Flag { .. } => (code(&default), "`on`, `off`".to_owned()),
        ParamKind::Choice { options, .. } => {
            (code(&default), comma_separated(options.iter().copied().map(code)))
        }
    };
    let bound = match spec.bound {
        Some(Bound::AtLeast(other)) => format!("; raised to `{other}` if lower"),
        Some(Bound::AtMost(other)) => format!("; lowered to `{other}` if higher"),
        None => String::new(),
    };
    [code(spec.id), default, values + &bound, format!("**{}.** {}", escape(spec.title), escape(spec.help))]
}

fn operation_row(spec: &OperationSpec) -> [String; 4] {
    let member = match spec.on {
        MemberKind::Server => "server",
        MemberKind::Client => "client",
    };
    let arguments: Vec<String> = spec.args.iter().map(argument_text).collect();
    let arguments = if arguments.is_empty() { "none".to_owned() } else { arguments.join("; ") };
    [code(spec.id), escape(spec.title), member.to_owned(), arguments]
}

fn argument_text(spec: &ArgSpec) -> String {
    let numbers = spec.is_written().then(|| format!("0 to {}", spec.max));
    let words = spec.words.chunk_by(|name, next| is_next_node(name, next)).map(|names| match names {
        [first, .., last] => escape(&format!("{first} to {last}")),
        _ => escape(names[0]),
    });
    format!("`{}`: {}", spec.id, comma_separated(numbers.into_iter().chain(words)))
}

/// Returns whether two words name consecutive nodes, as `n9` and `n10` do.
fn is_next_node(name: &str, next: &str) -> bool {
    let prefix = name.trim_end_matches(|c: char| c.is_ascii_digit());
    name[prefix.len()..].parse().is_ok_and(|number: u32| next == format!("{prefix}{}", number + 1))
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

fn comma_separated(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
}
