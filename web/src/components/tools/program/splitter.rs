//! The handles that resize the editor. `static/styles/program.css` places the handles, and reads the sizes that they set.

use crate::ui::dom;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Distance that one press of an arrow key moves the splitter, in pixels.
const KEY_STEP_PX: f64 = 40.0;

/// What a splitter resizes: the side panel's width (by dragging its left edge) or the editor's height (by dragging its bottom edge).
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Dimension {
    Width,
    Height,
}

impl Dimension {
    /// Returns the width or height, in pixels, that puts the dragged edge at `pointer`, or the current size if `pointer` is `None`.
    fn size_px(self, handle: &Element, pointer: Option<&PointerEvent>) -> f64 {
        let resized = handle.closest(if self == Self::Width { ".side" } else { ".editor-frame" });
        let area = resized.ok().flatten().as_ref().unwrap_or(handle).get_bounding_client_rect();
        match self {
            Self::Width => area.right() - pointer.map_or(area.left(), |event| event.client_x().into()),
            Self::Height => pointer.map_or(area.bottom(), |event| event.client_y().into()) - area.top(),
        }
    }

    fn percent_of_window(self, size_px: f64) -> f64 {
        let window = dom::window();
        let whole = if self == Self::Width { window.inner_width() } else { window.inner_height() };
        100.0 * size_px / whole.ok().and_then(|whole| whole.as_f64()).unwrap_or(size_px)
    }

    /// Sets the width or height to `size_px`, clamped to the allowed range. Returns the new size as a percentage of the window's.
    fn resize(self, size_px: f64) -> f64 {
        let (property, unit, percent_max) = match self {
            Self::Width => ("--editor-width", "vw", 70.0),
            Self::Height => ("--editor-height", "dvh", 85.0),
        };
        let percent = self.percent_of_window(size_px).clamp(25.0, percent_max);
        if let Some(root) = dom::document().document_element() {
            _ = root
                .unchecked_ref::<HtmlElement>()
                .style()
                .set_property(property, &format!("{percent}{unit}"));
        }
        percent
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct SplitterProps {
    pub(super) dimension: Dimension,
}

/// A handle that resizes the side panel or the editor when dragged, or when moved with the arrow keys.
#[component]
pub(super) fn Splitter(&SplitterProps { dimension }: &SplitterProps) -> Html {
    let percent = use_state_eq(|| 50.0);
    let set_percent = percent.setter();
    let onfocus = move |event: FocusEvent| {
        set_percent.set(dimension.percent_of_window(dimension.size_px(&event.target_unchecked_into(), None)));
    };
    let onpointerdown = |event: PointerEvent| {
        event.prevent_default();
        _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
    };
    let set_percent = percent.setter();
    let onpointermove = move |event: PointerEvent| {
        let handle: Element = event.target_unchecked_into();
        if handle.has_pointer_capture(event.pointer_id()) {
            set_percent.set(dimension.resize(dimension.size_px(&handle, Some(&event))));
        }
    };
    let set_percent = percent.setter();
    let onkeydown = move |event: KeyboardEvent| {
        let change_px = match (dimension, event.key().as_str()) {
            (Dimension::Width, "ArrowLeft") | (Dimension::Height, "ArrowDown") => KEY_STEP_PX,
            (Dimension::Width, "ArrowRight") | (Dimension::Height, "ArrowUp") => -KEY_STEP_PX,
            _ => return,
        };
        // Otherwise the page's shortcuts would take a step.
        event.stop_propagation();
        event.prevent_default();
        let size_px = dimension.size_px(&event.target_unchecked_into(), None);
        set_percent.set(dimension.resize(size_px + change_px));
    };
    let (name, orientation) = match dimension {
        Dimension::Width => ("width", "vertical"),
        Dimension::Height => ("height", "horizontal"),
    };
    html! {
        <div class={classes!("editor-splitter", name)} role="separator" tabindex="0" aria-label={format!("The editor's {name}")}
            aria-orientation={orientation} aria-valuenow={format!("{:.0}", *percent)}
            {onfocus} {onpointerdown} {onpointermove} {onkeydown} />
    }
}
