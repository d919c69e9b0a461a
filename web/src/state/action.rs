//! The union of all reducers' actions.

use super::{
    GuideAction, LayoutAction, LessonAction, NoticeAction, PresentAction, RunAction, SettingsAction,
    TourAction,
};

/// An action for one of the reducers. Each of their action types converts into it.
#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// Changes the run or its playback.
    Run(RunAction),
    /// Changes the selection or the open panels.
    Layout(LayoutAction),
    /// Changes a preference.
    Settings(SettingsAction),
    /// Shows or removes a notice.
    Notice(NoticeAction),
}

impl From<RunAction> for Action {
    fn from(action: RunAction) -> Self {
        Self::Run(action)
    }
}

impl From<TourAction> for Action {
    fn from(action: TourAction) -> Self {
        Self::Run(RunAction::Tour(action))
    }
}

impl From<GuideAction> for Action {
    fn from(action: GuideAction) -> Self {
        Self::Run(RunAction::Guide(action))
    }
}

impl From<LessonAction> for Action {
    fn from(action: LessonAction) -> Self {
        Self::Run(RunAction::Lesson(action))
    }
}

impl From<PresentAction> for Action {
    fn from(action: PresentAction) -> Self {
        Self::Run(RunAction::Present(action))
    }
}

impl From<LayoutAction> for Action {
    fn from(action: LayoutAction) -> Self {
        Self::Layout(action)
    }
}

impl From<SettingsAction> for Action {
    fn from(action: SettingsAction) -> Self {
        Self::Settings(action)
    }
}

impl From<NoticeAction> for Action {
    fn from(action: NoticeAction) -> Self {
        Self::Notice(action)
    }
}
