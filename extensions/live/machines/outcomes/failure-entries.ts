import { NO_REQUESTER, appendAsLeader, entryAt } from '../../../../core/raft/index.ts';
import type { Entry, Log, MachineTypes, RaftOutbox, RaftState } from '../../../../core/raft/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { FailedBatch } from './failure-record.ts';

/**
 * The entry with which a leader makes the failures in an earlier batch final. It is a no-op with a further field, which
 * release 0.4.0 stores and replicates without reading it.
 */
type FailureEntry = Extract<Entry<MachineTypes>, { kind: 'noop' }> & { readonly failed?: FailedBatch };

/** A request to the leader of `term` to append a failure entry. It gets no response. */
export interface FailureRequest {
  readonly kind: 'log-failures';
  readonly term: number;
  readonly failed: FailedBatch;
}

/** Appends a failure entry, unless the member no longer leads that term, or is handing over. */
export function appendFailures<M extends MachineTypes>(
  raft: RaftState<M>,
  { term, failed }: FailureRequest,
  now: Micros,
  out: RaftOutbox<M>,
): RaftState<M> {
  const { role, durable } = raft;
  if (role.kind !== 'leader' || role.transfer !== null || durable.term !== term) return raft;
  const entry: FailureEntry = { kind: 'noop', term, failed };
  return appendAsLeader(raft, role, entry, NO_REQUESTER, now, out);
}

/** Finds the failure entries in a member's log. */
export class FailureEntries {
  /** The index of the last committed one, or 0. */
  lastIndex = 0;
  /** Those that are not committed yet. */
  pending: readonly FailedBatch[] = [];
  /** The committed ones, by key, until their batches are applied. */
  private readonly committed = new Map<number, readonly number[]>();
  private commit = 0;
  private log: Log<MachineTypes> | null = null;

  /** Reads what is new in the log, and calls `onCommitted` with each entry that has been committed since the last call. */
  read(
    { commit, durable: { log } }: RaftState<MachineTypes>,
    onCommitted: (failed: FailedBatch) => void,
  ): void {
    if (log === this.log && commit === this.commit) return;
    const first = Math.max(this.commit, log.baseIndex) + 1;
    const pending: FailedBatch[] = [];
    [this.log, this.commit, this.pending] = [log, commit, pending];
    for (let index = first; index <= log.baseIndex + log.length; index += 1) {
      const { failed } = entryAt(log, index) as FailureEntry;
      if (failed === undefined) continue;
      if (index > commit) {
        pending.push(failed);
        continue;
      }
      this.lastIndex = index;
      this.committed.set(...failed);
      onCommitted(failed);
    }
  }

  /** Returns the failures that a committed entry states for a batch, or undefined if there is none. */
  at(key: number): readonly number[] | undefined {
    return this.committed.get(key);
  }

  forgetBefore(next: number): void {
    for (const key of this.committed.keys()) if (key < next) this.committed.delete(key);
  }
}
