//! A queue in front of a server.

/// A bounded queue of requests in front of a server.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Queue {
    /// The server's name.
    pub server: String,
    /// The server's state in a few short lines, most important first: `slow`, `500 ms each`.
    pub server_state: Vec<String>,
    /// Whether the server is slow, broken or down.
    pub is_impaired: bool,
    /// The number of places, with the one in service.
    pub capacity: usize,
    /// The requests. The first is in service.
    pub requests: Vec<QueuedRequest>,
    /// A line across the queue: the number of places before it, and a few words for what holds behind it.
    pub threshold: Option<(usize, String)>,
    /// The name of the request that the current step is about: `order 7 of c3`. May be empty.
    pub subject: String,
}

/// A request in a queue.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct QueuedRequest {
    /// The name of the request's sender.
    pub client: String,
    /// Whether the request is a second or later attempt.
    pub is_retry: bool,
    /// Whether the request's sender no longer waits for the answer.
    pub is_abandoned: bool,
    /// Whether this is an attempt at the request that the current step concerns, which [`Queue::subject`] names.
    pub is_subject: bool,
}

impl QueuedRequest {
    /// Creates a first attempt whose client is waiting.
    pub fn new(client: impl Into<String>) -> Self {
        Self { client: client.into(), is_retry: false, is_abandoned: false, is_subject: false }
    }

    /// Sets whether the request is a retry.
    #[must_use]
    pub fn retried(self, is_retry: bool) -> Self {
        Self { is_retry, ..self }
    }

    /// Sets whether the request is abandoned.
    #[must_use]
    pub fn abandoned(self, is_abandoned: bool) -> Self {
        Self { is_abandoned, ..self }
    }
}

impl Queue {
    /// Creates an empty queue.
    pub fn new(server: impl Into<String>, capacity: usize) -> Self {
        let server = server.into();
        Self {
            server,
            server_state: vec![],
            is_impaired: false,
            capacity,
            requests: vec![],
            threshold: None,
            subject: String::new(),
        }
    }

    /// Returns the numbers of first attempts, of retries, and of the abandoned requests among both.
    pub fn counts(&self) -> [usize; 3] {
        let retries = self.requests.iter().filter(|request| request.is_retry).count();
        let abandoned = self.requests.iter().filter(|request| request.is_abandoned).count();
        [self.requests.len() - retries, retries, abandoned]
    }

    /// Returns how many attempts at the request named by `subject` are queued, as in `order 7 of c3: 2 queued`. `None` if `subject` is empty.
    pub fn subject_note(&self) -> Option<String> {
        let count = self.requests.iter().filter(|request| request.is_subject).count();
        (!self.subject.is_empty()).then(|| format!("{}: {count} queued", self.subject))
    }

    /// Describes the figure as text: the server's state, the queue's length, its requests by kind, the threshold and `subject_note`.
    pub fn describe(&self) -> Vec<String> {
        let [first_attempts, retries, abandoned] = self.counts();
        let lines = [
            format!("{}: {}", self.server, self.server_state.join(", ")),
            format!("{} of {} places taken", self.requests.len(), self.capacity),
            format!(
                "first attempts: {first_attempts}, retries: {retries}, client no longer waits: {abandoned}"
            ),
        ];
        let threshold = self.threshold.iter().map(|(places, text)| format!("after place {places}: {text}"));
        lines.into_iter().chain(threshold).chain(self.subject_note()).collect()
    }
}
