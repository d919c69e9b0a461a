// `index.d.ts` of commit `2f9cfc85`, sorted and without its comments. It is never edited.

/// <reference lib="esnext.disposable" />

export interface Anomaly { id: AnomalyId; title: string; note: string; first: Occurrence; latest: Occurrence }
export type AnomalyId = "lost-write" | "stale-read" | "two-leaders" | "two-lock-holders" | "resurrected-key" | "duplicate-effect" | "blocked-participant" | "false-suspicion" | "clock-step-back";
export interface AnomalyInfo { id: AnomalyId; title: string; condition: string }
export type Answer = "yes" | "no" | "awaited" | "unreachable";
export interface ArgumentInfo { id: string; words: string[]; max: number | null }
export interface CheckOptions {
  initial?: string;
  nilReads?: NilReads;
  order?: HistoryOrder;
  maxSteps?: number;
  onProgress?: (steps: number) => boolean | void;
}
export interface Comparison { difference: Difference | null }
export interface Counterexample { property: string; text: string; violation: string; steps: number; link: string }
export interface Cut { from: string; to: string; holdsMessages: boolean }
export interface Difference { kind: "content" | "time" | "effect"; first: DifferingEvent | null; second: DifferingEvent | null }
export interface DifferingEvent { step: number; timeUs: number; text: string; effect: string | null }
export type DiskState = "works" | "hangs" | "forgets";
export class EngineError extends Error {
  constructor(message: string, line?: number | null, column?: number | null);
  readonly name: "EngineError";
  readonly line: number | null;
  readonly column: number | null;
}
export type EntryState = "committed" | "committed-unaware" | "uncommitted" | "doomed" | "conflicting" | "gap";
export interface Explanation { rule: string; summary: string; text: string; guards: Guard[]; citation: string }
export interface Exploration {
  outcome: ExploreOutcome;
  summary: string;
  counterexample: Counterexample | null;
  failedBefore: string[];
  progress: ExploreProgress;
}
export interface ExploreOptions {
  timers?: number | "all";
  drops?: number | "all";
  duplicates?: number;
  crashes?: number;
  commands?: number;
  network?: Network;
  order?: SearchOrder;
  symmetry?: boolean;
  maxStates?: number;
  maxDepth?: number;
  randomRuns?: number;
  onProgress?: (progress: ExploreProgress) => boolean | void;
}
export type ExploreOutcome = "counterexample" | "not-guaranteed" | "exhausted" | "inconclusive" | "cancelled";
export interface ExploreProgress { states: number; transitions: number; depth: number; randomRuns: number; discardedPaths: number }
export interface Fact { group: string; label: string; value: string; durable: boolean }
export type Fate = "arrives" | "lost" | "held-manually" | "held-at-cut" | "held-at-receiver" | "held-at-disk";
export type Fault = "crash" | "cut" | "pause" | "drop" | "delay" | "copy" | "clock" | "byzantine";
export interface FindOptions {
  faults?: number;
  allow?: Fault[];
  operations?: number;
  timers?: number;
  runs?: number;
  steps?: number;
  maxStates?: number;
  count?: number;
  onProgress?: (progress: FindProgress) => boolean | void;
}
export type FindOutcome = "found" | "impossible" | "not-found";
export interface FindProgress { runs: number; states: number }
export interface FindResult {
  verdict: FindOutcome;
  found: FoundRun[];
  bounds: string | null;
  reason: string | null;
  progress: FindProgress;
}
export interface FoundRun { link: string; text: string; faults: number; earlyTimers: number; operations: number }
export interface Frame {
  step: number;
  timeUs: number;
  nextTimeUs: number | null;
  nodes: NodeState[];
  messages: Message[];
  cuts: Cut[];
  facts: Fact[];
  tables: Table[];
  twins: string[];
  lastStep: Step | null;
}
export interface FrameOptions { logEntries?: number }
export interface Goal { id: string; text: string; reached: boolean }
export interface Guard { text: string; holds: boolean }
export interface Headline { label: string; value: string }
export interface HistoryCheck {
  verdict: HistoryVerdict;
  summary: string;
  model: Model;
  operations: number;
  order: HistoryOperation[];
  violation: HistoryViolation | null;
  notes: string[];
}
export type HistoryFormat = "edn" | "jsonl";
export interface HistoryOperation { source: number; process: string; text: string }
export interface HistoryOptions { format?: HistoryFormat }
export type HistoryOrder = "time" | "lines";
export type HistoryVerdict = "linearizable" | "not-linearizable" | "unknown" | "nothing-to-check";
export interface HistoryViolation { operation: HistoryOperation; state: string; hint: string | null }
export interface HoldsOptions { since?: number }
export type Later = "all" | "no-faults" | "none";
export interface Likelihood {
  condition: string;
  later: Later;
  horizonUs: number;
  points: LikelihoodPoint[];
  jump: LikelihoodJump | null;
  cancelled: boolean;
}
export interface LikelihoodJump { before: LikelihoodPoint; after: LikelihoodPoint; bad: string | null; good: string | null }
export interface LikelihoodOptions {
  until?: string;
  atEnd?: boolean;
  later?: Later;
  horizonUs?: number;
  samples?: number;
  onProgress?: (progress: LikelihoodProgress) => boolean | void;
}
export interface LikelihoodPoint { step: number; samples: number; bad: number; undecided: number; share: number; low: number; high: number }
export interface LikelihoodProgress { samples: number; points: LikelihoodPoint[] }
export interface Log { title: string; termName: string; lastIndex: number; entries: LogEntry[]; pointers: LogPointer[]; durable: boolean }
export interface LogEntry { index: number; term: number | null; text: string; state: EntryState }
export interface LogPointer { label: string; index: number }
export interface Measure {
  id: string;
  title: string;
  text: string;
  unit: MeasureUnit;
  value: number | null;
  formula: string | null;
  theory: number | null;
}
export type MeasureUnit = "count" | "us" | "share";
export interface Message {
  id: number;
  from: string;
  to: string;
  kind: string;
  summary: string;
  sentStep: number;
  sentUs: number;
  arrivesUs: number;
  fate: Fate;
  lostUs: number | null;
  forged: boolean;
}
export type Model = "register" | "cas-register" | "kv" | "mutex" | "semaphore" | "queue" | "counter" | "set" | "consensus";
export type Network = "set" | "multiset" | "fifo";
export type NilReads = "auto" | "unknown" | "value";
export type NodeKind = "server" | "client";
export interface NodeState {
  name: string;
  kind: NodeKind;
  role: string;
  rank: Rank;
  status: NodeStatus;
  headline: Headline | null;
  byzantine: string | null;
  clockErrorUs: number;
  disk: DiskState;
  timers: Timer[];
  quorum: Quorum | null;
  facts: Fact[];
  logs: Log[];
  tables: Table[];
}
export type NodeStatus = "up" | "paused" | "crashed";
export interface Occurrence { step: number; text: string }
export interface Operation { id: number; node: string; call: string; step: number; timeUs: number; response: OperationResponse | null }
export interface OperationInfo { id: string; title: string; on: NodeKind; kind: OperationKind; args: ArgumentInfo[] }
export type OperationKind = "write" | "read" | "control";
export interface OperationResponse { text: string; refused: boolean; step: number; timeUs: number }
export interface ParamInfo { id: string; title: string; help: string; values: ParamValues }
export type ParamValues = { kind: "number"; default: number; min: number; max: number; unit: string } | { kind: "flag"; default: boolean } | { kind: "choice"; default: string; choices: string[] };
export interface PropertyInfo { id: string; text: string; assumptions: Statement[] }
export interface ProtocolInfo {
  slug: string;
  title: string;
  group: string;
  summary: string;
  params: ParamInfo[];
  operations: OperationInfo[];
  scenarios: ScenarioInfo[];
  properties: PropertyInfo[];
  goals: Statement[];
  anomalies: AnomalyInfo[];
  twins: TwinInfo[];
  simplifications: string[];
}
export interface Quorum { purpose: string; text: string; reached: boolean; votes: Vote[] }
export type Rank = "leads" | "tries" | "plain";
export class Run {
  private constructor();
  free(): void;
  [Symbol.dispose](): void;
  anomalies(): Anomaly[];
  back(): boolean;
  checkHistory(): HistoryCheck;
  compare(other: Run): Comparison;
  explore(options?: ExploreOptions | null): Exploration;
  find(condition: string, options?: FindOptions | null): FindResult;
  fingerprint(): string;
  frame(options?: FrameOptions | null): Frame;
  goals(): Goal[];
  history(options?: HistoryOptions | null): string;
  holds(condition: string, options?: HoldsOptions | null): boolean;
  likelihood(options?: LikelihoodOptions | null): Likelihood;
  link(): string;
  measures(): Measure[];
  operations(): Operation[];
  play(lines: string): number;
  seek(step: number): number;
  shrink(options?: ShrinkOptions | null): ShrinkResult;
  step(): boolean;
  steps(range?: StepRange | null): Step[];
  text(): string;
  truncate(): void;
  verdicts(): Verdict[];
  readonly currentStep: number;
  readonly length: number;
  readonly protocol: string;
  readonly seed: number | bigint;
  readonly timeUs: number;
}
export interface ScenarioInfo { id: string; address: string; title: string; caption: string }
export type SearchOrder = "breadth" | "depth" | "mixed";
export interface ShrinkOptions { until?: string; atEnd?: boolean; onProgress?: (progress: ShrinkProgress) => boolean | void }
export interface ShrinkProgress { actionsBefore: number; actions: number; attempts: number }
export interface ShrinkResult { condition: string; link: string; text: string; minimal: boolean; progress: ShrinkProgress }
export interface StartOptions { seed?: number | bigint | string; params?: Readonly<Record<string, number | boolean | string>> }
export interface Statement { id: string; text: string }
export interface Step {
  step: number;
  timeUs: number;
  kind: StepKind;
  node: string | null;
  text: string;
  explanations: Explanation[];
  cause: number | null;
  message: number | null;
  sent: number[];
}
export type StepKind = "delivered" | "dropped" | "timer" | "operation" | "fault" | "command";
export interface StepRange { from?: number; to?: number }
export interface Table { title: string; columns: string[]; rows: string[][]; durable: boolean }
export interface Timer { label: string; setUs: number; dueUs: number | null }
export interface TwinInfo { id: string; title: string; breaks: string; scenario: string | null }
export interface Verdict { id: string; text: string; status: VerdictStatus; failure: Occurrence | null; caveat: string | null }
export type VerdictStatus = "holds" | "not-guaranteed" | "broken";
export interface Vote { node: string; answer: Answer }
export function catalogue(): ProtocolInfo[];
export function checkHistory(history: string | Uint8Array, model: Model, options?: CheckOptions | null): HistoryCheck;
export function init(wasm?: string | URL | ArrayBuffer | Uint8Array): Promise<void>;
export function open(source: string): Run;
export function start(protocol: string, options?: StartOptions | null): Run;
