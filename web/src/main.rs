//! The page's entry point.

use playground_web::app::App;
use playground_web::ui::{dom, panic};

fn main() {
    panic::install_hook();
    let root = dom::by_id("page").expect("index.html has an element with the id `page`");
    yew::Renderer::<App>::with_root(root).render();
}
