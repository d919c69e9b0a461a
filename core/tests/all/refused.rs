//! In every protocol, an impossible command is refused with a reason and changes nothing. A protocol that rejects an operation also
//! gives a reason.

use crate::support::{open_text, recipe_with};
use all_systems::open;
use playground_core::action::Command;
use playground_core::id::NodeId;
use playground_core::param::{Bound, ParamKind, ParamSpec, Params};
use playground_core::protocol::OperationSpec;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::session::Session;
use playground_core::time::{S, Time};
use playground_core::trace::MarkKind;
use playground_core::view::{Frame, Lens, MemberKind, Panel};

fn begin(entry: &Entry) -> Session {
    let mut session = entry.open(&Recipe { seed: 1, ..Recipe::of(entry.meta) }).unwrap();
    (0..20).for_each(|_| assert!(session.step()));
    session
}

fn frame(session: &Session) -> Frame {
    session.frame(&Lens::default())
}

fn first_of(session: &Session, kind: MemberKind) -> Option<NodeId> {
    frame(session).nodes.iter().find(|node| node.kind == kind).map(|node| node.id)
}

/// Returns the reason why a command is refused, and asserts that the session is unchanged.
fn refusal(session: &mut Session, command: Command) -> String {
    let before = (session.fingerprint(), session.recipe());
    let refusal = session.command(command).expect_err("it can't be done").to_string();
    assert_eq!((session.fingerprint(), session.recipe()), before, "{refusal}");
    refusal
}

fn defaults(spec: &OperationSpec) -> Vec<u64> {
    spec.args.iter().map(|arg| arg.default).collect()
}

/// Calls `with` for each operation of each protocol, with a new session and a node of the kind that takes the operation.
fn for_each_operation(mut with: impl FnMut(&mut Session, NodeId, u8, &OperationSpec)) {
    for entry in catalogue() {
        for (at, spec) in entry.meta.operations.iter().enumerate() {
            let mut session = begin(entry);
            let node = first_of(&session, spec.on).unwrap();
            with(&mut session, node, at as u8, spec);
        }
    }
}

#[test]
fn an_operation_on_a_crashed_or_paused_node_is_refused() {
    for_each_operation(|session, node, operation, spec| {
        let ask = || Command::Operate { node, operation, args: defaults(spec) };
        session.command(Command::Pause(node)).unwrap();
        assert!(refusal(session, ask()).ends_with("is paused: resume it first"));
        session.command(Command::Crash(node)).unwrap();
        assert!(refusal(session, ask()).ends_with("is crashed: restart it first"));
        let crashed = session.fingerprint();
        session.command(Command::Restart(node)).unwrap();
        assert_ne!(session.fingerprint(), crashed, "an accepted command changes the fingerprint");
    });
}

#[test]
fn an_operation_with_arguments_it_does_not_take_says_which_it_takes() {
    for_each_operation(|session, node, operation, spec| {
        let wants = |at: usize| match spec.args.get(at) {
            None => "this operation wants no arguments".to_owned(),
            Some(arg) => ["this operation wants ", arg.id, " "].concat(),
        };
        let mut too_many = vec![(defaults(spec), wants(0)), (vec![0; 5_000], wants(0))];
        too_many[0].0.push(0);
        // The refusal names only the argument that is out of bounds, and shows its range as a user would write the values.
        let too_large = spec.args.iter().enumerate().map(|(at, arg)| {
            let mut args = defaults(spec);
            args[at] = arg.max + 1;
            let range = if arg.max > 0 { format!("from {} to ", arg.show(0)) } else { String::new() };
            (args, format!("{}{range}{}", wants(at), arg.show(arg.max)))
        });
        for (args, wanted) in too_many.into_iter().chain(too_large) {
            let said = refusal(session, Command::Operate { node, operation, args });
            assert!(said.starts_with(&wanted), "{}: {said}", spec.id);
        }
    });
}

#[test]
fn an_operation_that_a_node_does_not_take_is_refused() {
    for_each_operation(|session, node, operation, spec| {
        let other = if spec.on == MemberKind::Server { MemberKind::Client } else { MemberKind::Server };
        if let Some(other) = first_of(session, other) {
            let said = refusal(session, Command::Operate { node: other, operation, args: defaults(spec) });
            assert_eq!(said, "this node has no such operation", "{}", spec.id);
        }
        let none = Command::Operate { node, operation: u8::MAX, args: vec![] };
        assert_eq!(refusal(session, none), "this node has no such operation");
        let nobody = Command::Operate { node: NodeId(999), operation, args: defaults(spec) };
        assert_eq!(refusal(session, nobody), "there is no node n1000");
    });
}

#[test]
fn a_client_is_not_made_to_lie() {
    for entry in catalogue().iter().filter(|entry| !entry.meta.behaviours.is_empty()) {
        let mut session = begin(entry);
        let lie = |node| Command::Byzantine { node, behaviour: 1 };
        if let Some(client) = first_of(&session, MemberKind::Client) {
            let said = refusal(&mut session, lie(client));
            assert!(said.ends_with(" is a client: only servers can be Byzantine"), "{said}");
        }
        let server = first_of(&session, MemberKind::Server).unwrap();
        session.command(lie(server)).unwrap();
    }
}

#[test]
fn a_parameter_out_of_its_bounds_is_refused_by_name() {
    for entry in catalogue() {
        for spec in entry.meta.params {
            let (min, max) = spec.bounds();
            for value in [min.checked_sub(1), max.checked_add(1), Some(u64::MAX)].into_iter().flatten() {
                let said = match open(&recipe_with(entry.meta.slug, &[(spec.id, value)])) {
                    Ok(_) => panic!("{} {} = {value} opens", entry.meta.slug, spec.id),
                    Err(error) => error.to_string(),
                };
                assert!(
                    said.starts_with(&format!("parameter “{}” can't be “{value}”: wanted", spec.id)),
                    "{said}"
                );
            }
        }
        let said = open(&recipe_with(entry.meta.slug, &[("colour", 1)])).err().unwrap().to_string();
        assert_eq!(said, "there is no parameter “colour”");
    }
}

/// A duration that a user types must be a whole number within bounds. If 0 is allowed, the parameter's help must mention 0.
#[test]
fn a_time_below_nothing_is_refused_and_a_time_of_nothing_means_something() {
    for entry in catalogue() {
        let is_time = |spec: &&ParamSpec| matches!(spec.kind, ParamKind::Number { unit: "ms", .. });
        for spec in entry.meta.params.iter().filter(is_time) {
            let mut params = Params::defaults(entry.meta.params);
            let wanted = format!("wanted a whole number from {} to {} ms", spec.bounds().0, spec.bounds().1);
            for text in ["-100", "1.5", "soon", ""] {
                let said = params.set_text(spec.id, text).unwrap_err().to_string();
                assert!(said.ends_with(&wanted), "{} {}: {said}", entry.meta.slug, spec.id);
            }
            match params.set_text(spec.id, "0") {
                Ok(()) => {
                    let is_said =
                        spec.help.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == "0");
                    assert!(is_said, "{} {}: {}", entry.meta.slug, spec.id, spec.help);
                }
                Err(error) => assert!(error.to_string().ends_with(&wanted), "{error}"),
            }
        }
    }
}

/// Plays the script `text`, continues to the time `until`, and asserts that every property holds.
fn played(text: &str, until: Time) -> Session {
    let mut session = open_text(text);
    session.run_until(until, u64::MAX);
    assert!(frame(&session).verdicts.iter().all(|verdict| verdict.holds), "{text}");
    session
}

/// A lease shorter than the round trip to the store is allowed. No node ever leads, and the explanation says that the grant came too late.
#[test]
fn a_lease_shorter_than_the_way_to_the_store_and_back_comes_too_late_and_says_so() {
    let text = "protocol leader-election\nwith lease-ms 100\nlinks take 60 ms\n";
    let mut session = played(text, Time(5 * S));
    let steps = session.steps(0..session.present() + 1);
    let whys = steps.iter().flat_map(|step| &step.whys).map(|why| (why.rule, why.sentence.plain()));
    let late: Vec<_> = whys.filter(|(rule, _)| *rule == "too-late").collect();
    assert!(late.len() > 10, "{}", late.len());
    assert!(late[0].1.ends_with(" because the grant took too long to arrive"), "{}", late[0].1);
    assert!(session.marks().iter().all(|mark| mark.kind != MarkKind::Elected));
}

/// Eleven of the last ten calls can't fail. The breaker never opens, and says so.
#[test]
fn a_threshold_above_its_window_is_never_reached_and_says_so() {
    let opens_at = |failures: u64| {
        let text = format!("protocol circuit-breaker\nwith n 1, failures {failures}\ns1 fails 10\n");
        let client = frame(&played(&text, Time(5 * S))).nodes.remove(1);
        let facts = client.view.panels.iter().find_map(|panel| match panel {
            Panel::Facts { title, facts, .. } if title == "Breaker" => Some(facts),
            _ => None,
        });
        let fact = facts.unwrap().iter().find(|fact| fact.label == "opens at").unwrap();
        (client.view.role.clone(), client.say(&fact.value))
    };
    assert_eq!(opens_at(10), ("open".into(), "10 failures in 10 calls".into()));
    assert_eq!(opens_at(11), ("closed".into(), "never: 11 failures in 10 calls".into()));
}

/// Returns the sentences that explain the last step.
fn told(session: &Session) -> Vec<String> {
    let last = frame(session).last.unwrap();
    last.whys.iter().map(|why| why.sentence.plain()).collect()
}

/// The kernel does not know about roles, so a node must itself reject, with an explanation, an operation meant for another role.
#[test]
fn an_acceptor_and_a_learner_say_that_they_do_not_propose() {
    let mut session = open(&Recipe { seed: 1, ..Recipe::new("paxos") }).unwrap();
    for (node, name) in [(2, "a1"), (5, "l1")] {
        session.command(Command::Operate { node: NodeId(node), operation: 0, args: vec![1] }).unwrap();
        assert_eq!(
            told(&session),
            [format!("{name} rejects the request: only proposers can propose a value")]
        );
        let (_, _, answer) = session.operations().last().unwrap().returned.clone().unwrap();
        assert_eq!(answer, "failed");
    }
    assert!(frame(&session).nodes[2].view.headline.is_none());
}

/// A client has one command outstanding and queues sixteen more, so the eighteenth command is refused.
#[test]
fn a_client_whose_queue_is_full_turns_the_next_command_down() {
    for (slug, client) in [("raft", NodeId(5)), ("multi-paxos", NodeId(3)), ("pbft", NodeId(4))] {
        let mut session = open(&Recipe { seed: 1, ..Recipe::new(slug) }).unwrap();
        let put = || Command::Operate { node: client, operation: 0, args: vec![0, 1, 0] };
        for _ in 0..17 {
            session.command(put()).unwrap();
            assert!(!told(&session)[0].contains("is full"), "{slug}");
        }
        session.command(put()).unwrap();
        let said = told(&session);
        assert!(
            said[0].starts_with("c1 refuses the ") && said[0].ends_with("its queue of 16 is full"),
            "{said:?}"
        );
    }
}

/// An argument's range is the same for every cluster size, so an argument can name a server that does not exist.
#[test]
fn a_server_there_is_not_is_asked_for_nothing() {
    let small = |slug: &str| recipe_with(slug, &[("n", 4)]);
    for slug in ["raft", "multi-paxos", "pbft"] {
        let mut session = open(&small(slug)).unwrap();
        let args = vec![0, 1, 15];
        session.command(Command::Operate { node: NodeId(4), operation: 0, args }).unwrap();
        let said = &told(&session)[0];
        assert!(
            ["c1 sends command 1 to n1", "c1 sends its request 1 to n1"].contains(&said.as_str()),
            "{said}"
        );
    }
    let mut session = open(&small("raft")).unwrap();
    // A leadership transfer, a membership change and a reconfiguration, each with servers that do not exist.
    for (operation, args, said) in [
        (5, vec![14], "n1 refuses to transfer leadership to n15"),
        (6, vec![1, 14], "n1 refuses the membership change for n15"),
        (7, vec![10, 14], "n1 refuses the new configuration"),
    ] {
        session.command(Command::Operate { node: NodeId(0), operation, args }).unwrap();
        assert_eq!(told(&session)[0], said);
    }
}

/// One parameter can bound another. Existing links may hold a value beyond that bound, so the value is clamped instead of refused.
#[test]
fn a_value_beyond_its_bound_is_taken_as_the_bound() {
    let mut bounds = 0;
    for entry in catalogue() {
        let specs = entry.meta.params;
        for spec in specs {
            let Some(bound) = spec.bound else { continue };
            bounds += 1;
            let other =
                specs.iter().find(|other| other.id == bound.other()).expect("a parameter of the protocol");
            // `limit` is the other parameter's value, and `far` is an extreme value on the wrong side of `limit`.
            let (far, limit) = match bound {
                Bound::AtLeast(_) => (spec.bounds().0, other.bounds().1.min(spec.bounds().1)),
                Bound::AtMost(_) => (spec.bounds().1, spec.bounds().1 - 1),
            };
            let run = |value: u64| {
                let recipe = recipe_with(entry.meta.slug, &[(other.id, limit), (spec.id, value)]);
                let mut session = entry.open(&Recipe::from_link(&recipe.to_link()).unwrap()).unwrap();
                (0..60).for_each(|_| assert!(session.step()));
                session.fingerprint()
            };
            assert_eq!(bound.taken(far, limit), limit);
            assert_eq!(run(far), run(limit), "{} {}", entry.meta.slug, spec.id);
            let mut params = Params::defaults(specs);
            params.set(other.id, limit).unwrap();
            params.set(spec.id, far).unwrap();
            assert_eq!(params.get(spec.id), limit);
            assert!(
                params.iter().any(|(one, value)| one.id == spec.id && value == far),
                "what was asked for stays"
            );
        }
    }
    assert!(bounds >= 6, "only {bounds} bounds were found");
}
