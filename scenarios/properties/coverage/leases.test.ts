import { describe, expect, it } from 'vitest';
import { leaseDuration } from '../../../core/raft/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { patched } from '../../testing/patch.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { follower, asLeader, options, preparedDisk } from '../testing/builders.ts';
import { leaseCoverage } from './leases.ts';

const CLIENT = 3;
const LEASE = leaseDuration(options);
const read: ClusterTypes['Request'] = { kind: 'read', tag: 1, query: { kind: 'get', key: 0 } };
const answer: ClusterTypes['Response'] = { kind: 'answer', tag: 1, index: 1, answer: null };

/** The first of three members leads, with a lease that starts now. */
function led(): MonitorFixture {
  const b = new MonitorFixture(leaseCoverage()).startAll();
  return b.step(
    0,
    asLeader(follower(0, preparedDisk(0)), [1, 1, 1], { quorumSentAt: b.world.localClock(0) }),
  );
}

describe('the coverage property isolated-leader-asked', () => {
  const asked = (b: MonitorFixture, node = 0, origin = CLIENT): number => {
    b.request(node, read, origin);
    return b.exercised.get('isolated-leader-asked') ?? 0;
  };

  it("is reached when a client's request arrives at a leader that is cut off in at least one direction", () => {
    const b = led();
    expect(asked(b)).toBe(0);
    b.world.setOneWay(0, 1, { cut: true });
    b.world.setOneWay(2, 0, { cut: true });
    expect(asked(b.conditions())).toBe(1);
  });

  it('is reached if the other members are down', () => {
    expect(asked(led().stop(1).stop(2))).toBe(1);
  });

  it('is not reached if only one of three members is lost, or once the links are repaired', () => {
    const b = led();
    b.world.setLink(0, 1, { cut: true });
    expect(asked(b.conditions())).toBe(0);
    b.world.setLink(0, 2, { cut: true });
    b.conditions();
    b.world.setLink(0, 1, { cut: false });
    expect(asked(b.conditions())).toBe(0);
  });

  it('is not reached if a follower receives the request, or it does not come from a client', () => {
    const b = led();
    b.world.setLinks(0, { cut: true });
    b.world.setLinks(1, { cut: true });
    expect(asked(b.conditions(), 1)).toBe(0);
    expect(asked(b, 0, -1)).toBe(0);
  });
});

describe('the coverage property lease-nearly-over', () => {
  const readAfter = (micros: number, later = 0): number => {
    const b = led().pass(micros);
    const id = b.request(0, read, CLIENT);
    if (later > 0) b.pass(later);
    b.respond(0, id, answer, CLIENT);
    return b.exercised.get('lease-nearly-over') ?? 0;
  };

  it('is reached when a read is served in the last tenth of the lease', () => {
    expect(readAfter(Math.ceil(LEASE * 0.9))).toBe(1);
    expect(readAfter(LEASE - 1)).toBe(1);
  });

  it('is not reached earlier, or after the lease has expired', () => {
    expect(readAfter(Math.ceil(LEASE * 0.9) - 2)).toBe(0);
    expect(readAfter(LEASE)).toBe(0);
  });

  it('is not reached if the read waited for a round of heartbeats', () => {
    expect(readAfter(Math.ceil(LEASE * 0.9), 1)).toBe(0);
  });
});

it('decides isolation separately for each leader and configuration, counting only voters', () => {
  const b = led();
  const state = asLeader(follower(0, preparedDisk(0)), [1, 1, 1]);
  b.world.setLinks(2, { cut: true });
  b.conditions().release(0, state).release(2, state);
  const countAfter = (node: number, request: ClusterTypes['Request']): number => {
    b.request(node, request, CLIENT);
    return b.exercised.get('isolated-leader-asked') ?? 0;
  };
  const kinds = ['command', 'open-session', 'change'];
  expect(kinds.map((kind) => countAfter(2, patched(read, { kind })))).toEqual([1, 2, 2]);
  expect(countAfter(0, read)).toBe(2);
  b.release(0, patched(state, { 'configuration.members.1.suffrage': 'learner' }));
  expect(countAfter(0, read)).toBe(3);
});

it('counts neither a refusal nor the response to an earlier read at the end of a lease', () => {
  const b = led().pass(LEASE - 1);
  const earlier = b.request(0, read);
  b.respond(0, b.request(0, read), { kind: 'refused', tag: 1, reason: 'UNKNOWN_OUTCOME', leader: null });
  expect(b.respond(0, earlier, answer).exercised.size).toBe(0);
});
