import type { MachineTypes } from '../../../core/raft/index.ts';
import type { Batched } from '../machines/batch-machine.ts';
import { Batcher } from './batcher.ts';
import type { LeaderRequests } from './leader-requests.ts';
import {
  noLeaderError,
  proposalExecutor,
  readIndexExecutor,
  readExecutor,
  unknownOutcomeError,
} from './proposals.ts';
import type { Proposer } from './proposals.ts';
import type { RaftError } from './raft-error.ts';

/** The queues in which the requests of a member's program wait until the leader has answered them. */
export class RequestQueues<M extends MachineTypes> {
  readonly commands: Batcher<M['Command'], M['Result']>;
  readonly queries: Batcher<M['Query'], M['Answer']>;
  private readonly readIndexes: Batcher<null, number>;

  /** `timeout` is how long a request may wait, in milliseconds. */
  constructor(leader: LeaderRequests<Batched<M>>, timeout: number, proposer: Proposer) {
    const request: LeaderRequests<Batched<M>>['request'] = (body, progress) => leader.request(body, progress);
    this.commands = new Batcher(proposalExecutor<M>(request, proposer), timeout, commandFailure);
    this.queries = new Batcher(readExecutor<M>(request), timeout, noLeaderError);
    this.readIndexes = new Batcher(readIndexExecutor<M>(request), timeout, noLeaderError);
  }

  /** Resolves with a log index that covers every command that was acknowledged before the call. */
  readIndex(): Promise<number> {
    return this.readIndexes.add(null);
  }

  /** Like {@link readIndex}, but retries after failures. Resolves with null once `isOver` returns true. */
  async awaitReadIndex(isOver: () => boolean): Promise<number | null> {
    while (!isOver()) {
      const index = await this.readIndex().catch(() => null);
      if (index !== null) return index;
    }
    return null;
  }

  /** Resolves when no command and no query is waiting. */
  async idle(): Promise<void> {
    await Promise.all([this.commands.idle(), this.queries.idle()]);
  }

  /** Rejects all waiting requests. */
  close(): void {
    this.commands.close(commandFailure);
    this.queries.close(noLeaderError);
    this.readIndexes.close(noLeaderError);
  }
}

function commandFailure(isSent: boolean): RaftError {
  return isSent ? unknownOutcomeError() : noLeaderError();
}
