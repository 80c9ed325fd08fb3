import { generationAfter } from '../../recovery/generation.ts';
import { clusterIds } from '../cluster-identity.ts';
import { clone, isOlderCopy, membershipOf, runningIn, serves, switchOff } from './model.ts';
import type { Node, World } from './model.ts';

/** An operator's action, and the state before anything has reacted to it. */
export type Action = readonly [text: string, next: World];

const LETTERS = 'abcd';

/** The distance of a wrong clock from the true one, in actions. */
const AHEAD = 100;

/** Returns three machines with the founders a, b and c, and a spare one. */
export function firstWorld(): World {
  const world: World = { machines: [null, null, null, null], clusters: [], spent: 0 };
  found(world, [0, 1, 2], [0, 1, 2]);
  return world;
}

/** Returns each action that the manual does not forbid. Only stops and starts are left once `budget` is spent. */
export function* actionsIn(world: World, budget: number): Generator<Action> {
  const changed = (change: (next: World) => void, cost = 1): World => {
    const next = clone(world);
    next.spent += cost;
    change(next);
    return next;
  };
  const free = [...world.machines.keys()].filter((at) => world.machines[at]?.isOn !== true);
  const hasBudget = world.spent < budget;
  for (const [at, node] of world.machines.entries()) {
    if (node === null) continue;
    const label = `${LETTERS[node.name]} on m${at + 1}`;
    const mayStart = !node.isMarked && !isForbidden(world, node);
    if (node.isOn) yield [`stop ${label}`, changed((next) => switchOff(next.machines[at] as Node), 0)];
    else if (mayStart)
      yield [`start ${label}`, changed((next) => (next.machines[at] = { ...node, isOn: true }), 0)];
    if (node.isOn || !hasBudget) continue;
    for (const to of free) {
      if (to !== at && mayStart)
        yield [
          `copy ${label} to m${to + 1}`,
          changed((next) => (next.machines[to] = { ...node, isOn: true, role: '' })),
        ];
      yield [
        `empty ${LETTERS[node.name]} on m${to + 1}`,
        changed((next) => (next.machines[to] = blank(next, node.name))),
      ];
    }
    if (node.cluster === null) continue;
    const last = world.clusters.length - 1;
    for (const ahead of [0, AHEAD])
      for (const named of [[], [last]]) {
        const how = `${ahead > 0 ? ' with its clock ahead' : ''}${named.length > 0 ? ', naming the last cluster' : ''}`;
        yield [`recover ${label}${how}`, changed((next) => recover(next, at, ahead, named))];
      }
  }
  if (!hasBudget) return;
  for (const at of free)
    for (const name of [0, 3])
      yield [`found ${LETTERS[name]} on m${at + 1}`, changed((next) => found(next, [at], [name]))];
  for (const left of free.length === world.machines.length ? free : [])
    for (const names of [
      [0, 1, 2],
      [0, 1, 3],
    ]) {
      const on = free.filter((at) => at !== left);
      yield [
        `found ${names.map((name) => LETTERS[name]).join('')} beside m${left + 1}`,
        changed((next) => found(next, on, names)),
      ];
    }
}

/** The manual forbids starting an older copy, unless its cluster serves or a running peer knows what it lacks. */
function isForbidden(world: World, node: Node): boolean {
  const peers = runningIn(world).filter((peer) => peer.name !== node.name && peer.cluster === node.cluster);
  return (
    isOlderCopy(world, node) &&
    !peers.some((peer) => serves(peer) || (peer.knows[node.incarnation] ?? 0) > node.log)
  );
}

function blank({ spent }: World, name: number): Node {
  return {
    name,
    incarnation: 10 * (spent + 1) + name,
    cluster: null,
    told: null,
    generation: null,
    successor: null,
    members: [],
    removed: [],
    log: 0,
    isOn: true,
    isMarked: false,
    inquiry: '',
    role: '',
    knows: {},
  };
}

function found(world: World, on: readonly number[], names: readonly number[]): void {
  const cluster = world.clusters.length;
  const nodes = names.map((name) => blank(world, name));
  const founders = nodes.map(({ incarnation }) => incarnation);
  world.clusters.push({
    founders,
    isRecovered: false,
    root: cluster,
    replaces: [],
    named: [],
    acknowledged: 0,
    acknowledgedBy: {},
  });
  for (const [index, node] of nodes.entries())
    world.machines[on[index] ?? 0] = { ...node, cluster, told: cluster, members: founders };
}

function recover(world: World, at: number, ahead: number, named: readonly number[]): void {
  const old = world.machines[at] as Node;
  const membership = membershipOf(world, old);
  const successor = world.clusters.findIndex(({ founders }) => founders[0] === old.successor?.id);
  const sources = [Number(old.cluster), ...(successor < 0 ? [] : [successor])];
  const replaces = [...sources, ...sources.flatMap((each) => world.clusters[each]?.replaces ?? []), ...named];
  const root = world.clusters[Number(old.cluster)]?.root ?? 0;
  const ids = clusterIds(membership.raft.configuration, membership);
  const namedIds = named.map((each) => world.clusters[each]?.founders[0] ?? 0);
  found(world, [at], [old.name]);
  const node = world.machines[at] as Node;
  Object.assign(world.clusters.at(-1) ?? {}, { isRecovered: true, root, replaces, named });
  node.inquiry = 'asks';
  node.generation = generationAfter(
    { ids, named: namedIds, generations: [old.generation, old.successor] },
    { id: node.incarnation, by: LETTERS[old.name] ?? '', now: world.spent + ahead },
  );
}
