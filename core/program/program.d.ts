/** The content of a message. It must be plain data: what JSON can hold, and sets and maps. */
export interface Body {
  /** The message's type, which selects the receiver's handler under `on`. */
  type: string;
  /** An id of your choice. A reply repeats it as `in_reply_to`. */
  msg_id?: any;
  /** Any other fields of the message. */
  [field: string]: any;
}

/** A message that has arrived. It is plain data, so a node can store it and reply later, or pass it to another node that replies. */
export interface Message extends Body {
  /** The sender: a node, a service, or `"client"`. It overwrites any field named `src` in the body. */
  src: string;
}

/** How a type of client request is worded and used. A type of a built-in `workload` takes only `verb` and `answer`. */
export interface Operation {
  /**
   * The verb in its base form. With `"look up"`, a button says “Look up”, and a run says `n8 looks up key 54`. The request's type still
   * works as a verb. The fields follow in their order, and `to`, `by`, `from` and a numeric `key` are written with their names:
   * the verb `"add"` and the fields `{ amount: 99, to: ["x", "y"] }` give `c1 adds 10 to x`.
   */
  verb?: string;
  /** One word to show for each choice of a field: `{ key: { x: "Alice" } }`. A run accepts `Alice` and `x`, and the request holds `x`. */
  words?: Record<string, Record<string, string>>;
  /** If `false`, random tests do not send the request, and searches do so only if they may change settings. */
  random?: boolean;
  /**
   * Words a reply, including an error, as the last answer of `node`, which got the request: `"n56 owns key 54"`. Without a result,
   * the answer lists the reply's fields, or gives an error's `text` or the name of its `code`.
   */
  answer?: (reply: Body, request: Body, node: string) => string | null | undefined;
}

/** The methods of the `node` that a handler receives. */
export interface Actions {
  /** Sends a message to a node or a service. */
  send(to: string, body: Body): void;
  /** Sends a message to every other node. */
  broadcast(body: Body): void;
  /**
   * Sends a reply to the sender of `request`. Its type is the request's type with `_ok` appended, unless `body` has a `type`. A node
   * needs a handler for each type of reply that other nodes send it.
   */
  reply(request: Message, body?: Partial<Body>): void;
  /**
   * Sends a request, and waits up to `timeoutMs` milliseconds for its reply. The first reply goes to its handler under `on`, which gets
   * `context` as its third argument. Without a reply in time, `timeouts[body.type]` runs instead. Later and duplicate replies are ignored,
   * and so are replies to calls from before a crash. The call sets the request's `msg_id`, and never resends it.
   */
  call(to: string, body: Body, timeoutMs: number, context?: any): void;
  /**
   * Starts or restarts the timer whose handler is `timers[name]`. It fires once: after `ms` milliseconds, or after a random delay between
   * `ms` and `maxMs`. A delay must be from 1 ms to one hour.
   *
   * A `key` is an object such as `{ peer }`. Timers with different keys run independently, and the handler gets the key and `data`. Before
   * a key, `maxMs` can be left out: `setTimer("retry", 50, { peer }, { attempt: 2 })`.
   */
  setTimer(name: string, ms: number, maxMs?: number | object, key?: any, data?: any): void;
  /** Stops the timer with this name and key, if it is running. Without a key, stops all timers with this name. */
  clearTimer(name: string, key?: object): void;
  /** Returns the time on this node's clock, in milliseconds. */
  now(): number;
  /**
   * Returns a random integer from 0 to `count - 1`, or a fraction below 1 if `count` is omitted. Like `Math.random()`, it is determined
   * by the run's seed.
   */
  random(count?: number): number;
  /**
   * Explains this step: at n2, `why("votes for n1", "Raft §5.2")` shows “n2 votes for n1” and cites the source. Playback lingers at a
   * `key` step, and passes over a `routine` one. A step keeps its first 20 explanations. If a faulty variant has changed the
   * step, the citation says so. A `KeyEvent` counts as `key`, and gives the step's mark a shape and a name.
   */
  why(text: string, source?: string, weight?: "ordinary" | "key" | "routine" | KeyEvent): void;
  /**
   * Returns `holds`, and lists the condition with ✓ or ✗ under the handler's next `why`, or else under its last `why` or default sentence.
   * `text` is a fact that is true either way, such as “2 of 3 have voted”, or a pair for holding and failing. If a faulty variant has
   * `skipped` the check, the result is `true`, and a failed condition ends in “the node acts anyway”. A step keeps its first 20 conditions.
   */
  check(text: string | [holds: string, fails: string], holds: boolean, skipped?: boolean): boolean;
  /**
   * Adds a line to this step's explanation, as `console.log` does. A step keeps 20 lines of 300 characters. The debugger's console
   * lists the lines of all steps.
   */
  log(...values: unknown[]): void;
}

/**
 * The shape and the name of a step's mark, as in `{ decided: "commit" }`. The shapes are a crown, a square, a bar, a crossed box and a
 * diamond, in this order. The name is a fixed text of up to 24 characters.
 */
export type KeyEvent = { elected: string } | { decided: string } | { began: string } | { lost: string } | { event: string };

/** The node at which a handler runs. */
export interface Node<State = any> extends Actions {
  /** This node's name, such as `n1`. */
  readonly id: string;
  /** The names of all nodes, including this one. */
  readonly nodes: string[];
  /** The names of the other nodes. */
  readonly peers: string[];
  /** The values of the run's parameters, by name. */
  readonly params: Readonly<Record<string, any>>;
  /** This node's state, which a handler changes in place. No other variable lasts from one step to the next. */
  state: State;
}

/** A node as properties, measures and figures see it. */
export interface Snapshot<State = any> {
  /** The node's name. */
  id: string;
  /** False while the node is crashed. */
  up: boolean;
  /** The node's state. While it is crashed, the fields that are not durable have their initial values. */
  state: State;
}

/** A client's request, with its first reply. */
export interface Call {
  /** The node that was asked. */
  node: string;
  /** The body of the request. */
  request: Body;
  /** The body of the first reply, or `null` if there is none yet. */
  reply: any;
  /** Whether the node crashed before it replied. */
  lost: boolean;
  /** True for the first call whose reply failed the workload's check. */
  invalid?: boolean;
  /** The true time of the request, in milliseconds. Reading it needs `timed`. */
  requestedAtMs: number;
  /** The true time of the reply, or `null` if there is none yet. Reading it needs `timed`. */
  repliedAtMs: number | null;
}

/** A call whose reply has not come in time. To retry it, pass its parts to `node.call` again. */
export interface Timeout {
  /** The node or service that was called. */
  to: string;
  /** The request. */
  body: Body;
  /** The caller's context. */
  context: any;
}

/** The second argument of a property. */
export interface Run {
  /** The values of the run's parameters, by name. */
  params: Node["params"];
  /** The clients' requests so far, oldest first. A property can read them only if the program declares `requests` or `calls`. */
  calls: Call[];
  /**
   * For each of `calls`, the positions of its request and its reply in the sequence of all requests and replies, counted from 1. `end`
   * is `null` until the reply. Order calls by these positions, because their times can be equal.
   */
  spans: { start: number; end: number | null }[];
  /** The true time in milliseconds, which faults of clocks do not affect. Outside a picture, reading it needs `timed`. */
  nowMs: number;
  /** How far each node's clock is ahead of true time, in milliseconds, by its name. Reading it needs `timed`. */
  clockErrorsMs: Record<string, number>;
  /**
   * An object in which this property can keep plain data between calls, such as the leader of each past term. It starts empty. An
   * `eventually` property has no memory.
   */
  memory: Record<string, any>;
}

/** What is wrong, and where. A property or an anomaly's `detect` may return it in place of the string `text`, with the same verdict. */
export interface Witness {
  /** What is wrong: a sentence without its full stop. */
  text: string;
  /** The names of the nodes that the topology marks. By default, the nodes that `text` names. */
  nodes?: string[];
  /** What the figure needs to draw this case later, such as a key or a block: at most 4 KiB of JSON. */
  data?: unknown;
}

/**
 * The violation or harmful anomaly whose nodes the topology marks, as it was at its step. Draw this case in red, and do not search the
 * current state for another. If the state may have changed since, give the step: `At step ${example.step}: ${example.text}.`
 */
export interface Example {
  /** The key under `always`, `eventually` or `anomalies`, or the id of a built-in property. */
  name: string;
  /** Whether it is an anomaly, and not the failure of a property. */
  isAnomaly: boolean;
  /** The step at which the property first failed or the anomaly began. */
  step: number;
  /** The description. For `eventually`, it begins with “after the run has settled, ”. */
  text: string;
  /** The names of the marked nodes. */
  nodes: string[];
  /** The witness's `data`, or `null`. For a history, `{ transactions }`: the names of the anomaly's transactions, in a cycle's order. */
  data: any;
}

/** A history that an `always` property returns for the checker of transactions to judge. The property holds unless that finds an anomaly. */
export interface Transactions {
  /** The isolation level that the history must keep, such as `serializable` or `snapshot-isolation`. */
  isolation: string;
  /** The transactions so far, in any order. */
  transactions: Transaction[];
}

/** A transaction of a history. */
export interface Transaction {
  /** Its name in the description of an anomaly. */
  name: string;
  /** The node that runs it. The topology marks that node if the transaction is part of an anomaly. */
  node?: string;
  /**
   * Its reads and writes, such as `[["r", "x", null], ["w", "x", 7]]`. A value is an integer or a word, and must be written to its key
   * only once. `null` is the initial value.
   */
  steps: (string | number | null)[][];
  /** How it has ended. Use `unknown` for one that may yet commit. */
  outcome: "committed" | "aborted" | "unknown";
  /** The time at which it began, for a level that respects real time. Equal times overlap, so prefer the positions in `spans`. */
  start?: number;
  /** The time at which it ended. It precedes the transactions that start later. */
  end?: number;
}

/** The long form of an entry of `params`. */
export interface Parameter {
  /**
   * The default: an integer, a boolean, or a list of choices of which the first is the default. Omit it for `n`, whose default comes from
   * `nodes`, and for a faulty variant.
   */
  default?: number | boolean | string[];
  /** The smallest allowed value of a number. The default is 0, or 1 for `n`. */
  min?: number;
  /** The largest allowed value of a number. The default and upper limit is 1,000,000, or 32 for `n`. */
  max?: number;
  /**
   * The unit of a number other than `n`: `"ms"`, `"s"`, `"%"` or another word of up to 12 letters. The user may write it, as in `q 10 %`,
   * and may give a time in another unit, as in `leaseMs 1 s`. Handlers get a whole number of the declared unit: 10 and 1000.
   */
  unit?: string;
  /**
   * The values of other parameters for which this parameter has an effect: `{ mode: ["leases"] }`. With other values, the page's form
   * hides it. Not for `n` or a faulty variant.
   */
  only?: Record<string, (string | number | boolean)[]>;
  /**
   * Makes the value a node's number, or `null` by default. The last group gets that node unless it has the node already: `with spare 45`
   * adds `n45`, which `params.n` does not count. Only `title` and `help` may accompany this key.
   */
  extraNode?: true;
  /** The parameter's label on the page. If its last word is one letter, as in "Bits m", a run text can use that letter: `with m 8`. */
  title?: string;
  /** A sentence that explains the parameter. */
  help?: string;
  /**
   * Makes the parameter a faulty variant: a flag that is off by default. The value names the property that the variant breaks: an
   * `always` property, `valid-replies`, `liveness` or `latency`.
   */
  breaks?: string;
  /** The values of other parameters that a faulty variant needs, such as `{ mode: "locking" }`. Choosing the variant sets them. */
  params?: Node["params"];
}

/** An entry of `assumes`. Once a run violates it, the properties that depend on it are reported as “not guaranteed”. */
export interface Assumption<State = any> {
  /**
   * The faults that violate the assumption. A message that a partition drops counts as `loss`, but one to a crashed node does not.
   * `loss from a running node` also excuses a message whose sender has crashed. `clock` is any change to a clock, and
   * `drift` is any but a jump forward as the first step, which only sets an offset. An `early timer` is fired before it is due.
   */
  never?: ("crash" | "loss" | "loss from a running node" | "duplication" | "clock" | "drift" | "early timer")[];
  /**
   * Must return `true` after every step. Returning `false` or a string that describes the violation, or throwing, violates the
   * assumption.
   */
  holds?(nodes: Snapshot<State>[], run: Omit<Run, "memory">): boolean | string;
  /** The names of the properties that depend on the assumption. The default is all but `no-errors`. */
  properties?: string[];
  /**
   * Set this to `false` if the system is meant to run under faults that violate the assumption, and only its `properties` depend on
   * it. Then a search keeps to the assumption only if it asks whether such a property `is broken`. The default is `true`.
   */
  faultModel?: boolean;
}

/** The second argument of an anomaly's `detect`. Its `calls` include the requests of a workload. */
export interface AnomalyRun extends Omit<Run, "memory"> {
  /** The indices in `calls` of the calls that this step has answered. Use them to compare a reply with the state at that moment. */
  answered: number[];
  /**
   * For each call, the positions of its request and its reply in the sequence of all requests and replies, counted from 1. `end` is
   * `null` until the reply.
   */
  spans: { start: number; end: number | null }[];
}

/** An entry of `anomalies`: an undesirable outcome that is reported when it occurs, but does not fail a test. */
export interface Anomaly<State = any> {
  /** The name of a custom anomaly, such as `write skew`, which is also a condition. A built-in id takes no `title`, `condition` or `harmless`. */
  title?: string;
  /** The condition that is offered for a custom anomaly, such as `there is write skew`. The default is the title. */
  condition?: string;
  /** Makes a custom anomaly a note instead of a harm. This clause follows the title: `safe, because the longer chain wins`. */
  harmless?: string;
  /**
   * The properties that every occurrence violates. In a mode from which `only` removes such a property, `PROPERTY has failed` means
   * any anomaly that names the property here.
   */
  violates?: string | string[];
  /** A sentence on how the anomaly can occur, or why it should not. */
  note?: string;
  /**
   * Called after every step. Returns a description if the anomaly is present. The same description in consecutive steps counts as one
   * occurrence. If the function throws, its error is reported as the description.
   */
  detect(nodes: Snapshot<State>[], run: AnomalyRun): string | Witness | false | null | undefined;
}

/** A button that needs no selection. Give either `request` or `command`. */
export interface MainAction {
  /** The button's text, of up to 24 characters: `"Crash the head"`. */
  label: string;
  /** The type of request to send. The page chooses its arguments. */
  request?: string;
  /**
   * Crashes or pauses a node, separates a node and a minority from the others, or starts a new run with another seed.
   * A partition holds its messages until the repair if `faults` has neither `partition` nor `loss`.
   */
  command?: "crash" | "pause" | "partition" | "startAgain";
  /** The nodes among which the button chooses: one of `roles`, a prefix of `nodes`, or a node's name. By default, any node. */
  at?: string;
  /** Makes the button say that it goes beyond the fault model. A button that violates an assumption at once says so by itself. */
  exceedsModel?: boolean;
}

/** A question that *Search runs* and `quorum ask` offer. The answer is “yes” if a run reaches its condition. */
export interface Question {
  /** The question's name on the command line. */
  id: string;
  /** The question as the reader sees it. */
  question: string;
  /** Further words by which the reader can find the question in the list. */
  keywords?: string;
  /** The run's parameters, written as after `with` in the run language: `"n 5"`. */
  with?: string;
  /** Lines of the run language that lead to the step at which the search begins. */
  start?: string[];
  /** The condition that a run must reach, such as `"at least 2 nodes are leader"`. */
  condition: string;
  /** The bounds of the search, as in `quorum find`. */
  bounds?: {
    /** Maximum number of faults in a run. */
    faults?: number;
    /** The kinds of fault that the search may inject. */
    allow?: ("crash" | "cut" | "pause" | "drop" | "delay" | "copy" | "clock" | "disk")[];
    /** Maximum number of client operations in a run. */
    operations?: number;
    /** Maximum number of timeouts on one path of the model checker. */
    timers?: number;
    /** The number of random runs. */
    randomRuns?: number;
    /** Maximum number of steps in one random run. */
    steps?: number;
    /** Maximum number of states that the model checker visits. */
    maxStates?: number;
  };
  /** A clause that says what a found run shows. It replaces the description of the run's last step. */
  outcome?: string;
  /** The explanation to give if a run is found. It must be true of every run that the search can find. */
  yes?: string;
  /** The explanation to give if no run is found. */
  no?: string;
}

/** The second argument of a measure's functions. */
export interface MeasureRun extends Omit<Run, "memory"> {
  /** The number of messages sent so far, by type. */
  sent: Record<string, number>;
  /** The crashes so far, each with its node and its time in milliseconds. */
  crashes: { node: string; atMs: number }[];
  /** Each directed link that has been set to lose messages from the start, with its probability of loss. */
  lossyLinks: { from: string; to: string; rate: number }[];
  /**
   * Whether no time has passed, as when the user asks for the theory without a run. `theory` should then use the parameters alone, and
   * ignore limits that only the simulation has.
   */
  atStart?: boolean;
}

/** An entry of `measures`: a number that describes a run. */
export interface Measure<State = any> {
  /** The measure's label on the page. */
  title?: string;
  /** A sentence that defines the measure. If one of its functions fails, the error is shown instead. */
  help?: string;
  /** `count`, the default; `share` for a fraction; or `ms` for a time in milliseconds. */
  unit?: "count" | "share" | "ms";
  /** Returns the measured value, from 0 to 10¹², or `null` if the measure does not apply. */
  value(nodes: Snapshot<State>[], run: MeasureRun): number | null | undefined;
  /** The formula that predicts the value, as text. Give both `formula` and `theory`, or neither. */
  formula?: string;
  /**
   * Returns the formula's value, or `null` if the formula does not apply. It is not called with a faulty variant, or after a restart, a
   * change to links, a manual delivery or any fault other than a crash. Use `run.crashes` to decide whether the formula still applies
   * after crashes.
   */
  theory?(nodes: Snapshot<State>[], run: MeasureRun): number | null | undefined;
  /** Whether `theory` is also called in runs with `lossyLinks`. */
  allowsLoss?: boolean;
  /**
   * The numeric parameters for which the formula also holds above their `max`, up to 10,000,000. No run has such values, so `theory`
   * and `checkParams` then get an empty list of nodes, and must use the parameters alone.
   */
  unbounded?: readonly string[];
}

/** The result of `show.inspect`: a node's state, worded for a reader. */
export interface Inspection {
  /** The node's role, such as `"client"`: a constant string. The default is the field `role`, or “running”. A crashed node shows “crashed”. */
  role?: string;
  /** Up to 12 panels with different titles. */
  panels: Panel[];
}

/**
 * A part of an `Inspection`, with either `facts`, or `columns` and `rows`. The title, the labels and the names of the columns must be
 * constant strings. A boolean value is shown as “yes” or “no”, and `null` as “none”.
 */
export interface Panel {
  /** The panel's heading. */
  title: string;
  /** Whether the content survives a crash. A crashed node shows only its durable panels. */
  durable?: boolean;
  /** Up to 64 values by their labels. A value that is `undefined` is left out, and so is a panel without values. */
  facts?: Record<string, string | number | boolean | null | undefined>;
  /** The names of a table's 1 to 6 columns. About four fit the inspector. */
  columns?: string[];
  /** The table's rows, of which the first 200 are shown. To highlight changes, the inspector matches rows by their first cells. */
  rows?: (string | number | boolean | null)[][];
}

/** The second argument of `show.topology`, `show.inspect` and `figure`. Its `calls` include the requests of a workload. */
export interface DrawnRun<State = any> extends Omit<Run, "memory"> {
  /**
   * The handler that ran in this step: its node, that node's previous state, and the sender and body of any message or request that it
   * handled. It is `null` if no handler ran.
   */
  current: { node: string; before: State; from: string | null; body: Body | null } | null;
  /** The names of the paused nodes. */
  paused: string[];
  /** A description of each `always` property that fails now, of the first invalid reply, and of a failure of liveness. */
  violations: string[];
  /** The number of the current step. */
  step: number;
  /**
   * The case to show in red: the failed property that the page's banner names, even if it holds again. Without a failure, it is the
   * latest harmful anomaly that is still detected or is a `lost-write`.
   */
  example: Example | null;
  /** The description of each anomaly that is detected at this step, harmless or not, by its id. */
  anomalies: Record<string, string>;
}

/** The request or round that a step belongs to, such as `{ term: 3 }`. It has up to three fields, each an integer or a node's name. */
export type Subject = Record<string, number | string | null | undefined>;

/**
 * A node's card in the topology. A field that is omitted or `null` keeps its default. A line has room for about 16 characters, and is cut
 * after 20.
 */
export interface Card {
  /** The node's name in the story, shown after its id if it fits: `Alice` gives `c1 Alice`. About 9 characters fit. */
  name?: string | null;
  /** How many replicas the node stands for, up to 99. Several are drawn as a stack, and the legend says that they are simulated as one. */
  replicas?: number | null;
  /** Whether the node's timers get no countdown bar. Use it for timers that model random events, such as finding a block. */
  hideTimers?: boolean;
  /** The node's role. The default is the state's field `role`, if the program declares `roles`. */
  role?: string | null;
  /** The node's main value with a label, such as `voted for n1`. The default shows the field that `show.headline` names. */
  value?: string | null;
  /** A colour from 0 to 4 that tints the card, such as that of its value in the figure. */
  tone?: number | null;
  /** Whether the node has a crown. By default the roles `leader`, `primary` and `coordinator` do. */
  leader?: boolean;
  /** Whether the node is marked as Byzantine. */
  byzantine?: boolean;
  /** The node's term or view, such as `term 4`. Set `old` once a later one has replaced it. `tone` is a colour from 0 to 4. */
  epoch?: { text: string; old?: boolean; tone?: number } | null;
  /**
   * Progress towards a quorum, drawn as `votes 2 of 3`. `count` is a number or a list of nodes, and `tone` is a colour from 0 to 4. A
   * full counter is shown only in steps at its own node.
   */
  counter?: { text: string; count: number | string[]; needed: number; tone?: number } | null;
}

/**
 * The long form of a result of `show.label`. If colours stand for values in your pictures, return this form for every message: with a
 * string, the arrow has the colour of the message's type until a card has a `tone`.
 */
export interface MessageLabel {
  /** The label, or nothing for the default. */
  text?: string | null;
  /** The colour, from 0 to 4, of the value that the message carries. The default is neutral; 4, a grey, is close to it. */
  tone?: number | null;
  /** Whether the message carries bulk data. Its arrow is thick, and the legend tells data from control. */
  data?: boolean;
}

/** The result of `show.topology`: what the topology shows at the current step. */
export interface Topology {
  /** The cards, in the order of the nodes. */
  cards?: (Card | null)[];
  /** The links to draw between nodes, such as those of a chain, each as `[from, to]`. A link has no arrowhead. */
  links?: string[][];
  /**
   * Up to 32 replacements of whole words in the topology's message labels, for wording that depends on the run: `[["x", "Alice"]]`.
   * They apply in order. A replacement is skipped if the label would become too long.
   */
  relabel?: string[][];
  /**
   * Up to six rows of nodes, from the top left, in place of `show.arrangement`: `[["c1", "c2"], ["m1"], ["s1"]]`. Each node or service
   * that is not `unused` must be in exactly one row. A row that is too long zigzags, and a crowded cluster of eight or more nodes may become a ring. Use only the parameters, so that nodes do not move.
   */
  rows?: string[][] | null;
  /** The nodes that the parameters give nothing to do. They are drawn small in a corner, even if `rows` lists them. */
  unused?: string[] | null;
  /**
   * A part of the real system that no node simulates, such as `time masters: GPS and atomic clocks`, in about 60 characters. It is a
   * dashed band at the bottom, with a line up to each of `nodes`, so put those in the last row. Return it at every step or at none.
   */
  unsimulated?: { text: string; nodes?: string[] } | null;
  /**
   * A strip that shows the phases of a request or round, which `title` names. `names` lists up to six phases in order, and should be the
   * same at every step. `current` is one of them; omit it if none has begun.
   */
  phases?: { title?: string; names: string[]; current?: string | null } | null;
  /** The request or round that the step belongs to. */
  subject?: Subject;
}

/** The recent history in the second argument of `figure`. It covers the last `show.steps` steps. */
export interface FigureRun<State = any> extends Omit<Run, "memory"> {
  /** The steps at running nodes, each with its number, its true time, its node, and that node's state afterwards. */
  steps: { step: number; atMs: number; node: string; state: State }[];
  /** The time at which those steps begin, or 0 if they reach back to the start. Do not draw earlier times from them. */
  sinceMs: number;
  /** The steps in which a node crashed. */
  crashes: { step: number; atMs: number; node: string }[];
  /** The messages of those steps. `sent` and `received` are step numbers; `received` is `null` if the message is lost or in flight. */
  messages: { from: string; to: string; body: Body; sent: number; received: number | null; lost: boolean }[];
}

/** A labelled part of a figure. */
export interface Cell {
  /** The cell's label. */
  text?: string | number;
  /** A short secondary text. */
  note?: string;
  /**
   * The style: `outline` (the default) for something tentative, `solid` for final, `pending` for awaited, `struck` for superseded, `harm`
   * for lost or broken, and `text` for a label alone.
   */
  look?: "outline" | "solid" | "pending" | "struck" | "harm" | "text";
  /** A colour, from 0 to 4. */
  tone?: number;
}

/** A node of a `graph`. */
export interface GraphNode extends Cell {
  /** The name by which arrows refer to it. */
  id?: string | number;
  /** The index of its column, from 0. */
  column?: number;
  /** The index of its row, from 0. */
  row?: number;
  /** Its position on the circle, clockwise from 0 to below 1. A node there shows no `note`, and with the look `text` it is a dot. */
  at?: number;
  /** A few words beside it. */
  tag?: string;
}

/** A row of `intervals`. */
export interface IntervalRow {
  /** Its label. Neighbouring rows with the same label form a group. */
  text?: string;
  /** What it shows, in a word or two. */
  note?: string;
  /** Whether its label stands out. */
  highlighted?: boolean;
  /** A node whose crashes, pauses and isolation in the last `show.steps` steps are drawn under the row. */
  faultsOf?: string;
  /** Up to 400 intervals. One without `toMs` still lasts. Its `note` follows its `text` if there is room. A part in the future, up to `untilMs`, is lighter. */
  bars?: (Cell & { fromMs: number; toMs?: number | null })[];
  /** Up to 400 moments, each a diamond with its `text`. Close marks are stacked and share a label. A `guide` is a line through all rows. */
  marks?: (Cell & { atMs: number; guide?: boolean })[];
}

/** The result of `figure`: a picture of one step. It must have exactly one of `grid`, `graph`, `intervals`, `ring`, `trees` and `lanes`. */
export interface Figure {
  /** The figure's heading. */
  title?: string;
  /** A sentence that says what the figure shows at this step. */
  conclusion?: string;
  /** Whether the conclusion is shown as a warning. */
  harmful?: boolean;
  /** The request or round that the figure shows. */
  subject?: Subject;
  /** Sample cells whose texts explain their looks and tones. It is ignored with `lanes`. */
  legend?: Cell[];
  /** A table of up to 32 rows and 32 columns. */
  grid?: {
    /** What a column stands for, in the singular, such as `slot`. */
    heading?: string;
    /** The columns' labels. */
    columns: (string | number)[];
    /** The rows. `text` and `note` label a row, and `cells` has a cell or `null` for each column. */
    rows: { text?: string; note?: string; highlighted?: boolean; cells: (Cell | null)[] }[];
    /** Whether columns that do not fit continue below. Otherwise the first columns are left out. */
    wraps?: boolean;
  };
  /** Up to 400 nodes and 400 arrows. The nodes stand in `columns` and `rows`, or without those on a circle. */
  graph?: {
    /** What a column stands for, in the singular, such as `height`. */
    heading?: string;
    /** A label, which may be empty, for each of up to 32 columns. If the columns do not fit side by side, they run downwards. */
    columns?: (string | number)[];
    /** A label, which may be empty, for each of up to 32 rows. */
    rows?: string[];
    /**
     * Whether the `columns` are the stages of a data flow. A flow has no `rows`, and its nodes have no `row`: the nodes of a column share the
     * height evenly, in their order. Arrows are straight and join the facing sides of boxes, so connect neighbouring columns.
     */
    flow?: boolean;
    /** The nodes. Long texts wrap in a box. Close nodes on a circle move apart and keep their order. */
    nodes: GraphNode[];
    /** The arrows, between the `id`s of two nodes. Their `text` is a label. With the look `text`, an arrow is a plain line. */
    edges?: (Cell & { from: string | number; to: string | number })[];
    /** Sample arrows whose texts explain their looks and tones. */
    edgeLegend?: Cell[];
  };
  /** Intervals and moments on an axis of true time. */
  intervals?: {
    /** The start of the axis, in milliseconds. The default is 0. */
    fromMs?: number;
    /** The end of the axis, if it lies after the current time. */
    untilMs?: number;
    /** Up to 32 rows. */
    rows: IntervalRow[];
    /** Periods that are shaded across all rows. One without `toMs` still lasts. */
    bands?: { text: string; fromMs: number; toMs?: number | null }[];
  };
  /**
   * A circle with up to 400 arcs and 400 items. The position `at` runs clockwise from 0 to below 1. An arc ends at its position, and
   * begins where the previous arc ends.
   */
  ring?: { arcs?: (Cell & { at: number })[]; items?: (Cell & { at: number })[] };
  /** Up to 12 trees of up to three levels. A cell has at most 12 children. */
  trees?: (Cell & { children?: (Cell & { children?: Cell[] })[] })[];
  /** A space-time diagram with up to 32 rows, 400 events and 400 messages. */
  lanes?: {
    /** The rows' names, from the top. */
    rows: string[];
    /**
     * The events, oldest first. `text` is up to three characters inside the event's circle, and `note` stands beside it. An event with
     * `onCut` is filled. The cut passes through it if it is its row's first event after those that `cut` counts.
     *
     * To line up simultaneous events, give every event a `column` from 0 to 400. Columns must increase along each row and each message.
     * The `tone` of an event or a message is a colour from 0 to 4.
     */
    events: { row: string; text?: string | number; note?: string; harmful?: boolean; onCut?: boolean; column?: number; tone?: number }[];
    /**
     * The number of columns to leave room for. The default is 5. Two figures line up if they have the same `rows` and `columns`, and their
     * events have a `column` and fit the width. A message in flight needs a column after the last event.
     */
    columns?: number;
    /** Labelled vertical lines through all rows, such as a deadline. Every event then needs a `column`. */
    lines?: { column: number; text?: string }[];
    /** Labelled bars between two events of one row. `from` and `to` are indices in `events`. A span without `to` still lasts. */
    spans?: { from: number; to?: number | null; text?: string }[];
    /** Rows that stand out. A `note` is shown below the diagram, after the row's name. */
    highlights?: { row: string; note?: string }[];
    /** The arrows. `type` is one of the program's message types, `to` is a row, and `sent` and `received` are indices in `events`. */
    messages?: { type: string; sent: number; to: string; received?: number | null; lost?: boolean; text?: string; thin?: boolean; tone?: number }[];
    /** A cut through the diagram: for each row, the number of its events before the cut. */
    cut?: number[];
    /** The rows that the cut has not reached. */
    uncut?: string[];
    /** A text that explains the cut. It requires `cut`. */
    key?: string;
    /** Calculations below the diagram, each as an expression and its result. */
    sums?: { text: string; result: string | number }[];
  };
}

/**
 * A program's default export. Every key is optional. Names must begin with a letter. Texts for readers are cut after 300 characters, and
 * a line break with its indentation counts as one space.
 */
export interface Program<State = any> {
  /** The program's name on the page. */
  title?: string;
  /**
   * The number of nodes, 3 by default. An object declares up to four groups: `{ t: 1, p: 3 }` gives `t1`, `p1`, `p2` and `p3`. The
   * parameter `n` changes the size of the last group.
   */
  nodes?: number | Record<string, number>;
  /** The numbers in the names of the last group, in place of 1, 2, 3 and so on. A run with `n` nodes takes the first `n`, and sorts them. */
  numbers?: number[];
  /**
   * Lets the user choose the numbers of the last group: `with nodes 3, 19, 35`, or `params: { nodes: [3, 19, 35] }` in a scenario. A list
   * has 2 to 32 different numbers from 0 to 65,535, whatever the range of `n`. Handlers see the names in rising order in `node.nodes`, and
   * the length of the list in `params.n`. Only a run with such a list has `params.nodes`: test for it with `"nodes" in params`.
   * `title` and `help` describe the field on the page.
   */
  customNumbers?: { title?: string; help?: string };
  /**
   * Refuses a combination of parameters and node names by returning a sentence that says what to change: "n70 does not fit a ring of 6
   * bits: set bits to 7 or more". Returns nothing to accept the combination, as it must for the defaults.
   */
  checkParams?: (params: Node["params"], nodes: string[]) => string | null | undefined;
  /**
   * The group of nodes that are the clients, such as `"c"` with `nodes: { c: 2, s: 3 }`. Only they get the requests. They pass them to the
   * servers in messages, which faults can lose, and reply when they have an answer. A test partitions clients, but does not crash them. It
   * cannot be combined with `services`.
   */
  clients?: string;
  /**
   * The parameters with their defaults: `{ waitMs: 100, fast: false, mode: ["push", "pull"] }`. In a list of choices, the first is the
   * default. Handlers read the values from `node.params`.
   */
  params?: Record<string, number | boolean | string[] | Parameter>;
  /** Every field of a node's state, with its initial value. */
  state?: State;
  /** The fields of the state that survive a crash. They are written to disk before the handler's messages are sent. */
  durable?: (keyof State)[];
  /** Runs when a node starts or restarts. A crash clears all timers, so set them here. */
  start?(node: Node<State>): void;
  /** A handler for each type of message. For the reply to a `node.call`, it also gets that call's context. */
  on?: Record<string, (node: Node<State>, msg: Message, context: any) => void>;
  /** A handler for each timer. For a timer with a key, it also gets the key and the data. */
  timers?: Record<string, (node: Node<State>, key: any, data: any) => void>;
  /** A handler for each type of request that `node.call` sends. It runs if no reply has come in time. */
  timeouts?: Record<string, (node: Node<State>, call: Timeout) => void>;
  /**
   * Invariants, by name. Each must return `true` at the start and after every step. To fail, it returns `false` or a string that says
   * what is wrong. It can also return a history of transactions. It is called only when something that it can see has changed, and does
   * not hold if it throws.
   */
  always?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean | string | Witness | Transactions>;
  /** Properties that must return `true` at some step of at least one run of a test, by name. */
  sometimes?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean>;
  /**
   * Liveness properties, by name. They are checked while there is no fault: when nothing is pending, and after `settleMs` without
   * a fault or an update. Each must then return `true`. To fail, it returns `false` or a string that says what is wrong. It returns
   * `null` while the goal cannot be expected, for example because a needed node is down. The goal is then undecided.
   */
  eventually?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean | string | Witness | null>;
  /**
   * Limits properties and assumptions to some values of parameters: `{ "total order": { mode: ["sequencer"] } }`. With other values,
   * they are neither checked nor listed. A property under `sometimes` stays a condition, but a test need not reach it; with an empty
   * list, as in `{ n: [] }`, no test must. A key can also be an anomaly's id, unless a property has that name.
   */
  only?: Record<string, Record<string, (string | number | boolean)[]>>;
  /**
   * Gives properties and measures the true time, and them and figures the times of `calls`. Properties then run after every step of a node. The
   * model checker has no time, so it proves nothing about such a program.
   */
  timed?: boolean;
  /** Gives properties the `calls` of a built-in `workload` too. */
  calls?: boolean;
  /**
   * Your own types of client request, instead of a `workload`. Give each field its maximum value or its choices:
   * `{ propose: { value: 9 }, order: { plan: ["attack", "retreat"] } }`. `operations` can give each type a verb.
   */
  requests?: Record<string, Record<string, number | string[]>>;
  /** How each type of request of `requests` or the `workload` is worded and used: `{ lookup: { verb: "look up" } }`. */
  operations?: Record<string, Operation>;
  /** A built-in workload, which supplies the clients' requests and checks the replies. */
  workload?: "echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "register" | "txn-list-append" | "txn-rw-register";
  /** The isolation level that a workload of transactions checks, such as `snapshot-isolation`. The default is `strict-serializable`. */
  isolation?: string;
  /**
   * The key-value stores to which nodes can send `read`, `write` and `cas`. Their replies go to the handlers `read_ok`, `write_ok`,
   * `cas_ok` and `error`, and are ignored if that handler is missing.
   */
  services?: ("lin-kv" | "seq-kv" | "lww-kv")[];
  /** The faults that a test injects. The default is `partition` and `delay`, and also `crash` if a field is durable. */
  faults?: ("partition" | "delay" | "loss" | "duplication" | "crash" | "pause" | "clock")[];
  /**
   * How long the nodes may take to catch up or to reply once there is no fault, in milliseconds. The default is 3,000. Give a function
   * if the time depends on the parameters.
   */
  settleMs?: number | ((params: Node["params"]) => number);
  /** Adds the property `latency`: every request must succeed within this many milliseconds, even during faults, unless its node crashes. */
  replyMs?: number;
  /**
   * How many nodes may stay crashed while the others must still make progress. The default is 0. With more, every second run of a test
   * ends with nodes still crashed.
   */
  tolerates?: number;
  /** The possible values of the state's field `role`. The topology shows the role, and run texts can use it: `crash leader`. */
  roles?: string[];
  /** How the nodes and messages are drawn. */
  show?: {
    /** The field that is shown on each node's card. */
    headline?: keyof State;
    /** The group of nodes that show the headline, by the prefix of their names. By default all nodes do. */
    headlineOf?: string;
    /**
     * What a crash loses, in up to 100 characters, by the prefix of a group of nodes: `{ w: "its map output is lost" }` gives “w2 crashes,
     * and its map output is lost”. By default a node “keeps its disk”, or “loses all its state” if no field is `durable`.
     */
    crash?: Record<string, string>;
    /** The field that holds the node's log. */
    log?: keyof State;
    /** The field that holds the number of committed log entries. */
    commit?: keyof State;
    /**
     * The built-in figure, which shows up to nine nodes: their `fields` (the default), their `logs`, or a `timeline` of their roles and
     * headlines over the last 400 steps.
     */
    figure?: "fields" | "logs" | "timeline";
    /** How many recent steps your own `figure` function receives, up to 400. The default is 0. */
    steps?: number;
    /**
     * How the nodes are placed. In a `hub`, the first stands above a row of the others. The default is a hub for groups such as
     * `{ c: 1, p: 3 }`, and otherwise a ring.
     */
    arrangement?: "ring" | "line" | "hub";
    /** Where the topology goes: `beside` the figure, in a `narrow` column, or in a strip `above` it, which suits one or two rows. */
    place?: "beside" | "narrow" | "above";
    /**
     * Returns the label of a message's arrow, or nothing for the default. The default is the message's type and, if it fits, one value:
     * its only field, or else a field `value`, or else its only boolean or number.
     */
    label?(body: Body, params: Node["params"]): string | MessageLabel | null | undefined;
    /**
     * Returns what the inspector and a message's one-line summary display in place of the message's fields, or nothing for the default.
     * The result is like the `facts` of a `Panel`. The debugger and `saying` still see the fields.
     */
    fields?(body: Body, params: Node["params"]): Panel["facts"] | null;
    /** Returns the cards, links, phases and subject of the current step. */
    topology?(nodes: Snapshot<State>[], run: DrawnRun<State>): Topology;
    /** Returns the bands of the space-time diagram: up to 32 tracks, one for each request or round, each with its own `title`. */
    phases?(nodes: Snapshot<State>[], params: Node["params"]): Topology["phases"][];
    /** Returns what the inspector and `show n1` display in place of the node's fields. Conditions and the debugger still see the fields. */
    inspect?(node: Snapshot<State>, run: DrawnRun<State>, nodes?: Snapshot<State>[]): Inspection;
  };
  /**
   * Named runs in the run language, without a header: `{ split: "cut n1 | others\nrun 1 s" }`. The first is the default. To add a title,
   * a caption, parameters or a seed, give an object with the text as `run`.
   */
  scenarios?: Record<string, string | { run: string; title?: string; caption?: string; params?: Node["params"]; seed?: number }>;
  /**
   * Whether each link delivers messages in the order in which they were sent. It also counts as an assumption, because delaying or
   * delivering a single message can still reorder a link.
   */
  fifo?: boolean | ((params: Node["params"]) => boolean);
  /** Up to 12 assumptions on which the properties depend. Each name completes “It assumes that …”. */
  assumes?: Record<string, Assumption<State>>;
  /** The program's own measures, by id. */
  measures?: Record<string, Measure<State>>;
  /**
   * Up to 12 anomalies that the program detects. A key is a built-in id, such as `stale-read` or `lost-write`, or a custom id, such as
   * `write-skew`, whose entry needs a `title`. As a condition, an anomaly stays true once it has happened, and is never proved impossible.
   */
  anomalies?: Record<string, Anomaly<State>>;
  /** Up to 32 questions that *Search runs* and `quorum ask` offer. Put the most common first. */
  questions?: Question[];
  /**
   * Up to 4 buttons that the page always offers. The page adds *Repair*. By default they are the first write and read, a crash and a partition.
   */
  mainActions?: MainAction[];
  /** The parameters of the live cluster that differ from the defaults. */
  liveParams?: Node["params"];
  /** Lines of the run language that the live cluster plays before it is shown, for at most 2,000 steps. If they fail under changed parameters, it starts empty. */
  liveStart?: string;
  /** One thing to try with the main actions, and what it shows. It is hidden if the user changes a parameter. */
  liveSuggestion?: string;
  /** Returns your own figure for the current step, or a list of one or two. The result replaces the built-in figure of `show.figure`. */
  figure?(nodes: Snapshot<State>[], run: FigureRun<State> & DrawnRun<State>): Figure | Figure[];
  /** The texts that describe the system to its readers. */
  about?: {
    /** The system's section in the catalogue. */
    group?: string;
    /** The question that the system answers. */
    question?: string;
    /** What goes wrong without the algorithm. */
    without?: string;
    /** What the system is for. */
    summary?: string;
    /** The papers that the program follows. A `url` must begin with `https://`. */
    sources?: { title: string; url?: string }[];
    /** How the program differs from its sources. */
    simplifications?: string[];
    /** Search terms for the catalogue. */
    keywords?: string[];
    /** The ids of the scenarios to list under *Start here*. The others are listed under *Faults* or *Faulty variants*. */
    basics?: string[];
    /** A sentence for each property under `always` and `sometimes`, which is shown instead of its name, and for each name under `conditions`. */
    properties?: Record<string, string>;
    /** The page's title for a property under `always`. The default is the property's name, which still determines its id. */
    titles?: Record<string, string>;
    /** The source of a property under `always`, such as `GFS §3.1`. It is shown after the property's sentence. */
    citations?: Record<string, string>;
    /** Names that conditions can use, each with the condition that it stands for. Unlike `sometimes`, a test need not reach them. */
    conditions?: Record<string, string>;
    /**
     * Further names for conditions, by an anomaly's id or a name under `sometimes` or `conditions`: `{ "there is a fork": ["the chain forks"] }`.
     * A name has up to 12 words, and matches whatever its case, hyphens and articles, with or without “there is”.
     */
    names?: Record<string, string[]>;
  };
}
