//! Tools: panels that work on the run as a whole. Most of them have a worker do the computing.

pub mod find;
mod history;
pub mod likelihood;
mod measures;
pub mod program;
mod question;
mod search;
mod share;
pub mod side_by_side;
mod sketch;

pub use history::HistoryTool;
pub use measures::MeasuresTool;
pub use question::Question;
pub use search::SearchTool;
pub(crate) use share::save_export;
pub use share::{SaveAsHtml, SharePanel};
pub use sketch::SketchTool;

use find::FindProvider;
use history::HistoryProvider;
use likelihood::LikelihoodProvider;
use measures::MeasuresProvider;
use program::ProgramProvider;
use question::QuestionProvider;
use search::SearchProvider;
use side_by_side::SideBySideProvider;
use yew::html::ChildrenProps;
use yew::prelude::*;

/// Holds the state that tools keep while their panels are closed, such as a finished search.
#[component]
pub fn ToolProviders(props: &ChildrenProps) -> Html {
    html! {
        <SearchProvider>
            <HistoryProvider>
                <MeasuresProvider>
                    <QuestionProvider>
                        <SideBySideProvider>
                            <FindProvider>
                                <LikelihoodProvider><ProgramProvider>{ props.children.clone() }</ProgramProvider></LikelihoodProvider>
                            </FindProvider>
                        </SideBySideProvider>
                    </QuestionProvider>
                </MeasuresProvider>
            </HistoryProvider>
        </SearchProvider>
    }
}
