import type { MachineTypes, RaftRequest, RaftResponse } from '../../core/raft/index.ts';
import type { Execute, Progress } from './batches.ts';
import type { Packed } from '../machines/packed-machine.ts';
import { RaftError } from './raft-error.ts';

type Ask<M extends MachineTypes> = (
  body: RaftRequest<Packed<M>>,
  progress: Progress,
) => Promise<RaftResponse<Packed<M>> | null>;

/** Has commands applied once, however often the leader has to be asked: they belong to a session of this member. */
export function proposals<M extends MachineTypes>(ask: Ask<M>): Execute<M['Command'], M['Result']> {
  let session = 0;
  let sequence = 0;
  return async (command, progress) => {
    for (;;) {
      if (session === 0) {
        const opened = await ask({ kind: 'open-session', tag: 0 }, { ...progress, sent() {} });
        if (opened?.kind !== 'session') return outOfReach();
        ({ session } = opened);
        sequence = 0;
      }
      sequence += 1;
      const answer = await ask({ kind: 'command', tag: 0, session, sequence, command }, progress);
      if (answer === null) return unknownOutcome();
      if (answer.kind === 'result') return answer.result ?? unknownOutcome();
      // When there are very many sessions, the cluster drops the one that was used least recently.
      if (answer.kind !== 'refused' || answer.reason !== 'SESSION_EXPIRED') return unknownOutcome();
      session = 0;
    }
  };
}

/** Asks the state, all queries at once. */
export function reads<M extends MachineTypes>(ask: Ask<M>): Execute<M['Query'], M['Answer']> {
  return async (query, progress) => {
    const answer = await ask({ kind: 'read', tag: 0, query }, progress);
    return answer?.kind === 'answer' ? answer.answer : outOfReach();
  };
}

/** Asks for an index of the log up to which it has every acknowledged write. */
export function readIndexes<M extends MachineTypes>(ask: Ask<M>): Execute<null, number> {
  return async (askers, progress) => {
    const answer = await ask({ kind: 'read', tag: 0, query: [] }, progress);
    return answer?.kind === 'answer' ? askers.map(() => ({ value: answer.index })) : outOfReach();
  };
}

/** Nothing has been done. */
export function outOfReach(): RaftError {
  return new RaftError(
    'NO_LEADER',
    'no leader responded in time, and nothing was written: try again, and check that more than half of the members run, reach each other and have their folders; if not, the cluster needs a recovery (docs/recovery.md)',
  );
}

/** What was asked for may have been done, or may still be. */
export function unknownOutcome(): RaftError {
  return new RaftError(
    'UNKNOWN_OUTCOME',
    'no leader responded in time, and the request may have been executed: check before you retry',
  );
}
