import type { Micros, NodeId } from '../../process/process.ts';
import { NO_ANSWERS } from '../asking/asked.ts';
import type { Answers, Asker } from '../asking/asked.ts';
import type { JoinOutcome, JoinQuestion, JoinStep, NotBound } from './join-context.ts';

/** The join that a leader conducts. */
export interface Job {
  readonly join: number;
  readonly question: JoinQuestion;
  readonly askers: readonly Asker[];
  readonly step: JoinStep;
  /** Own clock: when the step is given up; for `binding`, see {@link Unbound}. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** What the target has granted; -1 before that. */
  readonly ticket: number;
  /** Raft was asked for the entry and has not answered: it may be in the log. */
  readonly proposed: boolean;
}

/** A member of the committed configuration of whose node it is not known that it is bound. */
export interface Unbound {
  readonly node: NodeId;
  readonly ticket: number;
  /** Own clock. */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /** Its address, from the node itself once it says that it is bound; what is missing then is the record. */
  readonly address: string | null;
  /** Why it is being removed; null while it is not. */
  readonly failure: NotBound | 'late' | null;
}

/** What a leader does about joins. All of it ends with its term. */
export interface Leading {
  /** -1 while it leads none. */
  readonly term: number;
  /** Joins begun in this term. */
  readonly count: number;
  readonly job: Job | null;
  readonly unbound: readonly Unbound[];
  readonly answers: Answers<JoinOutcome>;
}

/** Of a node that does not lead. */
export const NOT_LEADING: Leading = { term: -1, count: 0, job: null, unbound: [], answers: NO_ANSWERS };

/** With another job. */
export function withJob(leading: Leading, job: Job | null): Leading {
  return { ...leading, job };
}

/** Own clock when something is due next; `Infinity` for never. */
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
