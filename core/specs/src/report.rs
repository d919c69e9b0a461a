//! Describes verdicts for a reader.

use crate::systems::System;
use crate::trace::{Step, Trace};
use crate::value::list;
use anyhow::{Context, Result};
use playground_core::recipe::Recipe;
use playground_core::registry;
use std::collections::BTreeMap;

/// Says what happened in step `number` of a run, and what the step changed and sent in the terms of the specification.
pub(crate) fn describe_step(recipe: &Recipe, trace: &Trace, number: u64) -> Result<String> {
    let mut run = registry::open(recipe)?;
    run.seek(number);
    let rules = list(run.fired_rules().iter().map(|why| why.rule.id));
    let title = run.labelled_title(number).or_else(|| Some(run.steps(number..number + 1).pop()?.title));
    let title = title.map_or("the start".into(), |title| title.plain());
    let mut lines = vec![format!("step {number}, {title}")];
    if !rules.is_empty() {
        lines.push(format!("rules: {rules}"));
    }
    let at =
        trace.steps.iter().position(|step| step.number == number).context("the trace lacks that step")?;
    let mut before = state_fields(&trace.steps[at.saturating_sub(1)]);
    for (path, value) in state_fields(&trace.steps[at]) {
        match before.remove(&path) {
            Some(old) if old == value => {}
            Some(old) => lines.push(format!("{path}: {old} → {value}")),
            None => lines.push(format!("{path}: {value}")),
        }
    }
    lines.extend(before.iter().map(|(path, old)| format!("{path}: {old} → removed")));
    lines.extend(trace.steps[at].sent.iter().map(|message| format!("sends {message}")));
    lines.dedup();
    Ok(lines.join("\n      "))
}

/// Describes each property that the playground itself finds violated in a run.
pub(crate) fn violations(recipe: &Recipe) -> Result<Vec<String>> {
    let findings = registry::open(recipe)?.findings();
    let described = findings.properties.iter().filter_map(|property| {
        let failure = property.failure.as_ref()?;
        let caveat = property.caveat().map(|why| format!("; it is not guaranteed here, because {why}"));
        Some(format!("{} is violated: {failure}{}", property.id, caveat.unwrap_or_default()))
    });
    Ok(described.collect())
}

/// Words the result of [`violations`].
pub(crate) fn own_verdict(violations: &[String]) -> String {
    if violations.is_empty() { "no safety property is violated".into() } else { violations.join("\n      ") }
}

fn state_fields(step: &Step) -> BTreeMap<String, String> {
    step.state
        .clone()
        .leaves("state".into())
        .into_iter()
        .map(|(path, value)| (path, value.to_string()))
        .collect()
}

/// Returns a table of the actions and allowances. `runs` has the uses in each accepted run.
pub(crate) fn uses_table(system: &System, runs: &[&BTreeMap<String, u64>]) -> String {
    let mut totals = BTreeMap::<&str, (u64, usize)>::new();
    for (name, count) in runs.iter().copied().flatten() {
        let (uses, runs) = totals.entry(name).or_default();
        *uses += count;
        *runs += 1;
    }
    let mut table = format!("  {:<40}{:>8}{:>6}\n", "action", "uses", "runs");
    let mut row =
        |name: &str, (uses, runs): (u64, usize)| table += &format!("  {name:<40}{uses:>8}{runs:>6}\n");
    for action in system.actions {
        row(action, totals.remove(action).unwrap_or_default());
    }
    for (allowance, total) in totals {
        row(&format!("allowance {allowance}"), total);
    }
    let exact = runs.iter().filter(|uses| uses.keys().all(|name| system.actions.contains(&name.as_str())));
    format!("{table}  runs without an allowance: {} of {}\n", exact.count(), runs.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::recipe;

    #[test]
    fn the_playground_reports_its_own_verdict() -> Result<()> {
        assert_eq!(violations(&recipe("raft/figure-8")?)?, [""; 0]);
        let found = violations(&recipe("raft/figure-8-twin")?)?;
        let ids = Vec::from_iter(found.iter().filter_map(|violation| violation.split(' ').next()));
        assert_eq!(ids, ["leader-completeness", "state-machine-safety"]);
        assert!(own_verdict(&found).contains("(step 115)"));
        Ok(())
    }
}
