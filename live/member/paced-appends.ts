import type { AppendRequest, AppendResponse, MachineTypes } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';
import { MAX_COMMAND_BYTES } from './command-size.ts';

/** While a connection has more than this to send, entries for it are dropped, as a network may drop them. */
const MAX_UNSENT = 2 * MAX_COMMAND_BYTES;

/** The connections that appends go through. */
interface Connections<M extends MachineTypes> {
  send(to: NodeIndex, append: AppendRequest<M>): void;
  /** The bytes that wait to be sent. */
  unsent(to: NodeIndex): number;
}

/**
 * Sends a large append in parts, each when the one before is acknowledged. Raft counts entries, not bytes: a follower that has
 * missed many large ones would get them all at once, and heartbeats would wait behind them. To Raft, the parts are appends that
 * the network has delayed.
 */
export class PacedAppends<M extends MachineTypes> {
  private readonly connections: Connections<M>;
  /** By follower: what waits for the part that is on its way, in the order of the log. */
  private readonly waiting = new Map<NodeIndex, AppendRequest<M>[]>();

  constructor(connections: Connections<M>) {
    this.connections = connections;
  }

  send(to: NodeIndex, append: AppendRequest<M>): void {
    if (append.entries.length === 0) {
      this.connections.send(to, append);
      return;
    }
    const waiting = this.waiting.get(to) ?? [];
    const last = waiting.at(-1);
    if (last?.term === append.term && last.prevIndex + last.entries.length === append.prevIndex)
      waiting.push(append);
    // If any wait, the leader has begun anew.
    else this.sendPart(to, [append]);
  }

  /** A follower has answered. */
  answered(from: NodeIndex, { success, index, term }: AppendResponse): void {
    const waiting = this.waiting.get(from) ?? [];
    const [next] = waiting;
    if (success && next?.term === term && index >= next.prevIndex) this.sendPart(from, waiting);
  }

  private sendPart(to: NodeIndex, [first, ...others]: readonly AppendRequest<M>[]): void {
    this.waiting.delete(to);
    if (first === undefined || this.connections.unsent(to) > MAX_UNSENT) return;
    const { entries, prevIndex } = first;
    const count = fittingCount(entries);
    const prevTerm = entries[count - 1]?.term ?? 0;
    if (count < entries.length)
      others.unshift({ ...first, prevIndex: prevIndex + count, prevTerm, entries: entries.slice(count) });
    if (others.length > 0) this.waiting.set(to, others);
    this.connections.send(
      to,
      count < entries.length ? { ...first, entries: entries.slice(0, count) } : first,
    );
  }
}

/** How many of the entries one part has. A single entry is limited already. */
function fittingCount(entries: readonly unknown[]): number {
  if (entries.length === 1) return 1;
  let bytes = 0;
  for (const [position, entry] of entries.entries()) {
    bytes += Buffer.byteLength(JSON.stringify(entry));
    if (bytes > MAX_COMMAND_BYTES) return Math.max(1, position);
  }
  return entries.length;
}
