import type { PropertyFamily, PropertyInfo } from '../../property/property.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { ClientTerms } from '../../service/client-waits.ts';
import type { Variation } from '../../explain/variation.ts';
import type { Failing } from '../../shrink/shrink-search.ts';
import type { Shrinker } from '../../shrink/shrinker.ts';
import type { TraceHeader } from '../../trace/trace-format.ts';
import type { System } from '../../world/spec/system.ts';
import type { SystemInput } from '../../input/system-input.ts';
import type { KnownBugs, NodeConfiguration, Reading, ScenarioChoices } from './system-module.ts';
import type { RunObserver } from '../../results/system-run.ts';
import type { SystemWords } from '../../property/system-words.ts';
import type { Violation } from '../../property/violation.ts';

/** What the scenario of every system can say. */
export interface CommonScenario {
  readonly name: string;
  readonly summary: string;
  readonly requirements?: readonly string[];
  readonly seed?: number | string;
  /** Ids of the properties to check; absent: all. */
  readonly properties?: 'all' | readonly string[];
  /** The digest of the simulator that shrank a failure to this scenario, and the violated property. */
  readonly shrunkWith?: { readonly simulator: string; readonly property: string };
}

/** An input, and the ids of the properties that were chosen for it; null: all. */
export interface ChosenInput<I extends SystemInput> {
  readonly input: I;
  readonly selected: readonly string[] | null;
}

/** How scenarios `S` of a system become inputs `I` of runs, and back. `C` is what shrinking tries. */
export interface ScenarioForm<S extends CommonScenario, I extends SystemInput, C> {
  /** The scenario that states nothing. */
  readonly plainest: S;
  /**
   * The value of `system:` in the files that this form reads and writes, if it extends a built-in system. The command then
   * puts the path of the user's module in its place in scenario files, and records the module in traces.
   */
  readonly extendsSystem?: string;
  /** Reads a file. `file` is its name, for messages. */
  read(file: string, text: string): Reading<S>;
  /** What is wrong with the options for a scenario, as a sentence; null if nothing is. */
  complaintAbout(scenario: S, choices: ScenarioChoices): string | null;
  /** All that can be checked in the runs of a scenario. */
  propertiesOf(scenario: S): readonly PropertyInfo[];
  /** All that can be checked in this run. */
  propertiesIn(input: I): readonly PropertyInfo[];
  /** Ids of the properties that a campaign must exercise. `chosen`: those that the user has named. */
  required(scenario: S, chosen: readonly string[] | null): readonly string[];
  /** Everything that the seed decides. `quick`: without a look at whether it is the seed alone that does. */
  inputOf(
    scenario: S,
    seed: number | string,
    choices: Pick<ScenarioChoices, 'nodes' | 'durationMicros'>,
    quick?: boolean,
  ): I;
  /**
   * How the run of an input is made smaller that has failed. `directory`: where the file of the smallest will be. `simulator`: the
   * digest that the file records.
   */
  reduce(
    scenario: S,
    input: I,
    violation: Violation,
    directory: string,
    simulator?: string,
  ): InputReduction<I, C>;
  /** What the header of a trace holds beside scenario, seed and plan, as JSON. */
  configurationOf(chosen: ChosenInput<I>): unknown;
  /** The input of such a header; a sentence if no run can follow from it. */
  inputIn(header: TraceHeader): ChosenInput<I> | string;
  /** The configuration files of its nodes. Absent: there are none. */
  readonly configuration?: NodeConfiguration<S>;
}

/** The form of a system of which nothing more is known. */
export type AnyForm = ScenarioForm<CommonScenario, SystemInput, unknown>;

/** How a failed run is made smaller. */
export interface InputReduction<I extends SystemInput, C> {
  /** What the smaller runs are called. */
  readonly name: string;
  /** The run itself, as a candidate. */
  readonly start: C;
  inputOf(candidate: C): I;
  /** The candidate with the seed, the plan and the span of an input. Absent: shrinking does not look for robust timings. */
  withPlanOf?(candidate: C, input: I): C;
  /** Whether a violation is of the same kind as the one that the search began with. */
  isSame(violation: Violation): boolean;
  search(failing: Failing<C, Violation>): Shrinker<C, Violation>;
  /** The text of the candidate's scenario file; null if it would not be read back as the same run. */
  fileOf(candidate: C): string | null;
}

/** A system whose scenarios say more than the keys that every system has: all its parts follow from what a seed has settled. */
export interface SystemWithForm<T extends ProcessTypes, S extends CommonScenario, I extends SystemInput, C> {
  readonly form: ScenarioForm<S, I, C>;
  nodes(input: I): System<T>;
  properties(input: I): readonly PropertyFamily<T>[];
  words?(input: I): SystemWords;
  /** How many clients reports count. Default: all nodes that are not members. */
  clients?(input: I): number;
  /** What reports call a member, in the singular. Default: `node`. */
  nodeNoun?(input: I): string;
  /** Observes a run for its report. `whole`: also for what is only reported of single runs. */
  findings?(input: I, whole: boolean): RunObserver<T>;
  /** See `DefinedSystem`. */
  readonly clientTerms?: ClientTerms;
  /** See `DefinedSystem`. Absent: there are none. */
  variations?(input: I): readonly Variation[];
  /** See `SystemDefinition`. */
  readonly scenarios?: string;
  readonly knownBugs?: KnownBugs;
}
