import { formatStatus } from '../flow/step.ts';
import type { ActorName, CallFault, CallName } from '../lab/actor.ts';
import { emitterOf } from '../lab/crash-mechanisms.ts';
import type { Crash } from '../lab/lab.ts';
import type { Outcome } from '../lab/experiment.ts';

import type { Defect } from './defect.ts';

/** The kinds of finding. */
export type FindingKind =
  | 'race'
  | 'half-done'
  | 'repeat'
  | 'crash'
  | 'hang'
  | 'open-transaction'
  | 'no-recovery'
  | 'violation';

/** The kinds of finding that are about wrong data. */
export const DATA_KINDS: readonly FindingKind[] = ['race', 'half-done', 'repeat'];

/**
 * An interleaving, in which the request `first` is paused after a call while the other runs. If `pauseAfter`
 * is null, both are sent at once.
 */
export interface Schedule {
  readonly first: ActorName;
  readonly pauseAfter: CallName | null;
}

/** The interleaving or fault that produces a finding. `times` is how often the fault is injected in a row. */
export type Trigger =
  | { readonly schedule: Schedule }
  | { readonly fault: CallFault; readonly times?: number };

/** One line of a comparison: an experiment and its result. */
export interface ComparedOutcome {
  /** The name of the experiment, such as `in either order`. */
  readonly label: string;
  /** The statuses of the responses, such as `201, 409`. */
  readonly responses: string;
  /** The affected data, such as `items.stock is 0`. It may be empty. */
  readonly state: string;
}

/** A call in the form in which reports show it. */
export interface ReportedCall {
  readonly by: ActorName;
  readonly text: string;
  /** The number of its database connection among those of the finding, from 1. It is null for a mock. */
  readonly connection: number | null;
  /** The number of its transaction among those of the finding, from 1. It is null outside of transactions. */
  readonly transaction: number | null;
  /** The source line, such as `src/store.ts:41`, or null if it is unknown. */
  readonly source: string | null;
  /** Whether `source` is only inherited from a caller or an earlier `await`. */
  readonly isApproximate?: true;
  /** The line of the handler, if `source` is in a database adapter that it has called. */
  readonly handler: string | null;
  /** Whether the call is among the few that a report shows without `--verbose`. */
  readonly isKey: boolean;
  /** A note on a stale read, a wait for a lock, an error or an injected fault. It may be empty. */
  readonly remark: string;
  readonly event: number;
}

/** A defect of the service that an experiment has shown. */
export interface CheckFinding {
  /**
   * Names the kind and the route, such as `race POST /orders (items)`. It stays the same between checks, because
   * users list it in `check.yaml`.
   */
  readonly id: string;
  /**
   * A better id, if there is one: it has the router's name of the route, or names a middleware instead of a route.
   * Findings with the same alias are reported once. Wherever users name a finding, both ids work.
   */
  readonly alias?: string;
  readonly kind: FindingKind;
  /** For a violation: the id of the property. */
  readonly property?: string;
  readonly defect: Defect;
  /** Describes the mechanism, if more is known than `defect` says. */
  readonly cause?: string;
  /** The affected routes, such as `POST /orders and DELETE /items/:id`. */
  readonly title: string;
  /** The severity. A higher number is worse, and 0 means minor. */
  readonly harm: number;
  readonly expected: readonly ComparedOutcome[];
  readonly seen: readonly ComparedOutcome[];
  readonly calls: readonly ReportedCall[];
  /** The interleaving or fault that produces the finding, or null if the requests in sequence do. */
  readonly trigger: Trigger | null;
  /** Set if the first request produces it on its own. */
  readonly isAlone?: true;
  /** Set if it needs no request. */
  readonly isIdle?: true;
  /** The worse finding that applies if one of these tables, which were taken for mere logs, is read after all. */
  readonly ifRead?: { readonly tables: readonly string[]; readonly finding: CheckFinding };
  /** The finding is minor if one of these tables is a mere log, which other probes may show. */
  readonly minorIfLog?: readonly string[];
  /** Set for a minor finding that a client would notice, such as a lost mail or a 500. Only the user knows if that matters. */
  readonly isDoubtful?: true;
  /** In place: whether it has appeared in a second run, which has recorded its source lines. */
  readonly isConfirmed?: boolean;
}

/** Returns a finding if it is major, or else the major one that it becomes if its table turns out to be read. */
export function majorFormOf(finding: CheckFinding): CheckFinding | undefined {
  return finding.harm > 0 ? finding : finding.ifRead?.finding;
}

/**
 * Tells the findings of one id apart without their source lines, so that each is examined once. An example of a hang
 * or a leak takes seconds, so those have only their id.
 */
export function signatureOf(finding: CheckFinding): string {
  const major = majorFormOf(finding);
  if (major === undefined) return `${finding.isDoubtful === true ? 'doubtful' : 'minor'} ${shownId(finding)}`;
  if (major.kind === 'crash') return crashCause(major);
  if (!DATA_KINDS.includes(major.kind)) return shownId(major);
  const { mechanism, tables, calls, inLockHolder } = major.defect;
  const shapes = [...calls, ...(inLockHolder?.calls ?? [])].map(({ shape }) => shape);
  return `${shownId(major)} ${JSON.stringify([mechanism, tables, shapes])}`;
}

/** The id that reports show for a finding. */
export function shownId({ id, alias }: Pick<CheckFinding, 'id' | 'alias'>): string {
  return alias ?? id;
}

/** Whether a list has either id of a finding. */
export function isListed(finding: Pick<CheckFinding, 'id' | 'alias'>, ids: readonly string[]): boolean {
  return ids.includes(finding.id) || ids.includes(shownId(finding));
}

/** Formats the statuses of an outcome in the order A, B, such as `201, 409`. */
export function responsesOf(
  { statuses }: Pick<Outcome, 'statuses'>,
  names: readonly ActorName[] = ['A', 'B'],
): string {
  return names
    .flatMap((name) => statuses[name] ?? [])
    .map(formatStatus)
    .join(', ');
}

/** Returns the label of a race, given the number of service instances. */
export function raceLabel(instances: number): string {
  return instances === 2 ? 'on two instances' : 'concurrently';
}

/** Returns the label of an interrupted request, given its fault and the number of consecutive injections. */
export function interruptionLabel(fault: CallFault, times: number): string {
  return fault.kind === 'kill-after' ? 'killed' : times === 1 ? 'connection broken' : `broken ${times} times`;
}

const MAX_ERROR_LENGTH = 100;

/** Returns the id of a crash. It depends only on the error, so it is the same for all routes. */
export function crashId({ error }: Crash): string {
  const cause = error.replace(/, after logging .*|:\d+:\d+$/s, '').replace(/(?<!exit code )\b\w*\d\w*/g, 'N');
  return `crash (${cause.slice(0, MAX_ERROR_LENGTH)})`;
}

/**
 * Returns the entry of `check.yaml` that accepts a crash. An error that does not arise in the service's own code, such as
 * that of a broken connection, says nothing about the bug. The entry then names the emitter that lacks a listener, or the route.
 */
export function crashCause({ id, title, cause = '' }: Pick<CheckFinding, 'id' | 'title' | 'cause'>): string {
  if (/ at \S+\.\w+(?::N)?\)$/.test(id)) return id;
  const emitter = emitterOf(cause);
  return id.replace(
    'crash ',
    () => `crash ${emitter === undefined ? `in ${title}` : `from an error event of ${emitter}`} `,
  );
}

/** Returns the id of the crash that {@link crashCause} has named. */
export function crashIdOfCause(cause: string): string {
  return cause.replace(/^crash (?!\().*? \(/, 'crash (');
}
