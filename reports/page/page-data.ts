import type { Clue, FailureShare, Finding, Micros, ReportFormatters } from '../../sim/index.ts';
import type { Peak } from '../../sim/checks/property/measure.ts';
import type { ChecklistEntry } from '../checklist/checklist-entries.ts';
import type { NearestPass } from '../failure/nearest-pass.ts';
import type { FieldChange } from '../failure/subsystem-history.ts';
import type { RunStory } from '../run/run-story.ts';
import type { Outcome } from '../verdict/verdict.ts';

/** The metadata of a run in an HTML report: everything except its events and states. */
export interface PageRun {
  /**
   * `found` for the run that the seed produced, and `shrunk` for the smallest run that fails in the same way.
   */
  readonly role: 'found' | 'shrunk';
  readonly scenario: string;
  readonly seed: number | string;
  /** For a shrunk run: the run that it was shrunk from, which its page may lack. */
  readonly original?: { readonly scenario: string; readonly seed: number | string };
  readonly verdict: Outcome;
  readonly hash: string;
  readonly virtualMicros: Micros;
  /** The number of faults in the run's plan. */
  readonly faultCount: number;
  readonly requestCount: number;
  readonly violation: PageViolation | null;
  /** The steps of the causal chain, as the terminal shows them. Empty if the run has passed. */
  readonly steps: readonly PageStep[];
  /** The properties, as the terminal summary lists them. Empty if the run could not be repeated. */
  readonly checklist: readonly ChecklistEntry[];
  /** A summary of the network's latency and of the faults by kind, if known. */
  readonly injected?: string;
  /** The features that the seed has drawn. */
  readonly features?: string;
  /** What happened apart from faults, such as an operator's requests. */
  readonly happened?: string;
  /** The other rows of the terminal's summary, such as the numbers of nodes and of responses, by their labels. */
  readonly facts?: Readonly<Record<string, string>>;
  /** Sentences about the availability and latency that clients observed, if known. */
  readonly clients?: readonly string[];
  /** The run's warnings, regardless of its verdict, each with an optional hint. */
  readonly findings?: readonly Pick<Finding, 'text' | 'reason' | 'remedy' | 'atMicros'>[];
  /** The run's exemptions, each with the time at which it began. */
  readonly exemptions?: PageRun['findings'];
  /** What the run's measures mean, by their names. Similar names can stand for different times. */
  readonly measureDescriptions?: Readonly<Record<string, string>>;
  /** The command that repeats the run. `replay` is the command that replays its trace. */
  readonly rerun: string | null;
  readonly replay: string | null;
  /** The command that stops in a debugger, without the event's number. Absent if only a test can replay the run. */
  readonly debug?: string;
  /** The point at which the nearest passing run diverges from this one, if one is known. */
  readonly nearestPass?: NearestPass;
  /**
   * The failure rate of reruns that branch off this run after certain events, with other random delays.
   * Absent if that was not measured.
   */
  readonly curve?: readonly FailureShare[];
}

/** A step of the causal chain. */
export interface PageStep {
  readonly event: number;
  readonly at: Micros;
  /** Null for a fault, and for a wait of the whole system. */
  readonly node: string | null;
  readonly isFault: boolean;
  readonly words: string;
  readonly changes: readonly FieldChange[];
}

/** The latest lines that a run's programs have logged, oldest first. */
export interface PageLogs {
  readonly lines: readonly { readonly event: number; readonly text: string }[];
  /** The number of earlier lines, which only the trace has. */
  readonly omitted: number;
}

/** A period in which clients waited longer than they do without faults, with its explanation. */
export interface PageWait {
  readonly from: Micros;
  readonly until: Micros;
  readonly words: string;
  /** The faults and operator requests that the wait depends on. */
  readonly causes: readonly { readonly at: Micros; readonly words: string }[];
}

/** A violation as the HTML report shows it. */
export interface PageViolation {
  readonly property: string;
  /** The title of the checklist headline whose main property is violated, if any. */
  readonly headline?: string;
  /** The description of the violated property. */
  readonly sentence: string;
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
  readonly nodes: readonly string[];
  /**
   * The number of the event after which the violation was detected, or of the entry for its missed deadline.
   */
  readonly event: number;
  readonly waitingFor: string | null;
  /** A description of the versions that the nodes ran. Absent if there is only one version. */
  readonly versions?: string;
  /** A hint for the fix. */
  readonly remedy?: string;
  /** The clues, states and source lines, each kind under its label. */
  readonly evidence?: readonly Clue[];
}

/** A node of a run. */
export interface PageNode {
  readonly name: string;
  readonly isMember: boolean;
}

/** The time in which a fault was in effect. */
export interface FaultSpan {
  /**
   * The number of the event that injected the fault, or made it wait for its trigger. `event` is the one in
   * which it took effect.
   */
  readonly plannedIn: number;
  readonly event: number;
  readonly from: Micros;
  readonly until: Micros;
  /** The indexes of the affected nodes. Empty if all are affected. */
  readonly nodes: readonly number[];
  /** The fault's kind in one or two words. */
  readonly label: string;
  readonly description: string;
}

/** A note that is marked in the lane of the node that logged it. */
export interface PageMark {
  readonly kind: NonNullable<ReturnType<NonNullable<ReportFormatters['mark']>>>;
  readonly event: number;
  readonly at: Micros;
  /** The index of the node. */
  readonly node: number;
  readonly description: string;
}

/** The JSON part of a run's embedded data. The numeric columns follow it. */
export interface PageHead {
  readonly run: PageRun;
  readonly nodes: readonly PageNode[];
  readonly faultSpans: readonly FaultSpan[];
  readonly marks: readonly PageMark[];
  readonly story: RunStory;
  /** The distinct texts that describe events. `values` has the distinct texts that occur in states. */
  readonly texts: readonly string[];
  readonly values: readonly string[];
  readonly logs: PageLogs;
  /** The highest observation of each measure. Empty if the run was not repeated. */
  readonly peaks: readonly Peak[];
  readonly eventCount: number;
  /** The number of the last event whose states were recorded. */
  readonly statesUntil: number;
}

/** The kinds of events. The embedded data stores a kind as its index in this list. */
export const EVENT_KINDS = [
  'start',
  'deliver',
  'request',
  'timer',
  'durable',
  'drop',
  'fault',
  'fault-end',
  'flap',
  'resume',
  'recovery',
  'skipped',
  'deadline',
] as const;

/**
 * The kind of an event (see `reports/trace-format.md`). `deadline` is the entry that reports add for a missed
 * deadline.
 */
export type EventKind = (typeof EVENT_KINDS)[number];

/** Identifies the messages of one kind from one node to another, whose fields share a history. */
export function channelKey(kind: number, from: number, to: number): string {
  return `${kind} ${from} ${to}`;
}

/**
 * The columns that hold the histories of states and messages. Each value has an entry in `keys`, `parts` and `counts`,
 * and each of its changes one in `distances` and `codes`. Numbers of one meaning compress better together.
 */
export const HISTORY_COLUMNS = ['keys', 'parts', 'counts', 'distances', 'codes'] as const;

/** A writer or reader for each of {@link HISTORY_COLUMNS}. */
export type HistoryColumns<T> = Readonly<Record<(typeof HISTORY_COLUMNS)[number], T>>;

/** The names of the numeric columns in storage order. `recorded` has the events at which each node's state was recorded. */
export const COLUMNS = [
  ...(['kind', 'time', 'cause', 'node', 'from', 'text', 'effects', 'lost', 'message'] as const),
  'recorded',
  ...HISTORY_COLUMNS,
] as const;

/** One of {@link COLUMNS}. */
export type Column = (typeof COLUMNS)[number];

/**
 * The code for a value that was removed from a state. `OBJECT` and `LIST` mark containers, higher odd codes
 * are texts, and even codes are differences between integers.
 */
export const GONE = 1;
export const OBJECT = 3;
export const LIST = 5;
export const FIRST_TEXT = 7;
