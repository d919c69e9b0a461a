/** A message's content. It must be plain data. */
export interface Body {
  type: string;
  /** Any id. A reply repeats it as `in_reply_to`. */
  msg_id?: any;
  [field: string]: any;
}

/** A message that has arrived. It is plain data, so a node can store it and reply later. */
export interface Message extends Body {
  /** The sender: a node, a service, or `"client"`. */
  src: string;
}

/** What a handler can do. */
export interface Actions {
  /** Sends a message to a node or a service. */
  send(to: string, body: Body): void;
  /** Sends a message to every other node. */
  broadcast(body: Body): void;
  /** Answers a message. The type is the request's with `_ok`, unless `body` has one. */
  reply(request: Message, body?: Partial<Body>): void;
  /** Starts or restarts a timer. It fires once: after `ms`, or at a random time up to `maxMs`. */
  setTimer(name: string, ms: number, maxMs?: number): void;
  /** Stops a timer, if it runs. */
  clearTimer(name: string): void;
  /** Returns the time on this node's clock, in milliseconds. */
  now(): number;
  /** Returns a whole number from 0 to below `count`, or else a fraction below 1. */
  random(count?: number): number;
  /** Explains this step. The text follows the node's name. Playback lingers at a `key` step, and passes over a `routine` one. */
  why(text: string, source?: string, weight?: "ordinary" | "key" | "routine"): void;
  /** Adds a line to this step's explanation. */
  log(...values: unknown[]): void;
}

/** The node at which a handler runs. */
export interface Node<State = any> extends Actions {
  /** Its name, such as `n1`. */
  readonly id: string;
  /** The names of all nodes. */
  readonly nodes: string[];
  /** The names of the other nodes. */
  readonly peers: string[];
  /** The run's parameters. */
  readonly params: Readonly<Record<string, any>>;
  /** All that it remembers. */
  state: State;
}

/** A node as a property sees it. While it is crashed, the fields that are not durable have their initial values. */
export interface Snapshot<State = any> {
  id: string;
  up: boolean;
  state: State;
}

/** One of a program's own `requests`, with its first reply. */
export interface Call {
  /** The node that was asked. */
  node: string;
  request: Body;
  reply: any;
  /** Whether that node has crashed before it replied. */
  lost: boolean;
  /** Whether its reply is the first that the workload's check has rejected. */
  invalid?: boolean;
}

/** What a property sees besides the nodes. */
export interface Run {
  params: Node["params"];
  /** The program's own `requests` so far, in their order. */
  calls: Call[];
  /** Plain data that this property keeps from call to call. It starts empty, and an `eventually` property has none. */
  memory: Record<string, any>;
}

/** A parameter with a description. That of `n`, the number of nodes, has no default. */
export interface Parameter {
  default?: number | boolean | string[];
  min?: number;
  max?: number;
  title?: string;
  help?: string;
  /** Makes it a faulty variant: a flag that is off by default, and breaks the property with this name. */
  breaks?: string;
}

/** Once a run violates an assumption, its properties are “not guaranteed”. */
export interface Assumption<State = any> {
  /** The faults that violate it. A message to a crashed node is no `loss`. */
  never?: ("crash" | "loss" | "duplication")[];
  /** Must return `true` after every step. A string says what has happened. */
  holds?(nodes: Snapshot<State>[], run: Omit<Run, "memory">): boolean | string;
  /** The names of the properties that depend on it; by default all. */
  properties?: string[];
}

/** What the detector of an anomaly sees besides the nodes. Its `calls` include those of a workload. */
export interface AnomalyRun extends Omit<Run, "memory"> {
  /** For each call, the positions of its request and its reply among all requests and replies, from 1. */
  spans: { start: number; end: number | null }[];
}

/** A bad outcome that is reported wherever it occurs, and fails no test. */
export interface Anomaly<State = any> {
  /** How it can occur, or why it should not. */
  note?: string;
  /** Describes it, if the step shows it. The same text in consecutive steps is one occurrence. */
  detect(nodes: Snapshot<State>[], run: AnomalyRun): string | false | null | undefined;
}

/** A question that *Search* and `quorum ask` offer. The answer is “yes” if a run reaches its condition. */
export interface Question {
  /** Its name on the command line. */
  id: string;
  question: string;
  /** Other words by which the list's filter finds it. */
  keywords?: string;
  /** The parameters, as after `with` in a run text. */
  with?: string;
  /** Lines of the run language that lead to the step at which the search begins. */
  start?: string[];
  condition: string;
  /** The bounds of the search, as in `find`. */
  bounds?: {
    faults?: number;
    allow?: ("crash" | "cut" | "pause" | "drop" | "delay" | "copy" | "clock" | "disk")[];
    operations?: number;
    timers?: number;
    randomRuns?: number;
    steps?: number;
    maxStates?: number;
  };
  /** A clause that says what a found run shows, in place of the run's own description. */
  outcome?: string;
  /** The reason to give if a run is found. */
  yes?: string;
  /** The reason to give if none is. */
  no?: string;
}

/** What a measure sees besides the nodes. */
export interface MeasureRun extends Omit<Run, "memory"> {
  /** The number of messages of each type. */
  sent: Record<string, number>;
  crashes: { node: string; atMs: number }[];
}

/** A number that describes a run. Its functions return `null` where they do not apply. */
export interface Measure<State = any> {
  title?: string;
  help?: string;
  unit?: "count" | "share";
  value(nodes: Snapshot<State>[], run: MeasureRun): number | null | undefined;
  formula?: string;
  /** The formula's value. It is not called with a faulty variant, or after any fault but crashes. */
  theory?(nodes: Snapshot<State>[], run: MeasureRun): number | null | undefined;
}

/** What a picture sees besides the nodes. Its `calls` include those of a workload. */
export interface DrawnRun<State = any> extends Omit<Run, "memory"> {
  /** The node whose handler has just run, its state before that, and the message or request that it got. */
  current: { node: string; before: State; from: string | null; body: Body | null } | null;
  /** The paused nodes. */
  paused: string[];
  /** What is wrong: a text for each `always` property that fails now, and for the first invalid reply. */
  violations: string[];
}

/** The request or round that a step is about, as up to three whole numbers or nodes: `{ term: 3 }`. */
export type Subject = Record<string, number | string | null | undefined>;

/** What the topology says about a node. A text has room for about 16 letters. */
export interface Card {
  /** By default the field `role`. */
  role?: string | null;
  /** Its main value, with a word that names it. By default the headline. */
  value?: string | null;
  /** Whether it has a crown. By default the roles `leader`, `primary` and `coordinator` do. */
  leader?: boolean;
  /** Whether it is marked as a liar. */
  byzantine?: boolean;
  /** Its term or view, such as `term 4`. It is `old` once a later one has replaced it. */
  epoch?: { text: string; old?: boolean; tone?: number } | null;
  /** What it is collecting: `votes 2 of 3`. The count may be a list of the nodes that are counted. */
  counter?: { text: string; count: number | string[]; needed: number; tone?: number } | null;
}

/** What the topology says about a step. */
export interface Topology {
  /** The cards, in the order of the nodes. */
  cards?: (Card | null)[];
  /** The links of the architecture, each as `[from, to]`. */
  links?: string[][];
  /** The phase strip: up to six fixed names in order, of which `current` is one. The title says whose phases they are. */
  phases?: { title?: string; names: string[]; current?: string | null } | null;
  subject?: Subject;
}

/** What a figure sees besides the nodes: the last `show.steps` steps. */
export interface FigureRun<State = any> extends Omit<Run, "memory"> {
  /** The steps at running nodes, each with the state after it. */
  steps: { step: number; node: string; state: State }[];
  /** The messages that were sent, with the numbers of their steps. */
  messages: { from: string; to: string; body: Body; sent: number; received: number | null; lost: boolean }[];
}

/** A labelled part of a figure. */
export interface Cell {
  text?: string | number;
  note?: string;
  look?: "outline" | "solid" | "pending" | "struck" | "harm" | "text";
  /** A colour, from 0 to 4. */
  tone?: number;
}

/** A picture of one step. It has exactly one of `grid`, `ring`, `trees` and `lanes`. */
export interface Figure {
  title?: string;
  conclusion?: string;
  /** Whether the conclusion reports harm. */
  harmful?: boolean;
  /** The request or round that it shows. */
  subject?: Subject;
  legend?: Cell[];
  /** Columns that do not fit continue below if it `wraps`. Otherwise the first ones are left out. */
  grid?: {
    heading?: string;
    columns: (string | number)[];
    rows: { text?: string; note?: string; highlighted?: boolean; cells: (Cell | null)[] }[];
    wraps?: boolean;
  };
  /** Positions run clockwise from 0 to below 1. An arc ends at its position. */
  ring?: { arcs?: (Cell & { at: number })[]; items?: (Cell & { at: number })[] };
  trees?: (Cell & { children?: (Cell & { children?: Cell[] })[] })[];
  lanes?: {
    rows: string[];
    /** An event `onCut` is filled. The cut passes through it, if it is the first that `cut` does not count. */
    events: { row: string; text?: string | number; note?: string; harmful?: boolean; onCut?: boolean }[];
    /** `sent` and `received` are indices of events. */
    messages?: { type: string; sent: number; to: string; received?: number | null; lost?: boolean; text?: string; thin?: boolean }[];
    /** The number of each row's events before a cut, which `key` explains. */
    cut?: number[];
    /** The rows that the cut has not reached. */
    uncut?: string[];
    key?: string;
    sums?: { text: string; result: string | number }[];
  };
}

/** A program's default export. */
export interface Program<State = any> {
  title?: string;
  /** The number of nodes, 3 by default; or that for each prefix of their names, as in `{ t: 1, p: 3 }`. */
  nodes?: number | Record<string, number>;
  /** Parameters with their defaults: whole numbers, flags, or lists of words of which the first is the default. */
  params?: Record<string, number | boolean | string[] | Parameter>;
  /** Every field of a node's state, with its initial value. */
  state?: State;
  /** The fields that survive a crash. */
  durable?: (keyof State)[];
  /** Runs when a node starts or restarts. */
  start?(node: Node<State>): void;
  /** A handler for each type of message. */
  on?: Record<string, (node: Node<State>, msg: Message) => void>;
  /** A handler for each timer. */
  timers?: Record<string, (node: Node<State>) => void>;
  /** What must hold at the start and after every step. A string says what is wrong. */
  always?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean | string>;
  /** What must happen in at least one run of a test. */
  sometimes?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean>;
  /** What must hold whenever a run has settled. A string says what is wrong. */
  eventually?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean | string>;
  /** In the place of a workload: each type of request, with the greatest value or the words of each field. */
  requests?: Record<string, Record<string, number | string[]>>;
  /** The clients' requests, and the checker of their replies. */
  workload?: "echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "register";
  /** The key-value stores that nodes can use. */
  services?: ("lin-kv" | "seq-kv" | "lww-kv")[];
  /** The faults of a test. By default partitions and delays, and crashes if a field is durable. */
  faults?: ("partition" | "delay" | "loss" | "duplication" | "crash" | "pause")[];
  /** How long the nodes may take to catch up or to reply once there is no fault; 3,000 by default. */
  settleMs?: number;
  /** The time within which every request must succeed, also during faults. */
  replyMs?: number;
  /** How many nodes may stay crashed while the others must still make progress; 0 by default. */
  tolerates?: number;
  /** The values of the field `role`, which is then drawn. */
  roles?: string[];
  /** The fields that are drawn: inside the node, as its log, and as the number of committed entries. And the figure, `fields` by default. */
  show?: {
    headline?: keyof State;
    /** The prefix of the nodes that show the headline. By default all do. */
    headlineOf?: string;
    log?: keyof State;
    commit?: keyof State;
    figure?: "fields" | "logs" | "timeline";
    steps?: number;
    /** How the nodes are placed. In a `hub`, the first stands above a row of the others. */
    arrangement?: "ring" | "line" | "hub";
    /** Returns the words on a message's arrow, or nothing for the default. */
    label?(body: Body): string | null | undefined;
    /** Returns the cards, links, phases and subject of the current step. */
    topology?(nodes: Snapshot<State>[], run: DrawnRun<State>): Topology;
  };
  /** Named runs in the run language, without a header. The first is the default. */
  scenarios?: Record<string, string | { run: string; title?: string; caption?: string; params?: Node["params"]; seed?: number }>;
  /** Whether each link delivers in the order of sending. */
  fifo?: boolean | ((params: Node["params"]) => boolean);
  /** What the properties depend on. Each name completes “It assumes that …”. */
  assumes?: Record<string, Assumption<State>>;
  measures?: Record<string, Measure<State>>;
  /** The anomalies that it detects, by their ids, such as `stale-read`, `lost-write` or `false-suspicion`. */
  anomalies?: Record<string, Anomaly<State>>;
  /** Up to 32 questions, the most common first. */
  questions?: Question[];
  /** Its own figure, in the place of `show.figure`. */
  figure?(nodes: Snapshot<State>[], run: FigureRun<State> & DrawnRun<State>): Figure;
  /** Its texts for readers. `without` says what goes wrong without the algorithm. */
  about?: {
    group?: string;
    question?: string;
    without?: string;
    summary?: string;
    sources?: { title: string; url?: string }[];
    simplifications?: string[];
    keywords?: string[];
    /** A sentence for each name under `always` and `sometimes`. */
    properties?: Record<string, string>;
  };
}
