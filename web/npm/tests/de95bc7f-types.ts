// Only type-checked: whatever compiled against the declarations that commit `de95bc7f` added still does. It is never edited.

import type * as now from "quorum-playground";
import type * as program from "quorum-playground/program";
import type * as released from "./de95bc7f-declarations.js";

/** Compiles only if every `Value` is a `Wanted`. */
type Fits<Value extends Wanted, Wanted> = Value;

/** Each member as a plain function or value: TypeScript compares the parameters of methods too leniently. */
type Members<Type> = {
  [Name in keyof Type]: Type[Name] extends (...values: infer Values) => infer Result ? (...values: Values) => Result : Type[Name];
};

// A result may gain fields. A union in it keeps its members.
export type Results = [
  Fits<now.FindResult, released.FindResult>,
  Fits<now.FoundRun, released.FoundRun>,
  Fits<now.Likelihood, released.Likelihood>,
  Fits<now.ListedQuestion, released.ListedQuestion>,
  Fits<now.ShortenResult, released.ShortenResult>,
];

// Options keep their names, stay optional, and may accept more.
export type Options = [Fits<released.AskOptions, now.AskOptions>, Fits<keyof released.AskOptions, keyof now.AskOptions>];

export type Functions = [
  Fits<typeof now.ask, typeof released.ask>,
  Fits<typeof now.questions, typeof released.questions>,
];

// What a program is given may gain members.
export type GivenToPrograms = [
  Fits<Members<program.Actions>, Readonly<Members<released.Actions>>>,
  Fits<program.AnomalyRun, released.AnomalyRun>,
  Fits<program.Call, released.Call>,
  Fits<program.DrawnRun<number>, released.DrawnRun<number>>,
  Fits<program.FigureRun<number>, released.FigureRun<number>>,
  Fits<program.MeasureRun, released.MeasureRun>,
  Fits<program.Node<number>, released.Node<number>>,
  Fits<program.Run, released.Run>,
  Fits<program.Timeout, released.Timeout>,
];

// What it declares or returns keeps its keys, and may accept more.
export type GivenByPrograms = [
  [Fits<released.Anomaly, program.Anomaly>, Fits<keyof released.Anomaly, keyof program.Anomaly>],
  [Fits<released.Assumption, program.Assumption>, Fits<keyof released.Assumption, keyof program.Assumption>],
  [Fits<released.Card, program.Card>, Fits<keyof released.Card, keyof program.Card>],
  [Fits<released.Figure, program.Figure>, Fits<keyof released.Figure, keyof program.Figure>],
  [Fits<released.GraphNode, program.GraphNode>, Fits<keyof released.GraphNode, keyof program.GraphNode>],
  [Fits<released.IntervalRow, program.IntervalRow>, Fits<keyof released.IntervalRow, keyof program.IntervalRow>],
  [Fits<released.Measure, program.Measure>, Fits<keyof released.Measure, keyof program.Measure>],
  [Fits<released.Parameter, program.Parameter>, Fits<keyof released.Parameter, keyof program.Parameter>],
  [Fits<released.Program, program.Program>, Fits<keyof released.Program, keyof program.Program>],
  [Fits<released.Question, program.Question>, Fits<keyof released.Question, keyof program.Question>],
  [Fits<released.Topology, program.Topology>, Fits<keyof released.Topology, keyof program.Topology>],
  [Fits<released.Transaction, program.Transaction>, Fits<keyof released.Transaction, keyof program.Transaction>],
  [Fits<released.Transactions, program.Transactions>, Fits<keyof released.Transactions, keyof program.Transactions>],
  Fits<released.Subject, program.Subject>,
];
