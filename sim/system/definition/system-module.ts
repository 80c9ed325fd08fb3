import type { Micros } from '../../clock/micros.ts';
import type { ProcessTypes } from '../../process/process.ts';
import type { PropertyInfo } from '../../property/property.ts';
import type { Failing } from '../../shrink/shrink-search.ts';
import type { Shrinker } from '../../shrink/shrinker.ts';
import type { TraceHeader } from '../../trace/trace-format.ts';
import type { RunSpec } from '../../world/spec/run-spec.ts';
import type { SystemRun } from '../../results/system-run.ts';
import type { Violation } from '../../property/violation.ts';

/**
 * A system with scenarios in a format of its own, as the command once took it: a type for programs that name it. Systems are made with
 * `defineSystem`.
 */
export interface SystemModule<T extends ProcessTypes, S, C> {
  /** All properties that there are. */
  readonly properties: readonly PropertyInfo[];
  readonly catalogue: ScenarioCatalogue;
  /** Absent: none. */
  readonly knownBugs?: KnownBugs;
  /** The configuration files of its nodes. Absent: there are none. */
  readonly configuration?: NodeConfiguration<S>;
  /** Reads the file of a scenario. `file` is its name, for messages. */
  readScenario(file: string, text: string): Reading<S>;
  /** Prepares a scenario with changes. Returns a sentence if they do not fit it. */
  open(scenario: S, changes: ScenarioChoices): SystemScenario<T, C> | string;
  /** Why no run can follow from the header of a trace; null if one can. */
  complaintAbout(header: TraceHeader): string | null;
  /** The run of a trace's header. Returns a sentence if its plan or its properties do not fit the system. */
  runOf(header: TraceHeader): SystemRun<T> | string;
}

/** The scenarios that come with a system. */
export interface ScenarioCatalogue {
  /** The scenario that runs when none is named. */
  readonly standard: string;
  /** Sorted. */
  readonly names: readonly string[];
  /** What a list of scenarios says of each. */
  list(): readonly CatalogueEntry[];
  /** The text of a scenario's file; undefined if there is none of that name. */
  textOf(name: string): string | undefined;
  /** The path of a scenario's file from the top of the repository, for messages. */
  pathOf(name: string): string;
}

/** One scenario of a catalogue. */
export interface CatalogueEntry {
  readonly id: string;
  readonly summary: string;
  readonly requirements: readonly string[];
}

/** Bugs that can be put into the system, to see what finds them. */
export interface KnownBugs {
  /** The folder of their descriptions, from the top of the repository. */
  readonly folder: string;
  /** The ids of the properties that stand behind each word for what a bug breaks. */
  readonly families: Readonly<Record<string, readonly string[]>>;
}

/** What can be done with the configuration files of a system's nodes. */
export interface NodeConfiguration<S> {
  /** The settings that a node runs with that has this file. `environment`: the variables that the file may name. */
  settingsOf(file: string, text: string, environment?: Variables): Reading<NodeSettings>;
  /** The scenario with all of its nodes configured by this file. */
  applied(scenario: S, file: string, text: string, environment?: Variables): Reading<S>;
}

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** The settings of a node, those that its file leaves out included. */
export interface NodeSettings {
  /** As JSON can write them. */
  readonly settings: unknown;
  /** By name, such as `raft.electionTimeout`, in the order of the reference. */
  readonly lines: readonly SettingLine[];
  /** What the real server does with the file; absent where nothing is known of it. */
  readonly start?: ServerStart;
}

/** What the server that a configuration is for does with a file. */
export interface ServerStart {
  /** `refused`: it does not start; `alone`: it starts without a cluster; `cluster`: it is a member of one. */
  readonly outcome: 'refused' | 'alone' | 'cluster';
  /** The same in a sentence, without its final stop. */
  readonly summary: string;
  /** Why it does not start; empty if it does. */
  readonly reasons: readonly string[];
}

/** One setting of a node. */
export interface SettingLine {
  readonly name: string;
  readonly value: string;
  /** The file states it; otherwise it is the default. */
  readonly stated: boolean;
}

/** What a file says, or what is wrong with it, in the order of the file. */
export type Reading<V> = ReadFile<V> | { readonly mistakes: readonly FileMistake[] };

/** What a file says. */
export interface ReadFile<V> {
  readonly value: V;
  /** What has no effect in it, in the order of the file; absent: nothing. */
  readonly ignored?: readonly FileMistake[];
}

/** Something wrong in a file. Lines and columns count from 1. */
export interface FileMistake {
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

/** What a user can choose about a scenario; null: as the scenario has it. */
export interface ScenarioChoices {
  readonly nodes: number | null;
  readonly durationMicros: Micros | null;
  /** Ids of the properties to check. */
  readonly properties: readonly string[] | null;
}

/** A scenario that runs can be made of. */
export interface SystemScenario<T extends ProcessTypes, C> {
  readonly name: string;
  /** The properties that are checked. */
  readonly properties: readonly PropertyInfo[];
  /** Ids of those that a campaign must have exercised. */
  readonly required: readonly string[];
  /** The seeds that it asks for itself, the first of all for a single run; absent: none. */
  readonly seeds?: readonly (number | string)[];
  /** The run that follows from a seed. */
  generate(seed: number | string): SystemRun<T>;
  /** How the run of a seed is made smaller that has failed. */
  reduce(seed: number | string, violation: Violation): Reduction<T, C>;
}

/** How a failed run is made smaller. */
export interface Reduction<T extends ProcessTypes, C> {
  /** The run itself, as a candidate. */
  readonly start: C;
  /** @throws {SpecError} if there is no such run */
  specOf(candidate: C): RunSpec<T>;
  runOf(candidate: C): SystemRun<T>;
  /** Whether a violation is of the same kind as the one that the search began with. */
  isSame(violation: Violation): boolean;
  search(failing: Failing<C, Violation>): Shrinker<C, Violation>;
  /** The text of the candidate's scenario file; null if it would not be read back as the same run. */
  fileOf(candidate: C): string | null;
}
