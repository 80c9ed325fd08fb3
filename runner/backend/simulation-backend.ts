import type {
  FinalNodeState,
  NearestPass,
  RecheckReport,
  RecordedRun,
  Robustness,
  RunEvidence,
  Seed,
  Vocabulary,
} from '../../reports/index.ts';
import type {
  Branch,
  CatalogueEntry,
  ClientTerms,
  ClientWait,
  EventOrder,
  FaultPlan,
  FileMistake,
  NodeSettings,
  ProcessTypes,
  PropertyInfo,
  ReportText,
  RunAccount,
  RunResult,
  ScenarioChoices,
  SearchSubject,
  SystemInput,
  TraceEvent,
  Trial,
  TrialOutcome,
  Variation,
  Violation,
  Watch,
} from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import type { Explained } from './explained.ts';
import type { ExternalInputs } from './external-inputs.ts';
import type { Mutant } from './mutant-catalogue.ts';

/** What the command needs of scenarios and simulator; a test can stand in for them. */
export interface SimulationBackend {
  /**
   * The backend for what is named: another one if that is a module which defines a system, or a scenario of such a system. It has
   * the known bug in it that is named, of its own, and its programs begin with the release `upgradeFrom`.
   *
   * @throws {CommandError} of kind `system` if the module is wrong
   */
  backendFor(nameOrPath: string, mutant: string | null, upgradeFrom?: string): Promise<SimulationBackend>;
  /** The scenarios that come with Lockstep. */
  scenarios(): readonly CatalogueEntry[];
  /** The known bugs that a bundle may be made with. */
  mutants(): readonly Mutant[];
  /** All properties that there are. */
  properties(): readonly PropertyInfo[];
  /**
   * Opens a scenario by name, or by path if it has a slash or ends in `.yaml`.
   *
   * @throws {CommandError} of kind `scenario` if it does not exist or is wrong, `usage` if it does not go with the changes,
   *   `configuration` if that is wrong
   */
  open(nameOrPath: string, changes: ScenarioChanges): OpenScenario;
  /**
   * Reads a controller's configuration.
   *
   * @throws {CommandError} of kind `configuration` if it does not exist or is wrong
   */
  checkConfiguration(path: string): CheckedConfiguration;
  /**
   * Reads a trace; in pieces, with `yieldNow` between them, where that is asked for. `mutant`: a known bug, which a system of the
   * user's own is loaded with.
   *
   * @throws {CommandError} of kind `trace` if it does not exist or is none
   */
  openTrace(
    path: string,
    yieldNow: () => Promise<void>,
    mutant?: string | null,
  ): OpenTrace | Promise<OpenTrace>;
}

/** The settings of a node, and what has no effect in its file; absent: nothing. */
export interface CheckedConfiguration extends NodeSettings {
  readonly ignored?: readonly FileMistake[];
}

/** What the options change about a scenario. */
export interface ScenarioChanges extends ScenarioChoices {
  /** Path of a configuration for the nodes. */
  readonly config: string | null;
}

/** A scenario that was read and checked. */
export interface OpenScenario {
  readonly name: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  /** Digest of what it says, a configuration of the user's included. */
  readonly digest: string;
  /** What the code of a user's system has read so far besides its modules. */
  readonly inputs: () => ExternalInputs;
  /** What the user has to know of the files that it was read from, as lines; absent: nothing. */
  readonly notes?: readonly string[];
  /** The properties that are checked. */
  readonly properties: readonly PropertyInfo[];
  /** Ids of those that a campaign must have exercised. */
  readonly required: readonly string[];
  /**
   * The seeds that it asks for itself: its own, or all with which an older file can have failed that does not hold it. Absent:
   * none.
   */
  readonly seeds?: readonly Seed[];
  /** Present if another simulator has shrunk a failure to it. */
  readonly stale?: StaleScenario;
  /**
   * Draws everything that the seed decides. `quick`: the run leaves out what only some runs need to check, such as whether the
   * processes of a user's system are pure.
   */
  prepare(seed: Seed, quick?: boolean): PreparedRun;
  /**
   * Begins to look for a smaller run that fails as the one of this seed did. `directory`: where its file will be, as an
   * absolute path.
   */
  shrink(seed: Seed, violation: Violation, directory: string): Shrinking;
  /**
   * The system for a search of every order, with the settings of this seed.
   *
   * @throws {CommandError} of kind `usage` if it cannot be searched
   */
  searchable(seed: Seed): Searchable;
}

/** A search for a smaller run that fails in the same way. */
export interface Shrinking {
  /** Runs made so far to that end. */
  readonly attempts: number;
  /** The smallest so far; null before the first step, and as long as it cannot be written as a scenario file. */
  readonly best: ShrunkRun | null;
  /** Tries one more; false if there was nothing left to try. */
  step(yieldNow: YieldNow): Promise<boolean>;
  /** After the last step: measures how reliably the smallest run fails, and moves its times so that it does more often. */
  makeRobust(yieldNow: YieldNow): Promise<void>;
  /** Of the runs tried that pass, the one that is the same as the smallest for the longest time; null: there is none. */
  nearestPass(yieldNow: YieldNow): Promise<NearestPass | null>;
}

/** What shrinking has left of a run. */
export interface ShrunkRun {
  /** The text of its scenario's file, which gives this very run with the seed of {@link ShrunkRun.prepared}. */
  readonly file: string;
  readonly violation: Violation;
  readonly prepared: PreparedRun;
  /** Absent: it was not measured. */
  readonly robustness?: Robustness;
}

/** A run that only has to be started; started again, it is the same run. */
export interface PreparedRun {
  readonly scenario: string;
  /** The scenario that ran under that name instead; absent: none. */
  readonly substitute?: string;
  readonly seed: Seed;
  /** Members of the cluster, spares included. */
  readonly nodes: number;
  /** How many of these do nothing but ask others, as `httpClient()` does; absent: none. */
  readonly clientNodes?: number;
  /** What reports call a member, in the singular. Default: `node`. */
  readonly nodeNoun?: string;
  /** Clients and operators around it. */
  readonly clients: number;
  readonly plan: FaultPlan;
  readonly properties: readonly PropertyInfo[];
  /** The words for this run's messages and notes. */
  readonly vocabulary: Vocabulary;
  /** The kind of system, which decides how the determinism of the run is checked. */
  readonly system: BuiltInSystem | ProcessSystem | ProgramSystem;
  /** `watched`: whether the outcome includes what operators would have seen. */
  run(yieldNow: YieldNow, watched?: boolean): Promise<Outcome>;
  /**
   * Runs, and passes on every event and every line of the trace, header and footer included. `records`: whether all states are
   * kept for a page; absent: they are not. `explainMs`: how long it may take to explain a violation; absent: half a minute.
   */
  trace(
    onLine: (line: string) => void,
    onEvent: (event: TraceEvent) => void,
    yieldNow: YieldNow,
    records?: boolean,
    explainMs?: number,
  ): Promise<TracedOutcome>;
  /** Runs, but goes another way from one of the events on. Returns whether that fails as the violation does. */
  continued(branch: Branch, violation: Violation, yieldNow: YieldNow): Promise<boolean>;
  /** Makes runs that differ from it, to find out why clients waited. Null if the run can only be replayed unchanged. */
  readonly experiments: Experiments | null;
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
  /** Compares two new runs, and describes where they first differ. Call it after a run has come out differently. */
  causesOfDifference(): Promise<readonly string[]>;
}

/** What it takes to explain a run by others. */
export interface Experiments {
  readonly input: SystemInput;
  /** Runs with other settings. */
  readonly variations: readonly Variation[];
  readonly terms: ClientTerms;
  /** The names of the nodes, by position. */
  names(): readonly string[];
  make(trial: Trial, yieldNow: YieldNow): Promise<TrialOutcome>;
}

/** A run that was made again to see whether it comes out the same. */
export interface RepeatedRun {
  readonly result: RunResult;
  /** What can be the cause if it does not, in sentences. */
  readonly causes: readonly string[];
}

/** How a run came out. */
export interface Outcome extends RunEvidence {
  readonly result: RunResult;
  /** Every single observation of each measure. */
  readonly observations: ReadonlyMap<string, readonly number[]>;
  /** What operators would have seen; absent without operators, or where the run was not watched. */
  readonly operator?: ReportText;
  /** What clients waited for; absent where they asked for nothing, or the run was not watched. */
  readonly waits?: readonly ClientWait[];
  /** What the system says of the run in a form of its own. */
  readonly account?: () => RunAccount;
}

/** How a run came out that was watched. */
export interface TracedOutcome extends Outcome, Explained {
  /** The state of each node at the end. */
  readonly nodeStates: readonly FinalNodeState[];
  /** Everything for a page; absent: it was not recorded. */
  readonly recorded?: RecordedRun;
}

/** A trace that was read and checked. */
export interface OpenTrace {
  /** The run of its header. */
  readonly prepared: PreparedRun;
  /** Digest of the code that wrote it. */
  readonly codeDigest: string;
  /** The known bug that the user's system was loaded with. Absent: none, or it is in this program. */
  readonly mutant?: string;
  /** The module of the user's system, if it says something else than when the trace was written. */
  readonly changed?: string;
  /** False: the command can only show it. Absent: the run can be made again. */
  readonly isRepeatable?: false;
  /** Runs again and compares each event with its line. */
  replay(yieldNow: YieldNow): Promise<Replayed>;
}

/** How a replay came out. */
export interface Replayed extends RunEvidence {
  /** The first difference; null if every line was reproduced. */
  readonly divergence: Divergence | null;
  /** Today's outcome, whether it followed the trace or not. */
  readonly result: RunResult;
  /** See {@link Outcome.operator}. */
  readonly operator?: ReportText;
  /** See {@link Outcome.account}. */
  readonly account?: () => RunAccount;
}

/** The first line of a trace that the run did not follow. */
export interface Divergence {
  /** Counted from 1. */
  readonly line: number;
  /** Number of the event on that line; null for header and footer. */
  readonly event: number | null;
  /** What the trace says. */
  readonly expected: string;
  /** What happened. */
  readonly seen: string;
}

/** A system with the settings of a search, and what the world makes of the orders that are found. */
export interface Searchable {
  readonly subject: SearchSubject;
  /** The properties that only seeds can check. */
  readonly unchecked: readonly PropertyInfo[];
  /**
   * Does work that runs the system's code.
   *
   * @throws {CommandError} for what is wrong with that code
   */
  guarded<R>(work: () => R): R;
  /** Makes the ordinary run of the seed, without properties, for a watch. */
  watchRun(watch: Watch<ProcessTypes>, yieldNow: YieldNow): Promise<void>;
  /** An order that violates the same property, and has no step to spare. */
  shortened(order: EventOrder): EventOrder;
  /** The run of an order that violates a property, and the text of its file in a folder, given as an absolute path. */
  failure(order: EventOrder, folder: string): { readonly prepared: PreparedRun; readonly file: string };
}

/** A shrunk scenario that another simulator wrote. It can pass only because timings have changed since. */
export interface StaleScenario extends Omit<RecheckReport, 'runs' | 'reproduced'> {
  /** The same scenario, in which each seed also varies the times of the plan. */
  readonly varied: OpenScenario;
}
