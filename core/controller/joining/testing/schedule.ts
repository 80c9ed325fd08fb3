import { JoinNetwork } from './join-network.ts';
import { addressOf, TEST_SETTINGS } from './test-context.ts';

/**
 * One action of a random schedule. `pick` is a random number that selects the affected node, cluster or
 * message.
 */
export interface Action {
  readonly kind:
    | 'deliver'
    | 'advance'
    | 'duplicate'
    | 'drop'
    | 'crash'
    | 'crash-in-step'
    | 'restart'
    | 'elect'
    | 'depose'
    | 'replicate'
    | 'commit'
    | 'promote'
    | 'settle'
    | 'isolate'
    | 'heal'
    | 'lull'
    | 'ask';
  readonly pick: number;
}

/**
 * Returns a test network with clusters of nodes 0–2 and 3–5, and two blank nodes that either cluster may add.
 */
export function networkOfTwoClusters(): JoinNetwork {
  const net = new JoinNetwork(
    [
      [0, 1, 2],
      [3, 4, 5],
    ],
    8,
  );
  // Different terms give the two clusters different join numbers, so that the checker can distinguish their
  // joins.
  net.cluster(1).term = 500_000;
  net.node(6).contacts = [0, 1, 2];
  net.node(7).contacts = [3, 4, 5];
  for (const cluster of net.clusters) {
    net.elect(cluster, 0);
    replicateAll(net);
  }
  return net;
}

/** Applies one action of a random schedule to the network. */
export function act(net: JoinNetwork, { kind, pick }: Action): void {
  const cluster = net.cluster(pick % 2);
  const rest = pick >> 1;
  const node = rest % net.nodes.length;
  switch (kind) {
    case 'deliver':
      return net.deliver(pick % Math.max(1, net.flights.length));
    case 'drop':
      net.flights.splice(pick % Math.max(1, net.flights.length), 1);
      return;
    case 'duplicate': {
      const flight = net.flights[pick % Math.max(1, net.flights.length)];
      if (flight !== undefined && net.flights.length < 200) net.flights.push(flight);
      return;
    }
    case 'advance':
      return net.advance((1 + (pick % 10)) * 50_000);
    case 'crash':
      return net.crash(node);
    case 'crash-in-step':
      net.crashAfter = pick % 6;
      return;
    case 'restart': {
      const down = net.nodes.filter((each) => !each.alive);
      const chosen = down[pick % Math.max(1, down.length)];
      if (chosen !== undefined) net.restart(chosen.id);
      return;
    }
    case 'elect':
      return net.elect(cluster, rest);
    case 'depose':
      return net.depose(cluster, rest);
    case 'replicate':
      return net.replicate(cluster, node);
    case 'commit':
      return net.commit(cluster);
    case 'promote':
      return net.promote(cluster);
    case 'settle':
      return replicateAll(net);
    case 'isolate':
      net.isolated.add(node);
      return;
    case 'heal':
      net.isolated.clear();
      return;
    case 'lull':
      return net.advance(((pick % 10) + 1) * 500_000);
    case 'ask': {
      const target = rest % 5 === 0 ? 3 * ((rest >> 3) % 2) : 6 + (rest % 2);
      net.requestJoin((rest >> 4) % 8, target, pick % 3 === 0 ? 'learner' : 'voter', addressOf(target));
      return;
    }
  }
}

/** Replicates once: every node that can receives all entries, and they are committed. */
export function replicateAll(net: JoinNetwork): void {
  for (const [at, cluster] of net.clusters.entries()) {
    if (net.leaderOf(cluster) === undefined) net.elect(cluster, at);
    for (let round = 0; round < 2; round += 1) {
      for (const node of net.nodes) net.replicate(cluster, node.id);
      net.commit(cluster);
    }
    net.promote(cluster);
    for (const node of net.nodes) net.learnRemoval(cluster, node.id);
  }
}

/** Ends all faults, restarts all nodes, and runs the network until every timeout has passed. */
export function recover(net: JoinNetwork): void {
  net.crashAfter = Infinity;
  net.isolated.clear();
  for (const node of net.nodes) net.restart(node.id);
  const { timeout, reservationTime, bindTimeout, standingInterval } = TEST_SETTINGS;
  const until = net.now + timeout + reservationTime + 2 * bindTimeout + 4 * standingInterval;
  while (net.now < until) {
    for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
    replicateAll(net);
    net.advance(200_000);
  }
}

/** Describes a join that is only partly complete, or returns null if there is none (requirement S2.5). */
export function unfinished(net: JoinNetwork): string | null {
  for (const cluster of net.clusters) {
    for (const { id, incarnation } of net.committed(cluster)) {
      const { raft } = net.node(id);
      if (raft?.cluster !== cluster.id || raft.incarnation !== incarnation) {
        return `member ${id} of ${cluster.id} is not bound to it`;
      }
    }
  }
  for (const { id, raft, durable } of net.nodes) {
    if (durable !== null && durable.reservation !== null) return `node ${id} is still reserved`;
    if (raft === null || raft.removed) continue;
    const cluster = net.clusters.find((each) => each.id === raft.cluster);
    if (cluster === undefined) return `node ${id} is bound to no cluster that there is`;
    if (!net.committed(cluster).some((each) => each.id === id && each.incarnation === raft.incarnation)) {
      return `node ${id} is bound to ${cluster.id}, but no member`;
    }
  }
  for (const [request, { outcome, lost }] of net.checker.requests) {
    if (outcome === null && !lost) return `request ${request} is not answered`;
  }
  return refusedButJoined(net);
}

/**
 * Describes a node that has joined although all its requests were definitively refused, or returns null. Only
 * `TIMEOUT` and `NO_LEADER` leave the outcome open.
 */
function refusedButJoined(net: JoinNetwork): string | null {
  for (const { id, raft } of net.nodes) {
    if (raft === null || raft.incarnation < 100) continue;
    const requests = [...net.checker.requests.values()].filter((tracked) => tracked.node === id);
    const refused = requests.every(
      ({ lost, outcome }) =>
        !lost &&
        outcome?.kind === 'refused' &&
        outcome.refusal.code !== 'TIMEOUT' &&
        outcome.refusal.code !== 'NO_LEADER',
    );
    if (refused) return `node ${id} was refused ${requests.length} times, and has joined`;
  }
  return null;
}
