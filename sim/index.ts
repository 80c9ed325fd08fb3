// Time.
export type { Micros } from './clock/micros.ts';
export { MILLISECOND, MINUTE, SECOND } from './clock/micros.ts';
export {
  DURATION_PATTERN,
  HOUR,
  LONGEST_DURATION,
  formatDuration,
  moment,
  parseDuration,
} from './clock/duration.ts';

// What a run is made from: processes, plans, systems.
export { HiddenState, UnseenState, isSettling } from './process/process.ts';
export type {
  Disk,
  DiskMoment,
  HostOutbox,
  PeerCondition,
  Input,
  NamedOutbox,
  NamedProcess,
  NodeIndex,
  Outbox,
  Process,
  ProcessTypes,
  SettlingProcess,
  ToldAction,
} from './process/process.ts';
export type {
  Fault,
  FaultPlan,
  LinkRef,
  MicrosRange,
  NodeRef,
  SkippedItem,
  StrikePoint,
  TimedFault,
  TimedRequest,
} from './plan/fault-plan.ts';
export { SESSION_PHASES } from './plan/fault-plan.ts';
export type { SessionPhase } from './plan/fault-plan.ts';
export type { FaultKey } from './faults/descriptor/fault-key.ts';
export type { Calibration } from './system/generate/service-input.ts';
export type { Clue } from './world/spec/run-spec.ts';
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
export type { NodeVersion } from './process/process.ts';
export { DEPLOYMENT_COMPLETES } from './system/invariants/deployment-steps.ts';
export type { DeploymentSteps } from './system/invariants/deployment-steps.ts';
export { withProcesses } from './world/spec/system.ts';
export type { VersionState } from './world/spec/world-view.ts';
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
  Violation,
  WorldCounts,
} from './world/spec/run-spec.ts';
export type { LinkView, WorldView } from './world/spec/world-view.ts';
export { SpecError } from './world/spec/spec-check.ts';

// Why clients waited.
export { Explainer } from './explain/explainer.ts';
export { MOST_PARTS } from './explain/cause-search.ts';
export type { Disturbance } from './explain/baseline.ts';
export type { Cause } from './explain/cause-search.ts';
export type { Part } from './explain/experiments.ts';
export type { Trial, TrialOutcome } from './explain/trial.ts';
export { TrialWatch } from './explain/trial-watch.ts';
export type { Variation } from './explain/variation.ts';

// What clients of a run got.
export {
  ANY_CLIENT,
  ClientWaits,
  joined,
  lengthOf,
  outagesIn,
  overlapOf,
  waitedIn,
} from './service/client-waits.ts';
export { clientObserver } from './service/client-observer.ts';
export { formatOutageFault } from './service/outage-fault.ts';
export type { ClientTerms, ClientWait, Span } from './service/client-waits.ts';

// What clients are promised.
export { objectiveFamily } from './service/objective-family.ts';
export {
  SHARE_EXPECTED,
  SHARE_PATTERN,
  objectiveId,
  objectiveProperties,
  objectivesOf,
  parseShare,
  readObjectives,
} from './service/objectives.ts';
export type { Objectives, StatedObjectives } from './service/objectives.ts';

// Systems of one's own, defined in one go.
export { always, propertyIdOf } from './system/invariants/always.ts';
export type { ProgramHabits } from './system/generate/program-faults.ts';
export type { FaultSelection } from './system/generate/drawn-faults.ts';
export type { FaultLimits } from './world/faults/fault-model.ts';
export type { EventOrder, OrderedStep } from './plan/event-order.ts';
export type { Bound, SearchBounds, SearchDefaults, SearchSubject } from './search/search-subject.ts';
export type { InvariantDetails, InvariantView, InvariantWithMemory } from './system/invariants/always.ts';
export type { AnsweredRequest } from './system/invariants/responses.ts';
export { withKnownHooks } from './system/invariants/known-hooks.ts';
export type { StateView } from './system/invariants/state-view.ts';
export { lookAlikeIn } from './trace/look-alikes.ts';
export { isFrozenWrite } from './system/values/deep-freeze.ts';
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
} from './system/define-system.ts';
export type {
  AnyForm,
  ChosenInput,
  CommonScenario,
  InputReduction,
  ScenarioForm,
  SystemWithForm,
} from './system/definition/scenario-form.ts';
export { drawnFrom } from './system/input/settings.ts';
export type { Setting, SettingValues, Settings, StatedSettings } from './system/input/settings.ts';
export { REQUESTS_DELIVERED } from './system/invariants/delivery.ts';
export type { PropertyWithWorkload, Workload, WorkloadRun } from './system/input/workload.ts';
export type { InputParts } from './system/input/input-parts.ts';
export type { SystemInput } from './system/input/system-input.ts';
export type {
  CatalogueEntry,
  FileMistake,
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
export type { ProgramRecord, SystemRun, RunFindings, RunObserver } from './system/results/system-run.ts';
export { AttemptCounter } from './system/results/attempts.ts';
export type { AlikeAttempts, AttemptKind, Attempts, FailedAttempts } from './system/results/attempts.ts';
export type { Finding, FindingSection, RunAccount, RunCounts } from './system/results/finding.ts';
export type {
  Attention,
  NonMember,
  Outage,
  RefusedRequest,
  Remark,
  UnservedOperations,
} from './system/results/attention.ts';
export type {
  Absence,
  DownServers,
  RunFacts,
  ServedClient,
  ServedOperations,
  ServiceLevel,
  SlowestOperation,
  WorstClients,
} from './system/results/service-level.ts';
export type { Cell, Column, Ink, Paint, ReportLayout, ReportText } from './system/results/report-text.ts';
export type { ClockFormat, StateFields, Subsystem } from './property/subsystem.ts';
export type { OperatorAnswers, SystemWords } from './system/results/system-words.ts';
export { inputShrinker } from './system/input/simplify-input.ts';

// Randomness.
export { streams } from './random/streams.ts';
export type { Streams } from './random/streams.ts';
export type { Stream } from './random/stream.ts';

// Running.
export { run, createWorld } from './world/run.ts';
export { World } from './world/world.ts';
export { digestOfPayload } from './system/values/payloads.ts';
export { continuedDigest, digestOfText, digestWith } from './world/state/rolling-hash.ts';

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
  Reporter,
  Watch,
  ViolationDetail,
} from './property/property.ts';
export { summarise } from './property/summary.ts';
export { BUILT_IN, NO_CRASH, NO_STORM } from './property/built-in.ts';
export { WORLD_FIDELITY, worldFidelity } from './property/fidelity/world-fidelity.ts';

// Traces.
export { parseInSlices, parseTrace } from './trace/trace-parser.ts';
export { TraceError } from './trace/trace-error.ts';
export { TRACE_SCHEMA } from './trace/trace-format.ts';
export type { Trace, TraceEvents, TraceFooter, TraceHeader, TraceText } from './trace/trace-format.ts';
export { TraceWriter } from './trace/trace-writer.ts';
export { traceLine } from './trace/trace-line.ts';
export { beginReplay, replayTrace } from './trace/replay.ts';
export type { Divergence, Replay, ReplayInProgress } from './trace/replay.ts';

// Another way from an event of a run on.
export type { Branch } from './branch/branched-run.ts';
export { BranchedRun } from './branch/branched-run.ts';
export type { FailureShare } from './branch/decisive-event-search.ts';
export { DecisiveEventSearch } from './branch/decisive-event-search.ts';

// What a property has to see of a run to be violated.
export { RepeatedDraws } from './random/repeated-draws.ts';
export { ChosenSteps } from './witness/chosen-steps.ts';
export { fewestNeeded } from './witness/fewest-needed.ts';
export { StateLog, VeiledTrial } from './witness/veiled-trial.ts';
export { witnessSearch } from './witness/witness-search.ts';

// Shrinking: something smaller that fails in the same way.
export type { Failing, Pass, Search } from './shrink/shrink-search.ts';
export { eachTried, firstOf, followedBy, inTurn, redrawn, repeated } from './shrink/shrink-search.ts';
export { calmerProfiles } from './shrink/calmer-profile.ts';
export { farFewerItems, fewerItems } from './shrink/shrink-list.ts';
export type { ListOf } from './shrink/shrink-list.ts';
export { Shrinker } from './shrink/shrinker.ts';
export { kindOfFailure } from './shrink/kind-of-failure.ts';
export { intervalsOf, prolonged, retimed, roundDuration, withIntervals } from './shrink/retime.ts';
export { isShrunk, shrunkTitle } from './shrink/shrunk-title.ts';
export { signatureOf, withCause } from './shrink/signature.ts';
export { simplerFaults } from './shrink/simpler-fault.ts';
export { rounderTimes, smallerNumbers } from './plan/simpler-number.ts';

// Histories of operations, of any system.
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
export { HistoryError } from './linearizability/history.ts';
export type { History, HistoryEvent, Operation, ProcessName } from './linearizability/history.ts';
export type { SequentialModel } from './linearizability/sequential-model.ts';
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

// A search of every order of events.
export { OrderSearch } from './search/order-search.ts';
export { CoverageSet, missedBy } from './search/coverage.ts';
export type { Coverage } from './search/coverage.ts';
export type { BoundName } from './search/search-subject.ts';
export type { SearchCourse, SearchProgress } from './search/order-search.ts';
export { SearchError } from './search/search-error.ts';
export { boundsOf, complaintAboutBounds } from './search/search-subject.ts';
export { SearchWorker } from './search/search-worker.ts';
export type { SearchSetup, SearchTask, TaskAnswer } from './search/search-worker.ts';
export { wordsWithin } from './search/seen-states.ts';
export { shortened } from './search/shortened.ts';

export { OUT_OF_MEMORY, RunawayError } from './process/runaway-error.ts';
