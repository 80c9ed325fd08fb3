import type { Micros } from '../../primitives/clock/micros.ts';
import type { Clue } from '../../primitives/process/clue.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor } from './property.ts';
import type { Subsystem } from './subsystem.ts';
import type { Violation } from './violation.ts';
import type { WorldView } from './world-view.ts';

/**
 * Formatters for a system's messages, notes and states in reports. All are optional; the default is the raw data.
 * Parameters can have the system's own types.
 *
 * ```ts
 * const formatters: ReportFormatters = {
 *   message: (message: LockMessage) => (message.kind === 'grant' ? `lease until ${message.until}` : undefined),
 *   state: (state: LockState) => ({ holder: state.holder ?? 'none' }),
 *   label: (state: LockState) => (state.holder === null ? 'free' : 'taken'),
 * };
 * ```
 */
export interface ReportFormatters {
  /** Formats a message, request or response: `append (term 7, 3 entries)`. Undefined shows the raw data. */
  message?(message: unknown): string | undefined;
  /** What a node does with a workload request. It follows the node's name: `sends GET /orders`. Default: `receives request …`. */
  request?(body: unknown): string | undefined;
  /** Whether a message or note is routine, such as an acknowledgement. The causal chain omits it. Default: false. */
  isRoutine?(message: unknown): boolean;
  /**
   * Whether a message is a reply. The causal chain attributes the receiver's next actions to its earlier request.
   * Default: false.
   */
  isAnswer?(message: unknown): boolean;
  /**
   * Reassembles messages that were sent at the same moment: the last fragment stands for the whole, and the others are
   * routine. Default: no fragments.
   */
  joined?(messages: readonly unknown[]): readonly unknown[];
  /** Formats a note. The text follows the node's name: `becomes leader of term 7`. */
  note?(note: unknown): string | undefined;
  /** The whole text of a note that is a line of log output, for the HTML report's logs. Default: no note is. */
  logLine?(note: unknown): string | undefined;
  /** Creates the narrator of one run's story. Default: none, so that the story has only faults and restarts. */
  story?(): Narrator;
  /** Creates the observer of a run that is reported. A failure's summary begins with its facts. Default: none. */
  facts?(view: WorldView<ProcessTypes>): FactRecorder;
  /** Whether a note records a fault that the process injected itself. Reports show it as a fault. Default: false. */
  isFault?(note: unknown): boolean;
  /** Whether a note records that data was lost. No description of its step omits it. Default: false. */
  isLoss?(note: unknown): boolean;
  /** Whether a note records the use of a disk. Reports treat it like an {@link ReportFormatters.action}. Default: false. */
  isStorage?(note: unknown): boolean;
  /** Whether a violation is noticed only after the step of its `evidence`, at which the chain then ends. Default: false. */
  isNoticedLate?(violation: Violation): boolean;
  /** The mark that a note gets on the HTML timeline. `offline` and `online` are about a peer. Default: none. */
  mark?(note: unknown): 'warning' | 'offline' | 'online' | 'join' | 'failed-join' | undefined;
  /** Formats a local action ({@link TracedAction.did}). The text follows the node's name: `writes /orders.json`. */
  action?(action: unknown): string | undefined;
  /** Whether a local action failed, such as a rejected SQL statement. A short report keeps the last one. */
  hasFailed?(action: unknown): boolean;
  /** Formats the expiry of a timer. The text follows the node's name: `looks for a leader`. */
  timer?(name: string): string | undefined;
  /**
   * A node's row in the table of states, with the same columns for all nodes: `{ role: 'leader', term: '7' }`.
   * Undefined omits the node.
   */
  state?(state: unknown): Readonly<Record<string, string>> | undefined;
  /** A one- or two-word status, such as `leader`, or undefined. Reports show when it changes. */
  label?(state: unknown): string | undefined;
  /**
   * What an operator would see of a node, by command or health check, for the HTML report. `now` is the node's clock in
   * microseconds.
   */
  operator?(state: unknown, now: number): OperatorAnswers | undefined;
  /**
   * The part of the system that a violated property reads. Reports concentrate on it. `lastStep` has the states of the
   * node that took the run's last step. For an invariant, `read` has the violating node's state, and the paths that the
   * invariant reads in it. Default: the whole system.
   */
  subsystem?(
    violation: Violation,
    lastStep?: { readonly before: unknown; readonly after: unknown },
    read?: { readonly state: unknown; readonly paths: readonly (readonly string[])[] },
  ): Subsystem | undefined;
}

/** Observes one run, for the report of its violation. */
export interface FactRecorder extends Monitor<ProcessTypes> {
  /** Returns the facts that explain the violation which has ended the run. Unless they are only a gap, they replace the nodes' local actions and states. */
  factsOf(violation: Violation): readonly Clue[];
}

/** Writes a system's part of the story of one run. It gets the run's events in order, so it can refer to earlier ones. */
export interface Narrator {
  /** What the story says about a note or a local action of a node. With `consensus`, it also gets `{ kind: 'role-change', role, term }`. */
  entries(logged: unknown, node: string, at: Micros): readonly StoryEntry[];
  /** Records that a node has lost its memory, because it has gone down or starts again. */
  onReset?(node: string, at: Micros): void;
  /** A node's present role, such as `the leader`. The line of a fault that hits the node names it. */
  roleOf?(node: string): string | undefined;
  /** What the story says if the run ends now, for example about an outage that has not ended. */
  unfinished?(at: Micros): readonly StoryEntry[];
}

/** An entry in the story of a run, which `show --story` and the HTML report give. */
export interface StoryEntry {
  /** What the node did, in the past tense: `became the leader`. Nodes that do the same within 3 s share a line. */
  readonly text: string;
  /** The node that the entry is about. Default: the one that has logged it. Required in {@link Narrator.unfinished}. */
  readonly node?: string;
  /** If several nodes log the same fact, a name for it. Only the first entry with this name and text is told. */
  readonly once?: string;
  /** The entry's mark on the HTML timeline. Omit it for a note that has one from {@link ReportFormatters.mark}. */
  readonly mark?: 'warning' | 'offline' | 'online' | 'join' | 'failed-join';
  /** Whether the entry's exact time matters, so that it shares no line. Default: false. */
  readonly isTimed?: boolean;
  /** Whether a long story omits the entry. Default: false. */
  readonly isDetail?: boolean;
}

/** A node's responses to an operator: `{ 'health check': '200', 'list controllers': { ctrl1: 'leader, online' } }`. */
export type OperatorAnswers = Readonly<Record<string, string | Readonly<Record<string, string>>>>;
