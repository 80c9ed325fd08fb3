import { describe, expect, it } from 'vitest';
import { memberWithId } from '../state/members.ts';
import { isVoter } from '../state/observers.ts';
import { add, runHeartbeatRound, electedCluster, change } from '../testing/membership.ts';
import { acknowledgement, take, exchange, voteRequest } from '../testing/messages.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import { voter } from '../testing/test-disk.ts';
import { ms } from '../testing/test-options.ts';
import { until } from '../testing/until.ts';

describe('learners and catching up (dissertation, 4.2.1)', () => {
  it('a learner receives the log, but counts towards no quorum', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    runHeartbeatRound(c);
    expect(c.state(3)).toMatchObject({ commit: 3, configuration: { index: 3 } });
    c.crash(1);
    c.crash(2);
    c.request(0, { kind: 'open-session', tag: 0 });
    c.deliverAll();
    expect(c.leader(0).progress[3]?.match).toBe(4);
    expect(c.state(0).commit).toBe(3);
    expect(isVoter(c.state(3))).toBe(false);
  });

  it('a leader steps down if only learners respond', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    change(c, add(4, 'learner'));
    c.partition([0, 3, 4], [1, 2]);
    c.elapse(1500 * ms, [0, 3, 4]);
    expect(c.leaders()).toEqual([]);
  });

  it('a learner never campaigns, but notices that there is no leader', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    c.isolate(3);
    c.elapse(5000 * ms, [3]);
    expect(c.state(3)).toMatchObject({ leader: -1, role: { kind: 'follower' }, durable: { term: 2 } });
    expect(take(c, 'vote', 3, 0)).toEqual([]);
  });

  it('a learner grants a requested vote, because the candidate may know of its promotion before it does', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    c.now += 1000 * ms;
    const request = voteRequest(3, 5, { lastIndex: 9, lastTerm: 4 });
    expect(exchange(c, 1, 3, request)).toMatchObject({ granted: true });
  });

  it('a staging member (a learner that is to become a voter) is promoted after a catch-up round shorter than an election timeout', () => {
    const c = electedCluster();
    change(c, add(3, 'staging'));
    runHeartbeatRound(c);
    expect(isVoter(c.state(0), 3)).toBe(true);
    expect(isVoter(c.state(3))).toBe(true);
    expect(c.state(0).configuration.index).toBe(4);
  });

  it('a catch-up round that takes an election timeout is followed by another round instead of a promotion', () => {
    const c = electedCluster();
    c.isolate(3);
    change(c, add(3, 'staging'));
    c.elapse(1200 * ms, [0, 1, 2]);
    const before = c.leader(0).progress[3]?.membershipChange;
    c.heal();
    until(
      () => c.leader(0).progress[3]?.match !== 0,
      () => {
        runHeartbeatRound(c);
      },
    );
    expect(before).toMatchObject({ target: 3 });
    expect(isVoter(c.state(0), 3)).toBe(false);
    expect(c.leader(0).progress[3]?.membershipChange).toMatchObject({ kind: 'catching-up', since: c.now });
    runHeartbeatRound(c);
    expect(isVoter(c.state(0), 3)).toBe(true);
  });

  it('a learner does not become a voter while the leader would then lack contact with a quorum', () => {
    const c = new TestCluster({ nodes: 2, members: [voter(0)] });
    c.elect(0);
    change(c, add(1, 'learner'));
    c.isolate(1);
    c.now += 950 * ms;
    expect(change(c, { kind: 'promote', id: 1 })).toMatchObject({ kind: 'changed' });
    expect(memberWithId(c.state(0).configuration, 1)?.suffrage).toBe('staging');
    c.heal();
    c.elapse(300 * ms);
    expect(isVoter(c.state(0), 1)).toBe(true);
    expect(c.leaders()).toEqual([0]);
  });

  it.each([
    [0, 'voter'],
    [950 * ms, 'staging'],
  ])('a second member whose response to a short round is %d µs old becomes %s', (age, suffrage) => {
    const c = new TestCluster({ nodes: 2, members: [voter(0)] });
    c.elect(0);
    c.isolate(1);
    change(c, add(1, 'staging'));
    c.now += 950 * ms;
    exchange(c, 1, 0, { ...acknowledgement(1, 2, 3), sentAt: c.now - age });
    expect(memberWithId(c.state(0).configuration, 1)?.suffrage).toBe(suffrage);
  });

  it('a learner that has all entries, but has been silent for an election timeout, must first catch up', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    runHeartbeatRound(c);
    c.isolate(3);
    c.elapse(1200 * ms, [0, 1, 2]);
    change(c, { kind: 'promote', id: 3 });
    expect(memberWithId(c.state(0).configuration, 3)?.suffrage).toBe('staging');
  });

  it('a learner that keeps up is promoted to voter at once, while one that lags must first catch up as a staging member', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    change(c, add(4, 'learner'));
    c.isolate(4);
    c.openSession(0);
    expect(change(c, { kind: 'promote', id: 4 })).toMatchObject({ kind: 'changed' });
    expect(memberWithId(c.state(0).configuration, 4)?.suffrage).toBe('staging');
    expect(change(c, { kind: 'promote', id: 4 })).toMatchObject({ reason: 'NOT_CAUGHT_UP' });
    expect(change(c, { kind: 'promote', id: 3 })).toMatchObject({ kind: 'changed' });
    expect(isVoter(c.state(0), 3)).toBe(true);
  });

  it('repeating the addition of a staging member succeeds after the member was promoted', () => {
    const c = electedCluster();
    change(c, add(3, 'staging'));
    runHeartbeatRound(c);
    expect(change(c, add(3, 'staging'))).toMatchObject({ kind: 'changed', index: 4 });
  });

  it('a new leader continues the catch-up of a staging member', () => {
    const c = electedCluster();
    c.isolate(3);
    change(c, add(3, 'staging'));
    c.request(0, { kind: 'transfer', tag: 0, target: 1 });
    c.deliverAll();
    c.heal();
    c.elapse(1000 * ms);
    expect(c.leaders()).toEqual([1]);
    expect(isVoter(c.state(1), 3)).toBe(true);
  });

  it('a new member with a blank disk gets the first configuration with a snapshot', () => {
    const c = electedCluster();
    change(c, add(3, 'learner'));
    expect(c.state(3).durable.snapshot).toMatchObject({ index: 1, term: 1 });
    expect(c.state(3).configuration).toEqual(c.state(0).configuration);
  });
});
