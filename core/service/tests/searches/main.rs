//! Tests of the tasks that find, shorten, measure and compare runs.

mod compare;
mod find;
mod likelihood;
mod metrics;
mod pair;
mod protection;
mod shorten;
mod sweep;

use playground_core::recipe::Recipe;
use playground_core::registry;
use playground_service::{Parallel, Status, Task};
use serde::Serialize;
use serde::de::DeserializeOwned;

fn catalogue() -> playground_service::Catalogue {
    playground_service::Catalogue::without_programs(playground_core::registry::catalogue())
}

/// Returns the whole run of a scenario.
fn scenario(slug: &str, id: &str) -> Recipe {
    registry::find(slug).unwrap().scenario(id).unwrap().session.recipe()
}

/// Returns a value as it arrives in a worker, or back from one.
fn sent<T: Serialize + DeserializeOwned>(value: &T) -> T {
    postcard::from_bytes(&postcard::to_vec(value).unwrap()).unwrap()
}

/// Starts a task from a request that must be valid.
fn start<T: Task>(request: T::Request) -> T {
    T::start(catalogue(), sent(&request)).unwrap_or_else(|error| panic!("{error}"))
}

/// Advances a task to its end, checks that it stays there, and returns its report.
fn finish<T: Task<Report: PartialEq + std::fmt::Debug>>(task: &mut T) -> T::Report {
    task.advance_until(|_| false);
    let report = task.report();
    assert_eq!(task.advance(), Status::Finished);
    assert_eq!(sent(&task.report()), report);
    sent(&task.progress());
    report
}

/// Finishes a task whose parts a helper plays, last first. Returns the report and the number of parts.
fn finish_with_helper<T: Parallel>(task: &mut T) -> (T::Report, usize) {
    let (mut helper, mut count) = (start::<T>(task.helper_request()), 0);
    loop {
        let parts = task.next_parts();
        if parts.is_empty() && task.advance() == Status::Finished {
            return (task.report(), count);
        }
        count += parts.len();
        parts.into_iter().rev().for_each(|part| task.add(sent(&helper.play(sent(&part)))));
    }
}
