import type { AppendRequest, AppendResponse, MachineTypes } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { MAX_COMMAND_BYTES } from './command-size.ts';

/**
 * The size of a connection's send buffer, in bytes, above which appends with entries are dropped, as the
 * network might drop them.
 */
const MAX_UNSENT = 2 * MAX_COMMAND_BYTES;

/** The peer connections through which appends are sent. */
interface Connections<M extends MachineTypes> {
  send(to: NodeIndex, append: AppendRequest<M>): void;
  /** Returns the number of bytes waiting to be sent to a peer. */
  unsent(to: NodeIndex): number;
}

/**
 * Sends a large append in parts, each once the previous one is acknowledged. Raft limits appends by entries,
 * not bytes, so a follower that has missed many large entries would get them all at once, and heartbeats
 * would queue behind them. To Raft, the parts look like appends delayed by the network.
 */
export class PacedAppends<M extends MachineTypes> {
  private readonly connections: Connections<M>;
  /** For each follower, the appends that wait for the part in flight to be acknowledged, in log order. */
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
    // An append that does not continue the queue means that the leader has restarted replication, so it
    // replaces the queue.
    else this.sendPart(to, [append]);
  }

  /** Handles a follower's response by sending the next part, if the previous one is acknowledged. */
  onResponse(from: NodeIndex, { success, index, term }: AppendResponse): void {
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

/**
 * Returns how many of the entries fit into one part. A single entry always fits, because its size is already
 * limited.
 */
function fittingCount(entries: readonly unknown[]): number {
  if (entries.length === 1) return 1;
  let bytes = 0;
  for (const [position, entry] of entries.entries()) {
    bytes += Buffer.byteLength(JSON.stringify(entry));
    if (bytes > MAX_COMMAND_BYTES) return Math.max(1, position);
  }
  return entries.length;
}
