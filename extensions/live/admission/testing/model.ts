import type { Generation } from '../../recovery/generation.ts';
import type { Membership } from '../cluster-identity.ts';
import { greetingFor } from '../greeting.ts';
import type { Greeting } from '../greeting.ts';
import type { Facts, Verdict } from '../admit.ts';

/*
 * A model of machines with members, small enough to be searched exhaustively. Raft is reduced to the lengths of logs, and
 * all running processes reach each other. The greetings and generations are those of the product.
 */

/** The function under test. */
export type Rules = (own: Greeting, peer: Greeting, facts: Facts) => Verdict;

/** A machine's data folder, and its process. The last digit of an incarnation is its name. */
export interface Node {
  readonly name: number;
  readonly incarnation: number;
  /** The index of its cluster in {@link World.clusters}, or null if it is blank. */
  cluster: number | null;
  /** The cluster whose bootstrap it was first told of. */
  told: number | null;
  generation: Generation | null;
  /** The generation in its marker of a recovery. */
  successor: Generation | null;
  members: readonly number[];
  removed: readonly number[];
  log: number;
  isOn: boolean;
  /** Whether it refuses to start. */
  isMarked: boolean;
  /** Whether it is recovered and has not served yet, and if so, whether it has been refused. */
  inquiry: '' | 'asks' | 'refused';
  /** What it is to the current leader: that leader, the connected process of a member, or once that process. */
  role: '' | 'leads' | 'follows' | 'followed';
  /** The longest log that it has seen or heard each incarnation acknowledge. It stores that. */
  knows: Readonly<Record<number, number>>;
}

/** The truth about a cluster, which only the checks read. */
export interface Cluster {
  readonly founders: readonly number[];
  readonly isRecovered: boolean;
  /** The index of the founded cluster from which it descends. */
  readonly root: number;
  /** The clusters that the operator has replaced with it, or with those that it replaces. */
  readonly replaces: readonly number[];
  /** Those of them that the operator has named. */
  readonly named: readonly number[];
  /** The length of the log that it has acknowledged to clients. */
  acknowledged: number;
  /** The longest log that any process of each incarnation has acknowledged. */
  acknowledgedBy: Readonly<Record<number, number>>;
}

/** A state of the model. */
export interface World {
  readonly machines: (Node | null)[];
  readonly clusters: Cluster[];
  /** The number of actions so far, other than stops and starts. */
  spent: number;
}

/** Returns a copy that can be changed. */
export function clone({ machines, clusters, spent }: World): World {
  return {
    machines: machines.map((each) => each && { ...each }),
    clusters: clusters.map((each) => ({ ...each })),
    spent,
  };
}

/** Returns all folders. */
export const nodesOf = ({ machines }: World): Node[] => machines.filter((each) => each !== null);

/** Returns the nodes whose process runs. */
export const runningIn = (world: World): Node[] => nodesOf(world).filter(({ isOn }) => isOn);

/** Returns whether a node knows a leader. */
export const serves = ({ isOn, role }: Node): boolean => isOn && (role === 'leads' || role === 'follows');

/** Returns whether another copy of a node's folder has acknowledged more. That copy may have been deleted since. */
export function isOlderCopy({ clusters }: World, { incarnation, log }: Node): boolean {
  return clusters.some(({ acknowledgedBy }) => (acknowledgedBy[incarnation] ?? 0) > log);
}

/** Ends a node's process. */
export function switchOff(node: Node): void {
  node.isOn = false;
  node.role = node.role === 'follows' || node.role === 'followed' ? 'followed' : '';
}

/** Returns the state of a node, as far as admission reads it. */
export function membershipOf(world: World, node: Node): Membership {
  const listed = (all: readonly number[]) =>
    all.map((each) => ({ id: each % 10, node: each % 10, incarnation: each, suffrage: 'voter' }));
  const founders = node.told === null ? undefined : world.clusters[node.told]?.founders;
  const raft = {
    configuration: { members: listed(node.members), removed: listed(node.removed) },
    durable: { incarnation: node.incarnation, log: { baseIndex: 0, length: node.log } },
    fixed: { self: node.name },
    leader: serves(node) ? 0 : -1,
  };
  const decided = founders === undefined ? null : { cluster: founders[0], founders: listed(founders) };
  return { raft, bootstrap: { accepted: null, decided }, joined: 0 } as Membership;
}

/** Returns a node's greeting for a peer. */
export function greetingOf(world: World, node: Node, peer: Node): Greeting {
  const acknowledged = node.members.map((incarnation) => ({
    incarnation,
    index: node.knows[incarnation] ?? 0,
    term: 0,
  }));
  const stored = { generation: node.generation, isBlank: node.cluster === null, isLegacy: false };
  return greetingFor(peer.name, membershipOf(world, node), stored, acknowledged, node.inquiry !== '');
}

/**
 * Returns a text that is equal for states which behave alike. Neither the lengths of logs nor the order of machines
 * matter. Nor does a folder that refuses to start, unless it `mayBeRecovered`.
 */
export function keyOf(world: World, mayBeRecovered: boolean): string {
  const nodes = nodesOf(world).filter(({ isMarked }) => mayBeRecovered || !isMarked);
  const texts = nodes.map((node) => {
    const { incarnation, cluster, log } = node;
    let relations = 0;
    for (const other of nodes) {
      if (other.cluster === cluster && other.log > log) relations += 1;
      if ((other.knows[incarnation] ?? 0) > log) relations += 4 ** (other.name + 1);
    }
    const lacks = log < (world.clusters[cluster ?? -1]?.acknowledged ?? 0);
    const flags = `${+node.isOn}${+node.isMarked}${+lacks}${+isOlderCopy(world, node)}${node.role}${node.inquiry}`;
    const origin = `${cluster};${node.told};${node.generation?.at};${node.successor?.at}`;
    return `${incarnation};${origin};${String(node.members)};${String(node.removed)};${flags};${relations}`;
  });
  return `${world.spent} ${world.clusters.map(({ replaces, named }) => [replaces, named]).join(';')} ${texts.toSorted().join(' ')}`;
}
