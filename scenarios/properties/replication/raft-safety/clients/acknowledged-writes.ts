import type { Replicated } from '../../../../../core/controller/index.ts';
import type { RaftRequest } from '../../../../../core/raft/index.ts';
import { asImage } from '../../../../nodes/raft-cluster/types.ts';
import type { Configuration, Image, Member } from '../../../cluster.ts';
import {
  hasEntry,
  holdsForMajority,
  latestConfiguration,
  majorityOf,
} from '../../../tracking/log-reading.ts';
import { SafetyChecker } from '../safety-checker.ts';

/** The hint that tells an operator how to keep lost disks from losing data. */
const HINT =
  'Keep the data of each node on storage that survives a restart. After a disk is lost, remove the member and let it join again before the next disk is lost.';

/**
 * Checks acknowledged-is-durable: once a write is acknowledged, a majority of the voters, in the committed
 * configuration or a newer one, keeps its disks and does not consider itself removed. A fault plan that destroys too
 * many disks violates it too. Only a cluster that was bootstrapped beside another may lose its disks, because that is
 * how it is dissolved.
 */
export class AcknowledgedWrites extends SafetyChecker {
  /** By session: the highest acknowledged sequence number, so that a retry is not counted twice. */
  private readonly sessions = new Map<number, number>();
  private count = 0;
  /** The highest index of an acknowledged write. */
  private last = 0;
  private lastTerm = 0;

  /** Records an acknowledged command, which is committed at `index`. */
  record(command: RaftRequest<Replicated> & { readonly kind: 'command' }, index: number): void {
    if (index > this.last) {
      this.last = index;
      this.lastTerm = this.committed.at(index)?.term ?? 0;
    }
    if (command.sequence <= (this.sessions.get(command.session) ?? 0)) return;
    this.sessions.set(command.session, command.sequence);
    this.count += 1;
  }

  /**
   * Checks that a quorum still has its disks. It is called at the end of the run, and when a blank node gets
   * its first snapshot, which after the loss of all disks may belong to a new cluster.
   */
  check(): void {
    const { safety, committed, count } = this;
    const { configuration } = committed;
    if (count === 0 || configuration === undefined) return;
    const images = safety.isMember.map((member, node) =>
      member ? asImage(safety.view.durable(node)) : undefined,
    );
    if (canServe(configuration, images)) return;
    // A member may already have a newer configuration, for which a majority remains.
    for (const image of images) {
      if (image === undefined || image.removed) continue;
      const latest = latestConfiguration(image);
      if (latest.index > configuration.index && canServe(latest, images)) return;
    }
    this.reportLoss(configuration, images);
  }

  private reportLoss(configuration: Configuration, images: readonly (Image | undefined)[]): void {
    const voters = configuration.members.filter(({ suffrage }) => suffrage === 'voter');
    const remaining = voters.filter((member) => hasOwnDisk(member, images));
    const withoutDisk = voters.filter((member) => images[member.id]?.incarnation !== member.incarnation);
    if (this.safety.context.isLaterCluster === true && withoutDisk.length > 0) return;
    const copies = remaining.filter(({ id }) => {
      const image = images[id];
      return image !== undefined && hasEntry(image, this.last, this.lastTerm);
    });
    const writes = `${this.count} acknowledged ${this.count === 1 ? 'write' : 'writes'}`;
    const outcome =
      copies.length === 0
        ? `${writes} ${this.count === 1 ? 'is' : 'are'} lost`
        : `${writes} can no longer be served, because ${this.names(remaining)} ${remaining.length === 1 ? 'is' : 'are'} not a majority`;
    const cause =
      withoutDisk.length === 0
        ? 'too many members believe that they were removed.'
        : `the ${withoutDisk.length === 1 ? 'disk' : 'disks'} of ${this.names(withoutDisk)} ${withoutDisk.length === 1 ? 'was' : 'were'} lost. ${HINT}`;
    this.violate('acknowledged-is-durable', withoutDisk[0]?.id ?? voters[0]?.id ?? 0, {
      message: `${outcome}: ${cause}`,
      expected: `at least ${majorityOf(configuration.members)} of the voters ${this.names(voters)} with their data`,
      seen: remaining.length === 0 ? 'none' : this.names(remaining),
    });
  }

  private names(members: readonly Member[]): string {
    return this.safety.names(members.map(({ id }) => id));
  }
}

/** Returns whether a majority of the voters still has the disks with which they became members. */
function canServe({ members }: Configuration, images: readonly (Image | undefined)[]): boolean {
  return holdsForMajority(members, (voter) => hasOwnDisk(voter, images));
}

function hasOwnDisk(member: Member, images: readonly (Image | undefined)[]): boolean {
  const image = images[member.id];
  return image?.incarnation === member.incarnation && !image.removed;
}
