//! A task with its types erased, so that the server's scheduling is compiled once.

use super::messages::{Update, pack, unpack};
use crate::protocols;
use playground_service::{Parallel, Status, Task};
use std::pin::Pin;

pub(super) const UNREADABLE: &str = "the worker could not read the request";

/// A future that plays one part (a unit of work) of a parallel task, and yields its serialised result.
type Playing = Pin<Box<dyn Future<Output = Vec<u8>>>>;

/// A task whose data are encoded. The methods with a body are those of [`Parallel`], for a task that has no parts.
pub(super) trait AnyTask {
    fn advance(&mut self) -> Status;

    /// Gives a finished task more work if it can take any. Returns whether there is work to do.
    fn resume(&mut self) -> bool;

    fn update(&self) -> Update;

    /// Returns whether the task already has a finding to report to the page before it continues, in case the remaining work never ends.
    fn is_finishing(&self) -> bool {
        false
    }

    /// For a parallel task, returns the serialised request that initialises each additional worker, and the maximum number of workers.
    fn helper_request(&self) -> Option<(Vec<u8>, usize)> {
        None
    }

    fn next_parts(&mut self) -> Vec<Vec<u8>> {
        Vec::new()
    }

    fn play(&mut self, _part: &[u8], _on_progress: Box<dyn Fn(Vec<u8>)>) -> Playing {
        Box::pin(std::future::ready(Vec::new()))
    }

    fn add(&mut self, _result: &[u8]) {}
}

/// Starts a task that runs on one worker.
pub(super) fn serial<T: Task + 'static>(request: &[u8]) -> Result<Box<dyn AnyTask>, String> {
    Ok(Box::new(Typed::<T>::start(request, None)?))
}

/// Starts a task that can be spread, or a helper of one. `extend` gives it more work if it is resumed after it has finished.
pub(super) fn parallel<T: Parallel + 'static>(
    request: &[u8],
    extend: Option<fn(&mut T)>,
) -> Result<Box<dyn AnyTask>, String> {
    Ok(Box::new(Spread(Typed::start(request, extend)?)))
}

struct Typed<T> {
    task: T,
    status: Status,
    extend: Option<fn(&mut T)>,
}

impl<T: Task> Typed<T> {
    fn start(request: &[u8], extend: Option<fn(&mut T)>) -> Result<Self, String> {
        let task = T::start(protocols::catalogue(), unpack(request).ok_or(UNREADABLE)?);
        Ok(Self { task: task.map_err(|error| error.to_string())?, status: Status::Running, extend })
    }
}

impl<T: Task> AnyTask for Typed<T> {
    fn advance(&mut self) -> Status {
        self.status = self.task.advance();
        self.status
    }

    fn resume(&mut self) -> bool {
        if let (Status::Finished, Some(extend)) = (self.status, self.extend) {
            extend(&mut self.task);
            self.status = Status::Running;
        }
        self.status == Status::Running
    }

    fn update(&self) -> Update {
        let (progress, report) = (Some(pack(&self.task.progress())), Some(pack(&self.task.report())));
        Update { progress, report, is_final: self.status == Status::Finished, worked_ms: 0.0 }
    }
}

struct Spread<T>(Typed<T>);

impl<T: Parallel + 'static> AnyTask for Spread<T> {
    fn advance(&mut self) -> Status {
        self.0.advance()
    }

    fn resume(&mut self) -> bool {
        self.0.resume()
    }

    fn update(&self) -> Update {
        self.0.update()
    }

    fn is_finishing(&self) -> bool {
        self.0.task.is_finishing()
    }

    fn helper_request(&self) -> Option<(Vec<u8>, usize)> {
        Some((pack(&self.0.task.helper_request()), self.0.task.workers_max()))
    }

    fn next_parts(&mut self) -> Vec<Vec<u8>> {
        self.0.task.next_parts().iter().map(pack).collect()
    }

    fn play(&mut self, part: &[u8], on_progress: Box<dyn Fn(Vec<u8>)>) -> Playing {
        let part = unpack(part).expect("a worker of this build has encoded the part");
        let result = self.0.task.play_async(part, move |progress| on_progress(pack(&progress)));
        Box::pin(async move { pack(&result.await) })
    }

    fn add(&mut self, result: &[u8]) {
        self.0.task.add(unpack(result).expect("a worker of this build has encoded the result"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_analysis::search::FindQuery;
    use playground_engine::recipe::Recipe;
    use playground_service::find::{self, Find};

    fn finish(task: &mut dyn AnyTask) {
        while task.advance() == Status::Running {}
    }

    fn finished_search(extend: Option<fn(&mut Find)>) -> Box<dyn AnyTask> {
        let request = find::Request::new(Recipe::new("raft"), FindQuery::new("there are two leaders"));
        let mut search = parallel(&pack(&request), extend).unwrap();
        assert!(!search.update().is_final);
        finish(&mut *search);
        assert!(search.update().is_final);
        search
    }

    #[test]
    fn a_finished_task_is_resumed_only_if_it_can_be_extended() {
        assert!(!finished_search(None).resume());
        let mut search = finished_search(Some(Find::find_another));
        assert!(search.resume() && !search.update().is_final);
        finish(&mut *search);
        assert_eq!(search.update().report::<Find>().unwrap().found.len(), 2);
    }
}
