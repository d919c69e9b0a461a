//! Names the sides of a pair by what differs between them.

use playground_engine::param::{ParamGroup, ParamKind, ParamSpec, node_numbers};
use playground_engine::session::Session;

/// Returns the title of each side, such as `Without pre-vote` and `With pre-vote`. A side with a faulty variant always says so.
pub fn titles([first, second]: [&Session; 2]) -> [String; 2] {
    [title(first, second), title(second, first)]
}

fn title(own: &Session, other: &Session) -> String {
    let (meta, params) = (own.meta(), own.params());
    let is_same_system = meta.slug == other.meta().slug;
    let is_named = |spec: &&ParamSpec| {
        let value = params.get(spec.id);
        let differs = || {
            other.meta().params.iter().any(|own| own.id == spec.id) && other.params().get(spec.id) != value
        };
        match spec.group {
            ParamGroup::Twin => false,
            _ if is_same_system || spec.id == node_numbers::SIZE => differs(),
            group => {
                meta.switches.contains(&spec.id)
                    || group == ParamGroup::Feature && value != spec.default_value()
            }
        }
    };
    let settings =
        meta.params.iter().filter(is_named).chain(twins(own)).map(|spec| describe(spec, params.get(spec.id)));
    let mut parts = Vec::from_iter(settings);
    if !is_same_system || parts.is_empty() {
        parts.insert(0, meta.title.into());
    }
    capitalised(&parts.join(", "))
}

/// Returns the parameters of the faulty variants that are switched on.
pub(super) fn twins(session: &Session) -> Vec<&'static ParamSpec> {
    session.params().changed().map(|(spec, _)| spec).filter(|spec| spec.group == ParamGroup::Twin).collect()
}

/// Describes a parameter with a value: `with pre-vote`, `jitter: none`, `R = 1`.
pub(super) fn describe(spec: &ParamSpec, value: u64) -> String {
    let (title, shown) = (lower_case(spec.title), spec.describe(value));
    match (spec.kind, spec.title.split_once(':')) {
        _ if spec.group == ParamGroup::Twin => format!("faulty variant: {title}"),
        (ParamKind::Flag { .. }, _) => format!("{} {title}", if value == 0 { "without" } else { "with" }),
        (_, Some((symbol, _))) => format!("{symbol} = {shown}"),
        _ => format!("{title}: {shown}"),
    }
}

/// Lowers the first letter of a title, unless the first word is a symbol or an abbreviation.
fn lower_case(title: &str) -> String {
    let is_word = title.chars().nth(1).is_some_and(char::is_lowercase);
    with_first_letter(title, |letter| if is_word { letter.to_lowercase() } else { letter.into() })
}

pub(super) fn capitalised(text: &str) -> String {
    with_first_letter(text, str::to_uppercase)
}

fn with_first_letter(text: &str, change: impl FnOnce(&str) -> String) -> String {
    let (first, rest) = text.split_at(text.ceil_char_boundary(1));
    change(first) + rest
}
