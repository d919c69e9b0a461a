//! The subcommands.

mod catalogue;
mod check;
mod compare;
mod completions;
mod diagram;
mod explore;
mod export;
mod grade;
mod lesson;
mod linearizable;
mod maelstrom;
mod merge;
mod replay;
mod search;
mod serve;
mod steps;
mod sweep;
mod test;
mod transactions;

use crate::error::{Result, Status};
use crate::output::Console;

// A subcommand with its arguments. The doc comment of each argument type is its help.
#[derive(clap::Subcommand)]
pub(crate) enum Command {
    Serve(serve::Serve),
    Site(serve::WriteSite),
    Catalogue(catalogue::Catalogue),
    Replay(replay::Replay),
    Explore(explore::Explore),
    Ask(search::Ask),
    Find(search::Find),
    Shorten(search::Shorten),
    Likelihood(search::Likelihood),
    Compare(compare::Compare),
    Sweep(sweep::Sweep),
    Merge(merge::Merge),
    Linearizable(linearizable::Linearizable),
    Diagram(diagram::Diagram),
    Transactions(transactions::Transactions),
    Check(check::Check),
    Maelstrom(maelstrom::Maelstrom),
    Test(test::Test),
    Export(export::Export),
    Lesson(lesson::Lesson),
    Grade(grade::Grade),
    Completions(completions::Completions),
}

impl Command {
    pub(crate) fn run(&self, console: &mut Console<'_>) -> Result<Status> {
        match self {
            Self::Serve(command) => command.run(console),
            Self::Site(command) => command.run(console),
            Self::Catalogue(command) => command.run(console),
            Self::Replay(command) => command.run(console),
            Self::Explore(command) => command.run(console),
            Self::Ask(command) => command.run(console),
            Self::Find(command) => command.run(console),
            Self::Shorten(command) => command.run(console),
            Self::Likelihood(command) => command.run(console),
            Self::Compare(command) => command.run(console),
            Self::Sweep(command) => command.run(console),
            Self::Merge(command) => command.run(console),
            Self::Linearizable(command) => command.run(console),
            Self::Diagram(command) => command.run(console),
            Self::Transactions(command) => command.run(console),
            Self::Check(command) => command.run(console),
            Self::Maelstrom(command) => command.run(console),
            Self::Test(command) => command.run(console),
            Self::Export(command) => command.run(console),
            Self::Lesson(command) => command.run(console),
            Self::Grade(command) => command.run(console),
            Self::Completions(command) => command.run(console),
        }
    }
}
