import type { Greeting } from '../greeting.ts';
import { Violation, checkListings, greetAll, verdictOf } from './greetings.ts';
import { endInquiries } from './inquiries.ts';
import { clone, greetingOf, nodesOf, runningIn, serves, switchOff } from './model.ts';
import type { Cluster, Node, Rules, World } from './model.ts';

/**
 * Lets the processes greet each other, elect leaders, add blank nodes and write. Returns each state that can result.
 *
 * @throws {Violation} if a promise can break on the way
 */
export function settle(start: World, rules: Rules): World[] {
  // A process can win an election before another has connected, or after.
  const late = runningIn(start).some(isAlone) ? [clone(start)] : [];
  const starts = greetAll(start, rules) ? [start, ...late] : [start];
  return starts
    .flatMap(lead)
    .flatMap((world) => (greetAll(world, rules) ? lead(world) : [world]))
    .flatMap((world) => (endInquiries(world, rules) ? settle(world, rules) : [world]))
    .flatMap((world) => join(world, rules));
}

const isAlone = ({ members, role, inquiry }: Node): boolean =>
  members.length === 1 && role === '' && inquiry === '';

/** Gives each cluster a leader if it can have one, which then writes once. */
function lead(start: World): World[] {
  let worlds = [start];
  for (const cluster of start.clusters.keys())
    worlds = worlds.flatMap((world) => leadCluster(world, cluster));
  return worlds;
}

function leadCluster(world: World, cluster: number): World[] {
  const own = nodesOf(world).filter((node) => node.cluster === cluster);
  const leader = own.find(({ role }) => role === 'leads');
  if (leader !== undefined && write(world, leader)) return [world];
  for (const node of own) node.role = '';
  const winners = own.filter(
    (node) =>
      node.isOn &&
      node.inquiry === '' &&
      isMajority(
        node,
        connected(world, node).filter(({ log }) => log <= node.log),
      ),
  );
  if (winners.length === 0) return [world];
  return winners.map((winner) => {
    const next = clone(world);
    write(next, next.machines[world.machines.indexOf(winner)] as Node);
    return next;
  });
}

const isMajority = ({ members }: Node, nodes: readonly Node[]): boolean => 2 * nodes.length > members.length;

/** Returns one process for each member of a leader or candidate: the one that it has, or else the oldest copy. */
function connected(world: World, leader: Node): Node[] {
  const running = runningIn(world);
  const choices = [leader, ...running.filter(serves), ...running.toSorted((a, b) => a.log - b.log)];
  return leader.members.flatMap((member) => choices.find(({ incarnation }) => incarnation === member) ?? []);
}

/** Commits an entry if the leader has a majority, and returns whether it has. */
function write(world: World, leader: Node): boolean {
  const halt = (node: Node): void => {
    switchOff(node);
    node.isMarked = true;
  };
  for (const node of runningIn(world)) if (leader.removed.includes(node.incarnation)) halt(node);
  // Under all rules, a leader notices that a follower rejects what it has acknowledged to this leader.
  for (const peer of connected(world, leader))
    if (
      nodesOf(world).some(
        (each) => each.role === 'followed' && each.incarnation === peer.incarnation && each.log > peer.log,
      )
    )
      halt(peer);
  const peers = connected(world, leader);
  if (!isMajority(leader, peers)) return false;
  const cluster = world.clusters[leader.cluster ?? -1] as Cluster;
  if (leader.log < cluster.acknowledged) throw new Violation('an older copy votes, and a write is lost');
  const log = (cluster.acknowledged += 1);
  const { members, removed } = leader;
  const acknowledged = Object.fromEntries(peers.map(({ incarnation }) => [incarnation, log]));
  cluster.acknowledgedBy = { ...cluster.acknowledgedBy, ...acknowledged };
  const knows = { ...leader.knows, ...acknowledged };
  for (const peer of peers) Object.assign(peer, { members, removed, log, knows, role: 'follows' });
  leader.role = 'leads';
  return true;
}

/** Lets each blank node meet the others, with each of them first, and be added by a leader that it admits. */
function join(start: World, rules: Rules): World[] {
  let worlds = [start];
  for (const [at, blank] of start.machines.entries()) {
    if (blank?.isOn !== true || blank.cluster !== null) continue;
    worlds = worlds.flatMap((world) => {
      const firsts = runningIn(world).filter(({ name, cluster }) => name !== blank.name && cluster !== null);
      if (firsts.length === 0) return [world];
      checkListings(world, rules, blank, firsts);
      return firsts.map((first) => {
        const next = clone(world);
        meet(next, rules, next.machines[at] as Node, next.machines[world.machines.indexOf(first)] as Node);
        return next;
      });
    });
  }
  return worlds;
}

function meet(world: World, rules: Rules, blank: Node, first: Node): void {
  const peers = runningIn(world).filter(({ name, cluster }) => name !== blank.name && cluster !== null);
  let joining: Greeting | null = null;
  for (const peer of [first, ...peers, ...peers]) {
    const { kind } = verdictOf(world, rules, blank, peer, joining);
    if (kind === 'halt') {
      greetAll(world, rules);
      return;
    }
    if (kind === 'follow') blank.generation = peer.generation;
    if (kind === 'follow' || (kind === 'admit' && (joining === null || serves(peer))))
      joining = greetingOf(world, peer, blank);
    if (kind === 'admit') blank.told ??= peer.cluster;
  }
  const leaders = peers.filter(({ role }) => role === 'leads');
  const [leader, rival] = leaders.filter(
    (peer) =>
      verdictOf(world, rules, blank, peer, joining).kind === 'admit' &&
      verdictOf(world, rules, peer, blank).kind === 'admit',
  );
  if (rival !== undefined) throw new Violation('two clusters add one blank node');
  if (leader === undefined) {
    const isServed = peers.some(
      (peer) => serves(peer) && verdictOf(world, rules, blank, peer, joining).kind === 'admit',
    );
    if (leaders.length > 0 && !isServed) throw new Violation('a leftover keeps a blank node from joining');
    return;
  }
  if (connected(world, leader).some(({ name }) => name === blank.name)) return;
  const old = leader.members.filter((member) => member % 10 === blank.name);
  if (old.includes(blank.incarnation) || leader.removed.includes(blank.incarnation)) return;
  leader.removed = [...leader.removed, ...old];
  leader.members = [
    ...leader.members.filter((member) => !old.includes(member)),
    blank.incarnation,
  ].toSorted();
  blank.cluster = leader.cluster;
  write(world, leader);
}
