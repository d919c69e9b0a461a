//! The `<quorum-playground>` tag that `quorum export --format html` puts around a still picture.

use crate::error::{Result, error};
use crate::input::run::Run;
use crate::protocols::catalogue;
use playground_core::registry::Opened;

use playground_export::{Options, html};
use playground_service::address::{Address, Target, link_overflow};

/// The attributes of the `<quorum-playground>` tag for an exported run.
pub(super) struct Tag {
    link: String,
    label: String,
}

impl Tag {
    /// Returns the tag that opens the run at the exported step.
    ///
    /// Also sets the picture's title and caption in `options`, so that the picture matches the frame that will replace it.
    pub(super) fn new(run: &Run, opened: &Opened, options: &mut Options) -> Result<Self> {
        let (recipe, step) = (opened.session.recipe(), options.last.unwrap_or(opened.opens_at));
        if let Some((_, why)) = link_overflow(&recipe) {
            return Err(error!("{why}"));
        }
        if recipe.link_lacks_source() {
            return Err(error!("the program is too long for a link, so a tag cannot open it"));
        }
        let entry = catalogue().entry_of(&recipe)?;
        let scenario = match run {
            Run::Address(Address { target: Target::Named { scenario, .. }, .. }) => {
                entry.named_runs().find(|own| scenario.as_ref().is_none_or(|id| id == own.id))
            }
            _ => None,
        };
        let system = entry.meta.title;
        let title = scenario.map_or(system.into(), |scenario| format!("{system} · {}", scenario.title));
        let is_opening = matches!(run, Run::Address(Address { step: None, .. })) && step == opened.opens_at;
        options.caption = scenario.filter(|_| is_opening).map(|scenario| html::story(scenario.caption));
        Ok(Self {
            link: format!("{}@{step}", recipe.to_link()),
            label: options.title.get_or_insert(title).clone(),
        })
    }

    /// Returns the tag with the still picture inside.
    pub(super) fn around(&self, still: &[u8]) -> String {
        html::element([("link", &*self.link), ("label", &self.label)], &String::from_utf8_lossy(still)) + "\n"
    }
}
