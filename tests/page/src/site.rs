//! The systems that the site includes.

use playground_engine::internal::{PROGRAM_NAMES, PROTOCOL_NAMES};
use playground_web::protocols::Listing;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn the_default_features_include_the_whole_catalogue_in_its_order() {
    playground_site::install_for_page();
    let names = Listing::all().iter().map(|listing| (listing.slug, listing.title));
    assert_eq!(
        Vec::from_iter(names),
        Vec::from_iter(PROTOCOL_NAMES.iter().chain(PROGRAM_NAMES.iter()).copied())
    );
}
