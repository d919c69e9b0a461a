//! The page's entry point.

fn main() {
    playground_site::install_for_page();
    playground_web::app::start();
}
