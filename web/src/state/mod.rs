//! The page's state: four reducers, their actions, and the hooks that read them.
//!
//! | state | holds | changed by | read with |
//! |---|---|---|---|
//! | [`RunState`] | the open run and its playback | [`RunAction`] | [`use_run`] |
//! | [`Layout`] | the selection, and which panels and dialogs are open | [`LayoutAction`] | [`use_layout`] |
//! | [`Settings`] | the theme and other preferences | [`SettingsAction`] | [`use_settings`] |
//! | [`Notices`] | messages for the user | [`NoticeAction`] | [`use_notices`] |
//!
//! [`StateProvider`] owns them and hands them down by context. Components send every action through the [`Dispatcher`].

mod action;
mod dispatcher;
mod drafts;
mod focus;
mod host;
mod layout;
mod notices;
mod provider;
mod run;
mod scene;
mod settings;
mod task;

pub use action::Action;
pub use dispatcher::Dispatcher;
pub use drafts::Drafts;
pub use layout::{
    DialogKind, Layout, LayoutAction, MainPicture, SearchTab, Selection, SidePanel, Tool, has_debugger,
    is_compact, is_plain_simulator,
};
pub use notices::{Notice, NoticeAction, Notices, Offer, Severity};
pub use provider::{
    RecordingOpener, StateProvider, use_dispatcher, use_drafts, use_layout, use_notices, use_query, use_run,
    use_settings,
};
pub use run::{
    GuideAction, GuideView, LIVE_TITLE, LessonAction, LessonLoading, LessonSource, LoadEvent, PresentAction,
    RunAction, RunState, TourAction, register_lessons, register_slides,
};
pub use scene::{Scene, use_scene};
pub use settings::{Placement, Settings, SettingsAction};
pub use task::{Phase, TaskHandle, use_task, use_task_for};
