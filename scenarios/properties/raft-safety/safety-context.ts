import type { InitialConfiguration } from '../../../core/controller/index.ts';
import { counterOf } from '../../../sim/index.ts';
import type { Counter } from '../../../sim/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { memberNodes } from '../../facts/members.ts';
import type { Image, MemberState, Reporter, View } from '../cluster.ts';
import { RAFT_SAFETY } from './properties.ts';
import type { SafetyId } from './properties.ts';

/**
 * The state that all safety checkers of a run share: each member's disk and its state after its last
 * completed step, and the means to report violations.
 */
export class SafetyContext {
  readonly view: View;
  private readonly report: Reporter;
  /** The nodes that are members or may become members. */
  readonly nodes: readonly number[];
  readonly isMember: readonly boolean[];
  /**
   * By node: the Raft state on its disk, or undefined while the disk is blank or corrupt. On a paused node,
   * it can be ahead of the state of the last completed step.
   */
  readonly images: (Image | undefined)[] = [];

  /** By property: the counter of the checks in which its precondition was true. */
  readonly exercised: Readonly<Record<SafetyId, Counter>>;

  constructor(view: View, report: Reporter) {
    const counters = RAFT_SAFETY.map(({ id }) => [id, counterOf(report, id)]);
    this.exercised = Object.fromEntries(counters) as Record<SafetyId, Counter>;
    this.view = view;
    this.report = report;
    this.nodes = memberNodes(view);
    this.isMember = Array.from({ length: view.nodeCount }, (_, node) => view.isMember(node));
    for (let node = 0; node < view.nodeCount; node += 1) this.images.push(undefined);
  }

  /** Returns a member's state after its last step whose saves are durable, or undefined while it is down. */
  stateOf(node: number): MemberState | undefined {
    return asMember(this.view.state(node));
  }

  name(node: number): string {
    return this.view.name(node);
  }

  /** Formats node names as a list such as `a, b and c`. */
  names(nodes: readonly number[]): string {
    const names = nodes.map((node) => this.name(node));
    const last = names.pop() ?? 'none';
    return names.length === 0 ? last : `${names.join(', ')} and ${last}`;
  }

  violate(
    property: SafetyId,
    node: number,
    message: string,
    expected: string,
    seen: string,
    other = -1,
  ): void {
    const second = secondCluster(this.nodes.map((member) => this.view.durable(member)));
    const cause =
      second === null
        ? ''
        : `${this.names(second.initialMembers)} bootstrapped a second cluster alongside that of ${this.names(second.first)}. `;
    this.report.violate(property, {
      node,
      others: other < 0 ? [] : [other],
      message: `${cause}${message}`,
      expected,
      seen,
    });
  }
}

/**
 * The nodes whose disks belong to one cluster, and its initial configuration if it was bootstrapped in this
 * run.
 */
interface Cluster {
  readonly nodes: readonly number[];
  readonly initial: InitialConfiguration | null;
}

/** The clusters of a run, by id. */
type Clusters = ReadonlyMap<number, Cluster>;

/**
 * Returns the initial members of a second cluster and the nodes of the first, or null if all disks belong to
 * one cluster. The safety checkers keep a single history, so a second cluster appears as a violation, and
 * this explains its cause.
 */
function secondCluster(
  disks: readonly (ClusterTypes['Durable'] | undefined)[],
): { readonly initialMembers: readonly number[]; readonly first: readonly number[] } | null {
  const clusters = clustersOf(disks);
  // A prepared cluster has no initial configuration on record. Of two bootstrapped clusters, the earlier one
  // is found first.
  const bootstrapped = [...clusters.values()].filter(({ initial }) => initial !== null);
  // If an initial member of one cluster now belongs to the other, it has lost its disk, and the other cluster
  // is the second.
  const second =
    bootstrapped.findLast(
      (one) => !bootstrapped.some((other) => other !== one && sharesInitialMember(one, other)),
    ) ?? bootstrapped.at(-1);
  const first = [...clusters.values()].find((cluster) => cluster !== second);
  if (second === undefined || second.initial === null || first === undefined) return null;
  return { initialMembers: second.initial.founders.map(({ node }) => node), first: first.nodes };
}

/** Returns whether an initial member of the first cluster now belongs to the second. */
function sharesInitialMember({ initial }: Cluster, { nodes }: Cluster): boolean {
  return initial?.founders.some(({ node }) => nodes.includes(node)) === true;
}

function clustersOf(disks: readonly (ClusterTypes['Durable'] | undefined)[]): Clusters {
  const clusters = new Map<number, { nodes: number[]; initial: InitialConfiguration | null }>();
  disks.forEach((disk, node) => {
    if (disk === undefined || !('membership' in disk)) return;
    const { joining, founding } = disk.membership;
    const decided = founding?.decided ?? null;
    const isInitialMember = decided?.founders.some((member) => {
      return member.node === node && member.incarnation === joining.incarnation;
    });
    const cluster =
      joining.cluster === 0 && isInitialMember === true ? (decided?.cluster ?? 0) : joining.cluster;
    if (cluster === 0) return;
    const known = clusters.get(cluster) ?? { nodes: [], initial: null };
    known.nodes.push(node);
    if (decided?.cluster === cluster) known.initial = decided;
    clusters.set(cluster, known);
  });
  return clusters;
}
