import type { Micros } from '../../primitives/clock/micros.ts';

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
