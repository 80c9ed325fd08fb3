import { compareBallots } from '../../../core/controller/index.ts';
import type { InitialConfiguration, BootstrapDurable } from '../../../core/controller/index.ts';
import { diskOf } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterMonitor } from '../cluster.ts';

/** A Paxos ballot, which orders the attempts to bootstrap a cluster. */
export type Ballot = BootstrapDurable['promised'];
type Acceptance = NonNullable<BootstrapDurable['accepted']>;

/** The promises and acceptances that disks have recorded for one ballot. */
export interface BallotRecord {
  readonly ballot: Ballot;
  /** By disk: the proposal that it had accepted when it promised this ballot, or null. */
  readonly promises: Map<number, Acceptance | null>;
  /** The first initial configuration that was accepted in this ballot, or null. */
  proposal: InitialConfiguration | null;
  /** The disks that have accepted a proposal in this ballot. */
  readonly disks: Set<number>;
}

/**
 * Records, by ballot, what disks have promised and accepted during bootstraps. Disks are counted instead of
 * nodes, because a wiped disk is a new acceptor.
 */
export class BootstrapHistory {
  private readonly quorum: number;
  private readonly ballots: BallotRecord[] = [];

  constructor(quorum: number) {
    this.quorum = quorum;
  }

  /**
   * Records a change of a disk's bootstrap state. Returns the ballot in which the disk has accepted a
   * proposal with this save, or null.
   */
  record(disk: number, was: BootstrapDurable | null, now: BootstrapDurable): BallotRecord | null {
    const { promised, accepted } = now;
    const accepts = accepted !== null && accepted !== was?.accepted ? accepted : null;
    if (accepts === null || compareBallots(accepts.ballot, promised) !== 0) {
      const before = was?.promised ?? null;
      if (promised.round > 0 && (before === null || compareBallots(promised, before) !== 0)) {
        this.of(promised).promises.set(disk, accepted);
      }
    }
    if (accepts === null) return null;
    const record = this.of(accepts.ballot);
    record.proposal ??= accepts.charter;
    record.disks.add(disk);
    return record;
  }

  /** Returns whether a quorum of disks has accepted this initial configuration in one ballot. */
  isChosen(configuration: InitialConfiguration): boolean {
    return this.ballots.some(({ proposal: held, disks }) => {
      return held !== null && disks.size >= this.quorum && isSameInitialConfiguration(held, configuration);
    });
  }

  /**
   * Returns whether Paxos allowed the ballot's initial configuration to be proposed: some quorum of
   * `bootstrapExpect` disks has promised the ballot, and either reported no accepted proposal, or reported
   * this one with the highest ballot.
   */
  isProposable({ promises, proposal }: BallotRecord): boolean {
    const reports = [...promises.values()];
    const upTo = (highest: Ballot | null): number =>
      reports.filter((each) => {
        return each === null || (highest !== null && compareBallots(each.ballot, highest) <= 0);
      }).length;
    if (upTo(null) >= this.quorum) return true;
    return reports.some((each) => {
      if (each === null || proposal === null || !isSameInitialConfiguration(each.charter, proposal))
        return false;
      return upTo(each.ballot) >= this.quorum;
    });
  }

  /**
   * Returns whether a quorum that includes none of `disks` has promised the ballot. Such a quorum cannot know
   * what those disks have accepted. It is possible once there have been twice `bootstrapExpect` disks.
   */
  hasDisjointQuorum({ promises }: BallotRecord, disks: ReadonlySet<number>): boolean {
    let others = 0;
    for (const disk of promises.keys()) if (!disks.has(disk)) others += 1;
    return others >= this.quorum;
  }

  /**
   * Returns whether disjoint quorums have bootstrapped the clusters `cluster` and `from`, which requires
   * twice `bootstrapExpect` disks. `isByOperator` means that an operator bootstrapped `from`, which needs no
   * quorum.
   */
  wasBootstrappedSeparately(cluster: number, from: number, isByOperator = false): boolean {
    const theirs = new Set<number>();
    let isBootstrapped = isByOperator;
    for (const { proposal, disks } of this.ballots) {
      if (proposal?.cluster !== from) continue;
      for (const disk of disks) theirs.add(disk);
      if (disks.size >= this.quorum) isBootstrapped = true;
    }
    if (!isBootstrapped) return false;
    const own = this.ballots.filter(({ proposal }) => proposal?.cluster === cluster);
    return (
      own.some(({ disks }) => disks.size >= this.quorum) &&
      own.some((each) => this.hasDisjointQuorum(each, theirs))
    );
  }

  private of(ballot: Ballot): BallotRecord {
    let record = this.ballots.find((each) => compareBallots(each.ballot, ballot) === 0);
    if (record === undefined) {
      record = { ballot, promises: new Map(), proposal: null, disks: new Set() };
      this.ballots.push(record);
    }
    return record;
  }
}

/** Returns the bootstrap state on a controller's disk, or null if there is none. */
export function bootstrapStateOf(durable: ClusterTypes['Durable'] | undefined): BootstrapDurable | null {
  return diskOf(durable)?.membership.founding ?? null;
}

/** Returns the id of the cluster that a node has bootstrapped or joined, according to its disk, or 0 for none. */
export function clusterOnDisk(node: number, durable: ClusterTypes['Durable'] | undefined): number {
  const membership = diskOf(durable)?.membership;
  if (membership === undefined) return 0;
  const { joining, founding } = membership;
  const decided = founding?.decided ?? null;
  if (joining.cluster !== 0 || decided === null) return joining.cluster;
  const isInitialMember = decided.founders.some((member) => {
    return member.node === node && member.incarnation === joining.incarnation;
  });
  return isInitialMember ? decided.cluster : 0;
}

/** Returns whether two initial configurations have the same cluster id and the same members. */
export function isSameInitialConfiguration(a: InitialConfiguration, b: InitialConfiguration): boolean {
  return (
    a.cluster === b.cluster &&
    a.founders.length === b.founders.length &&
    a.founders.every(({ node, incarnation }, at) => {
      return b.founders[at]?.node === node && b.founders[at].incarnation === incarnation;
    })
  );
}

/**
 * Tracks the single-node clusters that operators have bootstrapped with `init`, which needs no quorum. A
 * cluster counts if its initial configuration reached the disk while the node's `init` request was pending.
 */
export class OperatorBootstraps implements ClusterMonitor {
  /** By request id: the node whose `init` request is pending. */
  private readonly open = new Map<number, number>();
  private readonly clusters = new Set<number>();

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind === 'init') this.open.set(id, node);
  }

  /** Forgets a request that has had a response, whether it succeeded or not. */
  onRespond(_node: number, id: number): void {
    this.open.delete(id);
  }

  /** Forgets the pending requests of a node that has stopped. */
  onStop(node: number): void {
    for (const [id, recipient] of this.open) if (recipient === node) this.open.delete(id);
  }

  /**
   * Returns whether an operator has bootstrapped this cluster, and remembers it if so. `node` is the node
   * whose disk now has the initial configuration.
   */
  isRequested(node: number, { cluster, founders }: InitialConfiguration): boolean {
    if (this.clusters.has(cluster)) return true;
    const [member] = founders;
    if (founders.length !== 1 || member?.node !== node || member.incarnation !== cluster) return false;
    if (![...this.open.values()].includes(node)) return false;
    this.clusters.add(cluster);
    return true;
  }

  /** Returns whether {@link isRequested} has recognized this cluster as an operator's. */
  has(cluster: number): boolean {
    return this.clusters.has(cluster);
  }
}
