import { describe, expect, it } from 'vitest';
import { JoinNetwork } from './testing/join-network.ts';
import {
  audit,
  runWithoutFaults,
  join,
  oneCluster,
  outcomeOf,
  suffrageOf,
  labelOf,
} from './testing/directed.ts';
import { replicateAll } from './testing/schedule.ts';
import { addressOf } from './testing/test-context.ts';

describe('S2.1 to S2.4: the network, state and consistency checks of a join', () => {
  it('logs an audit record for every step of a successful join', () => {
    const net = oneCluster();
    expect(labelOf(join(net, 1, 3))).toBe('joined');
    expect(audit(net)).toEqual([
      'network passed: the connection and the API endpoint answer',
      'state passed: not initialised',
      'consistency passed: id, address, version and deployment fit',
      'reservation passed: reserved, ticket 1099511628780',
      'entry passed: committed, at or before index 6',
      'binding passed: bound',
    ]);
    runWithoutFaults(net, 1);
    expect(suffrageOf(net, 3)).toBe('voter');
  });

  it('S2.1: refuses an unreachable node without running the later checks', () => {
    const net = oneCluster();
    net.crash(3);
    expect(labelOf(join(net, 1, 3))).toBe('UNREACHABLE');
    expect(audit(net)).toEqual(['network refused: no answer']);
    expect(suffrageOf(net, 3)).toBeNull();
  });

  it('S2.1: refuses a node whose API does not answer', () => {
    const net = oneCluster();
    net.node(3).traits = { apiReady: false };
    expect(labelOf(join(net, 1, 3))).toBe('UNREACHABLE');
    expect(audit(net)).toEqual(['network refused: the connection answers, but the API endpoint does not']);
  });

  it('S2.2: refuses a node of another cluster without running the later checks', () => {
    const net = new JoinNetwork([[0, 1, 2], [3]], 4);
    for (const cluster of net.clusters) net.elect(cluster, 0);
    replicateAll(net);
    const outcome = join(net, 0, 3);
    expect(labelOf(outcome)).toBe('ALREADY_INITIALIZED');
    const hint = outcome.kind === 'refused' && outcome.refusal.remedy;
    expect(hint).toMatch(/docs\/real-machines\/live\.md.* Keep its data directory.* rename/);
    expect(audit(net)).toEqual([
      'network passed: the connection and the API endpoint answer',
      'state refused: initialised: a member of cluster 7002',
    ]);
  });

  const conflicts = [
    ['another address', { address: 'tls:elsewhere.example:1280' }, 'the node says that its address is'],
    ['an incompatible version', { version: 'v2.0.0' }, 'version v2.0.0 does not fit v1.6.2'],
    ['another deployment', { deployment: 'test' }, 'deployment test, not prod'],
    ['an undecided bootstrap', { bootstrap: true }, 'the node is about to found a cluster'],
    ['a cluster of its own in view', { clusterInView: 999 }, 'the node knows of a cluster of its own, 999'],
  ] as const;
  for (const [what, traits, found] of conflicts) {
    it(`S2.3: refuses a node with ${what}`, () => {
      const net = oneCluster();
      net.node(3).traits = traits;
      expect(labelOf(join(net, 1, 3))).toBe('TOPOLOGY_CONFLICT');
      expect(audit(net).at(-1)).toContain(`consistency refused: ${found}`);
      expect(net.node(3).durable?.reservation ?? null).toBeNull();
    });
  }

  it('S2.3: refuses a node whose address already belongs to a member', () => {
    const net = oneCluster();
    net.node(3).traits = { address: addressOf(1) };
    expect(labelOf(join(net, 1, 3, 'voter', addressOf(1)))).toBe('TOPOLOGY_CONFLICT');
    expect(audit(net).at(-1)).toContain('belongs to member 1');
  });

  it('refuses a wiped node under its old id until the old member is removed', () => {
    const net = oneCluster();
    net.wipe(2);
    const request = net.requestJoin(0, 2, 'voter');
    for (let step = 0; step < 20; step += 1) {
      for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
      net.advance(100_000);
    }
    expect(labelOf(outcomeOf(net, request))).toBe('TOPOLOGY_CONFLICT');
    expect(audit(net).at(-1)).toContain('another incarnation');
  });
});

describe('OpenZiti #2922: a malformed address', () => {
  it('is refused by the node that receives the request, and is not forwarded to the leader', () => {
    const net = oneCluster();
    const before = net.flights.length;
    const request = net.requestJoin(1, 3, 'voter', 'ctrl3:1280');
    const outcome = outcomeOf(net, request);
    expect(labelOf(outcome)).toBe('INVALID_ADDRESS');
    expect(outcome.kind === 'refused' && outcome.refusal.remedy).toContain('tls:<host>:<port>');
    expect(net.flights.length).toBe(before);
  });
});

describe('S2.5: a repeated join request', () => {
  it('succeeds and changes nothing if id, incarnation, address and suffrage equal those of the existing member', () => {
    const net = oneCluster();
    join(net, 1, 3, 'learner');
    const before = net.cluster(0).committed.length;
    expect(labelOf(join(net, 2, 3, 'learner'))).toBe('repeated');
    expect(net.cluster(0).committed.length).toBe(before);
  });

  it("is refused if it has another address, and the refusal names the member's address", () => {
    const net = oneCluster();
    join(net, 1, 3, 'learner');
    const request = net.requestJoin(1, 3, 'learner', 'tls:elsewhere.example:1280');
    runWithoutFaults(net, 1);
    const outcome = outcomeOf(net, request);
    expect(labelOf(outcome)).toBe('ALREADY_INITIALIZED');
    expect(outcome.kind === 'refused' && outcome.refusal.found).toContain(addressOf(3));
  });

  it('succeeds for a voter that is still catching up', () => {
    const net = oneCluster();
    join(net, 1, 3);
    expect(labelOf(join(net, 3, 3))).toBe('repeated');
  });

  it('OpenZiti #2532: is refused if it has another suffrage, with a hint on how to change it', () => {
    const net = oneCluster();
    join(net, 1, 3, 'learner');
    const outcome = join(net, 1, 3, 'voter');
    expect(labelOf(outcome)).toBe('ALREADY_INITIALIZED');
    expect(outcome.kind === 'refused' && outcome.refusal.remedy).toContain('suffrage');
    expect(suffrageOf(net, 3)).toBe('learner');
  });

  it('succeeds when the node to be joined is the leader itself', () => {
    const net = oneCluster();
    expect(labelOf(join(net, 0, 0))).toBe('repeated');
    expect(labelOf(join(net, 1, 0, 'learner'))).toBe('ALREADY_INITIALIZED');
  });

  it('does not bring the node back when a duplicate arrives after its removal', () => {
    const net = oneCluster();
    const request = net.requestJoin(1, 3, 'learner');
    const late = net.flights.find(({ message }) => message.kind === 'join-ask');
    runWithoutFaults(net, 3);
    expect(labelOf(outcomeOf(net, request))).toBe('joined');
    net.remove(net.cluster(0), 3);
    runWithoutFaults(net, 3);
    expect(net.node(3).raft).toBeNull();
    if (late !== undefined) net.flights.push(late);
    runWithoutFaults(net, 3);
    expect(suffrageOf(net, 3)).toBeNull();
    expect(audit(net)).toHaveLength(6);
  });
});
