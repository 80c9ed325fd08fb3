import { describe, expect, it } from 'vitest';
import { JoinNetwork } from './testing/join-network.ts';
import { runWithoutFaults, deliverOnly, join, oneCluster, outcomeOf, labelOf } from './testing/directed.ts';

describe('S2.7: a join request gets a response in bounded time', () => {
  it('fails with NO_LEADER within the timeout when there is no leader', () => {
    const net = new JoinNetwork([[0, 1, 2]], 4);
    const request = net.requestJoin(1, 3, 'voter');
    net.advance(5_999_999);
    expect(net.checker.requests.get(request)?.outcome).toBeNull();
    net.advance(1);
    expect(labelOf(outcomeOf(net, request))).toBe('NO_LEADER');
  });

  it('fails with TIMEOUT within the timeout when the leader is lost during the join', () => {
    const net = oneCluster();
    const request = net.requestJoin(1, 3, 'voter');
    net.crash(0);
    for (let step = 0; step < 60; step += 1) net.advance(100_000);
    expect(labelOf(outcomeOf(net, request))).toBe('TIMEOUT');
  });

  it('follows a change of leader during the join', () => {
    const net = oneCluster();
    const request = net.requestJoin(1, 3, 'voter');
    deliverOnly(net, 'join-ask');
    net.crash(0);
    net.elect(net.cluster(0), 1);
    runWithoutFaults(net, 4);
    expect(labelOf(outcomeOf(net, request))).toBe('joined');
  });

  it('lets a blank node find the leader through any member and join automatically', () => {
    const net = oneCluster();
    net.node(4).contacts = [2];
    expect(labelOf(join(net, 4, 4))).toBe('joined');
  });

  it('refuses a second join while one is in progress', () => {
    const net = oneCluster();
    const first = net.requestJoin(1, 3, 'voter');
    deliverOnly(net, 'join-ask');
    const second = net.requestJoin(2, 4, 'voter');
    runWithoutFaults(net, 5);
    expect(labelOf(outcomeOf(net, first))).toBe('joined');
    expect(labelOf(outcomeOf(net, second))).toBe('JOIN_IN_PROGRESS');
  });

  it('waits while another membership change is in progress, and is refused at the timeout', () => {
    const net = oneCluster();
    net.isolated.add(1).add(2);
    net.remove(net.cluster(0), 2);
    const request = net.requestJoin(0, 3, 'voter');
    for (let step = 0; step < 30; step += 1) {
      for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
      net.advance(100_000);
    }
    expect(labelOf(outcomeOf(net, request))).toBe('CHANGE_IN_PROGRESS');
    for (let count = net.flights.length; count > 0; count -= 1) net.deliver(0);
    expect(net.node(3).durable?.reservation).toBeNull();
  });
});
