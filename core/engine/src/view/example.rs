//! The one example of a violation or a harmful anomaly that the topology, the figures and the banner all show.

use super::figure::Figure;
use super::{AnomalyKind, AnomalyView, Findings, PropertyView, StepSubject};
use crate::base::id::NodeId;
use crate::base::member::Member;

/// The violation or harmful anomaly that all pictures of a step show. See [`Findings::example`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Example {
    /// The id of the property or the anomaly.
    pub id: &'static str,
    /// Whether the example is an anomaly, and not the failure of a property.
    pub is_anomaly: bool,
    /// The step at which the property failed or the anomaly began.
    pub step: u64,
    /// The description, as of that step: a sentence without its full stop.
    pub text: String,
    /// The nodes to mark: the declared nodes, or else the nodes that `text` names.
    pub nodes: Vec<NodeId>,
    /// The declared [`ExampleDetails::subject`].
    pub subject: StepSubject,
    /// The declared [`ExampleDetails::data`].
    pub data: Option<String>,
}

/// What a system declares about a violation or an anomaly, in addition to the text. Returned by `Views::example`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct ExampleDetails {
    /// The nodes to mark. `None` stands for the nodes that the text names.
    pub nodes: Option<Vec<NodeId>>,
    /// The request, round or operation that went wrong.
    pub subject: StepSubject,
    /// Any other data that the system's figure needs. A program stores JSON here.
    pub data: Option<String>,
}

/// The check that has just reported a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum ExampleSource {
    /// The property with this id.
    Property(&'static str),
    /// The anomaly at this index among the system's anomalies.
    Anomaly(usize),
}

impl Findings {
    /// Returns the failed property to report at the current step, `step`. A guaranteed property comes first, then a property that has
    /// failed in this very step, and then the protocol's order decides.
    pub fn worst_failure(&self, step: u64) -> Option<&PropertyView> {
        let failures = self.properties.iter().filter_map(|own| Some((own, own.failure.as_ref()?.step)));
        let worst = failures.rev().max_by_key(|(own, failed_at)| (own.standing(), *failed_at == step));
        worst.map(|(property, _)| property)
    }
}

impl Example {
    /// Chooses the example at the current step, `step`, as [`Findings::example`] describes.
    pub(crate) fn choose(findings: &Findings, step: u64, roster: &[Member]) -> Option<Self> {
        // Lost data stays lost. Other harm ends, and its nodes must not look broken for the rest of the run.
        let lasts = |own: &&AnomalyView| own.kind == AnomalyKind::LostWrite || own.is_detected_now;
        let latest_harm = || {
            let anomaly = findings.harms().filter(lasts).max_by_key(|own| own.latest.step)?;
            Some((anomaly.spec.id(), &anomaly.latest))
        };
        // The step's sentence tells a harm that begins now, so an earlier failure must not be marked beside it.
        let new_harm = findings.harm_at(step).map(|(anomaly, occurrence)| (anomaly.spec.id(), occurrence));
        let failure = (findings.worst_failure(step))
            .and_then(|property| Some((property.id, property.failure.as_ref()?)))
            .filter(|(_, failure)| failure.step == step || new_harm.is_none());
        let (id, occurrence) = failure.or(new_harm).or_else(latest_harm)?;
        let details = occurrence.details.as_deref().cloned().unwrap_or_default();
        Some(Self {
            id,
            is_anomaly: failure.is_none(),
            step: occurrence.step,
            text: occurrence.text.clone(),
            nodes: details.nodes.unwrap_or_else(|| named_nodes(&occurrence.text, roster)),
            subject: details.subject,
            data: details.data,
        })
    }

    /// Returns the example as a sentence that stays true in later steps: `At step 16: n1 and n2 were both elected in term 1.`
    pub fn sentence(&self) -> String {
        format!("At step {}: {}.", self.step, self.text)
    }

    /// Returns whether `sentence`, shown at `step`, blames other nodes than the example does.
    ///
    /// That is the case if the sentence names nodes, but no node of the example. After the example's step, the sentence must also name
    /// no further node in the same role, such as a second client. A node in another role, such as the client's server, is context.
    pub fn is_contradicted_by(&self, sentence: &str, step: u64, roster: &[Member]) -> bool {
        let named = named_nodes(sentence, roster);
        let in_text = named_nodes(&self.text, roster);
        if named.is_empty() || self.nodes.is_empty() || named == in_text {
            return false;
        }
        let role = |id: NodeId| roster.get(id.index()).map(|own| own.name.trim_end_matches(char::is_numeric));
        let mut further = named.iter().filter(|id| !self.nodes.contains(id) && !in_text.contains(id));
        !named.iter().any(|id| self.nodes.contains(id))
            || (step > self.step && further.any(|id| self.nodes.iter().any(|own| role(*own) == role(*id))))
    }

    /// Puts the example before a warning about other nodes. The warning stays, because it explains the figure's red parts.
    ///
    /// In a user's run, the figure may show a later, unrelated violation. A test checks that no built-in scenario needs the prefix.
    pub(crate) fn introduce(&self, figure: &mut Figure, step: u64, roster: &[Member]) {
        if figure.is_harmful && self.is_contradicted_by(&figure.conclusion, step, roster) {
            figure.conclusion = format!("{} Now: {}", self.sentence(), figure.conclusion);
        }
    }
}

/// Returns the nodes whose names are words of `text`, in the order of their ids.
fn named_nodes(text: &str, roster: &[Member]) -> Vec<NodeId> {
    // A ballot such as `2.p1` is one word, and does not name its owner.
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '.');
    let words: Vec<&str> = words.map(|word| word.trim_end_matches('.')).collect();
    (0..roster.len()).filter(|index| words.contains(&roster[*index].name.as_str())).map(NodeId::at).collect()
}
