//! The page's entry point.

#[cfg(split)]
mod split_points;

#[cfg(not(split))]
use playground_site::install_for_page;
#[cfg(split)]
use split_points::install_for_page;

fn main() {
    install_for_page();
    playground_web::app::start();
}
