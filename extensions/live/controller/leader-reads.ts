import type { ControllerMessage, ControllerState } from '../../../core/controller/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';

/** The time after which a read is given up, in milliseconds. */
const ATTEMPT_MS = 10_000;

/** A linearizable read, of which only the index is used. */
export const INDEX_READ = { kind: 'read', tag: 0, query: { kind: 'get', key: 0 } } as const;

/**
 * Gets a read index from the leader for a follower. The commit index in the leader's messages is none, because they can
 * be old. A leader serves a forwarded read whatever the setting `forwarding` says.
 */
export class LeaderReads {
  private readonly send: (to: NodeIndex, message: ControllerMessage) => void;
  private readonly pending = new Map<number, (index: number | null) => void>();
  /** The controller's own tags are positive. This starts at random, so that no response to an earlier process fits. */
  private lastTag = -Math.floor(Math.random() * 2 ** 48);

  constructor(send: LeaderReads['send']) {
    this.send = send;
  }

  /** Resolves with an index that covers every write that was acknowledged before the call, or with null on a failure. */
  readIndex({ raft, cluster }: ControllerState): Promise<number | null> {
    this.lastTag -= 1;
    const tag = this.lastTag;
    return new Promise((resolve) => {
      const end = (index: number | null): void => {
        clearTimeout(late);
        this.pending.delete(tag);
        resolve(index);
      };
      const late = setTimeout(end, ATTEMPT_MS, null).unref();
      this.pending.set(tag, end);
      this.send(raft.leader, { kind: 'forward', cluster, request: { ...INDEX_READ, tag } });
    });
  }

  /** Call it with each message from a peer. */
  onMessage(message: ControllerMessage): void {
    if (message.kind !== 'forward-response') return;
    const { response } = message;
    this.pending.get(response.tag)?.(response.kind === 'answer' ? response.index : null);
  }
}
