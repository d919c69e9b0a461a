//! A program's default export, read and validated. `program.d.ts` describes its keys.

pub(crate) mod about;
pub(crate) mod checks;
mod keys;
mod main_actions;
mod measures;
pub(crate) mod operations;
mod params;
pub(crate) mod show;

pub(crate) use keys::line_of_key;

use crate::error::{ProgramError, one_line};
use crate::form::NumbersField;
use crate::services::Service;
use crate::spec;
use crate::workload::Workload;
use about::About;
use checks::{Assumed, BUILT_IN_IDS, Detected, PROPERTIES_MAX, id_of};
use keys::Keys;
use playground_analysis::search::testing::Fault;
use playground_engine::param::{ParamSpec, Params};
use playground_engine::prelude::Member;
use playground_engine::protocol::{MainAction, Twin};
use playground_engine::scenario::Scenario;
use playground_engine::script::did_you_mean;
use show::{FigureKind, Show};

/// The role given to every node if the program declares no roles.
pub(crate) const PLAIN_ROLE: &str = "running";
pub(crate) const SERVICE_ROLE: &str = "service";
/// Maximum number of nodes in one group, which is the nodes that share a name prefix, such as `n1`, `n2` and `n3`.
pub(crate) const NODES_MAX: u64 = 32;
/// The largest value of a numeric parameter.
pub(crate) const PARAM_MAX: u64 = 1_000_000;
/// Maximum number of state fields that a program may declare. The same limit applies to its timers, parameters, roles and scenarios.
const NAMES_MAX: usize = 32;
const NAME_CHARS_MAX: usize = 40;
/// Maximum value of `show.steps`, the number of recent steps passed to a program's `figure` function.
const FIGURE_STEPS_MAX: u64 = 400;
const SHOW_NEEDS: &str = "the names of fields under headline, log or commit; fields, logs or timeline under figure; ring, line or hub under arrangement; beside, narrow or above under place; a text for each group under crash; functions under label and topology; and a number under steps";

/// The entries of an object, in their order.
type Entries<T> = Vec<(String, T)>;

/// What a program declares. A function is represented by its line.
pub(crate) struct Definition {
    pub(crate) title: String,
    pub(crate) nodes: Entries<u64>,
    /// Custom numbers for the node names of the last group in `nodes`: `[4, 9]` gives `n4` and `n9`. If empty, nodes are numbered from 1.
    pub(crate) numbers: Vec<u64>,
    /// Set if the user may replace `numbers`.
    pub(crate) custom_numbers: Option<NumbersField>,
    /// The ids of the parameters that only some modes use, each with the values of other parameters for which it has an effect.
    pub(crate) conditional_params: Vec<(&'static str, params::Requirement)>,
    pub(crate) check_params: Option<u32>,
    /// The name prefix of the nodes that receive requests; `None` if all nodes do.
    pub(crate) clients: Option<String>,
    /// The parameter `n` (the size of the last group of nodes), followed by the parameters that the program declares.
    pub(crate) params: &'static [ParamSpec],
    pub(crate) twins: &'static [Twin],
    /// The initial value of each field, as JSON.
    pub(crate) state: Entries<String>,
    pub(crate) durable: Vec<String>,
    pub(crate) start: Option<u32>,
    pub(crate) on: Entries<u32>,
    pub(crate) timers: Entries<u32>,
    pub(crate) timeouts: Entries<u32>,
    pub(crate) always: Entries<u32>,
    pub(crate) sometimes: Entries<u32>,
    pub(crate) eventually: Entries<u32>,
    /// The names of conditional properties and assumptions, each with the parameter values for which it applies.
    pub(crate) only: Vec<(&'static str, params::Requirement)>,
    /// Whether the program sets `timed`, which gives its properties access to the current time, clock errors and the times of requests.
    pub(crate) is_timed: bool,
    /// Whether the program sets `calls`, which gives its properties access to the client requests and replies of a built-in workload.
    pub(crate) sees_calls: bool,
    /// The state fields that a lab's specs (its requirements) declare, with their initial values; `None` if there are no specs.
    /// The specs' properties can read only these fields.
    pub(crate) spec_state: Option<Entries<String>>,
    /// Whether a spec asks for the [repeated inputs](crate::repeated_inputs) that chance allows.
    pub(crate) repeats_inputs: bool,
    pub(crate) workload: Option<Workload>,
    /// The operations of `workload`, in their order.
    pub(crate) operations: Vec<operations::DeclaredOperation>,
    pub(crate) services: Vec<Service>,
    pub(crate) faults: Vec<Fault>,
    /// The value of `settleMs`; `None` if it is a function of the parameters.
    pub(crate) settle_ms: Option<u64>,
    pub(crate) reply_ms: Option<u32>,
    /// How many nodes may stay crashed in a run that has settled.
    pub(crate) tolerates: u32,
    pub(crate) roles: Vec<String>,
    pub(crate) show: Show,
    pub(crate) scenarios: Vec<Scenario>,
    pub(crate) about: About,
    /// Whether the program's network links deliver in FIFO order, for at least some parameter values.
    pub(crate) has_fifo: bool,
    pub(crate) assumes: Vec<Assumed>,
    pub(crate) measures: measures::Measures,
    pub(crate) has_figure: bool,
    pub(crate) anomalies: Vec<Detected>,
    /// The program's list of `questions`, as JSON.
    pub(crate) questions: Option<String>,
    pub(crate) main_actions: &'static [MainAction],
    pub(crate) live_params: params::Values,
    pub(crate) live_start: &'static str,
    pub(crate) live_suggestion: &'static str,
}

impl Definition {
    /// Reads the runtime's description of a source.
    pub(crate) fn read(json: &str, source: &str) -> Result<Self, ProgramError> {
        let unread = serde_json::from_str(json)
            .map_err(|_| ProgramError::new("a name or text is not valid Unicode"))?;
        let mut keys = Keys { unread, known: vec![], source };
        // The runtime adds this key, so it is not among those that a program may have.
        let spec_state =
            if spec::split(source).1.is_empty() { None } else { keys.take("specState", "an object")? };
        // Only a spec may have this key.
        let repeats_inputs = spec_state.is_some() && keys.take("repeatedInputs", "true or false")?;
        keys.known.clear();
        let durable: Vec<String> = keys.take("durable", "a list of fields")?;
        let faults = match keys.take::<Option<Vec<String>>>("faults", "a list of faults")? {
            Some(names) => names.iter().map(|name| Fault::named(name)).collect(),
            None if durable.is_empty() => Ok(vec![Fault::Partition, Fault::Delay]),
            None => Ok(vec![Fault::Partition, Fault::Delay, Fault::Crash]),
        };
        let nodes = keys.take_nodes()?;
        let workload = keys.take_workload()?;
        let numbers = keys.read("numbers", |all| params::numbers(all, &nodes))?;
        let custom_numbers = keys.read("customNumbers", params::custom_numbers)?;
        let params::Declared { params, twins, conditional_params } =
            keys.read("params", |all| params::read(all, &nodes, &numbers, custom_numbers.is_some()))?;
        let mut definition = Self {
            title: one_line(
                keys.take::<Option<String>>("title", "a string")?.as_deref().unwrap_or("Program"),
            ),
            nodes,
            numbers,
            custom_numbers,
            conditional_params,
            check_params: keys.take("checkParams", "a function")?,
            clients: keys.take("clients", "a prefix of “nodes”")?,
            params,
            twins,
            state: keys.take("state", "an object")?,
            durable,
            start: keys.take("start", "a function")?,
            on: keys.take("on", "functions")?,
            timers: keys.take("timers", "functions")?,
            timeouts: keys.take("timeouts", "functions")?,
            always: keys.take("always", "functions")?,
            sometimes: keys.take("sometimes", "functions")?,
            eventually: keys.take("eventually", "functions")?,
            only: keys.read_each("only", |name, own| Ok((name, params::Requirement::read(own, params)?)))?,
            is_timed: keys.take("timed", "true or false")?,
            sees_calls: keys.take("calls", "true or false")?,
            spec_state,
            repeats_inputs,
            workload,
            operations: keys.read("operations", |all| operations::read(all, workload))?,
            services: keys.take("services", "a list of lin-kv, seq-kv or lww-kv")?,
            faults: faults.map_err(|why| keys.error("faults", &why))?,
            settle_ms: keys.read("settleMs", |own| match own.json.as_str() {
                Some("function") => Ok(None),
                _ => own.number(0, u32::MAX.into(), Some(3_000)).map(Some),
            })?,
            reply_ms: keys.take("replyMs", "a whole number")?,
            tolerates: keys.take("tolerates", "a whole number of crashed nodes")?,
            roles: keys.take("roles", "a list of words")?,
            show: keys.take("show", SHOW_NEEDS)?,
            scenarios: keys.read_each("scenarios", |id, own| about::scenario(id, own, params))?,
            about: keys.read("about", About::read)?,
            has_fifo: keys.read("fifo", |own| own.flag())?,
            assumes: keys.read_each("assumes", Assumed::read)?,
            measures: keys.read("measures", |all| measures::read(all, params))?,
            has_figure: keys.take::<Option<u32>>("figure", "a function")?.is_some(),
            anomalies: keys.read_each("anomalies", Detected::read)?,
            questions: keys.read("questions", about::questions)?,
            main_actions: &[],
            live_params: keys.read("liveParams", |all| params::values(all, params))?,
            live_start: keys.read("liveStart", main_actions::live_start)?,
            live_suggestion: keys.read("liveSuggestion", |own| own.prose_or(""))?,
        };
        let roles = definition.roles.iter().map(String::as_str);
        let groups = Vec::from_iter(roles.chain(names(&definition.nodes)));
        definition.main_actions = keys.read("mainActions", |all| {
            main_actions::read(all, &definition.operations, &groups, &definition.faults)
        })?;
        keys.refuse_unread()?;
        definition.check_names(&keys)?;
        definition.check_references(&keys)?;
        checks::check_condition_names(&definition, &keys)?;
        Ok(definition)
    }

    /// Returns the names of the properties that do not apply with `params`.
    pub(crate) fn skipped_properties(&self, params: &Params) -> Vec<&'static str> {
        self.only.iter().filter(|(_, wanted)| !wanted.is_met(params)).map(|(name, _)| *name).collect()
    }

    /// Returns the index of a field.
    pub(crate) fn field(&self, name: &str) -> Option<usize> {
        names(&self.state).iter().position(|own| *own == name)
    }

    /// Returns the name of the state field whose value is drawn inside a node: `show.headline`, or else the first field other than `role`.
    pub(crate) fn headline(&self) -> Option<&String> {
        self.show.headline.as_ref().or(self.state.iter().map(|(name, _)| name).find(|name| *name != "role"))
    }

    /// Returns the name of the state field whose value is drawn inside `node`, or `None` if that node shows no field.
    pub(crate) fn headline_at(&self, node: &str) -> Option<&String> {
        let prefix = node.trim_end_matches(char::is_numeric);
        self.headline().filter(|_| self.show.headline_of.as_deref().is_none_or(|own| own == prefix))
    }

    /// Checks that the run language can spell each name, and tell it from the others although it ignores case.
    fn check_names(&self, keys: &Keys<'_>) -> Result<(), ProgramError> {
        for (key, all, signs) in [
            ("nodes", names(&self.nodes), ""),
            ("params", self.params.iter().map(|own| own.id).chain(["seed"]).collect(), "-"),
            ("state", names(&self.state), "_"),
            ("on", names(&self.on), "_-"),
            ("timers", names(&self.timers), "_-"),
            ("timeouts", names(&self.timeouts), "_-"),
            ("scenarios", self.scenarios.iter().map(|own| own.id).collect(), "-"),
            ("measures", self.measures.all.iter().map(|own| own.id).collect(), "-"),
            ("roles", self.roles.iter().map(String::as_str).collect(), "-"),
            ("services", self.services.iter().map(|own| own.name()).collect(), "-"),
        ] {
            keys.require(key, all.len() <= NAMES_MAX, &format!("at most {NAMES_MAX} names"))?;
            for (index, name) in all.iter().enumerate() {
                let is_word = name.starts_with(char::is_alphabetic)
                    && name.chars().all(|letter| letter.is_alphanumeric() || signs.contains(letter));
                keys.require(
                    key,
                    is_word && name.chars().count() <= NAME_CHARS_MAX,
                    &format!("a name of up to {NAME_CHARS_MAX} letters and digits, not “{name}”"),
                )?;
                let is_new = !all[..index].iter().any(|own| own.to_lowercase() == name.to_lowercase());
                keys.require(
                    key,
                    is_new,
                    &format!("another name than “{name}”, which is taken in this or another case"),
                )?;
            }
        }
        let mut ids = Vec::from(BUILT_IN_IDS.map(String::from));
        for (key, properties) in
            [("always", &self.always), ("sometimes", &self.sometimes), ("eventually", &self.eventually)]
        {
            keys.require(
                key,
                properties.len() <= PROPERTIES_MAX,
                &format!("at most {PROPERTIES_MAX} properties"),
            )?;
            for name in names(properties) {
                let id = id_of(name);
                keys.require(key, !id.is_empty() && one_line(name) == name, "a line of words as each name")?;
                keys.require(
                    key,
                    !ids.contains(&id),
                    &format!("another name than “{name}”, since another property is “{id}” too"),
                )?;
                ids.push(id);
            }
        }
        Ok(())
    }

    fn check_references(&self, keys: &Keys<'_>) -> Result<(), ProgramError> {
        if let Some((name, initial)) =
            self.spec_state.iter().flatten().find(|(name, _)| self.field(name).is_none())
        {
            return Err(
                keys.error("state", &format!("“state” needs “{name}: {initial}”, which the tests read"))
            );
        }
        keys.require(
            "replyMs",
            self.reply_ms.is_none() || self.workload.is_some(),
            "a workload or requests",
        )?;
        if let Some(prefix) = &self.clients {
            let is_one_of_several = self.nodes.len() > 1 && names(&self.nodes).contains(&prefix.as_str());
            let wanted = "one of several prefixes, as in “nodes: { c: 2, s: 3 }, clients: \"c\"”";
            keys.require("clients", is_one_of_several, wanted)?;
            keys.require("clients", self.workload.is_some(), "a workload or requests")?;
            keys.require("clients", self.services.is_empty(), "a program without services")?;
        }
        for id in self.about.basics {
            let is_known = self.scenarios.iter().any(|scenario| scenario.id == *id);
            keys.require("about", is_known, &format!("a scenario “{id}” under “scenarios”"))?;
        }
        for (name, _) in self.about.titles.iter().chain(&self.about.citations) {
            let is_known = self.always.iter().any(|(own, _)| own == name);
            keys.require("about", is_known, &format!("a property “{name}” under “always”"))?;
        }
        for name in names(&self.about.properties) {
            let is_known = self.always.iter().chain(&self.sometimes).any(|(own, _)| own == name)
                || names(&self.about.conditions).contains(&name);
            keys.require("about", is_known, &format!("a property “{name}” under “always” or “sometimes”"))?;
        }
        let mut known = [&self.always, &self.sometimes, &self.eventually].map(names).concat();
        known.extend(self.assumes.iter().map(|own| own.text));
        known.extend(self.anomalies.iter().map(|own| own.declared.id));
        for (name, _) in &self.only {
            keys.require(
                "only",
                known.contains(name),
                &format!("the name of a property, an assumption or an anomaly, not “{name}”"),
            )?;
        }
        let Show { headline, headline_of, log, commit, figure, steps, label, topology, .. } = &self.show;
        keys.require("show", *label != Some(false), "a function under label")?;
        keys.require("show", *topology != Some(false), "a function under topology")?;
        keys.require("show", self.show.fields != Some(false), "a function under fields")?;
        keys.require("show", self.show.inspect != Some(false), "a function under inspect")?;
        keys.require("show", self.show.phases != Some(false), "a function under phases")?;
        let is_prefix = headline_of.as_deref().is_none_or(|own| names(&self.nodes).contains(&own));
        keys.require("show", is_prefix, "a prefix of “nodes” under headlineOf")?;
        for (prefix, clause) in &self.show.crash {
            let is_group = names(&self.nodes).contains(&prefix.as_str());
            keys.require("show", is_group, &format!("a prefix of “nodes” under crash, not “{prefix}”"))?;
            let fits = (1..=100).contains(&clause.chars().count());
            keys.require("show", fits, &format!("1 to 100 characters under crash.{prefix}"))?;
        }
        keys.require("show", *steps <= FIGURE_STEPS_MAX, &format!("at most {FIGURE_STEPS_MAX} steps"))?;
        keys.require(
            "assumes",
            self.assumes.len() <= PROPERTIES_MAX,
            &format!("at most {PROPERTIES_MAX} assumptions"),
        )?;
        keys.require("show", *figure != FigureKind::Logs || log.is_some(), "a log for the figure “logs”")?;
        let shown = [headline, log, commit].into_iter().flatten().map(|name| ("show", name.as_str()));
        let durable = self.durable.iter().map(|name| ("durable", name.as_str()));
        for (key, name) in shown.chain(durable).chain(self.roles.first().map(|_| ("roles", "role"))) {
            let hint = did_you_mean(name, names(&self.state));
            keys.require(key, self.field(name).is_some(), &format!("a field “{name}” under “state”{hint}"))?;
        }
        let initial = Vec::from_iter(self.state.iter().map(|(_, json)| json.as_str()));
        self.role(&initial).map_err(|why| keys.error("roles", &why))?;
        for request in self.workload.iter().flat_map(|workload| workload.request_types()) {
            keys.require("workload", names(&self.on).contains(&request), &format!("a handler on.{request}"))?;
        }
        Ok(())
    }

    /// Returns the role of a node whose fields have these values, if the program has roles.
    pub(crate) fn role(&self, fields: &[&str]) -> Result<Option<&str>, String> {
        let Some(index) = self.roles.first().and_then(|_| self.field("role")) else { return Ok(None) };
        match self.roles.iter().find(|role| *role == fields[index].trim_matches('"')) {
            Some(role) => Ok(Some(role)),
            None => Err(format!(
                "state.role is {}: wanted one of {}",
                one_line(fields[index]),
                self.roles.join(", ")
            )),
        }
    }
}

pub(crate) fn names<T>(entries: &Entries<T>) -> Vec<&str> {
    entries.iter().map(|(name, _)| name.as_str()).collect()
}

/// Returns the nodes that `definition` declares. `params` decide the nodes of the last group.
pub(crate) fn members(definition: &Definition, params: &Params) -> Vec<Member> {
    let chosen = params.node_numbers();
    let mut members = vec![];
    for (index, (prefix, count)) in definition.nodes.iter().enumerate() {
        let is_last = index + 1 == definition.nodes.len();
        let mut numbers = Vec::from_iter(1..=if is_last { params.get("n") } else { *count });
        if is_last && !chosen.is_empty() {
            numbers = chosen.to_vec();
        } else if is_last && !definition.numbers.is_empty() {
            numbers = definition.numbers[..numbers.len()].to_vec();
            numbers.sort_unstable();
        }
        for extra in params.extra_node_numbers() {
            if is_last && let Err(at) = numbers.binary_search(&extra) {
                numbers.insert(at, extra);
            }
        }
        let is_client = definition.clients.as_ref() == Some(prefix);
        members.extend(numbers.into_iter().map(|number| match format!("{prefix}{number}") {
            name if is_client => Member::client(name),
            name => Member::server(name),
        }));
    }
    members
}
