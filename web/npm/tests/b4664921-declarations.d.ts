// What commit `b4664921` added to `index.d.ts` or changed in it, and then its `program.d.ts`, without comments. It is never edited.

import type { AnomalyInfo, FindOutcome, FindProgress, OperationInfo, ParamInfo, PropertyInfo, ScenarioInfo, Statement, TwinInfo } from "./released-declarations.js";

export type ExportFormat = "svg" | "png" | "pdf" | "mermaid" | "shiviz";
export interface ExportOptions { picture?: ExportPicture; steps?: ExportSteps; from?: number; to?: number; grey?: boolean; width?: number; title?: string; onProgress?: (progress: ExportProgress) => boolean | void }
export type ExportPicture = "figure" | "topology" | "space-time";
export interface ExportProgress { done: number; total: number }
export interface ExportResult { files: Uint8Array[]; steps: number[]; warnings: string[] }
export type ExportSteps = "all" | "key";
export type Fault = "crash" | "cut" | "pause" | "drop" | "delay" | "copy" | "clock" | "byzantine" | "disk";
export interface FindOptions { faults?: number; allow?: Fault[]; operations?: number; changeSettings?: boolean; timers?: number; randomRuns?: number; widerRuns?: number; runs?: number; steps?: number; maxStates?: number; count?: number; onProgress?: (progress: FindProgress) => boolean | void }
export interface FindResult { verdict: FindOutcome; found: FoundRun[]; bounds: string | null; reason: string | null; advice: string | null; meanings: string[]; progress: FindProgress }
export interface FoundRun { link: string; step: number; text: string; faults: number; earlyTimers: number; operations: number; smallerCluster: number | null }
export interface LikelihoodPoint { step: number; samples: number; bad: number; undecided: number; share: number; low: number; high: number; exact: boolean }
export interface ProtocolInfo { slug: string; title: string; group: string; summary: string; params: ParamInfo[]; operations: OperationInfo[]; scenarios: ScenarioInfo[]; properties: PropertyInfo[]; goals: Statement[]; anomalies: AnomalyInfo[]; situations: SituationInfo[]; twins: TwinInfo[]; simplifications: string[] }
export interface ShortenOptions { until?: string; atEnd?: boolean; onProgress?: (progress: ShortenProgress) => boolean | void }
export interface ShortenProgress { actionsBefore: number; actions: number; attempts: number }
export interface ShortenResult { condition: string; link: string; text: string; minimal: boolean; progress: ShortenProgress }
export interface SituationInfo { condition: string; synonyms: string[]; meaning: string }
export interface TestOptions { runs?: number; faults?: string[]; onProgress?: (progress: TestResult['progress']) => boolean | void }
export interface TestResult { verdict: 'passed' | 'failed' | 'inconclusive'; sentence: string; link: string | null; progress: { runs: number; steps: number; requests: number; faults: number } }
export function initPrograms(wasm?: string | URL | ArrayBuffer | Uint8Array): Promise<void>;
export function loadProgram(source: string): Promise<string>;
export interface NewMethods { export: (format: ExportFormat, options?: ExportOptions | null) => ExportResult; shorten: (options?: ShortenOptions | null) => ShortenResult; test: (options?: TestOptions | null) => TestResult }

export interface Body { type: string; msg_id?: any; [field: string]: any }
export interface Message extends Body { src: string }
export interface Actions { send(to: string, body: Body): void; broadcast(body: Body): void; reply(request: Message, body?: Partial<Body>): void; setTimer(name: string, ms: number, maxMs?: number): void; clearTimer(name: string): void; now(): number; random(count?: number): number; why(text: string, source?: string, weight?: "ordinary" | "key" | "routine"): void; log(...values: unknown[]): void }
export interface Node<State = any> extends Actions { readonly id: string; readonly nodes: string[]; readonly peers: string[]; readonly params: Readonly<Record<string, any>>; state: State }
export interface Snapshot<State = any> { id: string; up: boolean; state: State }
export interface Call { node: string; request: Body; reply: any; lost: boolean }
export interface Run { params: Node["params"]; calls: Call[]; memory: Record<string, any> }
export interface Parameter { default?: number | boolean | string[]; min?: number; max?: number; title?: string; help?: string; breaks?: string }
export interface Assumption<State = any> { never?: ("crash" | "loss" | "duplication")[]; holds?(nodes: Snapshot<State>[], run: Omit<Run, "memory">): boolean | string; properties?: string[] }
export interface MeasureRun extends Omit<Run, "memory"> { sent: Record<string, number>; crashes: { node: string; atMs: number }[] }
export interface Measure<State = any> { title?: string; help?: string; unit?: "count" | "share"; value(nodes: Snapshot<State>[], run: MeasureRun): number | null | undefined; formula?: string; theory?(nodes: Snapshot<State>[], run: MeasureRun): number | null | undefined }
export interface FigureRun<State = any> extends Omit<Run, "memory"> { steps: { step: number; node: string; state: State }[]; messages: { from: string; to: string; body: Body; sent: number; received: number | null; lost: boolean }[] }
export interface Cell { text?: string | number; note?: string; look?: "outline" | "solid" | "pending" | "struck" | "harm" | "text"; tone?: number }
export interface Figure { title?: string; conclusion?: string; harmful?: boolean; legend?: Cell[]; grid?: { heading?: string; columns: (string | number)[]; rows: { text?: string; note?: string; highlighted?: boolean; cells: (Cell | null)[] }[]; wraps?: boolean }; ring?: { arcs?: (Cell & { at: number })[]; items?: (Cell & { at: number })[] }; trees?: (Cell & { children?: (Cell & { children?: Cell[] })[] })[]; lanes?: { rows: string[]; events: { row: string; text?: string | number; note?: string; harmful?: boolean }[]; messages?: { type: string; sent: number; to: string; received?: number | null; lost?: boolean; text?: string; thin?: boolean }[]; cut?: number[]; key?: string; sums?: { text: string; result: string | number }[] } }
export interface Program<State = any> { title?: string; nodes?: number | Record<string, number>; params?: Record<string, number | boolean | string[] | Parameter>; state?: State; durable?: (keyof State)[]; start?(node: Node<State>): void; on?: Record<string, (node: Node<State>, msg: Message) => void>; timers?: Record<string, (node: Node<State>) => void>; always?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean | string>; sometimes?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean>; eventually?: Record<string, (nodes: Snapshot<State>[], run: Run) => boolean | string>; requests?: Record<string, Record<string, number | string[]>>; workload?: "echo" | "unique-ids" | "broadcast" | "g-set" | "g-counter" | "pn-counter" | "lin-kv" | "register"; services?: ("lin-kv" | "seq-kv" | "lww-kv")[]; faults?: ("partition" | "delay" | "loss" | "duplication" | "crash" | "pause")[]; settleMs?: number; replyMs?: number; tolerates?: number; roles?: string[]; show?: { headline?: keyof State; headlineOf?: string; log?: keyof State; commit?: keyof State; figure?: "fields" | "logs" | "timeline"; steps?: number }; scenarios?: Record<string, string | { run: string; title?: string; caption?: string; params?: Node["params"]; seed?: number }>; fifo?: boolean | ((params: Node["params"]) => boolean); assumes?: Record<string, Assumption<State>>; measures?: Record<string, Measure<State>>; figure?(nodes: Snapshot<State>[], run: FigureRun<State>): Figure; about?: { group?: string; question?: string; without?: string; summary?: string; sources?: { title: string; url?: string }[]; simplifications?: string[]; keywords?: string[]; properties?: Record<string, string> } }
