//! Times each main feature through `quorum`, the npm package and the page, and prints one table. `docs/performance.md` explains it.
//!
//! `cargo xtask bench` builds a *product* and runs this program. A product is a folder with `quorum`, `site/` and `package/`.

mod cases;
mod npm;
mod page;
mod quorum;
mod table;

use anyhow::{Context, Result, ensure};
use cases::Work;
use lexopt::prelude::{Long, Value, ValueExt};
use std::path::{Path, PathBuf};
use table::Row;

const USAGE: &str = "usage: bench-features PRODUCT [--against PRODUCT] [--only WORD]…";

/// Returns the seconds that some work takes in a product; `None` if the interface does not offer that work.
type Timer = fn(&Path, &Work) -> Result<Option<f64>>;

const INTERFACES: [(&str, Timer); 3] = [("quorum", quorum::time), ("npm", npm::time), ("page", page::time)];

fn main() -> Result<()> {
    let (mut product, mut other, mut only) = (None, None, vec![]);
    let mut arguments = lexopt::Parser::from_env();
    while let Some(argument) = arguments.next()? {
        match argument {
            Long("against") => other = Some(PathBuf::from(arguments.value()?)),
            Long("only") => only.push(arguments.value()?.string()?),
            Value(folder) => product = Some(PathBuf::from(folder)),
            _ => return Err(argument.unexpected()).context(USAGE),
        }
    }
    let product = product.context(USAGE)?;
    let (mut rows, mut failures) = (vec![], vec![]);
    for case in &cases::all(&product)? {
        for (interface, timer) in INTERFACES {
            let name = format!("{}, {}, {interface}", case.feature, case.subject);
            if !only.is_empty() && !only.iter().any(|word| name.contains(word)) {
                continue;
            }
            eprintln!("{name}");
            let times = |product: &Path| -> Result<Vec<(u64, f64)>> {
                let timed =
                    |(units, work): &(u64, Work)| Ok(timer(product, work)?.map(|time| (*units, time)));
                case.inputs.iter().map(timed).filter_map(Result::transpose).collect()
            };
            let row = times(&product).and_then(|own| {
                let other = other.as_deref().filter(|_| !own.is_empty()).map(times).transpose()?;
                Ok((!own.is_empty()).then(|| Row::new(case, interface, &own, other.as_deref())))
            });
            // One failure must not cost the other rows of a long run.
            match row {
                Ok(row) => rows.extend(row),
                Err(error) => failures.push(format!("{name}: {error:#}")),
            }
        }
    }
    print!("{}", table::write(&rows));
    ensure!(failures.is_empty(), "some work was not timed:\n{}", failures.join("\n"));
    Ok(())
}
