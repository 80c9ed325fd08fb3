import { describe, expect, it } from 'vitest';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { leaderReturnsWithin } from '../../bounds.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { context, noop, options, preparedDisk, put, withEntries, withImage } from '../../testing/builders.ts';
import { stateOf } from '../../testing/election.ts';
import { clientOperations } from './client-operations.ts';

const CLIENT = 3;
const fixture = (): MonitorFixture => new MonitorFixture(clientOperations(context)).startAll();

const read = (tag: number) => ({ kind: 'read' as const, tag, query: { kind: 'get' as const, key: 0 } });
const answer = (tag: number, index: number) => ({ kind: 'answer' as const, tag, index, answer: 1 });
const result = (index: number) => ({
  kind: 'result' as const,
  tag: 1,
  index,
  result: { kind: 'put' as const, previous: null },
});
const refused: ClusterTypes['Response'] = { kind: 'refused', tag: 1, reason: 'NOT_LEADER', leader: null };
const LONG = 60_000_000;
/** The bound for a request with these settings: the return of a leader, a lease and two election timeouts. */
const BOUND = leaderReturnsWithin(context) + options.leaderLeaseTimeout + 2 * options.electionTimeout;

describe('the property answered', () => {
  it('fails if a request gets no response', () => {
    const b = fixture();
    b.request(0, read(1), CLIENT);
    b.pass(LONG);
    expect(b.violated).toEqual(['answered']);
  });

  it('counts a refusal as a response', () => {
    const b = fixture();
    for (let i = 0; i < 20; i += 1) {
      b.respond(0, b.request(0, read(i), CLIENT), refused);
      b.pass(1_000_000);
    }
    b.pass(LONG).end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('answered')).toBe(20);
  });

  it('forgets the pending requests of a node that stops', () => {
    const b = fixture();
    b.request(0, read(1), CLIENT);
    b.stop(0).pass(LONG);
    expect(b.violated).toEqual([]);
  });

  it('restarts its time limit whenever a link, a clock or a node changes', () => {
    const b = fixture();
    b.request(0, read(1), CLIENT);
    for (let i = 0; i < 100; i += 1) b.conditions().pass(1_000_000);
    expect(b.violated).toEqual([]);
    b.pass(LONG);
    expect(b.violated).toEqual(['answered']);
  });

  it('exempts a node that is paused, waits for its disk, or has degraded links', () => {
    const paused = fixture();
    paused.world.node(0).paused = true;
    const saving = fixture();
    saving.world.node(0).savingSince = 0;
    const bad = fixture();
    bad.world.setLink(0, 1, { loss: 0.5 });
    for (const b of [paused, saving, bad]) {
      b.request(0, read(1), CLIENT);
      b.pass(LONG);
      expect(b.violated).toEqual([]);
    }
    saving.world.node(0).savingSince = -1;
    saving.pass(LONG);
    expect(saving.violated).toEqual(['answered']);
  });

  describe('with unapplied log entries ahead of the request', () => {
    const QUEUED = 200;
    const applied = (b: MonitorFixture, index: number): void => {
      const state = stateOf(b, 0);
      b.step(0, { ...state, replica: { ...state.replica, applied: index } });
    };
    const queued = (): MonitorFixture => {
      const b = fixture();
      const writes = Array.from({ length: QUEUED }, (_, i) => put(1, 0, i));
      b.step(0, withImage(stateOf(b, 0), withEntries(preparedDisk(0), noop(1), ...writes)));
      b.request(0, read(1), CLIENT);
      return b;
    };
    /** Applies the given number of entries in each bound. The queue ends at QUEUED + 2. */
    const applying = (b: MonitorFixture, each: number, times: number): MonitorFixture => {
      const from = stateOf(b, 0).replica.applied;
      for (let time = 1; time <= times; time += 1) {
        b.pass(BOUND - 1);
        applied(b, from + time * each);
      }
      return b;
    };

    it('fails if none of those entries is applied', () => {
      expect(queued().pass(LONG).violated).toEqual(['answered']);
    });

    it('waits while those entries are being applied, but not for later ones', () => {
      const busy = applying(queued(), 40, 5);
      expect(busy.violated).toEqual([]);
      expect(applying(busy, 40, 3).violated).toEqual(['answered']);
    });

    it('fails if those entries are applied too slowly', () => {
      expect(applying(queued(), 1, 4).violated).toEqual(['answered']);
    });
  });
});

describe('the property read-your-writes', () => {
  it("fails if a read misses the client's own earlier write", () => {
    const b = fixture();
    b.deliver(0, CLIENT, result(7)).send(CLIENT, 1, read(2)).deliver(1, CLIENT, answer(2, 6));
    expect(b.violated).toEqual(['read-your-writes']);
  });

  it('passes if the read reflects the write, or began before the write was acknowledged', () => {
    const b = fixture();
    b.deliver(0, CLIENT, result(7)).send(CLIENT, 1, read(2)).deliver(1, CLIENT, answer(2, 7));
    b.send(CLIENT, 1, read(3)).deliver(0, CLIENT, result(9)).send(CLIENT, 2, read(3));
    b.deliver(1, CLIENT, answer(3, 8)).end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.get('read-your-writes')).toBe(2);
  });

  it('names a clock that is, or recently was, beyond the drift bound if reads use leases', () => {
    const messages = [0, 100_000, 20_000_000].map((after) => {
      const b = fixture();
      b.world.node(2).ppm = -600;
      b.conditions();
      b.world.node(2).ppm = 0;
      b.conditions().pass(after);
      b.deliver(0, CLIENT, result(7)).send(CLIENT, 1, read(2)).deliver(1, CLIENT, answer(2, 6));
      expect(b.violated).toEqual(['read-your-writes']);
      return b.violations[0]?.detail.message ?? '';
    });
    expect(messages.map((message) => message.includes('the clock of ctrl3 runs 600 ppm too slow'))).toEqual([
      true,
      true,
      false,
    ]);
  });

  it('does not apply to another client, or to the same client after a restart', () => {
    const b = new MonitorFixture(clientOperations(context), 3, 2).startAll();
    b.deliver(0, CLIENT, result(7));
    b.send(CLIENT + 1, 1, read(2)).deliver(1, CLIENT + 1, answer(2, 3));
    b.stop(CLIENT).start(CLIENT);
    b.send(CLIENT, 1, read(2)).deliver(1, CLIENT, answer(2, 3));
    expect(b.violated).toEqual([]);
  });
});
