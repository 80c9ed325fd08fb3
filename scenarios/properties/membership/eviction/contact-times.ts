import type { Disk, Micros } from '../../../../sim/index.ts';
import { asImage } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { Checker } from '../../checker.ts';
import type { Member } from '../../cluster.ts';

/** The delivery of a message, by the receiver's clock and in true time. */
interface Contact {
  readonly local: Micros;
  readonly at: Micros;
}

/**
 * Tracks when each node last received a message from each other node, from the simulator's deliveries. A node
 * with a new disk is a new member, so its messages do not count for the old one. Each node's disks are
 * numbered, and a member belongs to the disk on which it was first seen.
 */
export class ContactTimes extends Checker {
  /** By node: the true times at which it started with a blank disk. The number of those so far numbers its disk. */
  private readonly blankAt: Micros[][] = [];
  /** By `node/incarnation`: the number of the disk on which it was first seen. */
  private readonly disks = new Map<string, number>();
  /** At the index `receiver * nodeCount + sender`, and then by the sender's disk: the last contact. */
  private readonly contacts: Contact[][] = [];

  onStart(node: number, disk: Disk<ClusterTypes>): void {
    if (disk.kind !== 'durable') (this.blankAt[node] ??= []).push(this.view.now);
  }

  /** Records that a node runs as this incarnation. */
  recordIncarnation(node: number, incarnation: number): void {
    this.disks.getOrInsert(`${node}/${incarnation}`, this.blankAt[node]?.length ?? 0);
  }

  /** Records the delivery of a message, unless one from a later disk has overtaken it. */
  recordDelivery(from: number, to: number, sentAt: Micros): void {
    const byDisk = (this.contacts[to * this.view.nodeCount + from] ??= []);
    const disk = (this.blankAt[from]?.findLastIndex((at) => at <= sentAt) ?? -1) + 1;
    if (disk >= byDisk.length - 1) byDisk[disk] = { local: this.view.localClock(to), at: this.view.now };
  }

  /** Returns whether the member's node has ever run as this incarnation. */
  tookPart({ id, incarnation }: Member): boolean {
    return (
      this.disks.has(`${id}/${incarnation}`) || asImage(this.view.durable(id))?.incarnation === incarnation
    );
  }

  /** Returns when the receiver last heard from the member, or undefined if it never has. */
  of(receiver: number, { id, incarnation }: Member): Contact | undefined {
    return this.contacts[receiver * this.view.nodeCount + id]?.[this.disks.get(`${id}/${incarnation}`) ?? -1];
  }
}
