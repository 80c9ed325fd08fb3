// Properties: acknowledged-is-durable.
import type { Replicated } from '../../../../core/controller/index.ts';
import type { RaftRequest } from '../../../../core/raft/index.ts';
import { asImage } from '../../../raft-cluster/types.ts';
import type { Configuration, Image, Member } from '../../cluster.ts';
import { hasEntry, lastIndexOf, majorityOf } from '../../log-reading.ts';
import type { CommittedLog } from '../commitment/committed-log.ts';
import { latestUpTo } from '../commitment/configurations.ts';
import type { Watch } from '../watch.ts';

/** What an operator can do so that lost disks do not become lost data. */
const REMEDY =
  'Keep the data of each node on storage that survives a restart. After a disk is lost, remove the member and let it join again before the next disk is lost.';

/**
 * Whether a quorum can still serve the acknowledged writes. Links are repaired and nodes restarted when a run ends, so
 * only lost disks (or members that wrongly believe that they were removed) can prevent it then, and no later event would
 * help. The cause does not matter: a plan that destroys too many disks loses data, too.
 */
export class AcknowledgedWrites {
  private readonly watch: Watch;
  private readonly committed: CommittedLog;
  /** By session, the highest sequence number that was acknowledged: a retry is not counted again. */
  private readonly sessions = new Map<number, number>();
  private count = 0;
  /** Where the last of them is in the committed log. */
  private last = 0;
  private lastTerm = 0;

  constructor(watch: Watch, committed: CommittedLog) {
    this.watch = watch;
    this.committed = committed;
  }

  /** A member has acknowledged a command, which is committed at `index`. */
  acknowledged(command: RaftRequest<Replicated> & { readonly kind: 'command' }, index: number): void {
    if (index > this.last) {
      this.last = index;
      this.lastTerm = this.committed.at(index)?.term ?? 0;
    }
    if (command.sequence <= (this.sessions.get(command.session) ?? 0)) return;
    this.sessions.set(command.session, command.sequence);
    this.count += 1;
  }

  /** The run is over, or a node has begun a log: after the loss of all disks, perhaps that of another cluster. */
  judge(): void {
    const { watch, committed, count } = this;
    const { configuration } = committed;
    if (count === 0 || configuration === undefined) return;
    const images = watch.isMember.map((member, node) =>
      member ? asImage(watch.view.durable(node)) : undefined,
    );
    if (canServe(configuration, images)) return;
    // A member may have the next configuration already, and find a majority of that one.
    for (const image of images) {
      if (image === undefined || image.removed) continue;
      const latest = latestUpTo(image, lastIndexOf(image.log));
      if (latest.index > configuration.index && canServe(latest, images)) return;
    }
    this.lost(configuration, images);
  }

  private lost(configuration: Configuration, images: readonly (Image | undefined)[]): void {
    const voters = configuration.members.filter(({ suffrage }) => suffrage === 'voter');
    const left = voters.filter((member) => takesPart(member, images));
    const gone = voters.filter((member) => images[member.id]?.incarnation !== member.incarnation);
    const copies = left.filter(({ id }) => {
      const image = images[id];
      return image !== undefined && hasEntry(image, this.last, this.lastTerm);
    });
    const writes = `${this.count} acknowledged ${this.count === 1 ? 'write' : 'writes'}`;
    const outcome =
      copies.length === 0
        ? `${writes} ${this.count === 1 ? 'is' : 'are'} lost`
        : `${writes} can no longer be served, because ${this.names(left)} ${left.length === 1 ? 'is' : 'are'} no majority`;
    const cause =
      gone.length === 0
        ? 'too many members believe that they were removed.'
        : `the ${gone.length === 1 ? 'disk' : 'disks'} of ${this.names(gone)} ${gone.length === 1 ? 'was' : 'were'} lost. ${REMEDY}`;
    this.watch.violate(
      'acknowledged-is-durable',
      gone[0]?.id ?? voters[0]?.id ?? 0,
      `${outcome}: ${cause}`,
      `at least ${majorityOf(configuration.members)} of the voters ${this.names(voters)} with their data`,
      left.length === 0 ? 'none' : this.names(left),
    );
  }

  private names(members: readonly Member[]): string {
    return this.watch.names(members.map(({ id }) => id));
  }
}

/** Whether a majority of the voters still have the disks with which they became members. */
function canServe({ members }: Configuration, images: readonly (Image | undefined)[]): boolean {
  const left = members.filter((member) => member.suffrage === 'voter' && takesPart(member, images));
  return left.length >= majorityOf(members);
}

function takesPart(member: Member, images: readonly (Image | undefined)[]): boolean {
  const image = images[member.id];
  return image?.incarnation === member.incarnation && !image.removed;
}
