//! Units, the user's own node numbers, refused combinations, and formulas without runs.

use crate::{catalogue, edited, load, start};
use all_systems::open;
use playground_core::recipe::Recipe;
use playground_core::view::Lens;
use playground_engine::param::node_numbers;
use playground_program::form::ignored_params;
use playground_service::sweep::theory;

const RING: &str = "export default { customNumbers: { title: 'Identifiers' },
    params: { bits: { default: 6, title: 'Bits m' }, mode: ['plain', 'read-committed'], q: { default: 1, max: 49, unit: '%' },
        leaseMs: { default: 5, unit: 'ms', only: { mode: ['plain'] } }, term: { default: 1, unit: 's' },
        spare: { extraNode: true } },
    checkParams: ({ bits }, nodes) => nodes.includes('n70') && bits < 7 ? 'n70 needs 7 bits.' : null,
    scenarios: { own: { params: { nodes: [9, 0] }, run: 'crash n0' } },
    measures: { risk: { value: () => null, formula: 'np', allowsLoss: true,
        theory: (_, run) => run.atStart ? run.params.n * run.lossyLinks[0].rate : null } } }";

fn with(settings: &str) -> Result<Recipe, String> {
    let text = format!("protocol {}\nwith {settings}", start(RING).protocol);
    theory::opening_of_text(catalogue(), &text)
}

#[test]
fn a_value_may_have_its_unit() {
    for (text, id, value) in [
        ("leaseMs 1 s", "leaseMs", 1_000),
        ("lease 7 ms", "leaseMs", 7),
        ("term 2000 ms", "term", 2),
        ("q 10 %", "q", 10),
        ("q 10%", "q", 10),
        ("mode read committed", "mode", 1),
        ("m = 8", "bits", 8),
        ("nodes 5", "n", 5),
        ("nodes 5, 6 bits", "n", 5),
    ] {
        assert_eq!(with(text).unwrap().params, [(id.to_owned(), value)], "{text}");
    }
}

#[test]
fn a_fraction_is_never_taken_for_a_percentage() {
    for (text, hint) in
        [("q 0.1", " (did you mean “q 10 %”?)"), ("q 0.1 %", ""), ("q 0.125", ""), ("q 0.5", "")]
    {
        let error = with(text).unwrap_err();
        assert!(error.ends_with(&format!("wanted a whole number from 0 to 49 %{hint}")), "{error}");
    }
}

#[test]
fn an_extra_node_is_added_unless_it_is_listed() {
    for (spare, expected) in [("none", "n3 n9"), ("0", "n0 n3 n9"), ("n5", "n3 n5 n9"), ("9", "n3 n9")] {
        let session = open(&with(&format!("nodes 3, 9, spare {spare}")).unwrap()).unwrap();
        let names = Vec::from_iter(session.frame(&Lens::BARE).nodes.iter().map(|node| node.name.to_string()));
        assert_eq!(names.join(" "), expected);
    }
    assert!(with("n 32, spare 40").unwrap_err().ends_with("at most 32 nodes, including an extra node"));
}

#[test]
fn a_single_identifier_is_not_a_count() {
    assert!(with("identifiers 5").unwrap_err().ends_with("2 to 32 different whole numbers from 0 to 65535"));
}

#[test]
fn a_list_of_numbers_names_the_nodes() {
    for text in [
        "nodes 0, 19, 35, 70, bits 7",
        "bits 7, nodes=70,0,35,19",
        "nodes 19 0 70 35 bits 7",
        "identifiers {N0, N19, N35 and N70}, m 7",
        "m 7, ids n0 n19 n35 n70",
    ] {
        let session = open(&Recipe::from_link(&with(text).unwrap().to_link()).unwrap()).unwrap();
        let names = Vec::from_iter(session.frame(&Lens::BARE).nodes.iter().map(|node| node.name.to_string()));
        assert_eq!(names, ["n0", "n19", "n35", "n70"], "{text}");
        assert_eq!(session.recipe().node_numbers, [0, 19, 35, 70]);
    }
    let scenario = load(RING).unwrap().entry.scenarios[0];
    assert_eq!((scenario.params, scenario.node_numbers), (&[][..], &[0, 9][..]));
}

#[test]
fn a_link_stores_node_numbers_between_the_parameters_and_the_names() {
    let run = Recipe {
        params: vec![("bits".into(), 3)],
        node_numbers: vec![0, 7],
        names: vec![("n0".into(), "East".into())],
        ..Recipe::new("chord")
    };
    let pairs = [("bits", 3), ("n.01", 0), ("n.02", 7), ("name.n0.East", 0)];
    let stored =
        Recipe { params: pairs.map(|(key, value)| (key.into(), value)).into(), ..Recipe::new("chord") };
    assert_eq!(run.to_link(), stored.to_link());
    assert_eq!(Recipe::from_link(&stored.to_link()), Ok(run));
}

#[test]
fn a_repeated_number_is_refused_in_a_text_and_in_a_link() {
    assert!(with("nodes 3, 19, 3").unwrap_err().ends_with("from 0 to 65535, but 3 is repeated"));
    assert!(open(&Recipe { node_numbers: vec![3, 3], ..start(RING) }).is_err());
}

#[test]
fn a_thousands_separator_in_a_list_is_refused() {
    for (list, number) in [
        ("1,024, 2,048", "1,024"),
        ("7, 2,048", "2,048"),
        ("1,500, 2,600", "1,500"),
        ("{N5 and N12,500}", "12,500"),
        ("1 500, 2 600", "1 500"),
    ] {
        let error = with(&format!("nodes {list}")).unwrap_err();
        assert!(error.contains(&format!("“{number}” is ambiguous")), "{list}: {error}");
        assert!(node_numbers::parse(list).unwrap_err().to_string().contains("is ambiguous"), "{list}");
    }
    for list in ["1,100", "3,19,350", "1, 100, 200", "100,200, 300", "001,024", "3 19 350 and 400"] {
        assert!(node_numbers::parse(list).is_ok(), "{list}");
    }
}

#[test]
fn a_program_refuses_a_combination_at_its_line() {
    assert_eq!(with("nodes 3, 70").unwrap_err(), "line 2, column 1: n70 needs 7 bits");
    assert!(load(&edited(RING, "includes('n70')", "includes('n1')")).is_err());
}

#[test]
fn a_parameter_of_another_mode_is_ignored() {
    let entry = &load(RING).unwrap().entry;
    assert!(ignored_params(entry, &Recipe::of(entry.meta)).is_empty());
    assert_eq!(
        ignored_params(entry, &Recipe { params: vec![("mode".into(), 1)], ..Recipe::of(entry.meta) }),
        ["leaseMs"]
    );
}

#[test]
fn a_formula_is_evaluated_with_the_initial_links_and_without_a_run() {
    let entry = &load(RING).unwrap().entry;
    let run = with("nodes 3, 19\nlinks lose 75 %\nrun 2 s").unwrap();
    assert_eq!(theory::predict(entry, &run, &[]).unwrap()[0].theory, Some(1.5));
    assert_eq!(theory::predict(entry, &run, &[("n".into(), 4)]).unwrap()[0].theory, Some(3.0));
    assert_eq!(theory::parse_values(&entry.meta.params[3], "1, 10%..=20%:5%").unwrap(), [1, 10, 15, 20]);
}

#[test]
fn the_time_to_settle_can_depend_on_a_parameter() {
    let source =
        |result: &str| format!("export default {{ params: {{ k: 2 }}, settleMs: ({{ k }}) => {result} }}");
    let valid = source("100 * k");
    let recipe = Recipe { params: vec![("k".into(), 7)], ..start(&valid) };
    assert_eq!(load(&valid).unwrap().test_settings(&recipe).unwrap().settle_us, 700_000);
    let error = load(&source("-k")).err().unwrap().to_string();
    assert!(error.contains("a whole number from 0 to 4294967295"), "{error}");
}
