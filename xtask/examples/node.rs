//! A node for Maelstrom's broadcast workload, with which `cargo xtask release-checks` tests `quorum` on each platform.
//!
//! It sends each value once to all others, so a partition makes it lose values.

use serde_json::{Value, json};

fn main() -> anyhow::Result<()> {
    let (mut nodes, mut values): (Vec<Value>, Vec<Value>) = (vec![], vec![]);
    for line in std::io::stdin().lines() {
        let message: Value = serde_json::from_str(&line?)?;
        let (own, body) = (&message["dest"], &message["body"]);
        let send = |to: &Value, body: Value| println!("{}", json!({ "src": own, "dest": to, "body": body }));
        let kind = body["type"].as_str().unwrap_or_default();
        let mut reply = json!({ "type": format!("{kind}_ok"), "in_reply_to": body["msg_id"] });
        values.extend(body.get("message").cloned());
        match kind {
            "init" => nodes = serde_json::from_value(body["node_ids"].clone())?,
            "read" => reply["messages"] = json!(values),
            "broadcast" => {
                for node in nodes.iter().filter(|node| *node != own) {
                    send(node, json!({ "type": "copy", "message": body["message"] }));
                }
            }
            "copy" => continue,
            _ => {}
        }
        send(&message["src"], reply);
    }
    Ok(())
}
