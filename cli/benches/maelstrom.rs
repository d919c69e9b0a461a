//! Whether `quorum maelstrom test` keeps up: the rate that it achieves, and how late it delivers messages.
//!
//! With the argument `node`, this program is the node. It sends a message to every other node for each value or id.

use playground_recording::{Delivery, EndpointKind, Recording, file};
use serde_json::{Value, json};
use std::io::{BufWriter, Write};

const FILE: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/benchmark.recording.gz");
const SECONDS: u32 = 20;

fn main() {
    if std::env::args().any(|word| word == "node") {
        return serve();
    }
    measure("broadcast", 25, 100, 100);
    // Without a latency, a message is delivered when it is recorded as sent, and could not be seen to be late.
    measure("unique-ids", 3, 1_000, 1);
}

fn measure(workload: &str, node_count: u32, rate: u32, latency_ms: u64) {
    let line = format!(
        "maelstrom test node -w {workload} --node-count {node_count} --rate {rate} --latency {latency_ms} \
         --time-limit {SECONDS} --recovery-time 2 --seed 1"
    );
    let words = line.split(' ').chain(["--output", FILE, "--bin"]).map(Into::into);
    let (words, mut out) = (words.chain([std::env::current_exe().unwrap().into()]).collect(), vec![]);
    let status = quorum_cli::run(words, &mut std::io::empty(), &mut out, &mut std::io::stderr());
    assert_eq!(status, 0, "{}", String::from_utf8_lossy(&out));

    let recording = file::read(&std::fs::read(FILE).unwrap()).unwrap();
    let operations = recording.operations.iter().filter(|operation| !operation.is_final);
    let round_trips =
        operations.clone().filter_map(|operation| Some(operation.completed_us? - operation.invoked_us));
    println!("{workload}, {node_count} nodes, {} messages", recording.messages.len());
    println!("  operations a second  {:.1} of {rate}", operations.count() as f64 / f64::from(SECONDS));
    println!("  late deliveries      {}", quantiles(lateness_us(&recording, latency_ms * 1_000)));
    println!("  client round trips   {}", quantiles(round_trips.collect()));
    recording.warnings.iter().for_each(|warning| println!("  {warning}"));
}

/// Returns by how much each message between nodes took longer than the latency.
fn lateness_us(recording: &Recording, latency_us: u64) -> Vec<u64> {
    let is_node = |id| recording.kind(id) == EndpointKind::Node;
    let between_nodes =
        recording.messages.iter().filter(|message| is_node(message.from) && is_node(message.to));
    between_nodes
        .filter_map(|message| match message.delivery {
            Delivery::Delivered { time_us } => Some(time_us.saturating_sub(message.sent_us + latency_us)),
            _ => None,
        })
        .collect()
}

fn quantiles(mut times_us: Vec<u64>) -> String {
    times_us.sort_unstable();
    let ms = |percent: usize| times_us[(times_us.len() - 1) * percent / 100] as f64 / 1e3;
    format!("median {:.2} ms, 99% {:.2} ms, longest {:.2} ms", ms(50), ms(99), ms(100))
}

fn serve() {
    let mut out = BufWriter::new(std::io::stdout().lock());
    let (mut peers, mut values) = (vec![], vec![]);
    for (number, line) in std::io::stdin().lines().enumerate() {
        let message: Value = serde_json::from_str(&line.unwrap()).unwrap();
        let (name, body) = (&message["dest"], &message["body"]);
        let mut send = |dest: &Value, body| {
            writeln!(out, "{}", json!({ "src": name, "dest": dest, "body": body })).unwrap()
        };
        let kind = body["type"].as_str().unwrap();
        let mut reply = json!({ "type": format!("{kind}_ok"), "in_reply_to": body["msg_id"] });
        values.extend(body["message"].as_u64());
        match kind {
            "gossip" => continue,
            "init" => {
                peers.extend(body["node_ids"].as_array().unwrap().iter().filter(|id| *id != name).cloned())
            }
            "read" => reply["messages"] = json!(values),
            "generate" => reply["id"] = json!([name, number]),
            _ => {}
        }
        if matches!(kind, "broadcast" | "generate") {
            peers.iter().for_each(|peer| send(peer, json!({ "type": "gossip", "message": body["message"] })));
        }
        send(&message["src"], reply);
        out.flush().unwrap();
    }
}
