// Time.
export type { Micros } from './clock/micros.ts';
export type { Duration } from './clock/duration.ts';
export { MILLISECOND, MINUTE, SECOND } from './clock/micros.ts';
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
} from './clock/duration.ts';

// The inputs of a run: processes, plans and systems.
export { HiddenState, UnseenState } from './process/process.ts';
export { isSettling } from './world/spec/settling-process.ts';
export type {
  DiskMoment,
  HostOutbox,
  PeerCondition,
  ProgramTiming,
  ToldAction,
  TracedAction,
} from './process/host-outbox.ts';
export type {
  Disk,
  Input,
  NamedOutbox,
  NamedProcess,
  NodeIndex,
  Outbox,
  Process,
  ProcessTypes,
} from './process/process.ts';
export type { SettlingProcess } from './world/spec/settling-process.ts';
export type {
  Fault,
  FaultPlan,
  FaultTrigger,
  LinkRef,
  MicrosRange,
  NodeRef,
  SkippedItem,
  StrikePoint,
  TimedFault,
  TimedRequest,
} from './plan/fault-plan.ts';
export { ACTOR, PEER, isParticipant } from './plan/awaited-state.ts';
export type { AwaitedState } from './plan/awaited-state.ts';
export { messageState } from './world/spec/state-definition.ts';
export type { Participants, StateDefinition } from './world/spec/state-definition.ts';
export { SESSION_PHASES } from './plan/fault-plan.ts';
export type { SessionPhase } from './plan/fault-plan.ts';
export type { FaultKey } from './faults/descriptor/fault-key.ts';
export type { Calibration, WriteGap } from './input/calibration.ts';
export type { Clue } from './process/clue.ts';
export { faultKey, phaseOf } from './faults/descriptor/fault-key.ts';
export { faultName, faultWord } from './faults/released-names.ts';
export type { FaultName, FaultWord } from './faults/released-names.ts';
export {
  FAULTS,
  FAULT_KEYS,
  FAULT_KINDS,
  descriptorOf,
  effectOf,
  endsConnection,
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
export type { ArmableFault } from './plan/fault-plan.ts';
export type { Version } from './plan/fault-plan.ts';
export type { NodeVersion } from './process/host-outbox.ts';
export { DEPLOYMENT_COMPLETES } from './invariants/deployment-steps.ts';
export type { DeploymentSteps } from './invariants/deployment-steps.ts';
export { withProcesses } from './world/spec/system.ts';
export type { VersionState } from './property/world-view.ts';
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
  PropertyResult,
  RunResult,
  RunSpec,
  TraceEvent,
  TraceSink,
  WorldCounts,
} from './world/spec/run-spec.ts';
export { defineExcuse, sumOfExcused } from './property/excuse.ts';
export type { Excuse, ExcusedChecks } from './property/excuse.ts';
export { SEARCH_LIMIT } from './invariants/search-limit.ts';
export type { RunningStep } from './world/world.ts';
export type { Violation } from './property/violation.ts';
export type { LinkView, WorldView } from './property/world-view.ts';
export { SpecError } from './world/spec/spec-check.ts';

// Explanations of why clients waited.
export { Explainer } from './explain/explainer.ts';
export { MOST_PARTS } from './explain/cause.ts';
export type { Disturbance } from './explain/baseline.ts';
export type { Cause } from './explain/cause.ts';
export type { Part } from './explain/experiments.ts';
export type { Trial, TrialOutcome } from './explain/trial.ts';
export { TrialWatch } from './explain/trial-watch.ts';
export type { Variation } from './explain/variation.ts';

// The service that clients received in a run.
export {
  ANY_CLIENT,
  ClientWaits,
  joined,
  lengthOf,
  outagesIn,
  overlapOf,
  waitedIn,
} from './service/client-waits.ts';
export { FaultPeriods } from './service/fault-periods.ts';
export { withoutRestarts } from './plan/later-restarts.ts';
export type { LaterRestarts } from './plan/later-restarts.ts';
export { clientObserver } from './service/client-observer.ts';
export { formatOutageFault } from './service/outage-fault.ts';
export type { ClientTerms, Span } from './service/client-waits.ts';
export type { ClientWait } from './results/client-wait.ts';

// Service-level objectives.
export { objectiveFamily } from './service/objective-family.ts';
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
} from './service/objectives.ts';
export {
  isLowerLimit,
  limitsOf,
  meets,
  statisticOf,
  withMeasuresCheckedAtEnd,
} from './service/measure-objectives.ts';
export type { LimitedStatistic, MeasureLimit } from './service/measure-objectives.ts';
export type { Objectives, StatedObjectives } from './service/objectives.ts';

// User-defined systems.
export { always, conditionMonitor, propertyIdOf } from './invariants/always.ts';
export { PROGRAM_ENDED, SLOW_RECOVERY, UNDECIDED, UNENDED_OUTAGE } from './results/finding.ts';
export type { ProgramHabits, ProgramProfile } from './input/calibration.ts';
export type { FaultSelection } from './input/drawn-faults.ts';
export type { FaultLimits } from './world/spec/fault-limits.ts';
export type { EventOrder, OrderedStep } from './plan/event-order.ts';
export type { Bound, SearchBounds, SearchDefaults, SearchSubject } from './search/search-subject.ts';
export type { InvariantDetails, InvariantView, InvariantWithMemory } from './invariants/always.ts';
export type { AnsweredRequest, RequestWithResponse } from './invariants/responses.ts';
export { withKnownHooks } from './invariants/known-hooks.ts';
export type { StateView } from './invariants/state-view.ts';
export { lookAlikeIn } from './trace/look-alikes.ts';
export { isFrozenWrite } from './values/deep-freeze.ts';
export { strictly } from './system/definition/strict-run.ts';
export type { ImpureCall, StepObserver } from './system/definition/strict-run.ts';
export { LocatedError } from './process/located-error.ts';
export { ImpureProcessError } from './process/impure-process-error.ts';
export { defineSystem, isDefinedSystem } from './system/define-system.ts';
export type {
  DefinedSystem,
  Given,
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
  SystemWithForm,
} from './system/definition/scenario-form.ts';
export { drawnFrom } from './input/settings.ts';
export type { Setting, SettingValues, Settings, StatedSettings } from './input/settings.ts';
export { REQUESTS_DELIVERED } from './invariants/delivery.ts';
export type { PropertyWithWorkload, Workload, WorkloadRun } from './input/workload.ts';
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
export type { StatedNetwork } from './input/stated-network.ts';
export type { InputParts } from './input/input-parts.ts';
export type { SystemInput } from './input/system-input.ts';
export type {
  CatalogueEntry,
  FileMistake,
  FileDiagnostic,
  KnownBugs,
  NodeConfiguration,
  NodeSettings,
  ReadFile,
  Reading,
  Reduction,
  ScenarioCatalogue,
  ScenarioChoices,
  ServerStart,
  SettingLine,
  SystemModule,
  SystemScenario,
  Variables,
} from './system/definition/system-module.ts';
export type { ProgramRecord, SystemRun, RunFindings, RunObserver } from './results/system-run.ts';
export { AttemptCounter } from './results/attempts.ts';
export type { AlikeAttempts, AttemptKind, Attempts, FailedAttempts } from './results/attempts.ts';
export type { Activity, ExpectedService, Features, ServedCount } from './results/activity.ts';
export type { Finding, FindingSection, RunAccount, RunCounts } from './results/finding.ts';
export type {
  Attention,
  NonMember,
  RefusedRequest,
  Remark,
  UnservedOperations,
} from './released/attention.ts';
export type { Outage, Recovery } from './results/outage.ts';
export type {
  Absence,
  DownServers,
  RunFacts,
  ServedClient,
  ServedOperations,
  ServiceLevel,
  SlowestOperation,
  WorstClients,
} from './results/service-level.ts';
export type { Cell, Column, Ink, Paint, ReportLayout, ReportText } from './results/report-text.ts';
export type {
  OperatorAnswers,
  ReportFormatters,
  Narrator,
  StoryEntry,
  SystemWords,
} from './property/report-formatters.ts';
export { inputShrinker } from './shrink/simplify-input.ts';
export type { ClockFormat, StateFields, Subsystem } from './property/subsystem.ts';

// Randomness.
export { DEFAULT_DISK_MODEL, DISK_MODELS } from './process/disk-model.ts';
export type { DiskModel } from './process/disk-model.ts';
export { streams } from './random/streams.ts';
export type { Streams } from './random/streams.ts';
export type { Stream } from './random/stream.ts';

// Running.
export { run, createWorld } from './world/run.ts';
export { World } from './world/world.ts';
export { digestOfPayload } from './values/payloads.ts';
export { continuedDigest, digestOfText, digestWith } from './values/rolling-hash.ts';

// Properties.
export { isShare, shareOf } from './property/measure.ts';
export type { Measure, Share, Summary } from './property/measure.ts';
export { parseFigure } from './property/figure.ts';
export { propertiesUnder, withHeadlines } from './property/headline.ts';
export type { Headline, HeadlineRole } from './property/headline.ts';
export { counterOf } from './property/property.ts';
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
} from './property/property.ts';
export { summarise } from './property/summary.ts';
export { BUILT_IN, NO_CRASH, NO_STORM } from './property/built-in.ts';
export { WORLD_FIDELITY, worldFidelity } from './fidelity/world-fidelity.ts';

// Traces.
export { parseInSlices, parseTrace } from './trace/trace-parser.ts';
export { TraceError } from './trace/trace-error.ts';
export { TRACE_SCHEMA } from './trace/trace-format.ts';
export type {
  FailureRate,
  Trace,
  TraceEvents,
  TraceFooter,
  TraceHeader,
  TraceText,
} from './trace/trace-format.ts';
export { TraceWriter } from './trace/trace-writer.ts';
export { traceLine } from './values/trace-line.ts';
export { beginReplay, replayTrace } from './trace/replay.ts';
export type { Divergence, Replay, ReplayInProgress } from './trace/replay.ts';

// Runs that branch off from another run.
export type { Branch } from './branch/branched-run.ts';
export { BranchedRun } from './branch/branched-run.ts';
export type { FailureShare } from './branch/decisive-event-search.ts';
export { DecisiveEventSearch } from './branch/decisive-event-search.ts';

// The minimal part of a run that a property needs to see in order to be violated.
export { RepeatedDraws } from './random/repeated-draws.ts';
export { ChosenSteps } from './witness/chosen-steps.ts';
export { fewestNeeded } from './witness/fewest-needed.ts';
export { StateLog, VeiledTrial } from './witness/veiled-trial.ts';
export { witnessSearch } from './witness/witness-search.ts';

// Shrinking: the search for a smaller input that fails in the same way.
export type { Failing, Pass, Search } from './shrink/shrink-search.ts';
export { eachTried, firstOf, followedBy, inTurn, redrawn, repeated } from './shrink/shrink-search.ts';
export { calmerProfiles } from './shrink/calmer-profile.ts';
export { farFewerItems, fewerItems } from './shrink/shrink-list.ts';
export type { ListOf } from './shrink/shrink-list.ts';
export { Shrinker } from './shrink/shrinker.ts';
export type { AcceptedFailure, AcceptedResult } from './property/accepted-failure.ts';
export { kindOfFailure } from './shrink/kind-of-failure.ts';
export type { ObligationResult, Obligations } from './property/obligations.ts';
export { nearbyInput } from './shrink/nearby-input.ts';
export { intervalsOf, prolonged, retimed, roundDuration, withIntervals } from './shrink/retime.ts';
export { isShrunk, shrunkTitle } from './shrink/shrunk-title.ts';
export { signatureOf, withCause } from './property/signature.ts';
export { simplerFaults, simplerWaits } from './shrink/simpler-fault.ts';
export { rounderTimes, smallerNumbers } from './plan/simpler-number.ts';

// Linearizability of operation histories.
export { atOnce } from './slices/sliced.ts';
export type { Sliced } from './slices/sliced.ts';
export { checkInSlices, checkLinearizability } from './linearizability/check-linearizability.ts';
export type {
  LinearizabilityOptions,
  LinearizabilityResult,
  LinearizabilityVerdict,
} from './linearizability/check-linearizability.ts';
export { LinearizabilityWatch } from './linearizability/linearizability-watch.ts';
export type { WatchOptions } from './linearizability/linearizability-watch.ts';
export type { BadWindow } from './linearizability/window.ts';
export { HistoryError } from './linearizability/spec/history.ts';
export type { History, HistoryEvent, Operation, ProcessName } from './linearizability/spec/history.ts';
export type { SequentialModel } from './linearizability/spec/sequential-model.ts';
export { register } from './linearizability/models/register.ts';
export type { RegisterInput, RegisterOutput } from './linearizability/models/register.ts';
export { compareAndSetRegister } from './linearizability/models/compare-and-set-register.ts';
export type {
  CompareAndSetInput,
  CompareAndSetOutput,
} from './linearizability/models/compare-and-set-register.ts';
export { keyValueStore } from './linearizability/models/key-value-store.ts';
export type { KeyValueInput, KeyValueOutput } from './linearizability/models/key-value-store.ts';
export { ANYTHING } from './linearizability/models/scalar.ts';
export type { Scalar, ScalarState } from './linearizability/models/scalar.ts';

// The model checker, which searches every order of events.
export { OrderSearch } from './search/order-search.ts';
export { CoverageSet, missedBy } from './search/coverage.ts';
export type { Coverage } from './search/coverage.ts';
export type { BoundName } from './search/search-subject.ts';
export type { SearchCourse, SearchParameters, SearchProgress } from './search/order-search.ts';
export { SearchError } from './search/search-error.ts';
export { boundsOf, complaintAboutBounds, validateBounds } from './search/search-subject.ts';
export { SearchWorker } from './search/search-worker.ts';
export type { SearchSetup, SearchTask, TaskAnswer, SearchTaskResponse } from './search/search-worker.ts';
export { wordsWithin } from './search/seen-states.ts';
export { shortened } from './search/shortened.ts';

export { OUT_OF_MEMORY, RunawayError } from './process/runaway-error.ts';
export { overInTime } from './system/generate/generate-fault.ts';
export { maxBurst } from './system/generate/service-input.ts';
export type { ServiceChoices, WithServiceFaults } from './system/generate/service-faults.ts';
