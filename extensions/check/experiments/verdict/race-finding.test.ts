import { expect, it } from 'vitest';
import { raceFinding } from './race-finding.ts';
import { call, evidence, outcome, subject } from './testing/outcomes.ts';

const [PLAIN, LOCKING] = ['select berths from boats', 'select berths from boats for update'];
const COUNT = 'select count(*) from guests';
const BOTH = { A: 200, B: 200 };

/** Each request runs its statements and then boards a guest. `A` is paused after its count, while `B` runs. */
function findingOf(ofA: string[], ofB: string[]) {
  const callsOf = (by: 'A' | 'B', count = '0') =>
    [...(by === 'A' ? ofA : ofB), `update guests set ${by} = true`].map((text) =>
      call(by, text, { isInTransaction: text !== 'commit', result: text === COUNT ? count : '' }),
    );
  const [a, b] = [callsOf('A'), callsOf('B')];
  const serial = {
    A: outcome({ A: 200 }, [], { calls: a }),
    B: outcome({ B: 200 }, [], { calls: b }),
    AB: outcome(BOTH, [], { calls: [...a, ...callsOf('B', '1')] }),
    BA: outcome(BOTH, [], { calls: [...b, ...callsOf('A', '1')] }),
  };
  const race = {
    serial,
    outcome: outcome(BOTH, [], { calls: [...a.slice(0, -1), ...b, ...a.slice(-1)] }),
    schedule: { first: 'A' as const, pauseAfter: a.at(-2) },
  };
  const subjects = evidence(subject('POST /fill'), subject('POST /board'));
  return raceFinding(subjects, race, { id: 'race POST /fill (guests)', kind: 'race', harm: 1 });
}

it.each([
  ['B reads the locked table without a lock', [LOCKING, COUNT], [PLAIN], 'b'],
  ['B counts without the lock', [LOCKING, COUNT], [COUNT], 'b'],
  ['B omits an advisory lock', ['select pg_advisory_xact_lock(1)', COUNT], [COUNT], 'b'],
  ['neither takes a lock', [PLAIN, COUNT], [PLAIN, COUNT], 'a'],
  ['both take a lock', [LOCKING, COUNT], [LOCKING, COUNT], 'a'],
  ['A takes its lock after its stale read', [COUNT, LOCKING], [PLAIN, COUNT], 'a'],
  ['A has released its lock', [LOCKING, 'commit', COUNT], [PLAIN, COUNT], 'a'],
  ['B relies on no read', [LOCKING, COUNT], [], 'a'],
])('finds the request that is to blame if %s', (_name, ofA, ofB, blamed) => {
  expect(findingOf(ofA, ofB).defect.calls[1].shape).toBe(`update guests set ${blamed} = true`);
});

it('shows the lock, and names the route that omits it', () => {
  const { calls, defect } = findingOf([LOCKING, COUNT], [PLAIN, COUNT]);
  expect(defect.route).toBe('POST /board');
  expect(calls[0]).toMatchObject({ by: 'A', text: LOCKING, remark: 'takes a lock, which B does not' });
});

it('keeps the defect that the holder of the lock would have without it', () => {
  const [locked, unlocked] = [LOCKING, PLAIN].map(
    (first) => findingOf([first, COUNT], [PLAIN, COUNT]).defect,
  );
  expect(locked.inLockHolder).toEqual(unlocked);
});
