import { missing } from '../../../../sim/primitives/values/missing.ts';
import type { Micros } from '../../../../sim/index.ts';
import { asImage } from '../../../nodes/raft-cluster/types.ts';
import type { Member, View } from '../../cluster.ts';

/** The last message that a node has received from one disk of another node. */
interface Contact {
  /** The number of the sender's disk, which counts how often that node had started with a blank disk. */
  readonly disk: number;
  /** The time of the delivery, by the receiver's clock. */
  local: Micros;
  /** The true time of the delivery. */
  at: Micros;
}

/** A node's contacts with the two most recent disks of one sender. */
interface PairContacts {
  latest: Contact | undefined;
  previous: Contact | undefined;
}

/**
 * Tracks when each node last received a message from each other node, from the simulator's deliveries. A node
 * with a new disk is a new member, so its messages do not count for the old one. Each node's disks are
 * numbered, and a member belongs to the disk on which it was first seen.
 */
export class ContactTimes {
  private readonly view: View;
  private readonly count: number;
  /** By node: the true times at which it started with a blank disk. */
  private readonly blankAt: Micros[][] = [];
  /**
   * By node: the number of the disk on which each incarnation was seen. The maps grow only with the number of
   * joins.
   */
  private readonly disks: Map<number, number>[] = [];
  /** One record per ordered pair, at the index `receiver * nodeCount + sender`. */
  private readonly pairs: PairContacts[] = [];

  constructor(view: View) {
    this.view = view;
    this.count = view.nodeCount;
    for (let node = 0; node < this.count; node += 1) {
      this.blankAt.push([]);
      this.disks.push(new Map());
    }
    for (let pair = 0; pair < this.count * this.count; pair += 1) {
      this.pairs.push({ latest: undefined, previous: undefined });
    }
  }

  /** Records that a node starts, and whether its disk is blank. */
  onStart(node: number, blank: boolean): void {
    if (blank) this.blankAt[node]?.push(this.view.now);
  }

  /** Records the disk on which a node has become this incarnation. */
  onIncarnation(node: number, incarnation: number): void {
    const disks = this.disks[node];
    if (disks !== undefined && !disks.has(incarnation))
      disks.set(incarnation, this.diskAt(node, this.view.now));
  }

  /** Records the delivery of a message. */
  onDeliver(from: number, to: number, sentAt: Micros): void {
    const pair = this.pairs[to * this.count + from];
    if (pair === undefined) return;
    const disk = this.diskAt(from, sentAt);
    const local = this.view.localClock(to);
    const { latest } = pair;
    if (latest === undefined || disk > latest.disk) {
      pair.previous = latest;
      pair.latest = { disk, local, at: this.view.now };
    } else if (disk === latest.disk) {
      latest.local = local;
      latest.at = this.view.now;
    }
  }

  /** Returns whether the member's node has ever run as this incarnation. */
  tookPart({ id, incarnation }: Member): boolean {
    return (
      this.disks[id]?.has(incarnation) === true || asImage(this.view.durable(id))?.incarnation === incarnation
    );
  }

  /** Returns the receiver's local time when it last heard from the member, or -1 if it never has. */
  localOf(receiver: number, member: Member): Micros {
    return this.contactOf(receiver, member)?.local ?? -1;
  }

  /** Returns the true time when the receiver last heard from the member, or -1 if it never has. */
  timeOf(receiver: number, member: Member): Micros {
    return this.contactOf(receiver, member)?.at ?? -1;
  }

  private contactOf(receiver: number, { id, incarnation }: Member): Contact | undefined {
    const pair = this.pairs[receiver * this.count + id];
    const disk = this.disks[id]?.get(incarnation);
    return [pair?.latest, pair?.previous].find((contact) => contact?.disk === disk);
  }

  /**
   * Returns the number of the node's disk at a true time, which is the number of its blank starts until then.
   */
  private diskAt(node: number, at: Micros): number {
    const times = this.blankAt[node];
    if (times === undefined) return 0;
    let disk = times.length;
    while (disk > 0 && (times[disk - 1] ?? missing('time')) > at) disk -= 1;
    return disk;
  }
}
