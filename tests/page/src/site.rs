//! The systems that the site includes.

use playground_engine::entry::Systems as _;
use playground_program::catalogue::PROGRAM_NAMES;
use playground_web::protocols::Listing;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn a_default_build_includes_the_whole_catalogue_in_its_order() {
    playground_site::install_for_page();
    let names = Listing::all().iter().map(|listing| (listing.slug, listing.title));
    assert_eq!(
        Vec::from_iter(names),
        [playground_core::registry::catalogue().names(), PROGRAM_NAMES.into()].concat()
    );
}
