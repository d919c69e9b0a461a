//! A node's accessible name, its style and the inspector agree.

use crate::steps::{at_step, open_run};
use playground_tests::Visit;
use serde_json::json;

/// Selects each node, and returns its classes, its accessible name, and its name and role in the inspector.
const INSPECT_NODES: &str = "return (async () => {
    const rows = [];
    for (const [index, node] of document.querySelectorAll('.node').entries()) {
        const drawn = [node.getAttribute('class'), node.querySelector('[role=button]').ariaLabel];
        const before = document.querySelector('.inspected h2')?.textContent;
        document.body.dispatchEvent(new KeyboardEvent('keydown', {key: index + 1, bubbles: true}));
        while (document.querySelector('.inspected h2')?.textContent === before) await new Promise(done => setTimeout(done));
        const heading = document.querySelector('.inspected h2');
        rows.push([...drawn, heading.firstChild.textContent, heading.querySelector('.role').innerText]);
    }
    return rows;
})()";

/// Moves the open run to the step `arguments[0]`.
const SEEK: &str = "location.hash = location.hash.split('@')[0] + '@' + arguments[0]";

#[test]
#[ignore = "needs a browser and a built site: cargo xtask test"]
fn label_role_and_style_agree_all_through_the_first_story() {
    Visit::wide().still().run("truth", "#raft", |page| {
        open_run(page, "raft@1")?;
        for at in (0..=254).step_by(17) {
            page.eval_with(SEEK, &[json!(at)])?;
            at_step(page, at)?;
            let nodes: Vec<[String; 4]> = serde_json::from_value(page.eval(INSPECT_NODES)?)?;
            assert_eq!(nodes.len(), 7);
            for [class, label, name, role] in nodes {
                assert_eq!(
                    Vec::from_iter(label.split(", ").take(2)),
                    [name.as_str(), role.as_str()],
                    "step {at}"
                );
                assert_eq!(class.contains("leads"), role == "leader", "step {at}, {name}: {class}");
                assert_eq!(class.contains("is-crashed"), role == "crashed", "step {at}, {name}: {class}");
            }
        }
        Ok(())
    });
}
