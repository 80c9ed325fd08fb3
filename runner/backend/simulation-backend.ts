import type {
  CodePoint,
  FinalNodeState,
  ReachedPoints,
  RecordedFailure,
  RecordedRun,
  RunEvidence,
  Seed,
  ViolationAnalysis,
  Vocabulary,
  KeyAdvice,
} from '../../reports/index.ts';
import type {
  Branch,
  CatalogueEntry,
  AdjustedSetting,
  ClientTerms,
  OmittedFaults,
  Micros,
  ClientWait,
  EventOrder,
  FaultPlan,
  FileDiagnostic,
  NodeSettings,
  ProcessTypes,
  PropertyInfo,
  ReportText,
  RunAccount,
  RunResult,
  RunSpec,
  ScenarioChoices,
  SearchSubject,
  SystemInput,
  Trace,
  TraceEvent,
  Trial,
  TrialOutcome,
  Variation,
  Violation,
  Watch,
  World,
} from '../../sim/index.ts';
import type { Control } from '../../platform/programs/control-run.ts';
import type { SourceOf } from '../code/source-lines.ts';
import type { YieldNow } from '../host/slices.ts';
import type { GoroutineSnapshot } from './goroutine-snapshot.ts';
import type { SearchOver } from './shrink-search.ts';
import type { Mutant } from './mutant-catalogue.ts';
import type { KeyValue } from './key-value.ts';
import type { ExternalInputs } from '../../platform/external-inputs.ts';

/** The runner's interface to scenarios and the simulator. Tests replace it with a fake. */
export interface SimulationBackend {
  /**
   * Returns the backend for a name or path. That is a new backend if the path is a module that defines a
   * system, or a scenario of such a system. The system is loaded with its known bug `mutant`, and its
   * programs start with the release `upgradeFrom`. With `coverage`, its code gets probes.
   *
   * @throws {CommandError} of kind `system` if the module is invalid
   */
  backendFor(
    nameOrPath: string,
    mutant: string | null,
    upgradeFrom?: string,
    coverage?: boolean,
  ): Promise<SimulationBackend>;
  /** The scenarios that come with Lockstep. */
  scenarios(): readonly CatalogueEntry[];
  /** Returns the known bugs that can be patched into the system. */
  mutants(): readonly Mutant[];
  /** Returns all properties of the system. */
  properties(): readonly PropertyInfo[];
  /**
   * Opens a scenario by name, or by path if it has a slash or ends in `.yaml`.
   *
   * @throws {CommandError} of kind `scenario` if it is missing or invalid, `usage` if it conflicts with the
   *   changes, or `configuration` if the configuration is invalid
   */
  open(nameOrPath: string, changes: ScenarioChanges): OpenScenario;
  /**
   * Reads a controller's configuration, or the files of HAProxy's.
   *
   * @throws {CommandError} of kind `configuration` if it does not exist or is wrong
   */
  checkConfiguration(...paths: readonly string[]): CheckedConfiguration;
  /**
   * Reads a trace in slices, calling `yieldNow` between them. `mutant` is a known bug with which a user's
   * system is loaded.
   *
   * @throws {CommandError} of kind `trace` if the file is missing or is not a trace
   */
  openTrace(
    path: string,
    yieldNow: () => Promise<void>,
    mutant?: string | null,
  ): OpenTrace | Promise<OpenTrace>;
}

/** The settings that a configuration file gives a node, and the findings about the file. */
export interface CheckedConfiguration extends NodeSettings {
  readonly ignored?: readonly FileDiagnostic[];
}

/**
 * The overrides that command-line options apply to a scenario, such as its number of nodes or its duration.
 */
export interface ScenarioChanges extends ScenarioChoices {
  /** The paths of the nodes' configuration files, or null if there are none. */
  readonly config: readonly string[] | null;
  /** Values for keys of the scenario, which override the configuration too. Absent if there are none. */
  readonly keys?: readonly KeyValue[];
  /** Returns the faults and requests that a gate adds to the run of a seed. */
  readonly planOf?: (seed: Seed) => FaultPlan;
  /** See `RunOptions.keepsScenario`. */
  readonly keepsScenario?: true;
  /** Set if a run continues after it has missed an objective on a measure, so that its measures are complete. */
  readonly measuresToEnd?: true;
  /** Whether a single run must exercise all that a campaign of a built-in scenario must. Default: false. */
  readonly requiresComplete?: boolean;
}

/** A scenario that was read and checked. */
export interface OpenScenario {
  readonly name: string;
  /** The name of the scenario that runs in place of the requested one, if any. */
  readonly substitute?: string;
  /** A digest of the scenario's content, including a user's configuration. */
  readonly digest: string;
  /** Set for a user's system, whose runs can depend on the machine. */
  readonly hasInputs?: true;
  /** Returns the external inputs that a user's system has read so far. */
  readonly inputs: () => ExternalInputs;
  /** Returns the values that the named inputs have on this machine, even if no run has read them here. */
  readonly currentInputs: (names: readonly string[]) => ExternalInputs;
  /** Notes for the user about the files that the scenario was read from, as lines. */
  readonly notes?: readonly string[];
  /** The settings that the runs adjust to the keys that options have set. */
  readonly adjusted?: readonly AdjustedSetting[];
  /** Reviews the values that options have set. Absent if there are none. */
  readonly advice?: () => KeyAdvice;
  /** The properties that are checked. */
  readonly properties: readonly PropertyInfo[];
  /** The points of the system's code. Absent unless it has probes. */
  readonly codePoints?: readonly CodePoint[];
  /** The ids of the properties that a campaign must exercise. */
  readonly required: readonly string[];
  /**
   * The seeds that the scenario file asks for: its own seed, or all candidates for an older file that does
   * not store it.
   */
  readonly seeds?: readonly Seed[];
  /** Whether shrinking or a search has written the scenario. Default: false. */
  readonly isShrunk?: boolean;
  /** The failure that the scenario was shrunk from. Absent for other scenarios, and if options change its run. */
  readonly stored?: StoredFailure<OpenScenario>;
  /**
   * Generates everything that the seed determines, and returns the run. With `quick`, the run skips checks
   * that only some runs need, such as whether a user's processes are pure.
   */
  prepare(seed: Seed, quick?: boolean): PreparedRun;
  /**
   * Starts shrinking the failure of this seed. `directory` is the absolute path of the folder that will hold
   * the shrunk scenario. `omitted` is given if the seed fails only without those faults. `rerun` has the options
   * with which the command runs other seeds of this scenario.
   */
  shrink(
    seed: Seed,
    violation: Violation,
    directory: string,
    omitted?: OmittedFaults,
    rerun?: readonly string[],
  ): ShrinkSearch;
  /**
   * Returns the system for a search of every order, with the settings of this seed.
   *
   * @throws {CommandError} of kind `usage` if the system cannot be searched
   */
  searchable(seed: Seed): SearchableSystem;
}

/** A search for a smaller run that fails in the same way. */
export type ShrinkSearch = SearchOver<PreparedRun>;

/** A fully determined run that is ready to start. Every execution of it gives the same result. */
export interface PreparedRun {
  readonly scenario: string;
  /** The name of the scenario that runs in place of the requested one, if any. */
  readonly substitute?: string;
  readonly seed: Seed;
  /** The number of cluster members, including spares. */
  readonly nodes: number;
  /** The number of `nodes` that only send requests, as `httpClient()` does. Default: 0. */
  readonly clientNodes?: number;
  /** What reports call a member, in the singular. Default: `node`. */
  readonly nodeNoun?: string;
  /** The number of clients and operators. */
  readonly clients: number;
  readonly plan: FaultPlan;
  readonly properties: readonly PropertyInfo[];
  /** The ids of the properties that the run must exercise if it is judged alone. Default: none. */
  readonly required?: readonly string[];
  /** The formatters for this run's messages and notes. */
  readonly vocabulary: Vocabulary;
  /** The kind of system, which decides how the determinism of the run is checked. */
  readonly system: BuiltInSystem | ProcessSystem | ProgramSystem;
  /** Executes the run. With `watched`, the outcome includes what operators would have seen. */
  run(yieldNow: YieldNow, watched?: boolean): Promise<Outcome>;
  /** Executes the run, and reports every line of its trace. It keeps nothing for a report, so it is much faster than `trace`. */
  record(onLine: (line: string) => void, yieldNow: YieldNow): Promise<Outcome>;
  /** Executes the run, and reports every event. `onLine` gets every line of the trace, including header and footer. */
  trace(
    onLine: ((line: string) => void) | null,
    onEvent: (event: TraceEvent) => void,
    yieldNow: YieldNow,
    options?: TracingOptions,
  ): Promise<TracedOutcome>;
  /**
   * Executes the run, but with new random choices from one of its events on. Returns whether it fails with
   * the same violation.
   */
  runBranch(branch: Branch, violation: Violation, yieldNow: YieldNow): Promise<boolean>;
  /** Returns this run without some of its restarts. Absent unless the seed alone has chosen the faults of programs. */
  withoutFaults?(restarts: OmittedFaults): PreparedRun;
  /** Executes a variant of this run that tests a suspicion. Absent unless the system has programs. */
  runControl?(control: Control, yieldNow: YieldNow): Promise<Outcome>;
  /** For a result of `withoutFaults`: its argument. */
  readonly omittedFaults?: OmittedFaults;
  /** Executes the run up to a time, and lists the goroutines of its Go programs. Absent if it cannot be repeated. */
  goroutinesAt?(at: Micros, yieldNow: YieldNow): Promise<GoroutineSnapshot>;
  /**
   * Runs variations of this run, to explain why clients waited. Null if the run can only be replayed
   * unchanged.
   */
  readonly experiments: Experiments | null;
  /**
   * What is needed to find the source lines of steps: the run without any checks around its processes, and a mapping of
   * stack frames. Absent unless all nodes are pure processes.
   */
  readonly code?: { spec(): RunSpec<ProcessTypes>; sources(): SourceOf };
}

/** A system whose code is Lockstep's own. Lint keeps it deterministic, so an ordinary second run is the only check. */
export interface BuiltInSystem {
  readonly kind: 'built-in';
}

/** A user's system of pure processes, which might read the real clock or keep data in module-level variables. */
export interface ProcessSystem {
  readonly kind: 'processes';
  /** Repeats the run synchronously at another time of day, and names the impure calls that it observes. */
  repeat(): RepeatedRun;
  /** Repeats the run with a newly loaded module. Returns null if a test defined the system, so that it has no module. */
  repeatReloaded(): RepeatedRun | null;
}

/** A user's system of Node programs, which get their clocks and random numbers from the simulation. */
export interface ProgramSystem {
  readonly kind: 'programs';
  /** Whether one of its nodes is a real database server. */
  readonly hasDatabase: boolean;
  /** Compares two new runs, and describes where they first differ. Call it after a run has come out differently. */
  causesOfDifference(): Promise<readonly string[]>;
}

/** The means to run variations of a run, in order to explain its clients' waits. */
export interface Experiments {
  readonly input: SystemInput;
  /** The variations of the system's settings to try. */
  readonly variations: readonly Variation[];
  readonly terms: ClientTerms;
  /** The names of the nodes, by position. */
  names(): readonly string[];
  make(trial: Trial, yieldNow: YieldNow): Promise<TrialOutcome>;
}

/** The result of repeating a run to check that it is deterministic. */
export interface RepeatedRun {
  readonly result: RunResult;
  /** Sentences that name possible causes if the result differs. */
  readonly causes: readonly string[];
}

/** The result of executing a run, with its observations. */
export interface Outcome extends RunEvidence {
  readonly result: RunResult;
  /** See `RunFindings.suspectedFaults`. */
  readonly suspectedFaults?: OmittedFaults;
  /** Every single observation of each measure. */
  readonly observations: ReadonlyMap<string, readonly number[]>;
  /** What operators would have seen. Absent if the system has no operators, or if the run was not watched. */
  readonly operator?: ReportText;
  /** The waits of clients. Absent if they made no requests, or if the run was not watched. */
  readonly waits?: readonly ClientWait[];
  /** The points that the run has reached. Absent unless the system's code has probes. */
  readonly reached?: ReachedPoints;
  /** Returns the system's own presentation of the run's findings. */
  readonly account?: () => RunAccount;
}

/** The result of executing a run with a trace, including the analysis of its violation. */
export interface TracedOutcome extends Outcome {
  /** What repetitions of the run have shown about its violation. Empty if there is none. */
  readonly analysis: ViolationAnalysis;
  /** The stacks that programs have recorded for their steps, by the number of the event. Default: none. */
  readonly stacks?: ReadonlyMap<number, readonly string[]>;
  /** The state of each node at the end. */
  readonly nodeStates: readonly FinalNodeState[];
  /** The events and states for the HTML report, if they were recorded. */
  readonly recorded?: RecordedRun;
}

/** A trace that was read and checked. */
export interface OpenTrace {
  /** The file's content, which takes longer to parse than its run takes. */
  readonly trace: Trace;
  /** The run that the trace's header describes. */
  readonly prepared: PreparedRun;
  /** The digest of the code that wrote the trace. */
  readonly codeDigest: string;
  /**
   * The known bug that the user's system was loaded with. Absent if there is none, or if it is bundled into
   * this program.
   */
  readonly mutant?: string;
  /** The path of the user's system module, if its code has changed since the trace was written. */
  readonly changed?: string;
  /** The variables whose values the trace does not hold, and which may have changed since. Absent if there are none. */
  readonly secrets?: readonly string[];
  /** The failure that the trace has recorded. Absent if it has none, or if the order of its events is fixed. */
  readonly stored?: StoredFailure;
  /** Set to false if the command can only display the trace, and cannot repeat its run. */
  readonly isRepeatable?: false;
  /** Runs again and compares each event with its line. */
  replay(yieldNow: YieldNow, beforeEvent?: (world: World<ProcessTypes>) => void): Promise<ReplayOutcome>;
}

/** What a traced run keeps and analyses. */
export interface TracingOptions {
  /** Whether all states are kept for the HTML report. An export needs only the events and the nodes' `roles`. */
  readonly records?: boolean | 'roles';
  /** The time limit for analysing a violation. The default is 30 seconds. */
  readonly explainMs?: number | undefined;
  /** The run's violation, if no further run is to analyse it. */
  readonly brief?: Violation | undefined;
  /** Whether the run is expected to violate nothing. It then collects nothing for the analysis of a violation, and has none. */
  readonly expectsPass?: boolean;
}

/** The result of replaying a trace. */
export interface ReplayOutcome extends RunEvidence {
  /** The first difference; null if every line was reproduced. */
  readonly divergence: Divergence | null;
  /** The result of the replayed run, whether or not it followed the trace. */
  readonly result: RunResult;
  /** See {@link Outcome.operator}. */
  readonly operator?: ReportText;
  /** See {@link Outcome.account}. */
  readonly account?: () => RunAccount;
}

/** The first line of a trace that the run did not follow. */
export interface Divergence {
  /** The line number, counted from 1. */
  readonly line: number;
  /** Number of the event on that line; null for header and footer. */
  readonly event: number | null;
  /** The line as the trace has it. */
  readonly expected: string;
  /** The line that the replay produced instead. */
  readonly seen: string;
}

/**
 * A system prepared for a search of every order, with the means to turn a found order into an ordinary run.
 */
export interface SearchableSystem {
  readonly subject: SearchSubject;
  /** The properties that only seeds can check. */
  readonly unchecked: readonly PropertyInfo[];
  /**
   * Calls `work`, which runs the system's code, and converts that code's errors for the user.
   *
   * @throws {CommandError} if the system's code is faulty
   */
  guarded<R>(work: () => R): R;
  /**
   * Executes the seed's ordinary simulated run without checking properties, with `watch` attached. The search
   * uses it to learn which states and messages seeded runs reach.
   */
  watchRun(watch: Watch<ProcessTypes>, yieldNow: YieldNow): Promise<void>;
  /** Minimises an order: returns one that violates the same property and has no unnecessary step. */
  minimize(order: EventOrder): EventOrder;
  /**
   * Returns the run of a violating order, and the content of its scenario file for the absolute path
   * `folder`.
   */
  failure(order: EventOrder, folder: string): { readonly prepared: PreparedRun; readonly file: string };
}

/** A recorded failure with its nearby runs. Its own run may pass only because timings have changed. */
export interface StoredFailure<Runs = Pick<OpenScenario, 'prepare'>> extends RecordedFailure {
  /** The nearby runs, each with its number as its seed. They check only the violated property and the built-in ones. */
  readonly nearby: Runs;
  /** The runs that follow from the failure's origin, or the reason why it cannot run. Absent if the file has none. */
  readonly origin?: OriginRuns<Runs> | { readonly obstacle: string };
}

/** The runs that check a fix beyond the shrunk plan, which has only what one symptom of a bug needs. */
export interface OriginRuns<Runs> {
  /** The run that the failure was shrunk from, whatever the seed. */
  readonly original: Runs;
  /** That run with other seeds and timings. */
  readonly variants?: Runs;
  /** Nearby runs with one more fault. */
  readonly addedFault?: Runs;
  /** Nearby runs in a larger cluster. */
  readonly largerClusters?: Runs;
  /** Nearby runs in which one fault has another length. */
  readonly otherLengths?: Runs;
  /** The seed of the original run, and the options with which the command runs others. Absent if they are not known. */
  readonly foundBy?: { readonly seed: Seed; readonly rerun: readonly string[] };
  /** Runs that the system generates, if the original run was one of those. */
  readonly newPlans?: Runs;
  /** The number of faults that took effect in the shrunk run, if it is known. */
  readonly injected?: number;
  /** The share of the original run's requests that got a response, if it is known. */
  readonly responseShare?: number;
}
