import type { AcceptedFailure } from '../../checks/property/accepted-failure.ts';
import type { PropertyFamily, PropertyInfo } from '../../checks/property/property.ts';
import type { FaultPlan } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { ClientTerms } from '../../checks/service/client-waits.ts';
import type { Variation } from '../../debugging/explain/variation.ts';
import type { Failing } from '../../debugging/shrink/shrink-search.ts';
import type { EffectivePlanOf } from '../../debugging/shrink/effective-plan.ts';
import type { Shrinker } from '../../debugging/shrink/shrinker.ts';
import type { FailureRate, TraceHeader } from '../../runs/trace/trace-format.ts';
import type { System } from '../../world/spec/system.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { KnownBugs, NodeConfiguration, Reading, ScenarioChoices } from './system-module.ts';
import type { RunObserver } from '../../runs/results/system-run.ts';
import type { ReportFormatters } from '../../checks/property/report-formatters.ts';
import type { Violation } from '../../checks/property/violation.ts';
import type { DefinitionScope } from '../../checks/property/obligations.ts';

/** The keys that the scenarios of all systems have. */
export interface CommonScenario {
  readonly name: string;
  readonly summary: string;
  readonly requirements?: readonly string[];
  readonly seed?: number | string;
  /** The ids of the properties to check. Default: all. */
  readonly properties?: 'all' | readonly string[];
  /** What shrinking has recorded about the failure that it has reduced to this scenario. */
  readonly shrunkWith?: {
    /** The version of the file format. */
    readonly version?: number;
    /** The digest of the simulator, if it is known. */
    readonly simulator?: string;
    /** The id of the violated property. */
    readonly property: string;
    /** The version of Go. */
    readonly go?: string;
    /** The seeds of which one has failed, if the scenario has no `seed`. */
    readonly seeds?: readonly (number | string)[];
    /** How often nearby runs failed. */
    readonly nearby?: FailureRate;
    /** The encoded run that was shrunk. */
    readonly origin?: string;
  };
}

/** The input of a run, and the ids of the selected properties, or null for all. */
export interface ChosenInput<I extends SystemInput> {
  readonly input: I;
  readonly selected: readonly string[] | null;
}

/**
 * A system's scenario format: it converts scenarios `S` to run inputs `I` and back. `C` is the type of the
 * shrinker's candidates.
 */
export interface ScenarioForm<S extends CommonScenario, I extends SystemInput, C> {
  /** The scenario in which every key has its default. */
  readonly plainest: S;
  /**
   * The value of `system:` in this form's files, if it extends a built-in system. The command then replaces
   * that value with the path of the user's module in scenario files, and records the module in traces.
   */
  readonly extendsSystem?: string;
  /** Parses the text of a scenario file. `file` is its name, for error messages. */
  read(file: string, text: string): Reading<S>;
  /** Validates the user's options against a scenario. Returns an error message, or null if they are valid. */
  complaintAbout(scenario: S, choices: ScenarioChoices): string | null;
  /** Returns all properties that can be checked in the runs of a scenario. */
  propertiesOf(scenario: S): readonly PropertyInfo[];
  /** Returns the names of the groups that a property is in, which `--properties` accepts too. Default: none. */
  groupsOf?(property: PropertyInfo): readonly (string | undefined)[];
  /** The groups that have taken the place of deleted ones. Default: none. */
  readonly groupSuccessors?: readonly Pick<PropertyInfo, 'id' | 'formerIds'>[];
  /** Returns all properties that can be checked in the run of an input. */
  propertiesIn(input: I): readonly PropertyInfo[];
  /**
   * Returns the ids of the properties that a campaign must exercise. `chosen` lists those that the user
   * selected, if any.
   */
  required(scenario: S, chosen: readonly string[] | null): readonly string[];
  /** Returns how much of the system's definition a scenario leaves in force, or undefined if it imposes nothing. */
  scopeOf?(scenario: S): DefinitionScope | undefined;
  /**
   * Generates the input of a run from a scenario and a seed. `quick` skips the check that the result depends
   * on the seed alone.
   */
  inputOf(
    scenario: S,
    seed: number | string,
    choices: Pick<ScenarioChoices, 'nodes' | 'durationMicros'>,
    quick?: boolean,
  ): I;
  /**
   * Returns a scenario that also has the faults and requests of a plan, which a gate has drawn.
   *
   * @throws {SpecError} if the plan does not fit the system
   */
  withPlan?(scenario: S, plan: FaultPlan): S;
  /**
   * Returns the shrinker's starting candidate for a failed run, with the functions that turn candidates into
   * inputs and scenario files. `directory` is where the shrunk scenario file will be written, and `simulator`
   * is the digest that the file records.
   */
  reduce(
    scenario: S,
    input: I,
    violation: Violation,
    directory: string,
    simulator?: string,
  ): InputReduction<I, C>;
  /** Returns the JSON that a trace's header stores in addition to the scenario, the seed and the plan. */
  configurationOf(chosen: ChosenInput<I>): unknown;
  /**
   * Reconstructs the input from a trace's header. Returns an error message if the header describes no valid
   * run.
   */
  inputIn(header: TraceHeader): ChosenInput<I> | string;
  /** What `--set` and `--vary` need in order to change a scenario. Without it, they are refused. */
  readonly editing?: {
    /** Returns the text of a scenario's file. */
    print(scenario: S): string;
    /** Returns the JSON schema of such files, from which the names of their keys are taken. */
    schema(): object;
    /** The keys that a file can spell in two ways: by the path of the other spelling, the path that is printed. */
    readonly synonyms?: Readonly<Record<string, string>>;
    /** The paths of the keys that `--nodes` and `--config` stand for, if the system accepts these options. */
    readonly optionKeys?: { readonly nodes: string; readonly config: string };
    /** Returns the settings to which a scenario's runs give another value than a node's configuration file would. */
    adjusted?(scenario: S): readonly AdjustedSetting[];
    /** Returns what `check-config` would say about a file with the settings of a scenario's runs. */
    review?(scenario: S): ConfigurationReview;
    /** By the path of a key: the measures that show its effect, which `--vary` adds to its table. */
    readonly effects?: Readonly<Record<string, readonly string[]>>;
  };
  /** The handling of the nodes' configuration files, if the system has any. */
  readonly configuration?: NodeConfiguration<S>;
}

/** The messages about a node's configuration file. */
export interface ConfigurationReview {
  /** The reasons why a real node cannot use the file. */
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

/** A setting that runs change so that it fits the others. */
export interface AdjustedSetting {
  readonly key: string;
  /** Its value in the runs, as a file would state it, or null if it depends on the seed. */
  readonly value: string | null;
}

/** The scenario format of an arbitrary system. */
export type AnyForm = ScenarioForm<CommonScenario, SystemInput, unknown>;

/** The means to shrink a failed run: its candidates, their inputs, and their scenario files. */
export interface InputReduction<I extends SystemInput, C> {
  /** The scenario name of the shrunk runs. */
  readonly name: string;
  /** The original run, as a candidate. */
  readonly start: C;
  inputOf(candidate: C): I;
  /**
   * Returns the candidate with the seed, the plan and the span of an input. Without this method, shrinking
   * does not search for robust timings.
   */
  withPlanOf?(candidate: C, input: I): C;
  /**
   * Returns the candidate with as many nodes as the run of another input has, or null if it has that many already.
   * Without this method, the check of a fix keeps the size of the cluster.
   */
  withSizeOf?(candidate: C, other: I): C | null;
  /** Whether a violation is of the same kind as the original one. */
  isSame(violation: Violation): boolean;
  search(failing: Failing<C, Violation>, effectivePlanOf?: EffectivePlanOf): Shrinker<C, Violation>;
  /** Whether `search` needs the effective plans of failing runs. Default: they are not recorded. */
  readonly readsEffectivePlans?: boolean;
  /**
   * Returns the text of the candidate's scenario file, or null if parsing it would not give the same run. `nearby` is
   * for its key `shrunkWith`.
   */
  fileOf(candidate: C, nearby?: FailureRate): string | null;
}

/**
 * The definition of a system with its own scenario format. All its parts are functions of the run's input.
 */
export interface SystemWithForm<T extends ProcessTypes, S extends CommonScenario, I extends SystemInput, C> {
  readonly form: ScenarioForm<S, I, C>;
  nodes(input: I): System<T>;
  properties(input: I): readonly PropertyFamily<T>[];
  /** Known failures that are counted, and do not fail a run. Default: none, and reports do not offer it. */
  readonly accept?: readonly AcceptedFailure[];
  words?(input: I): ReportFormatters;
  /** Returns the number of clients that reports state. Default: the number of nodes that are not members. */
  clients?(input: I): number;
  /** Returns the singular noun for a member in reports. Default: `node`. */
  nodeNoun?(input: I): string;
  /**
   * Creates an observer for the run's report. If `whole` is true, it also collects the details that are
   * reported only for single runs.
   */
  findings?(input: I, whole: boolean): RunObserver<T>;
  /** Classifies client requests and responses, for service levels and explanations. */
  readonly clientTerms?: ClientTerms;
  /** Returns variants of a run with other settings, which `explain` tries. Default: none. */
  variations?(input: I): readonly Variation[];
  /** The folder of the system's scenario files, relative to its module. */
  readonly scenarios?: string;
  readonly knownBugs?: KnownBugs;
}
