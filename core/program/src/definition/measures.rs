//! Reads the `measures` that a program declares.

use crate::reader::Reader;
use playground_engine::measure::{Measure, Theory, Unit, ratio};
use playground_engine::param::{ParamKind, ParamSpec};

/// The built-in measure that counts sent messages. It is added to every program's measures.
const MESSAGES: Measure = Measure {
    id: "messages",
    title: "Messages",
    unit: Unit::Count,
    text: "All messages that were sent to other nodes.",
    value: |run| ratio(run.sent_all(), 1),
    theory: None,
};

/// The metrics that are reported for a program's runs, such as the number of messages.
pub(crate) struct Measures {
    /// The measures that the program declares, followed by [`MESSAGES`]. The values of the declared ones are computed separately, in JavaScript.
    pub(crate) all: &'static [Measure],
    /// The ids of the measures that set `allowsLoss`, meaning that their theoretical value also applies when links lose messages.
    pub(crate) allowing_loss: Vec<&'static str>,
    /// The ids of a measure and of a parameter, for each item of `unbounded`.
    pub(crate) unbounded: Vec<(&'static str, &'static str)>,
}

pub(crate) fn read(all: &Reader<'static>, params: &[ParamSpec]) -> Result<Measures, String> {
    let numbers = params.iter().filter(|spec| matches!(spec.kind, ParamKind::Number { .. }));
    let numbers = Vec::from_iter(numbers.map(|spec| spec.id));
    let mut unbounded = vec![];
    let (mut measures, mut allowing_loss) = (vec![], vec![]);
    for (id, own) in all.entries() {
        own.allow(&["title", "help", "unit", "value", "formula", "theory", "allowsLoss", "unbounded"])?;
        own.field("value").require(own.field("value").is_given(), "a function")?;
        let formula = own.field("formula").prose_or("")?;
        own.require(
            formula.is_empty() != own.field("theory").is_given(),
            "both “formula” and “theory”, or neither",
        )?;
        if own.field("unbounded").is_given() {
            own.require(!formula.is_empty(), "a “formula” for “unbounded”")?;
            for item in own.field("unbounded").items(numbers.len())? {
                unbounded.push((id, numbers[item.choice(&numbers)?]));
            }
        }
        allowing_loss.extend(own.field("allowsLoss").flag()?.then_some(id));
        measures.push(Measure {
            id,
            title: own.field("title").prose_or(id)?,
            unit: [Unit::Count, Unit::Share, Unit::Micros]
                [own.field("unit").choice_or_first(&["count", "share", "ms"])?],
            text: own.field("help").prose_or("")?,
            value: |_| None,
            theory: (!formula.is_empty()).then_some(Theory { formula, value: |_| None }),
        });
    }
    measures.push(MESSAGES);
    Ok(Measures { all: measures.leak(), allowing_loss, unbounded })
}
