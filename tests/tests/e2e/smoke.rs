//! The site opens in any folder, without console errors.

use crate::steps::at_step;
use playground_tests::Visit;

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn the_site_opens_under_a_sub_path_with_the_fonts_and_the_locale_of_the_tests() {
    Visit::wide().run_under("/some/sub/path/", "smoke", "#raft@174", |page| {
        at_step(page, 174)?;
        let width = "const pen = document.createElement('canvas').getContext('2d'); \
                 pen.font = '100px ' + arguments[0]; return Math.round(pen.measureText('Quorum').width)";
        if cfg!(target_os = "linux") {
            assert_eq!(page.eval_with(width, &["system-ui".into()])?, 405, "DejaVu Sans");
            assert_eq!(page.eval_with(width, &["monospace".into()])?, 361, "DejaVu Sans Mono");
        }
        assert_eq!(page.eval("return navigator.language")?, "en-US");
        Ok(())
    });
}
