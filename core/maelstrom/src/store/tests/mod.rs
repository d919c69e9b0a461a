mod endings;
mod fressian;
mod histories;
mod journals;
mod options;
mod runs;

use super::{File, Opened, Overrides, read};
use playground_recording::Recording;

/// The start of a `jepsen.log`.
const LOG: &str = r#"2024-01-01 10:00:00,000 INFO jepsen.core: Running test:
{:concurrency 3
 :db
 #object[maelstrom.db$db "0x1"]
 :name "broadcast"
 :availability :total
 :argv
 ("test"
  "--nemesis"
  "partition")
 :node-count nil
 :nodes ["n1" "n2"]}

"#;

fn file(name: &str, content: impl AsRef<[u8]>) -> File {
    File { path: format!("run/{name}"), bytes: content.as_ref().into() }
}

/// Returns a `history.edn`, from lines of milliseconds, process, type, function, and a value with any further fields.
fn history(lines: &str) -> File {
    let events = lines.lines().map(|line| {
        let [time_ms, process, kind, function, value] = line.trim().splitn(5, ' ').collect::<Vec<_>>()[..]
        else {
            panic!("{line}")
        };
        format!(
            "{{:time {time_ms}000000, :process {process}, :type :{kind}, :f :{function}, :value {value}}}\n"
        )
    });
    file("history.edn", events.collect::<String>())
}

/// Reads a run, and checks that its recording keeps the invariants that the file reader enforces.
fn open_with(files: &[File], overrides: &Overrides) -> Result<Opened, String> {
    let opened = read(files, overrides).map_err(|error| error.to_string())?;
    assert_eq!(playground_recording::file::read(&written(&opened.recording)).as_ref(), Ok(&opened.recording));
    Ok(opened)
}

fn open(files: &[File]) -> Recording {
    open_with(files, &Overrides::default()).unwrap().recording
}

fn error(files: &[File]) -> String {
    open_with(files, &Overrides::default()).unwrap_err()
}

fn written(recording: &Recording) -> Vec<u8> {
    let mut bytes = vec![];
    playground_recording::file::write(recording, &mut bytes).unwrap();
    bytes
}

#[test]
fn a_chosen_model_replaces_the_assumed_one_and_that_of_a_challenge() {
    let mut recording = open(&[history("1 0 invoke txn [[:w 1 1]]")]);
    recording.setup.challenge = Some("6c".into());
    let is_assumed = |recording: &Recording| recording.warnings.concat().contains("default is assumed");
    assert!(is_assumed(&recording));
    let files = [file("run.recording.gz", written(&recording))];
    for (model, challenge) in [("read-committed", Some("6c")), ("serializable", None)] {
        let overrides = Overrides { consistency_models: Some(vec![model.into()]), ..Overrides::default() };
        let reopened = open_with(&files, &overrides).unwrap().recording;
        assert_eq!((reopened.setup.challenge.as_deref(), is_assumed(&reopened)), (challenge, false));
    }
}
