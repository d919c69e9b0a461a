//! The components that load on demand, by [part](crate::parts).
//!
//! Render each of them as `<Lazy<Name> />`. Any other use from outside its part would put its code into the caller's download.

use super::lab::LabPage;
use super::lesson::{LessonCard, SheetPage};
use super::present::PresentPage;
use crate::components::catalogue::Catalogue;
use crate::components::controls::Chooser;
use crate::components::course::{CourseIndex, LessonEditor, Marking, PrintSheets, SetHomework};
use crate::components::exercise::{ExerciseFigure, LessonQuestion};
use crate::components::exercise_page::ExercisePage;
use crate::components::inspector::{ClosableVerdicts, EventList, PropertyList, SelectionDetails};
use crate::components::lazy::{InPart, register};
use crate::components::pair::{CompareChoices, PairStage};
use crate::components::recording::RecordingViewer;
use crate::components::spacetime::FullDiagram;
use crate::components::tools::likelihood::ScrubberCurve;
use crate::components::tools::program::{DebuggerPicture, ProgramTool};
use crate::components::tools::{HistoryImport, HistoryTool, MeasuresTool, SearchTool, SharePanel};
use crate::state::{register_lessons, register_slides};

pub use crate::protocols::register_programs as programs;
pub use crate::ui::text::register_decoder as decoder;

/// For each line `name: Component, …;`, defines the part's function `name`. `web/site` makes that function a split point.
/// After `=>` comes a function that registers further code of the part.
macro_rules! parts {
    ($($part:ident: $($component:ty),+ $(=> $more:path)?;)*) => {$(
        /// Registers the components of this part.
        pub fn $part() {
            $(register::<$component>();)+
            $($more();)?
        }

        $(impl InPart for $component {
            const PART: &'static str = stringify!($part);
        })+
    )*};
}

parts! {
    catalogue: Catalogue;
    course: CourseIndex;
    diagram: FullDiagram;
    editor: ProgramTool, DebuggerPicture, LabPage;
    exercise: ExercisePage, ExerciseFigure, LessonQuestion;
    history: HistoryTool, HistoryImport;
    inspector: SelectionDetails, PropertyList, ClosableVerdicts, EventList, Chooser;
    lessons: LessonCard, SheetPage => register_lessons;
    measures: MeasuresTool;
    pairs: PairStage, CompareChoices;
    recording: RecordingViewer;
    search: SearchTool, ScrubberCurve;
    share: SharePanel;
    slides: PresentPage => register_slides;
    teaching: LessonEditor, Marking, PrintSheets, SetHomework;
}
