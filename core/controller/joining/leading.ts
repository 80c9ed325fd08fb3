import type { Micros, NodeId } from '../../process/process.ts';
import { NO_ANSWERS } from '../asking/asked.ts';
import type { Answers, Asker } from '../asking/asked.ts';
import type { JoinOutcome, JoinQuestion, JoinStep, NotBound } from './join-context.ts';

/** The join in progress at a leader. */
export interface Job {
  readonly join: number;
  readonly question: JoinQuestion;
  readonly askers: readonly Asker[];
  readonly step: JoinStep;
  /** Local time at which the step times out; for `binding`, see {@link Unbound}. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** The member incarnation from the target's reservation; -1 before it is granted. */
  readonly ticket: number;
  /** The entry was submitted to Raft and not refused: it may be in the log. */
  readonly proposed: boolean;
}

/** A committed member without a record that its node is bound (has persisted its cluster id and started Raft). */
export interface Unbound {
  readonly node: NodeId;
  readonly ticket: number;
  /** Local time. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** The node's address, once it has confirmed the binding; only the log record is missing then. */
  readonly address: string | null;
  /** Why the member is being removed; null if it is not. */
  readonly failure: NotBound | 'late' | null;
}

/** A leader's join state, discarded at the end of its term. */
export interface Leading {
  /** -1 if this node is not the leader. */
  readonly term: number;
  /** Joins begun in this term. */
  readonly count: number;
  readonly job: Job | null;
  readonly unbound: readonly Unbound[];
  readonly answers: Answers<JoinOutcome>;
}

/** The state of a node that is not the leader. */
export const NOT_LEADING: Leading = { term: -1, count: 0, job: null, unbound: [], answers: NO_ANSWERS };

/** Replaces the job. */
export function withJob(leading: Leading, job: Job | null): Leading {
  return { ...leading, job };
}

/** Local time of the next retry or timeout; `Infinity` for none. */
export function leadingDue(leading: Leading): Micros {
  let due = Infinity;
  const { job, unbound } = leading;
  if (job !== null) due = Math.min(job.deadline, job.retryAt);
  for (const each of unbound) {
    const waits = each.failure === null && each.address === null;
    due = Math.min(due, each.retryAt, waits ? each.deadline : Infinity);
  }
  return due;
}
