//! Turns a program's definition into the declarations that the engine expects.
//!
//! The engine's declarations borrow for `'static`, so these values are leaked: a few kilobytes for each different source.

use crate::catalogue::is_built_in_program;
use crate::definition::about::About;
use crate::definition::checks::id_of;
use crate::definition::{Definition, PLAIN_ROLE, SERVICE_ROLE, members, names, operations};
use crate::reader::leaked;
use crate::services;
use playground_engine::internal::ProgramSource;
use playground_engine::internal::SENTENCE_RULE;
use playground_engine::param::Params;
use playground_engine::protocol::{MessageKind, Meta, Origin, Tone};
use playground_engine::rule::{Weight, Wording};
use playground_engine::scenario::{Group, Scenario};
use playground_engine::view::MemberKind;

/// The id of the rule for each detail of a step: its message, a logged line, a long value, or a reply to a client.
pub const REPORT_RULE: &str = "report";

/// One of a program's handlers.
pub(crate) struct Handler {
    /// The program key under which the handler is declared: `on`, `timers` or `timeouts`. Empty for the `start` handler.
    pub(crate) group: &'static str,
    pub(crate) name: &'static str,
    /// The display name of the handler's timer.
    pub(crate) label: &'static str,
    pub(crate) line: u32,
    /// The template of the explanation “n1 runs on.ping”. Its id is the handler's path, here `on.ping`.
    pub(crate) runs: Wording,
    /// The same template as `runs`, but with background weight, for unimportant steps that playback may skip.
    pub(crate) runs_routinely: Wording,
    /// The rule with the id [`REPORT_RULE`].
    pub(crate) reports: Wording,
}

impl Handler {
    pub(crate) fn new(group: &'static str, name: &'static str, line: u32) -> Self {
        let path: &str = if group.is_empty() { name } else { format!("{group}.{name}").leak() };
        let section: &str = format!("line {line}").leak();
        let runs = wording(path, format!("{{me}} runs {path}").leak(), section);
        let [runs_routinely, reports] =
            [wording(path, runs.text, section), wording(REPORT_RULE, "{me} ", section)]
                .map(|own| Wording { weight: Weight::Background, ..own });
        let label = if group == "timeouts" { format!("{name} timeout").leak() } else { name };
        Self { group, name, label, line, runs, runs_routinely, reports }
    }
}

/// Returns a rule whose sentence goes on with a text.
pub(crate) const fn wording(id: &'static str, text: &'static str, section: &'static str) -> Wording {
    Wording { id, weight: Weight::Ordinary, values: &[], summary: text, text, guards: &[], section }
}

/// Returns the rule for a call of `node.why`. The call's citation replaces the rule's section.
pub(crate) const fn reason(weight: Weight) -> &'static Wording {
    const REASON: Wording = wording(SENTENCE_RULE, "{me} ", "the program");
    match weight {
        Weight::Background => &Wording { weight: Weight::Background, ..REASON },
        Weight::Ordinary => &REASON,
        Weight::TurningPoint => &Wording { weight: Weight::TurningPoint, ..REASON },
    }
}

pub(crate) fn meta(source: &'static ProgramSource, definition: &'static Definition) -> Meta {
    let slug = source.slug();
    let roles = definition.roles.iter().map(String::as_str);
    let other_roles = [
        definition.roles.is_empty().then_some(PLAIN_ROLE),
        definition.services.first().map(|_| SERVICE_ROLE),
    ];
    let on = if definition.clients.is_some() { MemberKind::Client } else { MemberKind::Server };
    let About { group, question, without, summary, sources, .. } = definition.about;
    let capitalised = definition.always.iter().filter(|(name, _)| name.contains(char::is_uppercase));
    Meta {
        origin: if is_built_in_program(slug) { Origin::BuiltInProgram } else { Origin::UserProgram },
        source: (!is_built_in_program(slug)).then_some(source),
        group,
        question,
        without,
        summary,
        sources,
        simplifications: definition.about.simplifications,
        keywords: definition.about.keywords,
        main_actions: definition.main_actions,
        live_params: definition.live_params.params,
        live_node_numbers: definition.live_params.node_numbers,
        live_start: definition.live_start,
        live_suggestion: definition.live_suggestion,
        params: definition.params,
        twins: definition.twins,
        operations: operations::specs(&definition.operations, on),
        property_names: leaked(capitalised.map(|(name, _)| (&*id_of(name).leak(), name.as_str()))),
        measures: definition.measures.all,
        messages: messages(definition),
        roles: leaked(roles.chain(other_roles.into_iter().flatten())),
        ..Meta::new(slug, &definition.title)
    }
}

/// Returns the program's scenarios. If it declares none, generates a fault-free scenario that sends each kind of request once.
pub(crate) fn scenarios(definition: &'static Definition) -> &'static [Scenario] {
    if !definition.scenarios.is_empty() {
        let group = |id| definition.about.basics.contains(&id).then_some(Group::Start);
        return leaked(definition.scenarios.iter().map(|own| Scenario { group: group(own.id), ..*own }));
    }
    let members = members(definition, &Params::defaults(definition.params));
    let node = &members.iter().find(|member| member.kind == MemberKind::Client).unwrap_or(&members[0]).name;
    let operations = definition.workload.iter().flat_map(|workload| workload.operations());
    let requests = String::from_iter(operations.map(|own| format!("{node} {}\nrun 200 ms\n", own.id)));
    let text = format!("run 500 ms\n{requests}").leak();
    leaked([Scenario {
        id: "no-faults",
        title: "No faults",
        caption: "",
        ends: "",
        group: None,
        params: &[],
        node_numbers: &[],
        given: &[],
        regions: &[],
        other_side: None,
        seed: 1,
        text,
    }])
}

/// Returns a kind for each handler of messages, in their order, and then the other kinds that services take and send.
///
/// A request and its reply share a colour. After the fourth request, kinds are grey, so that no colour has two meanings.
fn messages(definition: &'static Definition) -> &'static [MessageKind] {
    const TONES: [Tone; 4] = [Tone::A, Tone::B, Tone::C, Tone::D];
    let handled = names(&definition.on);
    let others = services::MESSAGE_TYPES
        .into_iter()
        .filter(|name| !definition.services.is_empty() && !handled.contains(name));
    let (mut kinds, mut requests) = (Vec::<MessageKind>::new(), vec![]);
    for name in handled.iter().copied().chain(others) {
        let request = name.trim_end_matches("_ok");
        let index = requests.iter().position(|own| *own == request).unwrap_or(requests.len());
        requests.extend((index == requests.len()).then_some(request));
        let mut code = code_of(name);
        let is_taken = |other: &str| other != name && other.eq_ignore_ascii_case(&code);
        if kinds.iter().map(|kind| kind.code).chain(handled.iter().copied()).any(is_taken) {
            code = format!("{code:.2}{}", kinds.len());
        }
        kinds.push(MessageKind {
            name,
            code: code.leak(),
            tone: TONES.get(index).copied().unwrap_or(Tone::E),
            reply: request != name,
        });
    }
    kinds.leak()
}

/// Abbreviates a type of message: `GOSS` for `gossip`, `RV` for `requestVote`, and `RVOK` for `request_vote_ok`.
fn code_of(name: &str) -> String {
    if let Some(request) = name.strip_suffix("_ok") {
        return format!("{:.2}OK", code_of(request));
    }
    let pairs = "_".chars().chain(name.chars()).zip(name.chars());
    let begins_word = |(before, letter): &(char, char)| {
        "_-".contains(*before) || before.is_lowercase() && letter.is_uppercase()
    };
    let initials = String::from_iter(pairs.filter(begins_word).map(|(_, letter)| letter));
    format!("{:.4}", if initials.len() > 1 { &initials } else { name }).to_uppercase()
}
