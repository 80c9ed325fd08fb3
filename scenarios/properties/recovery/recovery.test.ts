import { describe, expect, it } from 'vitest';
import type { ClientOperation, ClientOutcome, ClientState } from '../../nodes/raft-cluster/client-state.ts';
import type { MemberState, ClusterContext } from '../cluster.ts';
import { everywhereWithin, leaderReturnsWithin } from '../bounds.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import {
  configure,
  context,
  machineWith,
  withLeaderRole,
  inTerm,
  noop,
  peer,
  voters,
  withImage,
} from '../testing/builders.ts';
import { append, commit, elect, entriesOf, stateOf, write } from '../testing/election.ts';
import { RecoveryTime, recovery } from './recovery.ts';

const CLIENT = 3;
const FOLLOWER = { kind: 'follower', transfer: null } as const;
const within = leaderReturnsWithin(context);
const WRITE = 50_000;
/** The interval at which the monitor checks the cluster. */
const LOOK = 100_000;

const idle: ClientState = {
  fixed: {
    self: CLIENT,
    incarnation: 9,
    servers: [0, 1, 2],
    attemptTimeout: 1,
    backoff: [1, 1],
    patience: 1,
    maxQueue: 1,
  },
  operations: [],
  server: 0,
  session: 0,
  sequence: 0,
  tag: 0,
  sends: 0,
  phase: 'idle',
};
const put: ClientOperation = { kind: 'operation', op: 'put', key: 0, value: 1 };
const written: ClientOutcome = {
  kind: 'outcome',
  status: 'written',
  index: 2,
  result: { kind: 'put', previous: null },
};
const get: ClientOperation = { kind: 'operation', op: 'get', key: 0 };
const answered: ClientOutcome = { kind: 'outcome', status: 'read', index: 2, value: 1 };
const unknown: ClientOutcome = { kind: 'outcome', status: 'unknown', reason: 'TIMEOUT' };

/** Advances a member's commit and applied index to the end of its log, and lets it hear from its leader. */
function catchUp(b: MonitorFixture, node: number, leader: number): void {
  const state = stateOf(b, node);
  const { term } = stateOf(b, leader).durable;
  const image = inTerm(state.durable, term, state.durable.vote);
  const last = image.log.baseIndex + image.log.length;
  const replica = { applied: last, machine: machineWith(), sessions: [] };
  const role = node === leader ? state.role : FOLLOWER;
  b.step(node, { ...withImage(state, image), role, leader, commit: last, replica });
}

/** Makes node 0 the leader, with all members in the same state. */
function settle(b: MonitorFixture): void {
  elect(b, 0, [1]);
  for (const node of [1, 2]) write(b, node, ...entriesOf(b, 0));
  for (const node of [0, 1, 2]) catchUp(b, node, 0);
  b.step(0, withLeaderRole(stateOf(b, 0), { progress: [undefined, peer(2, 2), peer(3, 2)] }));
}

function later(b: MonitorFixture, lease = true): void {
  b.pass(4 * within);
  if (lease) b.step(0, withLeaderRole(stateOf(b, 0), { quorumSentAt: b.world.now }));
}

/** Returns a cluster whose faults are over from the start. */
function fixture(changes: Partial<ClusterContext> = {}): MonitorFixture {
  const b = new MonitorFixture(recovery({ ...context, ...changes }), 3, 1, 0).startAll();
  b.start(CLIENT).release(CLIENT, idle, null);
  return b;
}

describe('the property recovers', () => {
  it('passes if the cluster has one leader with a lease, and all members have the same state', () => {
    const b = fixture();
    settle(b);
    later(b);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('recovers')).toBe(1);
  });

  it('waits until delayed messages no longer hold up ordered links', () => {
    const heldUp = (): MonitorFixture => {
      const b = fixture();
      b.world.setLink(0, 1, { clogged: true });
      b.world.setLink(0, 2, { cut: true });
      b.world.setLink(1, 2, { cut: true });
      b.conditions();
      b.world.setLink(0, 1, {});
      b.world.holdUp(0, 1, 2 * within);
      return b.conditions();
    };
    expect(
      heldUp()
        .pass(2.9 * within)
        .end().violated,
    ).toEqual([]);
    expect(
      heldUp()
        .pass(4 * within)
        .end().violated,
    ).toEqual(['recovers']);
  });

  it('is not checked if the run ends before its time limit', () => {
    const b = fixture();
    b.pass(within / 2).end();
    expect(b.violated).toEqual([]);
    expect(b.exercised.has('recovers')).toBe(false);
  });

  it('is not checked without a connected majority', () => {
    const b = fixture();
    b.stop(0).stop(1);
    b.pass(4 * within).end();
    expect(b.violated).toEqual([]);
  });

  const says = (change: (b: MonitorFixture) => void, lease = true): string => {
    const b = fixture();
    settle(b);
    change(b);
    later(b, lease);
    b.end();
    expect(b.violated).toEqual(['recovers']);
    return b.violations[0]?.detail.seen ?? '';
  };
  const step = (b: MonitorFixture, node: number, change: Partial<MemberState>): void => {
    b.step(node, { ...stateOf(b, node), ...change });
  };

  it('reports that there is no leader, more than one, or none with a lease', () => {
    expect(
      (() => {
        const b = fixture();
        b.pass(4 * within).end();
        return b.violations[0]?.detail.seen;
      })(),
    ).toContain('there is no leader');
    expect(says(() => undefined, false)).toContain('ctrl1 leads without a lease');
    expect(says((b) => elect(b, 1, [2]))).toContain('several leaders: ctrl1, ctrl2');
  });

  it('reports which member lags, and in what', () => {
    expect(says((b) => write(b, 2))).toContain('ctrl3 has a log up to 1 instead of 2');
    expect(says((b) => step(b, 2, { commit: 1 }))).toContain('ctrl3 has committed 1 of 2');
    expect(says((b) => step(b, 1, { leader: -1 }))).toContain('ctrl2 does not know the leader');
    expect(
      says((b) => step(b, 1, { replica: { applied: 2, machine: machineWith(4), sessions: [] } })),
    ).toContain('ctrl2 has another replicated state');
    expect(says((b) => write(b, 2, noop(1)))).toContain('ctrl3 has another entry at 2');
  });

  it('reports which changes or requests are still in flight', () => {
    expect(
      says((b) => {
        const state = stateOf(b, 0);
        b.step(0, withImage(state, { ...state.durable, log: append(state, configure(2, voters(4))) }));
      }),
    ).toContain('a change of membership is still in flight');
    expect(
      says((b) => {
        const state = stateOf(b, 0);
        b.step(0, withImage(state, { ...state.durable, log: append(state, noop(2)) }));
      }),
    ).toContain('ctrl1 has committed 2 of 3');
    const transfer = { target: 1, request: 1, tag: 1, announced: false };
    expect(says((b) => step(b, 0, withLeaderRole(stateOf(b, 0), { transfer })))).toContain(
      'leadership transfer',
    );
    expect(
      says((b) =>
        step(b, 0, withLeaderRole(stateOf(b, 0), { progress: [undefined, peer(2, 1), peer(3, 2)] })),
      ),
    ).toContain('does not know that ctrl2 is up to date');
    expect(says((b) => commit(b, 0, 1))).toContain('ctrl1 has committed 1 of 2');
  });

  /**
   * The leader writes an entry every 50 ms until the run ends. The last member lags by the given number of
   * entries.
   */
  const writing = (behind: number): MonitorFixture => {
    const b = fixture();
    settle(b);
    const entries = entriesOf(b, 0);
    for (let passed = 0; passed < 4 * within; passed += WRITE) {
      entries.push(noop(2));
      for (const [node, lag] of [0, 1, behind].entries()) {
        write(b, node, ...entries.slice(0, Math.max(1, entries.length - lag)));
        catchUp(b, node, 0);
      }
      const match = (node: number): number => stateOf(b, node).commit;
      const progress = [undefined, peer(2, match(1)), peer(3, match(2))];
      b.step(0, withLeaderRole(stateOf(b, 0), { progress, quorumSentAt: b.world.now }));
      b.pass(WRITE);
    }
    return b.end();
  };

  it('tolerates only recent entries in flight if the leader writes continuously', () => {
    const late = Math.ceil(everywhereWithin(context) / WRITE);
    expect(writing(late - 1).violated).toEqual([]);
    const [violation] = writing(late + LOOK / WRITE + 1).violations;
    expect(violation?.detail.seen).toMatch(/^ctrl3 has a log up to \d+ instead of \d+$/);
  });

  it('passes if the cluster is in a stable state at least once after the last client operation, however briefly', () => {
    const b = fixture();
    settle(b);
    const lead = (looks: number): void => {
      for (let look = 0; look < looks; look += 1) {
        b.step(0, withLeaderRole(stateOf(b, 0), { quorumSentAt: b.world.now })).pass(LOOK);
      }
    };
    lead((3 * within) / LOOK);
    for (let asked = 0; asked < 10; asked += 1) {
      b.respond(CLIENT, b.request(CLIENT, put), written);
      lead(1);
    }
    lead(3);
    step(b, 0, { role: FOLLOWER });
    expect(b.pass(within).end().violated).toEqual([]);
  });

  it('reports that the term keeps growing', () => {
    const b = fixture();
    settle(b);
    later(b);
    step(b, 2, { durable: inTerm(stateOf(b, 2).durable, 9) });
    b.end();
    expect(b.violations[0]?.detail.seen).toContain('the term has grown from 2 to 9');
  });

  it('reports which client was not served or got no response', () => {
    const served = (outcome: ClientOutcome | null): MonitorFixture => {
      const b = fixture();
      settle(b);
      b.pass(2 * within);
      const id = b.request(CLIENT, put);
      if (outcome !== null) b.respond(CLIENT, id, outcome);
      later(b);
      return b.end();
    };
    expect(served(written).violated).toEqual([]);
    expect(served(unknown).violations[0]?.detail.seen).toContain(
      'a fresh put of client1 ended unknown (TIMEOUT)',
    );
    expect(served(null).violations[0]?.detail.seen).toContain('client1 never got a response to its put');
  });

  it('counts a client as served once one write and one read have succeeded', () => {
    const asked = (...outcomes: readonly (readonly [ClientOperation, ClientOutcome])[]): MonitorFixture => {
      const b = fixture();
      settle(b);
      b.pass(2 * within);
      for (const [operation, outcome] of outcomes) b.respond(CLIENT, b.request(CLIENT, operation), outcome);
      later(b);
      return b.end();
    };
    expect(asked([put, unknown], [put, written]).violated).toEqual([]);
    expect(asked([put, written], [put, unknown]).violated).toEqual([]);
    expect(asked([get, unknown], [put, written]).violations[0]?.detail.seen).toContain(
      'a fresh get of client1',
    );
    expect(asked([put, unknown], [get, answered]).violations[0]?.detail.seen).toContain(
      'a fresh put of client1',
    );
  });

  it('exempts a client that gives up before it has tried every member', () => {
    const asked = (clientTimeout: number): readonly string[] => {
      const b = fixture({ clientTimeout });
      settle(b);
      b.pass(2 * within);
      b.respond(CLIENT, b.request(CLIENT, put), unknown);
      later(b);
      return b.end().violated;
    };
    const everybody = 4 * (context.clientAttemptTimeout ?? 0);
    expect(asked(everybody)).toEqual(['recovers']);
    expect(asked(everybody - 1)).toEqual([]);
  });
});

describe('the measure recoveryMs', () => {
  const SECOND = 1_000_000;
  /** Node 0 keeps leading with a lease. */
  const lead = (b: MonitorFixture, span: number): void => {
    for (let passed = 0; passed < span; passed += SECOND / 10) {
      b.step(0, withLeaderRole(stateOf(b, 0), { quorumSentAt: b.world.now })).pass(SECOND / 10);
    }
  };
  const measured = (act: (b: MonitorFixture) => void): number => {
    const b = fixture();
    act(b);
    lead(b, 4 * within);
    expect(b.end().violated).toEqual([]);
    expect(b.measured.get('recoveryMs')).toHaveLength(1);
    return b.measured.get('recoveryMs')?.[0] ?? -1;
  };
  /** The interval between checks while the cluster is not settled, in milliseconds. */
  const apart = Math.max(100, within / 1_000 / 100);

  it('is the time at which the cluster first became stable, and not the time limit', () => {
    let settled = 0;
    for (const after of [0, SECOND]) {
      const told = measured((b) => {
        if (after > 0) b.pass(after);
        settle(b);
        settled = b.world.now / 1_000;
      });
      expect(told).toBeGreaterThanOrEqual(settled);
      expect(told).toBeLessThanOrEqual(settled + apart);
    }
  });

  it("is not delayed by clients' current operations, but is by a new term", () => {
    const work = (term: number): number =>
      measured((b) => {
        settle(b);
        lead(b, 3 * SECOND);
        const follower = stateOf(b, 2);
        b.step(2, { ...follower, durable: inTerm(follower.durable, term) });
        lead(b, 2 * SECOND);
        b.step(2, follower);
      });
    expect(work(2)).toBeLessThan(1_000);
    expect(work(3)).toBeGreaterThanOrEqual(5_000);
  });
});

describe('the recovery time', () => {
  const looks = (...told: readonly (readonly [number, boolean, number, boolean])[]): number => {
    const time = new RecoveryTime(10);
    for (const look of told) time.record(...look);
    return time.from;
  };

  it('is the time of the first check that finds the cluster stable', () => {
    expect(looks([1, false, 1, false])).toBe(-1);
    expect(looks([1, false, 1, false], [2, true, 1, false], [3, true, 1, false])).toBe(2);
  });

  it('restarts after a new term, unless the leader has transferred leadership', () => {
    expect(looks([2, true, 1, false], [3, false, 2, false], [4, true, 2, false])).toBe(4);
    expect(looks([2, true, 1, false], [3, true, 2, true])).toBe(2);
  });

  it('restarts after a lasting disturbance, but not after a brief one', () => {
    expect(looks([2, true, 1, false], [8, false, 1, false], [12, true, 1, false])).toBe(2);
    expect(
      looks([2, true, 1, false], [8, false, 1, false], [13, false, 1, false], [14, true, 1, false]),
    ).toBe(14);
  });
});
