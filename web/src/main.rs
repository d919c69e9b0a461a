//! The page's entry point.

use playground_web::app::{self, App};
use playground_web::ui::{dom, panic};

fn main() {
    panic::install_hook();
    let root = dom::by_id("page").expect("index.html has an element with the id `page`");
    wasm_bindgen_futures::spawn_local(async {
        app::prepare().await;
        yew::Renderer::<App>::with_root(root).render();
    });
}
