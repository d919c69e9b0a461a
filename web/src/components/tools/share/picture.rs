//! Pictures of the stage and of the lanes, in the colours shown and without anything to press: as SVG, or as PNG for slides.

use super::history::save::offer;
use super::wish;
use crate::dom;
use crate::late::desk_wire::Wish;
use js_sys::encode_uri_component;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement, XmlSerializer};

/// Figures that can be saved as pictures: name and CSS selector.
pub(super) const SUBJECTS: [(&str, &str); 2] = [("stage", ".stage-svg"), ("lanes", ".lanes-slide svg")];

/// Style properties copied onto every mark, so that it looks the same without the style sheets.
const LOOKS: [&str; 18] = [
    "paint-order",
    "letter-spacing",
    "stroke-dashoffset",
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "stroke-opacity",
    "opacity",
    "font-family",
    "font-size",
    "font-weight",
    "font-style",
    "text-anchor",
    "visibility",
];
/// The namespace of SVG.
const SVG: &str = "http://www.w3.org/2000/svg";
/// Pixels of a PNG for each on the screen: a projector shows more of them.
const SHARPNESS: f64 = 2.0;

/// Saves a picture, and says so if it can't be made.
pub(super) fn save(at: usize, as_png: bool) {
    let (name, selector) = SUBJECTS[at.min(SUBJECTS.len() - 1)];
    let drawn =
        dom::document().query_selector(selector).ok().flatten().and_then(|drawing| standalone(&drawing));
    let Some((svg, size)) = drawn else {
        return wish(Wish::Say(format!("The {name} can’t be pictured now: it is not on the page.")));
    };
    let address = format!("data:image/svg+xml;charset=utf-8,{}", String::from(encode_uri_component(&svg)));
    if !as_png {
        offer(&address, &format!("{name}.svg"));
        return;
    }
    spawn_local(async move {
        let is_done = match as_pixels(&address, size).await {
            Ok(picture) => offer(&picture, &format!("{name}.png")).is_some(),
            Err(_) => false,
        };
        if !is_done {
            wish(Wish::Say("The browser can’t make this picture: save it as SVG.".into()));
        }
    });
}

/// A drawing as a text that needs no style sheet, and its width and height.
fn standalone(drawing: &Element) -> Option<(String, (f64, f64))> {
    let copy = drawing.clone_node_with_deep(true).ok()?.dyn_into::<Element>().ok()?;
    let (before, after) = (drawing.query_selector_all("*").ok()?, copy.query_selector_all("*").ok()?);
    let window = dom::window();
    for at in 0..before.length() {
        let (from, to) =
            (before.get(at)?.dyn_into::<Element>().ok()?, after.get(at)?.dyn_into::<Element>().ok()?);
        let looks = window.get_computed_style(&from).ok().flatten()?;
        let value = |name: &str| looks.get_property_value(name).unwrap_or_default();
        if value("display") == "none" {
            let _ = to.set_attribute("display", "none");
            continue;
        }
        // As attributes of their own: the page allows no inline style.
        for name in LOOKS {
            let _ = to.set_attribute(name, &value(name));
        }
        // A style sheet has made this message a dot.
        if from.matches("[data-folded] .body").unwrap_or(false) {
            for name in ["x", "y", "width", "height", "rx", "transform"] {
                let own = value(name);
                if own != "none" && own != "auto" {
                    let _ = to.set_attribute(name, &own);
                }
            }
        }
        for name in ["class", "tabindex", "role", "data-lit"] {
            let _ = to.remove_attribute(name);
        }
    }
    let place = drawing.get_bounding_client_rect();
    // The lanes of a slide are hidden: they have no place, but know their size.
    let own = |name: &str| drawing.get_attribute(name)?.split('.').next()?.parse::<u32>().ok().map(f64::from);
    let size =
        if place.width() > 0.0 { (place.width(), place.height()) } else { (own("width")?, own("height")?) };
    let ground = window.get_computed_style(&dom::document().document_element()?).ok().flatten()?;
    let ground = ground.get_property_value("background-color").ok()?;
    let sheet = dom::document().create_element_ns(Some(SVG), "rect").ok()?;
    for (element, fill) in [(&copy, None), (&sheet, Some(&ground))] {
        element.set_attribute("width", &size.0.to_string()).ok()?;
        element.set_attribute("height", &size.1.to_string()).ok()?;
        if let Some(fill) = fill {
            element.set_attribute("fill", fill).ok()?;
        }
    }
    copy.insert_before(&sheet, copy.first_child().as_ref()).ok()?;
    Some((XmlSerializer::new().ok()?.serialize_to_string(&copy).ok()?, size))
}

/// A picture as PNG, by its address, from that of an SVG.
async fn as_pixels(address: &str, (width, height): (f64, f64)) -> Result<String, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(address);
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = dom::document().create_element("canvas")?.unchecked_into();
    canvas.set_width((width * SHARPNESS) as u32);
    canvas.set_height((height * SHARPNESS) as u32);
    let context =
        canvas.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into::<CanvasRenderingContext2d>();
    context.draw_image_with_html_image_element_and_dw_and_dh(
        &image,
        0.0,
        0.0,
        width * SHARPNESS,
        height * SHARPNESS,
    )?;
    canvas.to_data_url()
}
