import { describe, expect, it } from 'vitest';
import type { JoinNetwork } from './testing/join-network.ts';
import {
  audit,
  runWithoutFaults,
  deliverOnly,
  join,
  oneCluster,
  outcomeOf,
  suffrageOf,
  labelOf,
} from './testing/directed.ts';
import { replicateAll } from './testing/schedule.ts';

describe('S2.5: interrupted joins', () => {
  it('a new leader does not refuse a join before it knows what an earlier leader started', () => {
    const net = oneCluster();
    const cluster = net.cluster(0);
    const request = net.requestJoin(1, 3, 'voter');
    for (const kind of [
      'join-ask',
      'join-check',
      'join-finding',
      'join-check',
      'join-finding',
      'join-check',
    ]) {
      deliverOnly(net, kind);
    }
    for (const kind of ['join-finding', 'join-reserve', 'join-reserved']) deliverOnly(net, kind);
    // When the leader crashes, only node 2 has the join's entry. Node 1 becomes leader, and has not committed
    // anything yet.
    net.replicate(cluster, 2);
    net.crash(0);
    net.elect(cluster, 0);
    expect(net.leaderOf(cluster)?.id).toBe(1);
    net.node(3).traits = { deployment: 'test' };
    for (let step = 0; step < 20; step += 1) {
      net.advance(100_000);
      for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
    }
    expect(net.checker.requests.get(request)?.outcome).toBeNull();
    net.crash(1);
    net.elect(cluster, 0);
    expect(net.leaderOf(cluster)?.id).toBe(2);
    net.restart(1);
    net.restart(0);
    runWithoutFaults(net, 3);
    expect(suffrageOf(net, 3)).toBe('voter');
    expect(net.checker.requests.get(request)?.outcome?.kind).not.toBe('refused');
  });

  it('a request does not share the success of a response that the node has sent before it', () => {
    const net = oneCluster();
    join(net, 0, 3);
    const early = net.requestJoin(0, 3, 'voter');
    for (const kind of ['join-check', 'join-finding', 'join-check']) deliverOnly(net, kind);
    const late = net.requestJoin(0, 3, 'voter');
    deliverOnly(net, 'join-finding');
    net.wipe(3);
    runWithoutFaults(net, 7);
    expect(labelOf(outcomeOf(net, early))).toBe('repeated');
    expect(outcomeOf(net, late).kind).toBe('refused');
  });

  it('a new leader finishes a join whose configuration entry an earlier leader has committed', () => {
    const net = oneCluster();
    const cluster = net.cluster(0);
    const request = net.requestJoin(1, 3, 'learner');
    untilReserved(net);
    net.replicate(cluster, 1);
    net.replicate(cluster, 2);
    net.commit(cluster);
    net.crash(0);
    net.flights.length = 0;
    runWithoutFaults(net, 3);
    expect(labelOf(outcomeOf(net, request))).not.toBe('TIMEOUT');
    expect(net.node(3).raft?.cluster).toBe(cluster.id);
    expect(suffrageOf(net, 3)).toBe('learner');
  });

  it("a join's outcome is unknown if its configuration entry is in the log but is not committed in time", () => {
    const net = oneCluster();
    const request = net.requestJoin(0, 3, 'learner');
    untilReserved(net);
    for (let step = 0; step < 70; step += 1) net.advance(100_000);
    expect(audit(net).at(-1)).toBe('entry unknown: the entry is not committed yet');
    expect(labelOf(outcomeOf(net, request))).toBe('TIMEOUT');
    // The target keeps its reservation, because the entry may still be committed.
    expect(net.flights.map(({ message }) => message.kind)).not.toContain('join-release');
    replicateAll(net);
    expect(suffrageOf(net, 3)).toBe('learner');
  });

  it('a delayed request from an earlier join does not affect a later join', () => {
    const net = oneCluster();
    net.requestJoin(1, 3, 'learner');
    for (let round = 0; round < 3; round += 1) {
      for (const kind of ['join-ask', 'join-check', 'join-finding']) deliverOnly(net, kind);
    }
    const late = net.flights.find(({ message }) => message.kind === 'join-reserve');
    net.flights.length = 0;
    net.elect(net.cluster(0), 1);
    replicateAll(net);
    net.advance(200_000);
    for (let round = 0; round < 3; round += 1) {
      for (const kind of ['join-ask', 'join-redirect', 'join-check', 'join-finding']) deliverOnly(net, kind);
    }
    deliverOnly(net, 'join-reserve');
    const held = net.node(3).durable?.reservation;
    expect(held).not.toBeNull();
    if (late !== undefined) net.flights.push(late);
    deliverOnly(net, 'join-reserve');
    expect(net.node(3).durable?.reservation).toEqual(held);
  });

  it('a response from an earlier join is ignored by the current join', () => {
    const net = oneCluster();
    net.requestJoin(1, 3, 'learner');
    deliverOnly(net, 'join-ask');
    deliverOnly(net, 'join-check');
    const late = net.flights.find(({ message }) => message.kind === 'join-finding');
    net.flights.length = 0;
    net.crash(3);
    net.advance(1_000_000);
    const request = net.requestJoin(2, 3, 'learner');
    deliverOnly(net, 'join-ask');
    if (late !== undefined) net.flights.push(late);
    runWithoutFaults(net, 7);
    expect(labelOf(outcomeOf(net, request))).toBe('UNREACHABLE');
    expect(audit(net)).toEqual(['network refused: no answer', 'network refused: no answer']);
  });

  it('a repeated join request is neither refused nor restarted while the new member has not yet confirmed the join', () => {
    const net = oneCluster();
    const cluster = net.cluster(0);
    const request = net.requestJoin(1, 3, 'learner');
    untilReserved(net);
    net.replicate(cluster, 1);
    net.replicate(cluster, 2);
    net.commit(cluster);
    net.crash(0);
    net.flights.length = 0;
    const other = net.requestJoin(2, 4, 'voter');
    for (let step = 0; step < 5; step += 1) {
      replicateAll(net);
      net.advance(100_000);
      dropAll(net, 'join-bind');
      for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
    }
    expect(audit(net)).toHaveLength(5);
    expect(net.checker.requests.get(request)?.outcome).toBeNull();
    expect(labelOf(outcomeOf(net, other))).toBe('JOIN_IN_PROGRESS');
    runWithoutFaults(net, 5);
    expect(labelOf(outcomeOf(net, request))).toBe('repeated');
  });

  it('a reservation that a node grants after its join has ended is released at once', () => {
    const net = oneCluster();
    net.requestJoin(1, 3, 'learner');
    for (let round = 0; round < 3; round += 1) {
      for (const kind of ['join-ask', 'join-check', 'join-finding']) deliverOnly(net, kind);
    }
    const late = net.flights.find(({ message }) => message.kind === 'join-reserve');
    net.flights.length = 0;
    net.isolated.add(3);
    net.advance(1_000_000);
    net.isolated.clear();
    if (late !== undefined) net.flights.push(late);
    deliverOnly(net, 'join-reserve');
    expect(net.node(3).durable?.reservation).not.toBeNull();
    deliverOnly(net, 'join-reserved');
    deliverOnly(net, 'join-release');
    expect(net.node(3).durable?.reservation).toBeNull();
  });

  it('a node does not join under an expired reservation, even before its expiry timer has fired', () => {
    const bind = (late: number): JoinNetwork => {
      const net = oneCluster();
      net.requestJoin(1, 3, 'learner');
      untilReserved(net);
      replicateAll(net);
      const expiresAt = net.node(3).durable?.reservation?.expiresAt ?? NaN;
      // The node is paused in the meantime, so none of its timers fire.
      net.now = expiresAt + late;
      deliverOnly(net, 'join-bind');
      return net;
    };
    expect(bind(-1).node(3).raft?.cluster).toBe(7001);
    const net = bind(0);
    expect(net.node(3).raft).toBeNull();
    expect(
      net.flights.flatMap(({ message }) => (message.kind === 'join-not-bound' ? [message.why] : [])),
    ).toEqual(['expired']);
  });

  it('a reservation is released only by a message that carries its own ticket (member incarnation)', () => {
    const net = oneCluster();
    net.requestJoin(1, 3, 'learner');
    untilReserved(net);
    const held = net.node(3).durable?.reservation;
    const ticket = held?.ticket ?? NaN;
    const release = (cluster: number, which: number): void => {
      net.flights.push({ from: 0, to: 3, message: { kind: 'join-release', cluster, ticket: which } });
      deliverOnly(net, 'join-release');
    };
    release(7001, ticket + 1);
    release(7002, ticket);
    expect(held).not.toBeNull();
    expect(net.node(3).durable?.reservation).toEqual(held);
    release(7001, ticket);
    expect(net.node(3).durable?.reservation).toBeNull();
  });

  it('the response to a join request is sent again if it was lost', () => {
    const net = oneCluster();
    const request = net.requestJoin(1, 3, 'learner');
    untilReserved(net);
    replicateAll(net);
    deliverOnly(net, 'join-bind');
    net.flights.length = 0;
    runWithoutFaults(net, 3);
    expect(labelOf(outcomeOf(net, request))).toBe('joined');
    expect(net.checker.exercised.givenUp).toBe(0);
  });

  it('a join of an unresponsive member has an unknown outcome, because the same request may have added that member', () => {
    const net = oneCluster();
    join(net, 1, 3, 'learner');
    net.crash(3);
    const outcome = join(net, 2, 3, 'learner');
    expect(labelOf(outcome)).toBe('TIMEOUT');
    expect(outcome.kind === 'refused' && outcome.refusal.found).toContain('a member by its id and address');
  });

  it("a member whose log may not yet contain a node's addition does not report that node as removed", () => {
    const net = oneCluster();
    const cluster = 7001;
    net.flights.push({ from: 3, to: 1, message: { kind: 'join-standing', cluster, ticket: 9, index: 99 } });
    deliverOnly(net, 'join-standing');
    expect(net.flights).toEqual([]);
    net.flights.push({ from: 3, to: 1, message: { kind: 'join-standing', cluster, ticket: 9, index: 1 } });
    deliverOnly(net, 'join-standing');
    expect(net.flights.map(({ message }) => message.kind)).toEqual(['join-removed']);
  });

  it('a new learner that does not confirm its join in time is removed, and its node learns of the removal', () => {
    const net = oneCluster();
    net.requestJoin(1, 3, 'learner');
    untilReserved(net);
    replicateAll(net);
    expect(suffrageOf(net, 3)).toBe('learner');
    // The node is bound, but its response is lost and it stays unreachable until the bind timeout.
    deliverOnly(net, 'join-bind');
    expect(net.node(3).raft?.cluster).toBe(7001);
    net.isolated.add(3);
    runWithoutFaults(net, 3);
    expect(suffrageOf(net, 3)).toBeNull();
    net.isolated.clear();
    runWithoutFaults(net, 3);
    expect(net.node(3).raft).toBeNull();
    expect(labelOf(join(net, 1, 3))).toBe('joined');
  });

  it('a removed node that has voted stays initialized until its disk is wiped', () => {
    const net = oneCluster();
    join(net, 1, 3);
    expect(net.node(3).durable?.voted).toBe(true);
    net.remove(net.cluster(0), 3);
    runWithoutFaults(net, 3);
    expect(net.node(3).raft?.removed).toBe(true);
    expect(labelOf(join(net, 1, 3))).toBe('ALREADY_INITIALIZED');
  });

  it('OpenZiti #2221: a node that reports a join lists the new member', () => {
    const net = oneCluster();
    const request = net.requestJoin(1, 3, 'learner');
    // Node 1 receives the leader's messages, but its log does not grow.
    for (let step = 0; step < 20; step += 1) {
      for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
      net.replicate(net.cluster(0), 2);
      net.commit(net.cluster(0));
      net.advance(100_000);
    }
    expect(net.node(3).raft).not.toBeNull();
    expect(net.checker.requests.get(request)?.outcome).toBeNull();
    net.replicate(net.cluster(0), 1);
    expect(labelOf(outcomeOf(net, request))).toBe('joined');
  });
});

/** Runs the requested join until its entry is proposed. */
function untilReserved(net: JoinNetwork): void {
  for (let round = 0; round < 3; round += 1) {
    for (const kind of ['join-ask', 'join-check', 'join-finding']) deliverOnly(net, kind);
  }
  for (const kind of ['join-reserve', 'join-reserved']) deliverOnly(net, kind);
}

function dropAll(net: JoinNetwork, kind: string): void {
  const rest = net.flights.filter(({ message }) => message.kind !== kind);
  net.flights.splice(0, net.flights.length, ...rest);
}
