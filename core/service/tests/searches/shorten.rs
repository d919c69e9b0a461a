//! Shortening a run.

use crate::catalogue;
use crate::{finish, scenario, start};
use playground_core::recipe::Recipe;
use playground_core::search::SearchError;
use playground_service::Task;
use playground_service::shorten::{Request, Shorten, Verdict};

#[test]
fn a_run_is_called_minimal_only_at_the_end() {
    let mut task: Shorten = start(Request {
        run: scenario("primary-backup", "ok-and-lost"),
        outcome: None,
        aliases: Default::default(),
    });
    let early = task.report();
    assert_eq!(early.verdict, Verdict::Unfinished);
    assert_eq!(
        early.sentence,
        "The run reaches “an acknowledged write is lost”, but may need fewer actions."
    );
    let report = finish(&mut task);
    assert_eq!((report.verdict, &*report.headline), (Verdict::Minimal, "Shortened from 4 actions to 2"));
    assert_eq!((report.steps_before, report.recipe.length), (97, 62));
    let again = finish(&mut start::<Shorten>(Request {
        run: report.recipe,
        outcome: None,
        aliases: Default::default(),
    }));
    assert_eq!(again.headline, "No action can be removed");
}

#[test]
fn a_run_with_nothing_bad_is_not_shortened() {
    let request = Request { run: Recipe::new("raft"), outcome: None, aliases: Default::default() };
    assert_eq!(Shorten::start(catalogue(), request).err(), Some(SearchError::NothingBad));
}
