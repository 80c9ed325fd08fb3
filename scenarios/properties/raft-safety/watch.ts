import type { InitialConfiguration } from '../../../core/controller/index.ts';
import { counterOf } from '../../../sim/index.ts';
import type { Counter } from '../../../sim/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { memberNodes } from '../../facts/members.ts';
import type { Image, MemberState, Reporter, View } from '../cluster.ts';
import { RAFT_SAFETY } from './properties.ts';
import type { SafetyId } from './properties.ts';

/** What all checkers of a run look at: the members' latest released states and disk images. */
export class Watch {
  readonly view: View;
  private readonly report: Reporter;
  /** The nodes that are members or may become so. */
  readonly nodes: readonly number[];
  readonly isMember: readonly boolean[];
  /** Undefined while blank or corrupt. May be ahead of the released state of a paused node. */
  readonly images: (Image | undefined)[] = [];

  /** By property, how often its antecedent was true. */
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

  /** The released state of a member; undefined while it is down. */
  stateOf(node: number): MemberState | undefined {
    return asMember(this.view.state(node));
  }

  name(node: number): string {
    return this.view.name(node);
  }

  /** Names of nodes, as a list in words. */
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
        : `${this.names(second.founders)} bootstrapped a second cluster alongside that of ${this.names(second.first)}. `;
    this.report.violate(property, {
      node,
      others: other < 0 ? [] : [other],
      message: `${cause}${message}`,
      expected,
      seen,
    });
  }
}

/** The nodes whose disks belong to a cluster, and its charter if it was founded in this run. */
interface Cluster {
  readonly nodes: readonly number[];
  readonly charter: InitialConfiguration | null;
}

/** By their number. */
type Clusters = ReadonlyMap<number, Cluster>;

/**
 * Who has founded a second cluster beside the first: the properties of Raft keep one history, so the second looks like a
 * contradiction to it. Null if the disks belong to one cluster.
 */
function secondCluster(
  disks: readonly (ClusterTypes['Durable'] | undefined)[],
): { readonly founders: readonly number[]; readonly first: readonly number[] } | null {
  const clusters = clustersOf(disks);
  // A cluster that was there from the start has no charter; of two that were founded, the first is seen first.
  const founded = [...clusters.values()].filter(({ charter }) => charter !== null);
  // A founder of one whose disk belongs to the other by now has lost that disk, and was there for the second.
  const second =
    founded.findLast((one) => !founded.some((other) => other !== one && sharesFounder(one, other))) ??
    founded.at(-1);
  const first = [...clusters.values()].find((cluster) => cluster !== second);
  if (second === undefined || second.charter === null || first === undefined) return null;
  return { founders: second.charter.founders.map(({ node }) => node), first: first.nodes };
}

/** Whether a node that founded the one belongs to the other. */
function sharesFounder({ charter }: Cluster, { nodes }: Cluster): boolean {
  return charter?.founders.some(({ node }) => nodes.includes(node)) === true;
}

function clustersOf(disks: readonly (ClusterTypes['Durable'] | undefined)[]): Clusters {
  const clusters = new Map<number, { nodes: number[]; charter: InitialConfiguration | null }>();
  disks.forEach((disk, node) => {
    if (disk === undefined || !('membership' in disk)) return;
    const { joining, founding } = disk.membership;
    const decided = founding?.decided ?? null;
    const founds = decided?.founders.some((founder) => {
      return founder.node === node && founder.incarnation === joining.incarnation;
    });
    const cluster = joining.cluster === 0 && founds === true ? (decided?.cluster ?? 0) : joining.cluster;
    if (cluster === 0) return;
    const known = clusters.get(cluster) ?? { nodes: [], charter: null };
    known.nodes.push(node);
    if (decided?.cluster === cluster) known.charter = decided;
    clusters.set(cluster, known);
  });
  return clusters;
}
