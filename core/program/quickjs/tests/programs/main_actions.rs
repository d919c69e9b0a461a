//! A program's `mainActions` and `liveParams`.

use crate::load;
use playground_core::protocol::{MainAction, MainEffect};

fn source(actions: &str) -> String {
    format!(
        "export default {{ workload: 'lin-kv', state: {{ role: 'head' }}, roles: ['head'], on: {{ write() {{}}, cas() {{}}, read() {{}} }}, mainActions: [{actions}] }}"
    )
}

#[test]
fn a_program_declares_its_main_actions() {
    let actions =
        "{ label: 'Store', request: 'write', at: 'head' }, { label: 'Crash n2', command: 'crash', at: 'n2' }";
    let wanted = [
        MainAction::request("Store", &["write"]).at("head"),
        MainAction::new("Crash n2", MainEffect::Crash).at("n2"),
    ];
    assert_eq!(load(&source(actions)).unwrap().entry.meta.main_actions, wanted);
}

#[test]
fn a_wrong_main_action_is_refused_with_its_place() {
    let errors = [
        "{ request: 'write' }",
        "{ label: 'Repair', command: 'crash' }",
        "{ label: 'A' }",
        "{ label: 'A', request: 'put' }",
        "{ label: 'A', command: 'heal' }",
        "{ label: 'A', command: 'crash', at: 'leader' }",
        "{ label: 'A', command: 'crash' }, { label: 'A', command: 'partition' }",
        "1, 2, 3, 4, 5",
    ]
    .map(|actions| load(&source(actions)).err().unwrap().text);
    expect_test::expect![[r#"
        “mainActions[0].label” needs a text of up to 24 characters, other than “Repair”
        “mainActions[0].label” needs a text of up to 24 characters, other than “Repair”
        “mainActions[0]” needs either “request” or “command”
        “mainActions[0].request” needs one of write, cas, read
        “mainActions[0].command” needs one of crash, pause, partition, startAgain
        “mainActions[0].at” needs a node, or one of head, n
        “mainActions” needs a different label for each action
        “mainActions” needs a list of at most 4 items"#]]
    .assert_eq(&errors.join("\n"));
}

#[test]
fn a_program_sets_the_parameters_of_its_live_cluster() {
    let with = |values: &str| {
        load(&format!("export default {{ params: {{ chain: false }}, liveParams: {values} }}"))
    };
    assert_eq!(with("{ chain: true }").unwrap().entry.meta.live_params, [("chain", 1)]);
    assert!(with("{ ring: true }").err().unwrap().text.starts_with("“liveParams"));
}
