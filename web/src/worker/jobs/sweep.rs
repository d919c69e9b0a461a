//! Sweeps several variants of a run, one after the other.

use playground_program::Catalogue;
use playground_service::sweep::{Report, Request, Sweep};
use playground_service::{Status, Task};

/// The sweeps of all variants. The progress is the number of runs played in all of them.
pub struct SweepVariants {
    sweeps: Vec<Sweep>,
    /// The number of sweeps that have finished.
    finished: usize,
}

impl Task for SweepVariants {
    type Request = Vec<Request>;
    type Error = String;
    type Progress = u64;
    type Report = Vec<Report>;

    fn start(catalogue: Catalogue, variants: Vec<Request>) -> Result<Self, String> {
        let sweeps = variants.into_iter().map(|variant| Sweep::start(catalogue, variant));
        Ok(Self { sweeps: sweeps.collect::<Result<_, _>>()?, finished: 0 })
    }

    fn advance(&mut self) -> Status {
        if self.sweeps.get_mut(self.finished).is_some_and(|sweep| sweep.advance() == Status::Finished) {
            self.finished += 1;
        }
        if self.finished == self.sweeps.len() { Status::Finished } else { Status::Running }
    }

    fn progress(&self) -> u64 {
        self.sweeps.iter().map(Sweep::progress).sum()
    }

    fn report(&self) -> Vec<Report> {
        self.sweeps.iter().map(Sweep::report).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worker::jobs::finish;
    use playground_engine::recipe::Recipe;

    #[test]
    fn each_variant_has_the_report_of_its_own_sweep() {
        let variant = |servers| Request {
            run: Recipe { length: 50, ..Recipe::new("raft") },
            overrides: vec![("n".into(), servers)],
            seeds: 1..4,
        };
        let alone = [3, 5].map(|servers| finish::<Sweep>(variant(servers)).unwrap());
        assert_ne!(alone[0], alone[1]);
        assert_eq!(finish::<SweepVariants>(vec![variant(3), variant(5)]).unwrap(), alone);
    }
}
