// Time.
export type { Micros } from './primitives/clock/micros.ts';
export type { Duration } from './primitives/clock/duration.ts';
export { MILLISECOND, MINUTE, SECOND } from './primitives/clock/micros.ts';
export {
  DURATION_PATTERN,
  HOUR,
  LONGEST_DURATION,
  formatDuration,
  microsOf,
  microsOfText,
  moment,
  parseDuration,
  readDuration,
} from './primitives/clock/duration.ts';

// The inputs of a run: processes, plans and systems.
export { HiddenState, UnseenState } from './primitives/process/process.ts';
export { isSettling } from './world/spec/settling-process.ts';
export type {
  DiskMoment,
  HostOutbox,
  PeerCondition,
  ProgramTiming,
  TracedAction,
} from './primitives/process/host-outbox.ts';
export type {
  Disk,
  Input,
  NamedOutbox,
  NamedProcess,
  NodeIndex,
  Outbox,
  Process,
  ProcessTypes,
} from './primitives/process/process.ts';
export type { SettlingProcess } from './world/spec/settling-process.ts';
export type {
  Fault,
  FaultPlan,
  FaultTrigger,
  LinkRef,
  MicrosRange,
  NodeRef,
  SkippedItem,
  TimedFault,
  TimedRequest,
} from './primitives/plan/fault-plan.ts';
export { ACTOR, PEER, isParticipant } from './primitives/plan/awaited-state.ts';
export type { AwaitedState } from './primitives/plan/awaited-state.ts';
export { messageState } from './world/spec/state-definition.ts';
export type { Participants, StateDefinition } from './world/spec/state-definition.ts';
export { SESSION_PHASES } from './primitives/plan/fault-plan.ts';
export type { SessionPhase } from './primitives/plan/fault-plan.ts';
export type { FaultKey } from './faults/descriptor/fault-key.ts';
export type { Calibration, CallGap, WriteGap } from './runs/input/calibration.ts';
export type { Clue } from './primitives/process/clue.ts';
export { faultKey, phaseOf } from './faults/descriptor/fault-key.ts';
export type { FaultName } from './faults/fault-name.ts';
export {
  FAULTS,
  FAULT_KEYS,
  FAULT_KINDS,
  descriptorOf,
  effectOf,
  isInstant,
  fieldsOf,
  isFaultKey,
  stoppedNode,
} from './faults/fault-table.ts';
export type { Descriptor, FaultText } from './faults/descriptor/fault-descriptor.ts';
export { isLinkOf } from './faults/descriptor/fault-effect.ts';
export type { FaultEffect, LinkCondition } from './faults/descriptor/fault-effect.ts';
export type { FaultField, FieldType, FieldValues } from './faults/descriptor/fault-field.ts';
export { buildFault, drawFault, isValueField, propertiesOf } from './faults/field-values.ts';
export type { FieldDraws } from './faults/field-values.ts';
export type { ArmableFault } from './primitives/plan/fault-plan.ts';
export type { Version } from './primitives/plan/fault-plan.ts';
export type { NodeVersion } from './primitives/process/host-outbox.ts';
export { DEPLOYMENT_COMPLETES } from './checks/invariants/deployment-steps.ts';
export type { DeploymentSteps } from './checks/invariants/deployment-steps.ts';
export { withProcesses } from './world/spec/system.ts';
export type { VersionState } from './checks/property/world-view.ts';
export { mapNodes, nodesOfFault } from './faults/map-nodes.ts';
export type {
  ClockProfile,
  DiskProfile,
  NetworkProfile,
  NodeSpec,
  RunSpan,
  StateParts,
  System,
  WorldProfile,
} from './world/spec/system.ts';
export type {
  DerivedBound,
  PropertyResult,
  RunResult,
  RunSpec,
  TraceEvent,
  TraceSink,
  WorldCounts,
} from './world/spec/run-spec.ts';
export { defineExcuse, sumOfExcused } from './checks/property/excuse.ts';
export type {
  Excuse,
  ExcusedChecks,
  Exemption,
  ExemptionStart,
  OpenExemption,
} from './checks/property/excuse.ts';
export { SEARCH_LIMIT } from './checks/invariants/search-limit.ts';
export type { RunningStep } from './world/world.ts';
export type { Violation } from './checks/property/violation.ts';
export type { LinkView, WorldView } from './checks/property/world-view.ts';
export { SpecError } from './world/spec/spec-check.ts';

// Explanations of why clients waited.
export { Explainer } from './debugging/explain/explainer.ts';
export { MOST_PARTS } from './debugging/explain/cause.ts';
export type { Disturbance } from './debugging/explain/baseline.ts';
export type { Cause } from './debugging/explain/cause.ts';
export type { Part } from './debugging/explain/experiments.ts';
export type { Trial, TrialOutcome } from './debugging/explain/trial.ts';
export { TrialWatch } from './debugging/explain/trial-watch.ts';
export type { Variation } from './debugging/explain/variation.ts';

// The service that clients received in a run.
export { ANY_CLIENT, lengthOf } from './checks/service/client-waits.ts';
export { FaultPeriods } from './checks/service/fault-periods.ts';
export { withoutFaults } from './primitives/plan/omitted-faults.ts';
export type { OmittedFaults } from './primitives/plan/omitted-faults.ts';
export { clientObserver } from './checks/service/client-observer.ts';
export type { ClientTerms, Span } from './checks/service/client-waits.ts';
export type { ClientWait } from './runs/results/client-wait.ts';

// Service-level objectives.
export { objectiveFamily } from './checks/service/objective-family.ts';
export {
  SHARE_EXPECTED,
  SHARE_PATTERN,
  isObjective,
  isObjectiveId,
  objectiveId,
  objectiveProperties,
  objectivesOf,
  parseShare,
  readObjectives,
} from './checks/service/objectives.ts';
export {
  isLowerLimit,
  limitsOf,
  meets,
  statisticOf,
  withMeasuresCheckedAtEnd,
} from './checks/service/measure-objectives.ts';
export type { LimitedStatistic, MeasureLimit } from './checks/service/measure-objectives.ts';
export type { Objectives, StatedObjectives } from './checks/service/objectives.ts';

// User-defined systems.
export { always, conditionMonitor, propertyIdOf } from './checks/invariants/always.ts';
export { PROGRAM_ENDED, SLOW_RECOVERY, UNENDED_OUTAGE } from './runs/results/finding.ts';
export type { ProgramProfile } from './runs/input/calibration.ts';
export type { FaultSelection } from './runs/input/drawn-faults.ts';
export type { FaultLimits } from './world/spec/fault-limits.ts';
export type { EventOrder, OrderedStep } from './primitives/plan/event-order.ts';
export type { Bound, SearchBounds, SearchDefaults, SearchSubject } from './search/search-subject.ts';
export type { InvariantDetails, InvariantView, InvariantWithMemory } from './checks/invariants/always.ts';
export type { RequestWithResponse } from './checks/invariants/responses.ts';
export { withKnownHooks } from './checks/invariants/known-hooks.ts';
export type { StateView } from './checks/invariants/state-view.ts';
export { lookAlikeIn } from './runs/trace/look-alikes.ts';
export { isFrozenWrite } from './primitives/values/deep-freeze.ts';
export { strictly, withFrozenEffects } from './system/definition/strict-run.ts';
export type { ImpureCall } from './system/definition/strict-run.ts';
export { LocatedError } from './primitives/process/located-error.ts';
export { ImpureProcessError } from './primitives/process/impure-process-error.ts';
export { defineSystem, isDefinedSystem } from './system/define-system.ts';
export type {
  DefinedSystem,
  NodeDefinition,
  RunFinder,
  SystemDefinition,
  SystemParts,
} from './system/definition/system-definition.ts';
export type {
  AdjustedSetting,
  AnyForm,
  ChosenInput,
  CommonScenario,
  InputReduction,
  ScenarioForm,
} from './system/definition/scenario-form.ts';
export { drawnFrom } from './runs/input/settings.ts';
export type { Setting, SettingValues, Settings, StatedSettings } from './runs/input/settings.ts';
export { REQUESTS_DELIVERED } from './checks/invariants/delivery.ts';
export type { PropertyWithWorkload, Workload, WorkloadRun } from './runs/input/workload.ts';
export { requestsForObjectives } from './consensus/plans/aimed-requests.ts';
export {
  ANY_OPERATION,
  BASIC_STEPS,
  OPERATION_STEPS,
  withoutFaultSteps,
} from './consensus/acceptance/steps.ts';
export {
  OPERATION_KINDS,
  isPlannedOperation,
  namesMember,
  plannedOperation,
} from './consensus/operations.ts';
export type { ConsensusOperations, OperationKind, PlannedOperation } from './consensus/operations.ts';
export { LEADER as DEFAULT_RECEIVER } from './consensus/plans/symbols.ts';
export type { Consensus } from './consensus/declaration.ts';
export { TermLeaders } from './consensus/properties/term-leaders.ts';
export type { StatedNetwork } from './runs/input/stated-network.ts';
export type { InputParts } from './runs/input/input-parts.ts';
export type { SystemInput } from './runs/input/system-input.ts';
export type {
  CatalogueEntry,
  FileDiagnostic,
  KnownBugs,
  NodeConfiguration,
  NodeSettings,
  ReadFile,
  Reading,
  ScenarioCatalogue,
  ScenarioChoices,
  ServerStart,
  SettingLine,
  Variables,
} from './system/definition/system-module.ts';
export type { ProgramRecord, SystemRun, RunFindings, RunObserver } from './runs/results/system-run.ts';
export { AttemptCounter } from './runs/results/attempts.ts';
export type { AlikeAttempts, AttemptKind, Attempts } from './runs/results/attempts.ts';
export type { Activity, ExpectedService, ServedCount } from './runs/results/activity.ts';
export type { FindingSection, RunAccount, RunCounts } from './runs/results/finding.ts';
export type { Outage } from './runs/results/outage.ts';
export type {
  Absence,
  DownServers,
  RunFacts,
  ServedOperations,
  ServiceLevel,
} from './runs/results/service-level.ts';
export type { Cell, Column, Ink, Paint, ReportLayout, ReportText } from './runs/results/report-text.ts';
export type {
  OperatorAnswers,
  ReportFormatters,
  Narrator,
  StoryEntry,
} from './checks/property/report-formatters.ts';
export { inputShrinker } from './debugging/shrink/simplify-input.ts';
export type { ClockFormat, StateFields, Subsystem } from './checks/property/subsystem.ts';

// Randomness.
export { DEFAULT_DISK_MODEL, DISK_MODELS } from './primitives/process/disk-model.ts';
export type { DiskModel } from './primitives/process/disk-model.ts';
export { streams } from './primitives/random/streams.ts';
export type { Streams } from './primitives/random/streams.ts';
export type { Stream } from './primitives/random/stream.ts';

// Running.
export { run, createWorld } from './world/run.ts';
export { World } from './world/world.ts';
export { digestOfPayload } from './primitives/values/payloads.ts';
export { continuedDigest, digestOfText, digestWith } from './primitives/values/rolling-hash.ts';

// Properties.
export { isShare, shareOf } from './checks/property/measure.ts';
export { eventTimeOf } from './checks/property/event-time.ts';
export type { EventTime } from './checks/property/event-time.ts';
export { measureTime } from './checks/property/measure.ts';
export type { Measure, Share, Summary } from './checks/property/measure.ts';
export { parseFigure } from './checks/property/figure.ts';
export { withHeadlines } from './checks/property/headline.ts';
export type { Headline } from './checks/property/headline.ts';
export { counterOf } from './checks/property/property.ts';
export type {
  Counter,
  Monitor,
  PropertyFamily,
  PropertyInfo,
  PropertyKind,
  PropertyTier,
  Reporter,
  Watch,
  ViolationDetail,
} from './checks/property/property.ts';
export { summarise } from './checks/property/summary.ts';
export { BUILT_IN } from './checks/property/built-in.ts';
export { worldFidelity } from './checks/fidelity/world-fidelity.ts';

// Traces.
export { parseInSlices, parseTrace } from './runs/trace/trace-parser.ts';
export { TraceError } from './runs/trace/trace-error.ts';
export { TRACE_SCHEMA } from './runs/trace/trace-format.ts';
export type { FailureRate, Trace, TraceHeader, TraceText } from './runs/trace/trace-format.ts';
export { TraceWriter } from './runs/trace/trace-writer.ts';
export { traceLine } from './primitives/values/trace-line.ts';
export { beginReplay, replayTrace } from './runs/trace/replay.ts';
export type { Replay } from './runs/trace/replay.ts';

// Runs that branch off from another run.
export type { Branch } from './debugging/branch/branched-run.ts';
export { BranchedRun } from './debugging/branch/branched-run.ts';
export type { FailureShare } from './debugging/branch/decisive-event-search.ts';
export { DecisiveEventSearch } from './debugging/branch/decisive-event-search.ts';

// The minimal part of a run that a property needs to see in order to be violated.
export { RepeatedDraws } from './primitives/random/repeated-draws.ts';
export { ChosenSteps } from './debugging/witness/chosen-steps.ts';
export { fewestNeeded } from './debugging/witness/fewest-needed.ts';
export { StateLog, VeiledTrial } from './debugging/witness/veiled-trial.ts';
export { witnessSearch } from './debugging/witness/witness-search.ts';

// Shrinking: the search for a smaller input that fails in the same way.
export type { Failing, Pass } from './debugging/shrink/shrink-search.ts';
export { eachTried, inTurn, redrawn, repeated } from './debugging/shrink/shrink-search.ts';
export { calmerProfiles } from './debugging/shrink/calmer-profile.ts';
export { farFewerItems, fewerItems } from './debugging/shrink/shrink-list.ts';
export type { ListOf } from './debugging/shrink/shrink-list.ts';
export { Shrinker } from './debugging/shrink/shrinker.ts';
export type { AcceptedFailure, AcceptedResult } from './checks/property/accepted-failure.ts';
export { kindOfFailure } from './debugging/shrink/kind-of-failure.ts';
export type { Claim, Finding } from './checks/property/claim.ts';
export type { Obligations } from './checks/property/obligations.ts';
export { nearbyInput } from './debugging/shrink/nearby-input.ts';
export { intervalsOf, prolonged, retimed, roundDuration, withIntervals } from './debugging/shrink/retime.ts';
export { isShrunk, shrunkTitle } from './debugging/shrink/shrunk-title.ts';
export { signatureOf, withCause } from './checks/property/signature.ts';
export { simplerFaults, simplerWaits } from './debugging/shrink/simpler-fault.ts';
export { rounderTimes } from './primitives/plan/simpler-number.ts';

// Linearizability of operation histories.
export { atOnce } from './primitives/values/sliced.ts';
export type { Sliced } from './primitives/values/sliced.ts';
export { checkInSlices, checkLinearizability } from './checks/linearizability/check-linearizability.ts';
export type {
  LinearizabilityOptions,
  LinearizabilityResult,
  LinearizabilityVerdict,
} from './checks/linearizability/check-linearizability.ts';
export { LinearizabilityWatch } from './checks/linearizability/linearizability-watch.ts';
export type { BadWindow } from './checks/linearizability/window.ts';
export { HistoryError } from './checks/linearizability/spec/history.ts';
export type { History, HistoryEvent, Operation, ProcessName } from './checks/linearizability/spec/history.ts';
export type { SequentialModel } from './checks/linearizability/spec/sequential-model.ts';
export { register } from './checks/linearizability/models/register.ts';
export type { RegisterInput } from './checks/linearizability/models/register.ts';
export { compareAndSetRegister } from './checks/linearizability/models/compare-and-set-register.ts';
export type { CompareAndSetInput } from './checks/linearizability/models/compare-and-set-register.ts';
export { keyValueStore } from './checks/linearizability/models/key-value-store.ts';
export type { KeyValueInput } from './checks/linearizability/models/key-value-store.ts';
export { ANYTHING } from './checks/linearizability/models/scalar.ts';
export type { Scalar, ScalarState } from './checks/linearizability/models/scalar.ts';

// The model checker, which searches every order of events.
export { OrderSearch } from './search/order-search.ts';
export { CoverageSet, missedBy } from './search/coverage.ts';
export type { Coverage } from './search/coverage.ts';
export type { BoundName } from './search/search-subject.ts';
export type { SearchParameters, SearchProgress } from './search/order-search.ts';
export { SearchError } from './search/search-error.ts';
export { boundsOf, validateBounds } from './search/search-subject.ts';
export { SearchWorker } from './search/search-worker.ts';
export type { SearchSetup, SearchTask, SearchTaskResponse } from './search/search-worker.ts';
export { wordsWithin } from './search/seen-states.ts';
export { shortened } from './search/shortened.ts';

export { OUT_OF_MEMORY, RunawayError } from './primitives/process/runaway-error.ts';
export { overInTime } from './system/generate/generate-fault.ts';
export { maxBurst } from './system/generate/service-input.ts';
export type { ServiceChoices, WithServiceFaults } from './system/generate/service-faults.ts';
