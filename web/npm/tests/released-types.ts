// Only type-checked: whatever compiled against the declarations of commit `2f9cfc85` still does. It is never edited.

import type * as now from "quorum-playground";
import type * as released from "./released-declarations.js";

/** Compiles only if every `Value` is a `Wanted`. */
type Fits<Value extends Wanted, Wanted> = Value;

// A result may gain fields.
export type Results = [
  Fits<now.Anomaly, released.Anomaly>,
  Fits<now.AnomalyInfo, released.AnomalyInfo>,
  Fits<now.ArgumentInfo, released.ArgumentInfo>,
  Fits<now.Comparison, released.Comparison>,
  Fits<now.Counterexample, released.Counterexample>,
  Fits<now.Cut, released.Cut>,
  Fits<now.Difference, released.Difference>,
  Fits<now.DifferingEvent, released.DifferingEvent>,
  Fits<now.Explanation, released.Explanation>,
  Fits<now.Exploration, released.Exploration>,
  Fits<now.ExploreProgress, released.ExploreProgress>,
  Fits<now.Fact, released.Fact>,
  Fits<now.FindProgress, released.FindProgress>,
  Fits<now.FindResult, released.FindResult>,
  Fits<now.FoundRun, released.FoundRun>,
  Fits<now.Frame, released.Frame>,
  Fits<now.Goal, released.Goal>,
  Fits<now.Guard, released.Guard>,
  Fits<now.Headline, released.Headline>,
  Fits<now.HistoryCheck, released.HistoryCheck>,
  Fits<now.HistoryOperation, released.HistoryOperation>,
  Fits<now.HistoryViolation, released.HistoryViolation>,
  Fits<now.Likelihood, released.Likelihood>,
  Fits<now.LikelihoodJump, released.LikelihoodJump>,
  Fits<now.LikelihoodPoint, released.LikelihoodPoint>,
  Fits<now.LikelihoodProgress, released.LikelihoodProgress>,
  Fits<now.Log, released.Log>,
  Fits<now.LogEntry, released.LogEntry>,
  Fits<now.LogPointer, released.LogPointer>,
  Fits<now.Measure, released.Measure>,
  Fits<now.Message, released.Message>,
  Fits<now.NodeState, released.NodeState>,
  Fits<now.Occurrence, released.Occurrence>,
  Fits<now.Operation, released.Operation>,
  Fits<now.OperationInfo, released.OperationInfo>,
  Fits<now.OperationResponse, released.OperationResponse>,
  Fits<now.ParamInfo, released.ParamInfo>,
  Fits<now.PropertyInfo, released.PropertyInfo>,
  Fits<now.ProtocolInfo, released.ProtocolInfo>,
  Fits<now.Quorum, released.Quorum>,
  Fits<now.ScenarioInfo, released.ScenarioInfo>,
  Fits<now.ShrinkProgress, released.ShrinkProgress>,
  Fits<now.ShrinkResult, released.ShrinkResult>,
  Fits<now.Statement, released.Statement>,
  Fits<now.Step, released.Step>,
  Fits<now.Table, released.Table>,
  Fits<now.Timer, released.Timer>,
  Fits<now.TwinInfo, released.TwinInfo>,
  Fits<now.Verdict, released.Verdict>,
  Fits<now.Vote, released.Vote>,
];

// A union in a result can neither gain a member, which breaks an exhaustive `switch`, nor lose one, which breaks a comparison.
export type ResultUnions = [
  [Fits<now.AnomalyId, released.AnomalyId>, Fits<released.AnomalyId, now.AnomalyId>],
  [Fits<now.Answer, released.Answer>, Fits<released.Answer, now.Answer>],
  [Fits<now.DiskState, released.DiskState>, Fits<released.DiskState, now.DiskState>],
  [Fits<now.EntryState, released.EntryState>, Fits<released.EntryState, now.EntryState>],
  [Fits<now.ExploreOutcome, released.ExploreOutcome>, Fits<released.ExploreOutcome, now.ExploreOutcome>],
  [Fits<now.Fate, released.Fate>, Fits<released.Fate, now.Fate>],
  [Fits<now.FindOutcome, released.FindOutcome>, Fits<released.FindOutcome, now.FindOutcome>],
  [Fits<now.HistoryVerdict, released.HistoryVerdict>, Fits<released.HistoryVerdict, now.HistoryVerdict>],
  [Fits<now.Later, released.Later>, Fits<released.Later, now.Later>],
  [Fits<now.MeasureUnit, released.MeasureUnit>, Fits<released.MeasureUnit, now.MeasureUnit>],
  [Fits<now.Model, released.Model>, Fits<released.Model, now.Model>],
  [Fits<now.NodeKind, released.NodeKind>, Fits<released.NodeKind, now.NodeKind>],
  [Fits<now.NodeStatus, released.NodeStatus>, Fits<released.NodeStatus, now.NodeStatus>],
  [Fits<now.OperationKind, released.OperationKind>, Fits<released.OperationKind, now.OperationKind>],
  [Fits<now.Rank, released.Rank>, Fits<released.Rank, now.Rank>],
  [Fits<now.StepKind, released.StepKind>, Fits<released.StepKind, now.StepKind>],
  [Fits<now.VerdictStatus, released.VerdictStatus>, Fits<released.VerdictStatus, now.VerdictStatus>],
  [Fits<now.ParamValues, released.ParamValues>, Fits<released.ParamValues["kind"], now.ParamValues["kind"]>],
  Fits<released.Difference["kind"], now.Difference["kind"]>,
];

// Options keep their names, stay optional, and may accept more.
export type Options = [
  [Fits<released.CheckOptions, now.CheckOptions>, Fits<keyof released.CheckOptions, keyof now.CheckOptions>],
  [Fits<released.ExploreOptions, now.ExploreOptions>, Fits<keyof released.ExploreOptions, keyof now.ExploreOptions>],
  [Fits<released.FindOptions, now.FindOptions>, Fits<keyof released.FindOptions, keyof now.FindOptions>],
  [Fits<released.FrameOptions, now.FrameOptions>, Fits<keyof released.FrameOptions, keyof now.FrameOptions>],
  [Fits<released.HistoryOptions, now.HistoryOptions>, Fits<keyof released.HistoryOptions, keyof now.HistoryOptions>],
  [Fits<released.HoldsOptions, now.HoldsOptions>, Fits<keyof released.HoldsOptions, keyof now.HoldsOptions>],
  [Fits<released.LikelihoodOptions, now.LikelihoodOptions>, Fits<keyof released.LikelihoodOptions, keyof now.LikelihoodOptions>],
  [Fits<released.ShrinkOptions, now.ShrinkOptions>, Fits<keyof released.ShrinkOptions, keyof now.ShrinkOptions>],
  [Fits<released.StartOptions, now.StartOptions>, Fits<keyof released.StartOptions, keyof now.StartOptions>],
  [Fits<released.StepRange, now.StepRange>, Fits<keyof released.StepRange, keyof now.StepRange>],
  Fits<released.Fault, now.Fault>,
  Fits<released.Network, now.Network>,
  Fits<released.SearchOrder, now.SearchOrder>,
  Fits<released.HistoryFormat, now.HistoryFormat>,
  Fits<released.HistoryOrder, now.HistoryOrder>,
  Fits<released.NilReads, now.NilReads>,
];

/** Each member of `Run` as a plain function or value: TypeScript compares the parameters of methods too leniently. */
type Members<Class> = {
  [Name in Exclude<keyof Class, "compare">]: Class[Name] extends (...values: infer Values) => infer Result
    ? (...values: Values) => Result
    : Class[Name];
};

export type Functions = [
  Fits<Members<now.Run>, Members<released.Run>>,
  Fits<now.Run["compare"], (other: now.Run) => released.Comparison>,
  Fits<typeof now.EngineError, new (...values: ConstructorParameters<typeof released.EngineError>) => released.EngineError>,
  Fits<typeof now.catalogue, typeof released.catalogue>,
  Fits<typeof now.checkHistory, typeof released.checkHistory>,
  Fits<typeof now.init, typeof released.init>,
  Fits<typeof now.open, (...values: Parameters<typeof released.open>) => now.Run>,
  Fits<typeof now.start, (...values: Parameters<typeof released.start>) => now.Run>,
];
