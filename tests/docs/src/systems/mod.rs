//! Generates `docs/systems.md` from the catalogue.

mod markdown;

use expect_test::expect_file;
use playground_core::param::{Bound, ParamGroup, ParamKind, ParamSpec};
use playground_core::protocol::{ArgSpec, Meta, OperationSpec, Twin};
use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_core::registry::{Entry, find};
use playground_core::scenario::GROUPS;
use playground_core::time::{MS, S};
use playground_core::view::{GoalView, MemberKind, PropertyView};
use playground_program::catalogue;

use crate::page::{Page, root};
use markdown::{Markdown, escape};

/// The protocol that exists only as an example for authors.
const EXAMPLE: &str = "ping-pong";

#[test]
fn the_page_of_systems_matches_the_catalogue() {
    expect_file![root().join("docs/systems.md")].assert_eq(&page());
}

fn page() -> String {
    playground_quickjs::install();
    let systems = || catalogue::all(registry::catalogue()).filter(|entry| entry.meta.slug != EXAMPLE);
    let mut out = Markdown::default();
    out.raw(include_str!("introduction.md"));
    out.table("## Index", ["system", "address", "group", "question"], systems().map(index_row));
    for entry in systems() {
        write_system(&mut out, entry);
    }
    write_example(&mut out, find(EXAMPLE).unwrap().meta);
    out.finish()
}

fn index_row(entry: &Entry) -> [String; 4] {
    let meta = entry.meta;
    let anchor = &Page::parse("", &heading(meta)).anchors[0];
    let link = format!("[{}](#{anchor})", escape(meta.title));
    [link, format!("`#{}`", meta.slug), escape(meta.group), escape(meta.question)]
}

fn heading(meta: &Meta) -> String {
    format!("## {}", escape(meta.title))
}

fn write_system(out: &mut Markdown, entry: &Entry) {
    let meta = entry.meta;
    let slug = meta.slug;
    let session = entry.open(&Recipe::new(slug)).unwrap();
    out.raw(&heading(meta));
    out.paragraph(&escape(meta.summary));
    out.paragraph(&locations(meta));

    let sources = meta.sources.iter().map(|source| format!("[{}](<{}>)", escape(source.title), source.url));
    out.list("### Sources", sources);
    out.list("### Guarantees", session.findings().properties.iter().map(property_item));
    out.list("### Liveness goals", session.goals().iter().map(goal_item));
    let anomalies = session.anomaly_kinds().into_iter();
    let anomalies = anomalies.map(|kind| [code(kind.id()), escape(kind.title()), code(kind.condition())]);
    out.table("### Anomalies", ["id", "anomaly", "condition"], anomalies);
    let situations = session.vocabulary().situations.into_iter();
    out.table(
        "### Situations",
        ["condition", "meaning"],
        situations.map(|own| [code(own.names[0]), escape(own.meaning)]),
    );
    let twins = meta.twins.iter().map(|twin| twin_row(meta, twin));
    out.table("### Faulty variants", ["setting", "breaks", "what changes"], twins);
    out.list("### Simplifications", entry.simplifications().iter().map(|text| escape(text)));
    write_parameters(out, meta);
    let operations = meta.operations.iter().map(operation_row);
    out.table("### Operations", ["id", "label", "on a", "arguments"], operations);

    let mut scenarios: Vec<_> = entry.scenarios.iter().collect();
    scenarios.sort_by_key(|scenario| entry.group(scenario));
    let scenarios = scenarios.into_iter().map(|scenario| {
        [format!("`#{slug}/{}`", scenario.id), escape(scenario.title), escape(GROUPS[entry.group(scenario)])]
    });
    out.table("### Scenarios", ["address", "scenario", "group"], scenarios);
}

fn write_example(out: &mut Markdown, meta: &Meta) {
    out.raw(&heading(meta));
    out.paragraph(&escape(meta.summary));
    out.paragraph(&format!(
        "This is an example for authors: see [writing-a-protocol.md](writing-a-protocol.md). {}",
        locations(meta)
    ));
    write_parameters(out, meta);
}

/// Returns sentences that say where to find a system in the page, in run texts and in the code.
fn locations(meta: &Meta) -> String {
    let slug = meta.slug;
    let path = if catalogue::is_built_in_program(slug) {
        format!("core/program/systems/{slug}.js")
    } else {
        folder_of(slug)
    };
    format!("Address: `#{slug}`. In a run text: `protocol {slug}`. Code: [`{path}`](../{path}).")
}

fn folder_of(slug: &str) -> String {
    let repository = crate::page::root();
    let packages =
        std::fs::read_dir(repository.join("core/protocols")).unwrap().map(|entry| entry.unwrap().file_name());
    let mut folders = packages
        .map(|package| format!("core/protocols/{}/src/{}/", package.display(), slug.replace('-', "_")));
    folders.find(|folder| repository.join(folder).is_dir()).expect("every protocol has a folder")
}

fn property_item(property: &PropertyView) -> String {
    let mut item = format!("**`{}`**: {}", property.id, escape(property.text));
    for assumption in &property.assumptions {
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
    out.table("### Parameters", ["id", "default", "values", "meaning"], rows);
}

fn parameter_row(spec: &ParamSpec) -> [String; 4] {
    let default = spec.show(spec.default_value());
    let (default, values) = match spec.kind {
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
