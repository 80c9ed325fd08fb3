import type { DefinitionScope, ObligationResult } from '../../checks/property/obligations.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Consensus } from '../../consensus/declaration.ts';
import type { Variation } from '../../debugging/explain/variation.ts';
import type { FaultName } from '../../faults/fault-name.ts';
import type { Calibration } from '../../runs/input/calibration.ts';
import type { InputParts } from '../../runs/input/input-parts.ts';
import type { DeclaredSettings, SettingValues, Settings, StatedSettings } from '../../runs/input/settings.ts';
import type { StatedNetwork } from '../../runs/input/stated-network.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { DeploymentSteps } from '../../checks/invariants/deployment-steps.ts';
import type { DiskModel } from '../../primitives/process/disk-model.ts';
import type { Disk, Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { ReportFormatters } from '../../checks/property/report-formatters.ts';
import type { AcceptedFailure } from '../../checks/property/accepted-failure.ts';
import type { Headline } from '../../checks/property/headline.ts';
import type { Monitor, PropertyFamily, PropertyInfo } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import type { Finding } from '../../checks/property/claim.ts';
import type { RunObserver, SystemRun } from '../../runs/results/system-run.ts';
import type { SearchDefaults, SearchSubject } from '../../search/search-subject.ts';
import type { ClientTerms } from '../../checks/service/client-waits.ts';
import type { Objectives, StatedObjectives } from '../../checks/service/objectives.ts';
import type { RunResult, RunSpec } from '../../world/spec/run-spec.ts';
import type { SettlingProcess } from '../../world/spec/settling-process.ts';
import type { NetworkProfile, NodeSpec } from '../../world/spec/system.ts';
import type { StatedFaults } from '../../runs/input/drawn-faults.ts';
import type { AnyForm } from './scenario-form.ts';
import type { KnownBugs } from './system-module.ts';
import type { FaultLimits } from '../../world/spec/fault-limits.ts';
import type { ProgramProfile } from '../../runs/input/calibration.ts';
import type { Duration } from '../../primitives/clock/duration.ts';

/**
 * A node with options.
 *
 * ```ts
 * const ann: NodeDefinition = { process: client, group: 'client' };
 * ```
 */
export interface NodeDefinition {
  /** The node's state machine, or a program, server or mock. */
  readonly process: Process<ProcessTypes>;
  /** The next version of a pure process. Seeds then upgrade and downgrade the node, keeping its disk. */
  readonly next?: Process<ProcessTypes>;
  /**
   * `member` (default): a node of the cluster. `client`: its messages reach a member as requests, and responses return
   * as messages. `service`: outside the cluster, but exchanges plain messages with members.
   */
  readonly group?: NodeSpec<ProcessTypes>['group'];
  /** Disk content before the first start. Default: blank. */
  readonly disk?: Disk<ProcessTypes>;
  /** Whether the node runs from the start of the run. Otherwise a `start` fault powers it on. Default: true. */
  readonly autostart?: boolean;
}

/** The nodes of a system by name. */
type Nodes = Readonly<Record<string, Process<ProcessTypes> | NodeDefinition>>;

/** A part of a system, or a function that derives it from the run's settings. */
export type Given<S extends DeclaredSettings, Part> = Part | ((settings: SettingValues<S>) => Part);

/** A monitor that checks nothing, and returns its findings at the end of the run. */
export interface RunFinder extends Monitor<ProcessTypes> {
  /** Returns the findings of the run, whatever its verdict. */
  found(): readonly Finding[];
}

/** All options of a system. `nodes`, `properties` and `requests` can be functions of the run's settings. */
export interface SystemTemplate<S extends DeclaredSettings = Settings> {
  /** The nodes by name. Processes address them by their index in this object, from 0. */
  readonly nodes: Given<S, Nodes>;
  /** The properties to check: invariants from `always`, ready-made properties, and monitors. */
  readonly properties: Given<S, readonly PropertyFamily<ProcessTypes>[]>;
  /**
   * Whether programs are also checked by `noServerErrors`, `answersInTheEnd` and `noLeaks`. With the default, `'auto'`, they
   * are, but the properties of `consensus` replace the first two.
   */
  readonly defaultProperties?: boolean | 'auto';
  /** Known failures that are counted, and do not fail a run. The report of a failure has the entry. Default: none. */
  readonly accept?: readonly AcceptedFailure[];
  /** What the system is known to leave out, such as a route. Each makes the verdict incomplete until it is accepted. Default: none. */
  readonly untested?: readonly string[];
  /** Declares the members a consensus cluster. That adds its properties, and aims faults and requests by role. */
  readonly consensus?: Consensus;
  /** The properties that summaries lead with. Default: all of them, if they are few. */
  readonly headlines?: readonly Headline[];
  /**
   * The workload: the requests that each node can be given, as JSON, by node name. The seed chooses which and when.
   * Default: none; nodes act on their timers.
   */
  readonly requests?: Given<S, Readonly<Record<string, readonly unknown[]>>>;
  /** Order of upgrades and migrations, such as `['expand', ['a', 'b'], 'contract']`. Default: any order. */
  readonly deployment?: DeploymentSteps;
  /**
   * The kinds of fault to inject: a list, or `{ except, also }` to change the default kinds, which `docs/your-code/systems.md`
   * lists. `'none'` also makes the network reliable, and turns off rollbacks and the faults of mocks.
   */
  readonly faults?: StatedFaults | 'none';
  /** The network in the absence of faults, such as `{ latency: '50ms..200ms' }`. Default: each seed chooses one. */
  readonly network?: StatedNetwork;
  /** What a power loss can take from the files of programs. Default: `linux`. */
  readonly diskModel?: DiskModel;
  /** The fault model: a fault that would exceed these limits is skipped. Default: no limits. */
  readonly atMost?: FaultLimits;
  /** Whether a restarted member still counts as down for {@link SystemTemplate.atMost}. Default: false. */
  isRecovering?(this: void, state: never): boolean;
  /** Default bounds for model checking; see `docs/your-code/explore.md`. */
  readonly explore?: SearchDefaults;
  /** The time in which faults are injected. A number is in microseconds. Default: `'1m'`. */
  readonly duration?: Duration | Micros;
  /**
   * The time without faults at the end, within which the system must recover. A number is in microseconds. The default,
   * `'auto'`, is 10 s or what the properties need, and less in most seeds of a service. It lets a final check wait for
   * programs that are still recovering.
   */
  readonly recovery?: Duration | Micros | 'auto';
  /**
   * Custom generator: the parts that it returns replace those of `input`. It must take all randomness from `random`.
   */
  generate?(random: Stream, input: InputParts): Partial<InputParts>;
  /**
   * Custom shrinker: returns simpler variants of a failed run's input, simplest first, each with the parts to replace.
   * It adds to the built-in shrinking of faults, requests, times and the network.
   */
  simplify?(input: InputParts): Iterable<Partial<InputParts>>;
  /**
   * The kinds of message that monitors name in `sendsOf` and `deliversOf`. Other kinds are discovered as they occur.
   */
  readonly messageKinds?: readonly string[];
  /** Formatters for messages, notes and states in reports. Default: reports show the raw data. */
  readonly words?: ReportFormatters;
  /** Custom keys of the system's scenario files. Default: none. */
  readonly settings?: S;
  /**
   * Whether a response counts as served. Default: every response of a process; a program's response unless it is an
   * error or has a status of 500 or more.
   */
  isServed?(this: void, answer: unknown): boolean;
  /**
   * `'none'` says that requests only make a node act, and are meant to get no response. `'optional'` says that a client may
   * leave some of them open for good. Default: `'expected'`.
   */
  readonly responses?: 'expected' | 'optional' | 'none';
  /** Service-level objectives: a run that misses one fails. A scenario file can override them. Default: none. */
  readonly objectives?: StatedObjectives;
  /** Creates an observer whose findings reports list under `warnings`, whatever the verdict. */
  findings?(view: WorldView<ProcessTypes>, settings: SettingValues<S>): RunFinder;
  /** Folder of the system's scenario files, relative to its module. */
  readonly scenarios?: string;
  /** Folder of the system's mutants, relative to its module; see `docs/your-code/systems.md`. */
  readonly knownBugs?: string;
}

/**
 * A definition for {@link defineSystem} that does not depend on settings. Only `nodes` and `properties` are required.
 *
 * ```ts
 * const definition: SystemDefinition = {
 *   nodes: { a: member, b: member, ann: { process: client, group: 'client' } },
 *   properties: [always('at most one holder', oneHolder)],
 *   requests: { ann: [{ kind: 'lock' }, { kind: 'unlock' }] },
 * };
 * ```
 */
export interface SystemDefinition extends Omit<
  SystemTemplate,
  'nodes' | 'properties' | 'requests' | 'faults'
> {
  /** The kinds of fault to inject. Default: those that `docs/your-code/systems.md` lists. */
  readonly faults?: readonly FaultName[];
  /** The nodes by name. Processes address them by their index in this object, from 0. */
  readonly nodes: Nodes;
  /** The properties to check: invariants from `always`, ready-made properties, and monitors. */
  readonly properties: readonly PropertyFamily<ProcessTypes>[];
  /** The workload: the requests that each node can be given, as JSON, by node name. */
  readonly requests?: Readonly<Record<string, readonly unknown[]>>;
}

/**
 * The result of {@link defineSystem}: a system that the command and tests can run.
 *
 * ```ts
 * const result = run(lock.build(lock.generate(42)));
 * expect(result.verdict).toBe('passed');
 * ```
 */
export interface DefinedSystem {
  /** Node names, in order. */
  readonly nodes: readonly string[];
  /** The symbols that its plans can use in place of a node's name. Default: none. */
  readonly symbols?: readonly string[];
  /** The names of the operations that its plans can have. Absent without the option `consensus`. */
  readonly operations?: readonly string[];
  /** The system's properties, without those that every run checks. */
  readonly properties: readonly PropertyInfo[];
  /** See {@link SystemDefinition.words}. */
  readonly words?: ReportFormatters;
  /**
   * Stack trace of the `defineSystem` call. Gates locate the module by it, so that the command can replay their runs.
   */
  readonly definedAt?: string;
  /** The processes that run programs, which must be loaded before a run. */
  readonly programs?: readonly SettlingProcess<ProcessTypes>[];
  /**
   * Sets the function that receives the nodes of each run that is built. With other settings than the defaults,
   * they can have processes that are not among `programs`, and that must be loaded too.
   */
  onBuild?(listener: (nodes: readonly NodeSpec<ProcessTypes>[]) => void): void;
  /** See {@link SystemTemplate.requests}; with the default settings. */
  readonly requests?: Readonly<Record<string, readonly unknown[]>>;
  /** See {@link SystemTemplate.diskModel}. Absent for a system without programs. */
  readonly diskModel?: DiskModel;
  /** The fields that {@link SystemTemplate.network} states. */
  readonly network?: Partial<NetworkProfile>;
  /**
   * Sets the loop of the short run in which `generate` learns the timers of state machines. It must call `step` until that
   * returns false, and may hide the output of the processes, or stop a step that never returns.
   */
  observeTimersWith?(loop: (step: () => boolean) => void): void;
  /** Adapts generated faults to the programs' behaviour. Called after they are loaded, before any run. */
  learn?(habits: ProgramProfile): void;
  /** Present for a service: a system with a database or an HTTP client. */
  readonly service?: {
    /**
     * Returns the input whose network and requests are used for the calibration: a run without faults that
     * measures how fast the service starts and responds.
     */
    sample(): SystemInput;
    /** Adapts generated runs to the service. Called after its programs are loaded, before any run. */
    calibrate(calibration: Calibration): void;
  };
  /** See {@link SystemTemplate.settings}. */
  readonly settings?: Settings;
  /** See {@link SystemTemplate.scenarios}. */
  readonly scenarios?: string;
  /** See {@link SystemTemplate.knownBugs}. */
  readonly knownBugs?: KnownBugs;
  /** The format of its scenario files, if that goes beyond the common keys. */
  readonly form?: AnyForm;
  /**
   * Creates the observer for {@link SystemTemplate.findings}. `whole` includes what is reported only for single runs.
   */
  observe?(input: SystemInput, whole: boolean): RunObserver<ProcessTypes>;
  /** Creates the observer that says which of the things that the definition asks for take effect in a run. */
  audit?(input: SystemInput, scope: DefinitionScope): RunObserver<ProcessTypes>;
  /** Returns further obligations of a run, for a system that wraps another. */
  obligations?(input: SystemInput, result: RunResult): readonly ObligationResult[];
  /** Classifies client requests and responses. Default: {@link ANY_CLIENT}. */
  readonly clientTerms?: ClientTerms;
  /** Variants of a run with other settings, which `explain` tries. */
  variations?(input: SystemInput): readonly Variation[];
  /** See {@link SystemTemplate.objectives}. */
  readonly objectives?: Objectives;
  /** The formatters and number of clients of a run, where they depend on its input. */
  describe?(input: SystemInput): Pick<SystemRun<ProcessTypes>, 'words' | 'clients' | 'nodeNoun'>;
  /** The model checker's view of the system, with the settings of this input. Missing if it cannot be model-checked. */
  searchSubject?(input: SystemInput): SearchSubject;
  /** Node names in a run with this input. Default: {@link DefinedSystem.nodes}. */
  nodesOf?(input: SystemInput): readonly string[];
  /**
   * Generates the input of a run from a seed, as JSON. `chaos` overrides the duration of fault injection, in
   * microseconds; `stated` has a scenario's values for the system's settings. With `isForFile`, the plan depends on
   * neither the system's speed nor the default faults that Lockstep has gained, as `generate: [faults]` promises.
   */
  generate(seed: number | string, chaos?: Micros, stated?: StatedSettings, isForFile?: boolean): SystemInput;
  /** The candidates of the custom shrinker; see {@link SystemDefinition.simplify}. */
  simplify(input: SystemInput): Iterable<SystemInput>;
  /**
   * Builds the run for an input; the same input gives the same run. The run throws if a process mutates a value.
   * `quick` skips that check, which takes up to half of the time.
   */
  build(input: SystemInput, quick?: boolean): RunSpec<ProcessTypes>;
}

/**
 * The argument of {@link defineSystem}. `properties` is optional beside `consensus`, and for programs, which have
 * default properties.
 */
export type SystemParts<S extends DeclaredSettings = Settings> = Omit<SystemTemplate<S>, 'properties'> &
  Partial<Pick<SystemTemplate<S>, 'properties'>>;
