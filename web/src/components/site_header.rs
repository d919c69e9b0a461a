//! The header of the simulator and of the viewer of recordings. It leads to every main part of the site.

use super::destination::Destination;
use crate::navigation::location;
use crate::state::{DialogKind, LayoutAction, use_dispatcher, use_layout};
use crate::ui::{Icon, IconImage, Menu, menu_item};
use yew::prelude::*;

/// Properties of [`SiteHeader`].
#[derive(Properties, PartialEq)]
pub(super) struct SiteHeaderProps {
    /// The page title, shown in the middle of the header.
    pub children: Html,
    /// Menu items that are specific to the current page.
    #[prop_or_default]
    pub tools: Option<Html>,
    /// The label and click handler of each button; at least one. The first is in the header of a wide window, the others in the menu.
    pub buttons: Vec<(&'static str, Callback<MouseEvent>)>,
    /// Starts a presentation. The button never folds into the menu.
    #[prop_or_default]
    pub on_present: Option<Callback<MouseEvent>>,
    /// The button of the simulator's side panel. With it, *Systems* and the search move to the menu: the title leads to the systems.
    #[prop_or_default]
    pub details: Option<Html>,
    /// Whether the page is embedded in an iframe, in which case only the title and the `tools` menu are shown.
    #[prop_or_default]
    pub is_frame: bool,
}

/// The site's header: the product's name, the page's title, a few buttons, and a menu with all other destinations.
#[component]
pub(super) fn SiteHeader(props: &SiteHeaderProps) -> Html {
    use Destination::{
        BreakIt, Course, Exercise, Labs, Maelstrom, Manual, Program, Simulator, Systems, Teaching,
    };
    let layout = use_layout();
    let dispatcher = use_dispatcher();
    let is_compact = layout.is_narrow || props.is_frame;
    let is_brief = props.details.is_some();
    let on_search = dispatcher.callback(LayoutAction::OpenDialog(DialogKind::Search));
    let other_page = if layout.dialog == Some(DialogKind::Recording) { Simulator } else { Maelstrom };
    let links = |list: &[Destination], class| {
        Html::from_iter(list.iter().map(|own| own.control(class, layout.course, &dispatcher)))
    };
    let (shown_buttons, folded_buttons) = props.buttons.split_at(usize::from(!is_compact));
    html! {
        <header class="top">
            if !props.is_frame {
                <div class="top-left">
                    <p class="brand"><b>{ "Quorum Playground" }</b></p>
                    if !is_compact {
                        { links(if is_brief { &[Course] } else { &[Systems, Course] }, "quiet") }
                    }
                </div>
            }
            <div class="top-title">{ props.children.clone() }</div>
            <div class="top-right">
                if let Some(onclick) = props.on_present.clone() {
                    <button type="button" class="quiet present-button" title="Show as slides, for a lecture" {onclick}>{ "Present" }</button>
                }
                for (label, onclick) in shown_buttons {
                    <button type="button" class="quiet" title={*label} {onclick}>{ *label }</button>
                }
                if let Some(details) = props.details.clone() {
                    { details }
                } else if !props.is_frame {
                    <button type="button" class="quiet search-button" title="Search the site" aria-label="Search the site"
                        onclick={on_search.clone()}>
                        <IconImage icon={Icon::Search} />
                    </button>
                }
                <Menu id="main-menu" label={html! { "Menu" }} title="Menu">
                    { for props.tools.clone() }
                    if !props.is_frame {
                        if props.tools.is_some() {
                            <hr />
                        }
                        <div class="menu-columns">
                            if location::site_of_saved_file().is_none() {
                                <a class="item" href={location::base_url()}>{ "Home" }</a>
                            }
                            if is_compact {
                                { links(&[Systems, Course], "item") }
                            } else if is_brief {
                                { links(&[Systems], "item") }
                                { menu_item("Search the site", "", on_search) }
                            }
                            { links(&[BreakIt, Labs, Exercise, Program, other_page, Teaching, Manual], "item") }
                            { for folded_buttons.iter().map(|(label, onclick)| menu_item(label, "", onclick.clone())) }
                        </div>
                    }
                </Menu>
            </div>
        </header>
    }
}
