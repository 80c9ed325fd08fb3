import { setTimeout as pause } from 'node:timers/promises';
import type { MachineTypes, RaftRequest, RaftResponse } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { Execute, BatchProgress } from './batcher.ts';
import type { Batched, Outcome } from '../machines/batch-machine.ts';
import { RaftError } from './raft-error.ts';

type RequestLeader<M extends MachineTypes> = (
  body: RaftRequest<Batched<M>>,
  progress: BatchProgress,
) => Promise<RaftResponse<Batched<M>> | null>;

/** The member that proposes commands. */
export interface Proposer {
  readonly self: NodeIndex;
  /** Its `machineVersion`, or 0. */
  readonly version: number;
}

/**
 * Returns an executor for batches of commands. It uses a Raft client session, so each batch is applied once
 * however often it is retried.
 */
export function proposalExecutor<M extends MachineTypes>(
  requestLeader: RequestLeader<M>,
  { self, version: ownVersion }: Proposer,
): Execute<M['Command'], M['Result']> {
  let session = 0;
  let sequence = 0;
  async function propose(
    command: readonly M['Command'][],
    version: number,
    progress: BatchProgress,
  ): Promise<readonly Outcome<M['Result']>[] | RaftError> {
    for (;;) {
      if (session === 0) {
        const opened = await requestLeader({ kind: 'open-session', tag: 0 }, { ...progress, sent() {} });
        if (opened?.kind !== 'session') return noLeaderError();
        ({ session } = opened);
        // The numbers then tell this batch from any other that gets the same index and term. See `entryMark`.
        sequence = Math.floor(Math.random() * 2 ** 29);
      }
      sequence += 1;
      const request = { kind: 'command', tag: 0, session, sequence, command, version } as const;
      const response = await requestLeader(request, progress);
      if (response === null) return unknownOutcomeError();
      if (response.kind === 'result') return response.result ?? unknownOutcomeError();
      // An expired session is reopened. The cluster evicts the least recently used session when there are too
      // many.
      if (response.kind !== 'refused' || response.reason !== 'SESSION_EXPIRED') return unknownOutcomeError();
      session = 0;
    }
  }
  return async (commands, progress) => {
    const first = await propose(commands, ownVersion, progress);
    if (first instanceof RaftError || first.length === commands.length) return first;
    // A leader with an older service has stopped at a command. If this member cannot take over, that one decides.
    await requestLeader({ kind: 'transfer', tag: 0, target: self }, progress);
    const others = commands.slice(first.length);
    const second = await propose(others, 0, progress);
    return [...first, ...(second instanceof RaftError ? others.map(() => second) : second)];
  };
}

/** Returns an executor that evaluates a batch of queries in one linearizable read. */
export function readExecutor<M extends MachineTypes>(
  requestLeader: RequestLeader<M>,
): Execute<M['Query'], M['Answer']> {
  return async (query, progress) => {
    const response = await requestLeader({ kind: 'read', tag: 0, query }, progress);
    return response?.kind === 'answer' ? response.answer : noLeaderError();
  };
}

/** Returns an executor that obtains a read index: a log index that covers every acknowledged write. */
export function readIndexExecutor<M extends MachineTypes>(
  requestLeader: RequestLeader<M>,
): Execute<null, number> {
  return async (callers, progress) => {
    const response = await requestLeader({ kind: 'read', tag: 0, query: [] }, progress);
    return response?.kind === 'answer' ? callers.map(() => ({ value: response.index })) : noLeaderError();
  };
}

/** Creates the `NO_LEADER` error, for a request that certainly had no effect. */
export function noLeaderError(): RaftError {
  return new RaftError(
    'NO_LEADER',
    'no leader responded in time, and nothing was written: try again, and check that more than half of the members run, reach each other and have their folders; if not, the cluster needs a recovery (docs/real-machines/live.md)',
  );
}

/** Rejects with `NO_LEADER`, after a pause that keeps a caller which retries at once from blocking the event loop. */
export async function refuseSoon(reason: string): Promise<never> {
  await pause(10);
  throw new RaftError('NO_LEADER', reason);
}

/** Creates the `UNKNOWN_OUTCOME` error, for a request that may have taken effect, or still may. */
export function unknownOutcomeError(): RaftError {
  return new RaftError(
    'UNKNOWN_OUTCOME',
    'no leader responded in time, and the request may have been executed: check before you retry',
  );
}
