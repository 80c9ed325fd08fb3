import type { Micros } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyInfo } from '../../checks/property/property.ts';
import type { Failing } from '../../debugging/shrink/shrink-search.ts';
import type { Shrinker } from '../../debugging/shrink/shrinker.ts';
import type { TraceHeader } from '../../runs/trace/trace-format.ts';
import type { RunSpec } from '../../world/spec/run-spec.ts';
import type { SystemRun } from '../../runs/results/system-run.ts';
import type { Violation } from '../../checks/property/violation.ts';

/**
 * A system with its own scenario format, as earlier releases of the command accepted it. The type remains for
 * programs that refer to it. Create systems with `defineSystem` instead.
 */
export interface SystemModule<T extends ProcessTypes, S, C> {
  /** All properties of the system. */
  readonly properties: readonly PropertyInfo[];
  readonly catalogue: ScenarioCatalogue;
  /** The system's known bugs, if it has any. */
  readonly knownBugs?: KnownBugs;
  /** The handling of the nodes' configuration files, if the system has any. */
  readonly configuration?: NodeConfiguration<S>;
  /** Parses the text of a scenario file. `file` is its name, for error messages. */
  readScenario(file: string, text: string): Reading<S>;
  /**
   * Prepares a scenario with the user's options. Returns an error message if they do not fit the scenario.
   */
  open(scenario: S, changes: ScenarioChoices): SystemScenario<T, C> | string;
  /** Validates a trace's header. Returns an error message if it describes no valid run, or else null. */
  complaintAbout(header: TraceHeader): string | null;
  /**
   * Reconstructs the run from a trace's header. Returns an error message if its plan or properties do not fit
   * the system.
   */
  runOf(header: TraceHeader): SystemRun<T> | string;
}

/** The scenarios that come with a system. */
export interface ScenarioCatalogue {
  /** The name of the default scenario. */
  readonly standard: string;
  /** The names of all scenarios, sorted. */
  readonly names: readonly string[];
  /** Returns the name, summary and requirements of each scenario. */
  list(): readonly CatalogueEntry[];
  /** Returns the text of a scenario's file, or undefined if there is no such scenario. */
  textOf(name: string): string | undefined;
  /** Returns the path of a scenario's file relative to the repository's root, for messages. */
  pathOf(name: string): string;
}

/** One scenario of a catalogue. */
export interface CatalogueEntry {
  readonly id: string;
  readonly summary: string;
  readonly requirements: readonly string[];
}

/** Bugs that can be injected into the system's code, to test which checks find them. */
export interface KnownBugs {
  /** The folder of their descriptions, relative to the repository's root. */
  readonly folder: string;
  /** Maps each family name that a bug's description can use to the ids of its properties. */
  readonly families: Readonly<Record<string, readonly string[]>>;
}

/** The functions that parse and apply the configuration files of a system's nodes. */
export interface NodeConfiguration<S> {
  /**
   * Parses a configuration file into the node's effective settings. `environment` holds the variables that
   * the file may refer to, and `stored` the files that the text was decoded from.
   */
  settingsOf(
    file: string,
    text: string,
    environment?: Variables,
    stored?: readonly StoredText[],
  ): Reading<NodeSettings>;
  /** Returns the scenario with all its nodes configured by the given file. */
  applied(
    scenario: S,
    file: string,
    text: string,
    environment?: Variables,
  ): Reading<S> & RunDependentFindings<S>;
  /** Returns what a file configures, such as `the controllers`. A run takes one file for each. Default: the nodes. */
  targetOf?(file: string, text: string): string;
  /** If a target takes several files, returns the line that separates them in the one text that is read. */
  separatorOf?(target: string): string | undefined;
}

/** The findings about a configuration file that depend on what it runs with. */
interface RunDependentFindings<S> {
  /** Returns them, given the scenario after all files and options have changed it. */
  findingsIn?(scenario: S, choices: ScenarioChoices): readonly FileDiagnostic[];
}

/** The bytes of a file, whose own program may not accept every encoding that Lockstep does. */
export interface StoredText {
  readonly bytes: Uint8Array;
  /** The line of the joined text at which this file begins. */
  readonly firstLine: number;
}

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** The effective settings of a node, including the defaults that its file omits. */
export interface NodeSettings {
  /** The settings as JSON. */
  readonly settings: unknown;
  /** One entry for each setting, such as `raft.electionTimeout`, in the order of the reference. */
  readonly lines: readonly SettingLine[];
  /** The predicted behaviour of the real server with this file, if it is known. */
  readonly start?: ServerStart;
  /** Whether the settings do their job, if that is known, and a sentence about it without a final period. */
  readonly purpose?: { readonly isMet: boolean; readonly summary: string };
  /** A sentence about what else the user should check. */
  readonly advice?: string;
}

/** The predicted result of starting the real server with a configuration file. */
export interface ServerStart {
  /** `refused`: it does not start; `alone`: it starts without a cluster; `cluster`: it is a member of one. */
  readonly outcome: 'refused' | 'alone' | 'cluster';
  /** A sentence that describes the outcome, without a final period. */
  readonly summary: string;
  /** The reasons why the server does not start. Empty if it starts. */
  readonly reasons: readonly string[];
}

/** One setting of a node. */
export interface SettingLine {
  readonly name: string;
  readonly value: string;
  /** Whether the file states the value. Otherwise it is the default. */
  readonly stated: boolean;
}

/** The result of parsing a file: its value, or its errors in file order. */
export type Reading<V> = ReadFile<V> | { readonly mistakes: readonly FileDiagnostic[] };

/** A successfully parsed file. */
export interface ReadFile<V> {
  readonly value: V;
  /** The findings about the file, such as the parts that have no effect. Absent if there are none. */
  readonly ignored?: readonly FileDiagnostic[];
  /** The cause, if the whole file has no effect. It counts as a finding that is `incomplete`. */
  readonly noEffect?: string;
}

/** An error or a warning in a file. Lines and columns count from 1. */
export interface FileDiagnostic {
  readonly message: string;
  readonly line: number;
  readonly column: number;
  /** Set for a finding that makes the verdict on the file, and on runs with it, incomplete. */
  readonly incomplete?: true;
  /** The properties that runs with the file cannot decide, because they have something that the file rules out. */
  readonly rulesOut?: readonly string[];
}

/** The user's overrides for a scenario. Null keeps the scenario's own value. */
export interface ScenarioChoices {
  readonly nodes: number | null;
  readonly durationMicros: Micros | null;
  /** Ids of the properties to check. */
  readonly properties: readonly string[] | null;
}

/** A prepared scenario, from which runs can be generated. */
export interface SystemScenario<T extends ProcessTypes, C> {
  readonly name: string;
  /** The properties that are checked. */
  readonly properties: readonly PropertyInfo[];
  /** The ids of the properties that a campaign must exercise. */
  readonly required: readonly string[];
  /** The seeds that the scenario specifies, if any. A single run uses the first. */
  readonly seeds?: readonly (number | string)[];
  /** Generates the run for a seed. */
  generate(seed: number | string): SystemRun<T>;
  /** Returns the means to shrink the failed run of a seed. */
  reduce(seed: number | string, violation: Violation): Reduction<T, C>;
}

/** The means to shrink a failed run: its candidates, their runs, and their scenario files. */
export interface Reduction<T extends ProcessTypes, C> {
  /** The original run, as a candidate. */
  readonly start: C;
  /**
   * Returns the specification of a candidate's run.
   *
   * @throws {SpecError} if the candidate is not runnable
   */
  specOf(candidate: C): RunSpec<T>;
  runOf(candidate: C): SystemRun<T>;
  /** Whether a violation is of the same kind as the original one. */
  isSame(violation: Violation): boolean;
  search(failing: Failing<C, Violation>): Shrinker<C, Violation>;
  /** Returns the text of the candidate's scenario file, or null if parsing it would not give the same run. */
  fileOf(candidate: C): string | null;
}

/** @deprecated Use `FileDiagnostic`, which is the same. */
export type FileMistake = FileDiagnostic;
