import { NO_REQUESTER, appendAsLeader, entryAt } from '../../../../core/raft/index.ts';
import type { Entry, Log, MachineTypes, RaftOutbox, RaftState } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { FailedBatch } from './failure-record.ts';

/** The keys from `from` up to, but excluding, `to`. */
type Keys = readonly [from: number, to: number];

/** What an outcome entry states. Either kind also says that its leader has settled all earlier batches. */
type Statement =
  /** A *failure entry* has the failures in one batch. */
  | { readonly failed: FailedBatch; readonly succeeded?: never }
  /** A *success entry* says that these batches have no other failures than those in the log. */
  | { readonly succeeded: Keys; readonly failed?: never };

/**
 * The entry with which a leader makes the outcomes of earlier batches final. It is a no-op with a further field, which
 * release 0.4.0 stores and replicates without reading it.
 */
type OutcomeEntry = Extract<Entry<MachineTypes>, { kind: 'noop' }> & Partial<Statement>;

/** A request to the leader of `term` to append an outcome entry. It gets no response. */
export interface OutcomeRequest {
  readonly kind: 'log-outcome';
  readonly term: number;
  readonly statement: Statement;
}

/** Returns whether a member can append entries, which a leader cannot while it hands over. */
export function canAppend({ role }: RaftState<MachineTypes>): boolean {
  return role.kind === 'leader' && role.transfer === null;
}

/** Appends an outcome entry, unless the member no longer leads that term, or is handing over. */
export function appendOutcome<M extends MachineTypes>(
  raft: RaftState<M>,
  { term, statement }: OutcomeRequest,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const { role, durable } = raft;
  if (role.kind !== 'leader' || !canAppend(raft) || durable.term !== term) return raft;
  const entry: OutcomeEntry = { kind: 'noop', term, ...statement };
  return appendAsLeader(raft, role, entry, NO_REQUESTER, now, out);
}

/** Finds the outcome entries in a member's log. */
export class OutcomeEntries {
  /** The index of the last committed failure entry, or 0. */
  lastIndex = 0;
  /** The failure entries that are not committed yet. */
  pending: readonly FailedBatch[] = [];
  /** The key before which a leader has settled all batches, according to the committed entries. */
  settledBefore = 0;
  /** The same, according to all entries. */
  statedBefore = 0;
  /** The committed failure entries, by key, until their batches are applied. */
  private readonly failures = new Map<number, readonly number[]>();
  /** The committed success entries, likewise. Those that begin at the same key are merged. */
  private readonly successes = new Map<number, number>();
  private commit = 0;
  private log: Log<MachineTypes> | null = null;

  /** Reads what is new in the log, and calls `onCommitted` with each failure entry that has been committed since the last call. */
  read(
    { commit, durable: { log } }: RaftState<MachineTypes>,
    onCommitted: (failed: FailedBatch) => void,
  ): void {
    if (log === this.log && commit === this.commit) return;
    const first = Math.max(this.commit, log.baseIndex) + 1;
    const pending: FailedBatch[] = [];
    [this.log, this.commit, this.pending] = [log, commit, pending];
    this.statedBefore = this.settledBefore;
    for (let index = first; index <= log.baseIndex + log.length; index += 1) {
      const { failed, succeeded } = entryAt(log, index) as OutcomeEntry;
      const end = failed === undefined ? succeeded?.[1] : failed[0] + 1;
      if (end === undefined) continue;
      this.statedBefore = Math.max(this.statedBefore, end);
      if (index > commit) {
        if (failed !== undefined) pending.push(failed);
        continue;
      }
      this.settledBefore = this.statedBefore;
      if (succeeded !== undefined) this.successes.set(...succeeded);
      if (failed === undefined) continue;
      this.lastIndex = index;
      this.failures.set(...failed);
      onCommitted(failed);
    }
  }

  /** Returns the failures that a committed failure entry states for a batch, or undefined if there is none. */
  at(key: number): readonly number[] | undefined {
    return this.failures.get(key);
  }

  /** Returns whether a committed success entry covers a batch. */
  covers(key: number): boolean {
    for (const [from, to] of this.successes) if (from <= key && key < to) return true;
    return false;
  }

  forgetBefore(next: number): void {
    for (const key of this.failures.keys()) if (key < next) this.failures.delete(key);
    for (const [from, to] of this.successes) if (to <= next) this.successes.delete(from);
  }
}
