import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Sessions } from '../../../../../core/raft/index.ts';
import type { Replicated } from '../../../../../core/controller/index.ts';
import type { ClusterEntry, ClusterSnapshot, Image } from '../../../cluster.ts';
import { MonitorFixture } from '../../../testing/monitor-fixture.ts';
import {
  configure,
  context,
  machineWith,
  noop,
  openSession,
  preparedDisk,
  put,
  voters,
} from '../../../testing/builders.ts';
import { stateOf, write } from '../../../testing/election.ts';
import { raftSafety } from '../raft-safety.ts';
import { ReferenceStateMachine } from './reference-state-machine.ts';

const fixture = (): MonitorFixture => new MonitorFixture(raftSafety(context)).startAll();

const session = (id: number, sequence: number, usedAt: number, previous: number | null = null) => ({
  id,
  sequence,
  result: sequence === 0 ? undefined : { kind: 'put' as const, previous },
  usedAt,
});

/** All nodes have these entries from index 2 onwards, and node 0 has committed them. */
function committed(...entries: ClusterEntry[]): MonitorFixture {
  const b = fixture();
  for (const node of [0, 1, 2]) write(b, node, ...entries);
  b.step(0, { ...stateOf(b, 0), commit: 1 + entries.length });
  return b;
}

function apply(
  b: MonitorFixture,
  node: number,
  applied: number,
  values: readonly (number | null)[],
  sessions: Sessions<Replicated>,
): void {
  const state = stateOf(b, node);
  b.step(node, {
    ...state,
    commit: Math.max(state.commit, applied),
    replica: { applied, machine: machineWith(...values), sessions },
  });
}

describe('the property state-digest', () => {
  it('passes if the state is the result of applying the log', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    apply(b, 1, 3, [null, 7], [session(2, 1, 3)]);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('state-digest')).toBeGreaterThan(0);
  });

  it('fails if a key has a different value', () => {
    const b = committed(openSession(1), put(1, 1, 7));
    apply(b, 1, 3, [null, 8], [session(2, 1, 3)]);
    expect(b.violated).toEqual(['state-digest']);
  });

  it("fails if the state after a restart differs from the state at the snapshot's index", () => {
    const b = committed(openSession(1), put(1, 1, 7));
    const state = stateOf(b, 1);
    b.stop(1).start(1, state.durable, {
      ...state,
      commit: 2,
      replica: { applied: 2, machine: machineWith(null, 7), sessions: [session(2, 0, 2)] },
    });
    expect(b.violated).toEqual(['state-digest']);
  });
});

describe('the property exactly-once', () => {
  const retried = (): MonitorFixture =>
    committed(openSession(1), put(1, 1, 7), put(1, 1, 9, 2, 2), put(1, 1, 7));

  it('passes if a retry has no effect', () => {
    const b = retried();
    apply(b, 1, 5, [null, 9], [session(2, 2, 4, 7)]);
    expect(b.end().violated).toEqual([]);
    expect(b.exercised.get('exactly-once')).toBeGreaterThan(0);
  });

  it('fails if a retry takes effect', () => {
    const b = retried();
    apply(b, 1, 4, [null, 9], [session(2, 2, 4, 7)]);
    apply(b, 1, 5, [null, 7], [session(2, 2, 4, 7)]);
    expect(b.violated).toEqual(['exactly-once']);
  });

  it('fails if the session table would let a retry take effect', () => {
    const b = retried();
    apply(b, 1, 5, [null, 9], []);
    expect(b.violated).toEqual(['exactly-once']);
  });

  it('shows the difference if a session would return a different result for a retry', () => {
    const b = retried();
    apply(b, 1, 5, [null, 9], [session(2, 2, 4, 8)]);
    expect(b.violations[0]?.detail).toMatchObject({
      expected: 'sessions {2: number 2 at 4, returned {"kind":"put","previous":7}}',
      seen: 'sessions {2: number 2 at 4, returned {"kind":"put","previous":8}}',
    });
  });
});

describe('snapshots', () => {
  const entries = [openSession(1), put(1, 1, 7)];
  const good: ClusterSnapshot = {
    index: 3,
    term: 1,
    configuration: { index: 1, members: voters(3), removed: [] },
    machine: machineWith(null, 7),
    sessions: [session(2, 1, 3)],
  };
  const taken = (snapshot: ClusterSnapshot): string[] => {
    const b = committed(...entries);
    const state = stateOf(b, 0);
    const replica = { applied: 3, machine: machineWith(null, 7), sessions: [session(2, 1, 3)] };
    b.step(0, { ...state, replica });
    b.save(0, { ...state.durable, snapshot });
    return b.violated;
  };

  it('pass if they are the result of applying the log', () => {
    expect(taken(good)).toEqual([]);
  });

  it('fail snapshot-fold if they have different values or a different term', () => {
    expect(taken({ ...good, machine: machineWith(null, 8) })).toEqual(['snapshot-fold']);
    expect(taken({ ...good, term: 2 })).toEqual(['snapshot-fold']);
  });

  it('fail snapshot-sessions if they lack the sessions', () => {
    expect(taken({ ...good, sessions: [] })).toEqual(['snapshot-sessions']);
  });

  it('fail snapshot-configuration if they have a different configuration', () => {
    expect(taken({ ...good, configuration: { index: 1, members: voters(2), removed: [] } })).toEqual([
      'snapshot-configuration',
    ]);
    expect(taken({ ...good, configuration: { index: 3, members: voters(3), removed: [] } })).toEqual([
      'snapshot-configuration',
    ]);
  });

  it('fail snapshot-configuration if they omit the removed members', () => {
    const removed = [{ id: 7, incarnation: 8 }];
    expect(taken({ ...good, configuration: { index: 1, members: voters(3), removed } })).toEqual([
      'snapshot-configuration',
    ]);
  });

  it('are compared with the configuration at their own index, not the latest one', () => {
    const b = committed(openSession(1), put(1, 1, 7), configure(1, voters(4)));
    b.save(1, { ...stateOf(b, 1).durable, snapshot: good });
    expect(b.violated).toEqual([]);
  });

  it('fail snapshot-fold if they are replaced by an older one', () => {
    const b = committed(...entries);
    b.save(1, { ...stateOf(b, 1).durable, snapshot: good });
    b.save(1, { ...stateOf(b, 1).durable, snapshot: preparedDisk(1).snapshot });
    expect(b.violated).toEqual(['snapshot-fold']);
  });

  it('fail if they extend beyond the committed log', () => {
    const b = fixture();
    write(b, 0, noop(1), noop(1));
    const state = stateOf(b, 0);
    b.step(0, { ...state, durable: { ...state.durable, snapshot: good } });
    expect(b.violated).toContain('state-machine-safety');
  });

  it('may be saved by the same step that commits their entries', () => {
    const b = fixture();
    write(b, 0, ...entries);
    write(b, 1, ...entries);
    const state = stateOf(b, 0);
    const replica = { applied: 3, machine: machineWith(null, 7), sessions: [session(2, 1, 3)] };
    b.save(0, { ...state.durable, snapshot: good });
    b.step(0, { ...state, durable: { ...state.durable, snapshot: good }, commit: 3, replica });
    expect(b.violated).toEqual([]);
  });

  /** Node 0 saves a snapshot of entries that these nodes have, and restarts before that step is released. */
  const restartedFrom = (
    holders: readonly number[],
    changes: Partial<Image> = {},
    later: readonly ClusterEntry[] = [],
  ): string[] => {
    const b = fixture();
    for (const node of holders) write(b, node, ...entries, ...later);
    const state = stateOf(b, 0);
    const durable = { ...state.durable, vote: 0, snapshot: good, ...changes };
    const replica = { applied: 3, machine: good.machine, sessions: good.sessions };
    b.save(0, durable)
      .stop(0)
      .start(0, durable, { ...state, durable, commit: 3, replica });
    return b.violated;
  };

  it('may be the only trace of a commit, if the leader crashes in that step', () => {
    expect(restartedFrom([0, 1])).toEqual([]);
  });

  it.each([
    ['no majority has the entries', [0], {}, 'state-machine-safety'],
    ['the entries are of an earlier term', [0, 1], { term: 2 }, 'state-machine-safety'],
    ['the node cannot have led', [0, 1], { vote: -1 }, 'state-machine-safety'],
    ['their state is wrong', [0, 1], { snapshot: { ...good, machine: machineWith(8) } }, 'snapshot-fold'],
  ])('fail after such a crash if %s', (_, holders, changes, property) => {
    expect(restartedFrom(holders, changes)).toEqual([property]);
  });

  it.each([
    ['follows', [noop(2), configure(2, voters(4))], []],
    ['precedes', [configure(1, voters(4)), noop(2)], ['state-machine-safety']],
  ])(
    'count by the old voters only if a fourth one is added later: it %s the commit',
    (_, later, violated) => {
      expect(restartedFrom([0, 1], {}, later)).toEqual(violated);
    },
  );

  /** Node 0 commits, applies and compacts its log in one step, with this resulting state. */
  const committedAndCompacted = (value: number): MonitorFixture => {
    const b = fixture();
    write(b, 0, ...entries);
    write(b, 1, ...entries);
    const state = stateOf(b, 0);
    const replica = { applied: 3, machine: machineWith(null, value), sessions: [session(2, 1, 3)] };
    const log = { baseIndex: 3, baseTerm: 1, entries: [], length: 0 };
    const durable = { ...state.durable, log, snapshot: { ...good, machine: replica.machine } };
    b.save(0, durable);
    b.step(0, { ...state, durable, commit: 3, replica });
    return b;
  };

  it('may cover entries that the same step commits, if earlier saves contained those entries', () => {
    const b = committedAndCompacted(7);
    expect(b.end().violated).toEqual([]);
    // Three members have started, and one has applied entries.
    expect(b.exercised.get('state-digest')).toBe(4);
    expect(committedAndCompacted(8).violated).toEqual(['state-digest']);
  });
});

describe('the reference state machine', () => {
  type Step = {
    readonly session: number;
    readonly sequence: number;
    readonly key: number;
    readonly value: number;
  };

  /** A simple model: the values by key, and the commands that each session has applied. */
  function model(steps: readonly Step[]): Map<number, number> {
    const values = new Map<number, number>();
    const done = new Map<number, number>();
    for (const { session, sequence, key, value } of steps) {
      if (session > 3 || sequence <= (done.get(session) ?? 0)) continue;
      done.set(session, sequence);
      values.set(key, value);
    }
    return values;
  }

  it('applies each (session, sequence) once, in any order of retries', async () => {
    const step = fc.record({
      session: fc.integer({ min: 2, max: 4 }),
      sequence: fc.integer({ min: 1, max: 4 }),
      key: fc.nat(3),
      value: fc.nat(9),
    });
    await fc.assert(
      fc.property(fc.array(step), (steps) => {
        const fold = new ReferenceStateMachine(4);
        fold.begin(preparedDisk(0).snapshot);
        fold.apply(2, openSession(1));
        fold.apply(3, openSession(1));
        steps.forEach((each, i) => {
          fold.apply(4 + i, put(1, each.key, each.value, each.session, each.sequence));
        });
        const values = model(steps);
        const store = fold.at(3 + steps.length)?.machine.store;
        for (let key = 0; key < 4; key += 1) expect(store?.[key] ?? null).toBe(values.get(key) ?? null);
      }),
      { seed: 1 },
    );
  });

  it('drops the session that was used least recently, and no longer knows it', () => {
    const fold = new ReferenceStateMachine(2);
    fold.begin(preparedDisk(0).snapshot);
    fold.apply(2, openSession(1));
    fold.apply(3, openSession(1));
    fold.apply(4, put(1, 0, 1, 2, 1));
    fold.apply(5, openSession(1));
    expect(fold.at(5)?.sessions.map((each) => each.id)).toEqual([2, 5]);
    fold.apply(6, put(1, 0, 2, 3, 1));
    expect(fold.at(6)?.machine.store).toEqual([1]);
    expect(fold.at(6)?.suppressed).toBe(1);
  });

  it('returns the stored result for a retry of the last command, and nothing for an older one', () => {
    const fold = new ReferenceStateMachine(2);
    fold.begin(preparedDisk(0).snapshot);
    fold.apply(2, openSession(1));
    fold.apply(3, put(1, 0, 1, 2, 1));
    fold.apply(4, put(1, 0, 2, 2, 2));
    fold.apply(5, put(1, 0, 2, 2, 2));
    fold.apply(6, put(1, 0, 1, 2, 1));
    expect(fold.at(5)?.result).toEqual({ kind: 'put', previous: 1 });
    expect(fold.at(6)?.result).toBeUndefined();
  });
});
