//! Finds the mistakes in a lab that only running its JavaScript shows.

use super::{Tester, Undecided};
use crate::check::Verdict;
use playground_course::lesson::{Diagnostic, Lab, Severity, Stage};
use playground_engine::recipe::Recipe;
use playground_engine::script::play_on;
use playground_program::{Catalogue, Program, ProgramError, spec};

/// Tests the starter and the solution against each stage. Returns the errors and warnings in the order of the file.
pub fn validate(lab: &Lab, tester: &Tester) -> Vec<Diagnostic> {
    let mut diagnostics = vec![];
    for stage in &lab.stages {
        match check_declarations(tester.catalogue, lab, stage) {
            Ok(()) => diagnostics.extend(
                test_starter(lab, stage, tester).into_iter().chain(test_solution(lab, stage, tester)),
            ),
            Err(error) => diagnostics.push(error),
        }
    }
    diagnostics.sort_by_key(|own| (own.line, own.column));
    diagnostics.dedup();
    diagnostics
}

fn check_declarations(catalogue: Catalogue, lab: &Lab, stage: &Stage) -> Result<(), Diagnostic> {
    let starter = load_block(catalogue, lab, stage, "starter", &lab.starter, lab.starter_line)?;
    if !starter.has_requirements() {
        return Err(error(
            stage.line,
            "this stage checks nothing: give it a “workload:”, or a spec before it".into(),
        ));
    }
    let start = Recipe::of(starter.entry.meta);
    let mut session = starter.entry.open(&start).map_err(|why| error(stage.line, why.to_string()))?;
    let is_unknown = |name: &&String| session.members().iter().all(|own| own.name != **name);
    if let Some(name) = stage.renamable.nodes.iter().find(is_unknown) {
        return Err(error(stage.line, format!("“rename:” names {name}, which is no node of this stage")));
    }
    // All lines are parsed before any is played, so appending an invalid line checks the syntax without playing the script.
    if let Err(own) = play_on(&mut session, &format!("{}until", stage.script))
        && own.line as usize <= stage.script.lines().count()
    {
        return Err(Diagnostic { column: own.column, ..error(stage.line + own.line, own.text) });
    }
    lab.solution.iter().try_for_each(|source| {
        load_block(catalogue, lab, stage, "solution", source, lab.solution_line).map(drop)
    })
}

/// Loads the program of the block at a line. An error is placed in the first block with which it occurs.
fn load_block(
    catalogue: Catalogue,
    lab: &Lab,
    stage: &Stage,
    name: &str,
    source: &str,
    line: u32,
) -> Result<&'static Program, Diagnostic> {
    catalogue.load(&spec::apply(source, &stage.specs)).map_err(|ProgramError { line: own_line, text }| {
        let occurs_with =
            |specs: &str| catalogue.load(&spec::apply(source, specs)).is_err_and(|own| own.text == text);
        if occurs_with("") {
            return error(line + own_line.unwrap_or(0), format!("the {name} does not load: {text}"));
        }
        let mut specs = String::new();
        for (line, module) in lab.spec_blocks.iter().filter(|(line, _)| *line < stage.line) {
            specs += &spec::marked(module);
            if occurs_with(&specs) {
                let line = quoted_line(*line, module, &text).unwrap_or(*line);
                return error(line, format!("the {name} does not load with this spec: {text}"));
            }
        }
        error(stage.line, format!("the {name} does not load in this stage: {text}"))
    })
}

fn test_starter(lab: &Lab, stage: &Stage, tester: &Tester) -> Option<Diagnostic> {
    match tester.test(&lab.starter, stage) {
        Ok(result) => (result.verdict == Verdict::Passed)
            .then(|| warning(stage.line, "the unchanged starter passes this stage".into())),
        Err(why) => undecided(lab, stage, "starter", why),
    }
}

fn test_solution(lab: &Lab, stage: &Stage, tester: &Tester) -> Option<Diagnostic> {
    // With these blank lines, a sentence names the lines of the lesson's file.
    let source = "\n".repeat(lab.solution_line as usize) + lab.solution.as_ref()?;
    match tester.test(&source, stage) {
        Ok(result) => (result.verdict != Verdict::Passed).then(|| {
            error(
                stage.line,
                format!("the solution does not pass this stage. {}", result.sentence.trim_end_matches('.')),
            )
        }),
        Err(why) => undecided(lab, stage, "solution", why),
    }
}

fn undecided(lab: &Lab, stage: &Stage, name: &str, why: Undecided) -> Option<Diagnostic> {
    match why {
        Undecided::Stopped => None,
        Undecided::SpecThrows { error: text, .. } => {
            let line = lab.spec_blocks.iter().find_map(|(line, module)| quoted_line(*line, module, &text));
            Some(error(line.unwrap_or(stage.line), text))
        }
        Undecided::TooMuchWork => {
            Some(warning(stage.line, format!("the {name} reaches the limit on this stage's work")))
        }
        Undecided::TooSlow => Some(warning(stage.line, format!("the {name} takes too long in this stage"))),
        Undecided::Broken => {
            Some(error(stage.line, format!("the test of the {name} ends with an internal error")))
        }
    }
}

/// Returns the file's line that an error quotes from a spec.
fn quoted_line(block_line: u32, module: &str, error: &str) -> Option<u32> {
    let is_quoted = |code: &str| error.contains(&format!("at “{:.80}”", code.trim()));
    let lines = (block_line + 1..).zip(module.lines()).filter(|(_, code)| is_quoted(code));
    let [(line, _)] = Vec::from_iter(lines)[..] else { return None };
    Some(line)
}

fn error(line: u32, text: String) -> Diagnostic {
    Diagnostic { line, column: 1, severity: Severity::Error, text }
}

fn warning(line: u32, text: String) -> Diagnostic {
    Diagnostic { severity: Severity::Warning, ..error(line, text) }
}
