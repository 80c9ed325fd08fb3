import type { FailureShare, Finding, Micros } from '../../sim/index.ts';
import type { ChecklistEntry } from '../checklist/checklist-entries.ts';
import type { NearestPass } from '../failure/nearest-pass.ts';
import type { FieldChange } from '../failure/subsystem-history.ts';

/** What a page knows of a run, beside its events and states. */
export interface PageRun {
  /** `found`: as its seed gave it; `shrunk`: the smallest one that fails in the same way. */
  readonly role: 'found' | 'shrunk';
  readonly scenario: string;
  readonly seed: number | string;
  readonly verdict: 'passed' | 'violated';
  readonly hash: string;
  readonly virtualMicros: Micros;
  /** How many faults its plan has, and how many requests. */
  readonly faultCount: number;
  readonly requestCount: number;
  readonly violation: PageViolation | null;
  /** Numbers of the events on the way from a fault to the violation. */
  readonly chain: readonly number[];
  /** The same events as the terminal describes them, where the state that the property reads is known. */
  readonly steps?: readonly PageStep[];
  /** The properties, as the terminal summary lists them. Empty if the run could not be repeated. */
  readonly checklist: readonly ChecklistEntry[];
  /** The network's latency and the faults by kind. Absent: not known. */
  readonly injected?: string;
  /** What clients got, in sentences. Absent: nothing is known. */
  readonly clients?: readonly string[];
  /** What needs attention, whatever the verdict is, with what to do about it. Absent: nothing is known. */
  readonly findings?: readonly Pick<Finding, 'text' | 'remedy'>[];
  /** The command that makes the run again, and the one that replays its trace. */
  readonly rerun: string | null;
  readonly replay: string | null;
  /** Where a run that passes departs from it. Absent: none is known. */
  readonly nearestPass?: NearestPass;
  /** How often the run failed again when it went another way after some of its events. Absent: not tried. */
  readonly curve?: readonly FailureShare[];
}

/** A step of the causal chain, limited to the subsystem that the violated property reads. */
export interface PageStep {
  readonly event: number;
  readonly words: string;
  readonly changes: readonly FieldChange[];
}

/** A time in which clients waited longer than without faults, and why. */
export interface PageWait {
  readonly from: Micros;
  readonly until: Micros;
  readonly words: string;
  /** The faults that it needs, and what operators asked for. */
  readonly causes: readonly { readonly at: Micros; readonly words: string }[];
}

/** What is wrong, in words. */
export interface PageViolation {
  readonly property: string;
  /** Title of the headline that it fails. Absent: it fails none. */
  readonly headline?: string;
  /** What the property says. */
  readonly sentence: string;
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
  readonly nodes: readonly string[];
  /** Number of the event after which it was seen, or of the entry for its missed deadline. */
  readonly event: number;
  readonly waitingFor: string | null;
  /** What the nodes ran, in words. Absent: they have one version. */
  readonly versions?: string;
}

/** A node of a run. */
export interface PageNode {
  readonly name: string;
  readonly isMember: boolean;
}

/** A fault that struck. */
export interface PageFault {
  readonly event: number;
  readonly from: Micros;
  /** Null: until something else ends it. */
  readonly until: Micros | null;
  /** The nodes that it names, by position; empty: all. */
  readonly nodes: readonly number[];
  readonly words: string;
}

/** The time in which a fault was in effect. */
export interface FaultSpan {
  /** The event that injected or armed the fault, and the one in which it took effect. */
  readonly plannedIn: number;
  readonly event: number;
  readonly from: Micros;
  readonly until: Micros;
  /** The affected nodes, by position; empty: all. */
  readonly nodes: readonly number[];
  /** Its kind in one or two words. */
  readonly label: string;
  readonly description: string;
}

/** The part of a run's data that is JSON; columns of numbers follow it. */
export interface PageHead {
  readonly run: PageRun;
  readonly nodes: readonly PageNode[];
  readonly faults: readonly PageFault[];
  readonly faultSpans: readonly FaultSpan[];
  /** The texts that describe events, and those in states; each once. */
  readonly texts: readonly string[];
  readonly values: readonly string[];
  /** Positions of the texts of events that only serve others, such as acknowledgements; absent: there are none. */
  readonly routine?: readonly number[];
  readonly eventCount: number;
  /** Number of the last event whose states are known; absent: all are. */
  readonly statesUntil?: number;
}

/** The kinds of events, by the number that stands for them. */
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

/** What happened in an event (see `reports/trace-format.md`). A `deadline` is the entry that reports add for a missed one. */
export type EventKind = (typeof EVENT_KINDS)[number];

/** The columns of numbers, in the order in which they are written: of the events, and of the histories of states. */
export const COLUMNS = [
  ...(['kind', 'time', 'cause', 'node', 'from', 'text', 'effects', 'lost'] as const),
  ...(['changes', 'codes'] as const),
] as const;

/** One of {@link COLUMNS}. */
export type Column = (typeof COLUMNS)[number];

/** Codes of what a value in a state has become; other odd numbers are texts, even ones differences between integers. */
export const GONE = 1;
export const OBJECT = 3;
export const LIST = 5;
export const FIRST_TEXT = 7;
