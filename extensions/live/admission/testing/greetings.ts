import type { Verdict } from '../admit.ts';
import type { Greeting } from '../greeting.ts';
import { greetingOf, isOlderCopy, membershipOf, runningIn, serves, switchOff } from './model.ts';
import type { Cluster, Node, Rules, World } from './model.ts';

/** The kinds of promise that have broken in one step. */
export class Violation extends Error {
  readonly kinds: readonly string[];

  constructor(...kinds: readonly string[]) {
    super(kinds.join('; '));
    this.kinds = kinds;
  }
}

/** Returns what `own` decides about `peer`. */
export function verdictOf(
  world: World,
  rules: Rules,
  own: Node,
  peer: Node,
  joining: Greeting | null = null,
): Verdict {
  const { durable } = membershipOf(world, own).raft;
  return rules(greetingOf(world, own, peer), greetingOf(world, peer, own), { durable, joining });
}

/**
 * Checks a blank node whose settings have the addresses of one cluster, for each cluster that runs. All `peers` dial it.
 *
 * @throws {Violation} if it listens to another cluster, except a successor, or does not listen to that one
 */
export function checkListings(world: World, rules: Rules, blank: Node, peers: readonly Node[]): void {
  const { durable } = membershipOf(world, blank).raft;
  for (const meant of new Set(peers.map(({ cluster }) => cluster)))
    for (const peer of peers) {
      const listed = peers.filter(({ cluster }) => cluster === meant);
      const others = listed
        .filter((each) => each !== peer)
        .map((each) => ({ greeting: greetingOf(world, each, blank), isNamesake: each.name === peer.name }));
      const listing = { hasPeer: listed.includes(peer), others, isComplete: true };
      const facts = { durable, joining: null, listing };
      const { kind } = rules(greetingOf(world, blank, peer), greetingOf(world, peer, blank), facts);
      if (listing.hasPeer && kind !== verdictOf(world, rules, blank, peer).kind)
        throw new Violation('a blank node refuses the cluster that its settings mean');
      const isMeant = listing.hasPeer || isReplacedBy(world, listed[0] as Node, peer);
      if (!isMeant && (kind === 'admit' || kind === 'follow'))
        throw new Violation('a blank node joins a cluster that its settings do not mean');
    }
}

/** Lets all running members greet each other, and checks each verdict against the truth. Returns whether one halts. */
export function greetAll(world: World, rules: Rules): boolean {
  const running = runningIn(world);
  const halts = new Map<Node, Verdict>();
  const problems: string[] = [];
  const admitted: (readonly [Node, Node])[] = [];
  for (const own of running)
    for (const peer of running) {
      // A certificate with one's own name is refused before any greeting.
      if (own.name === peer.name) continue;
      const verdict = verdictOf(world, rules, own, peer);
      const problem =
        verdict.kind === 'halt' ? wrongHalt(world, own, peer) : wrongSurvival(world, own, peer, verdict);
      if (problem !== null) problems.push(problem);
      if (verdict.kind === 'halt') halts.set(own, verdict);
      else if (own.cluster === peer.cluster) admitted.push([own, peer]);
    }
  if (problems.length > 0) throw new Violation(...problems);
  for (const [own, peer] of admitted)
    own.knows = Object.fromEntries(
      own.members.map((each) => [each, Math.max(own.knows[each] ?? 0, peer.knows[each] ?? 0)]),
    );
  for (const [node, verdict] of halts) {
    switchOff(node);
    node.isMarked = true;
    if ('by' in verdict) node.successor = verdict.by;
  }
  return halts.size > 0;
}

const clusterOf = (world: World, { cluster }: Node): Cluster | undefined => world.clusters[cluster ?? -1];

/** Returns whether a node is in a cluster, or carries the generation of one, that has replaced that of `own`. */
function isReplacedBy(world: World, own: Node, peer: Node): boolean {
  const cluster =
    clusterOf(world, peer) ?? world.clusters.find(({ founders }) => founders[0] === peer.generation?.id);
  return peer.inquiry === '' && cluster?.replaces.includes(own.cluster ?? -1) === true;
}

function isListedLoneFounder(world: World, own: Node, peer: Node): boolean {
  const cluster = clusterOf(world, own);
  const isAlone = cluster?.isRecovered === false && cluster.founders.length === 1 && own.members.length === 1;
  const isListed = [...peer.members, ...peer.removed].some((each) => each % 10 === own.name);
  return isAlone && own.cluster !== peer.cluster && isListed && serves(peer);
}

/** Rules 1 and 3: returns the kind of a halt that nothing justifies. */
function wrongHalt(world: World, own: Node, peer: Node): string | null {
  if (isReplacedBy(world, own, peer) || isListedLoneFounder(world, own, peer)) return null;
  if (own.incarnation in peer.knows && isOlderCopy(world, own)) return null;
  if (peer.inquiry !== '') return 'a recovery halts a member before it serves';
  const [stopped, stopping] = [clusterOf(world, own), clusterOf(world, peer)];
  if (stopped === undefined || stopping === undefined) return 'a blank node halts, or halts another';
  if (Number(own.cluster) < Number(peer.cluster)) return 'a later cluster stops one that it has not named';
  if (!stopping.isRecovered)
    return `a leftover member stops ${stopped.founders.length === 1 ? 'a lone founder' : 'several founders'}`;
  return stopped.root === stopping.root
    ? 'a wrong recovery stops the right one'
    : 'a leftover recovery stops a new cluster';
}

/** Returns what is wrong if a member keeps running with this verdict. */
function wrongSurvival(world: World, own: Node, peer: Node, { kind }: Verdict): string | null {
  if (own.cluster === null || peer.cluster === null) return null;
  if (own.inquiry !== '' || peer.inquiry !== '') {
    if (isReplacedBy(world, own, peer)) return 'a replaced cluster keeps running';
    return kind === 'refuse' ? null : 'a recovery that has not served takes part';
  }
  if (own.cluster === peer.cluster)
    return kind === 'admit' ? null : 'members of one cluster refuse each other';
  if (isReplacedBy(world, own, peer)) return 'a replaced cluster keeps running';
  if (kind === 'admit') return 'members of different clusters admit each other';
  if (isReplacedBy(world, peer, own)) return null;
  const hasHadPeer = own.removed.some((each) => each % 10 === peer.name);
  return isListedLoneFounder(world, own, peer) && !hasHadPeer ? 'a second cluster keeps running' : null;
}
