import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { TimedFault, WriteGap } from '../../../../sim/index.ts';
import { ClientSessions } from '../../databases/shared/client-sessions.ts';
import { programsByState } from '../program-states.ts';
import { UPGRADE, generatedFaults, generatedInputs, isolationAt } from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';
import { WriteGapRecorder, withKillInGap } from './write-gaps.ts';

// A write is `statement@milliseconds`, and a capital letter stands for one in a transaction.
it.each([
  ['a@5 b@1005', ['a@5 1']],
  ['a@5 b@1006', []],
  ['a@5 b@5', []],
  ['a@5 a@6', []],
  ['A@1 B@2 COMMIT@3', []],
  ['A@1 COMMIT@2 B@3 COMMIT@4', ['commit@2 1']],
  ['A@1 COMMIT@2 a@3', []],
  ['A@1 COMMIT@2 COMMIT@3 b@4', ['commit@2 1']],
  ['a@1 b@2 c@3 b@4 d@5', ['c@3 1', 'a@1 1', 'b@2 2']],
])('finds the gaps between the writes %s, the rarest and latest first', (writes, expected) => {
  const [state, database] = [{}, { kernel: { ports: {} }, termination: { atEnd: new Set() } } as never];
  programsByState.set(state, database);
  const sessions = new ClientSessions(database);
  const recorder = new WriteGapRecorder();
  const view = { now: 0, name: () => 'app' };
  for (const each of [null, state]) recorder.monitor(view as never).onStep?.(0, null, each);
  const session = { client: 1 };
  for (const [statement = '', ms] of writes.split(' ').map((write) => write.split('@'))) {
    view.now = Number(ms) * MILLISECOND;
    Object.assign(session, { statement, isInTransaction: /[A-Z]/.test(statement) });
    sessions.onWrite?.(session as never, statement === 'COMMIT');
  }
  expect(
    recorder.gaps.map(({ statement, at, times }) => `${statement}@${at / MILLISECOND} ${times}`),
  ).toEqual(expected);
});

const GAP: WriteGap = { node: 'app', statement: 'a', at: 5 * SECOND, times: 1 };

it.each<[Partial<WriteGap>, ServiceChanges, number[]]>([
  [{ times: 3 }, {}, [MILLISECOND]],
  [{ times: 4 }, {}, [3 * SECOND]],
  [{ times: 4, at: SECOND }, { chaos: 3 * SECOND }, [3 * SECOND - 1]],
  [{ at: 2 * SECOND }, { kinds: ['kill'] }, [2 * SECOND]],
  [{ at: SECOND }, { kinds: ['kill'] }, []],
  [{ at: SECOND, times: 2 }, { kinds: ['kill'] }, [2 * SECOND]],
  [{ node: 'ann' }, { seeds: 100 }, []],
  [{}, { chaos: 5 * SECOND }, []],
  [{}, { kinds: ['reset'] }, []],
  [{}, { calibration: null }, []],
  [{}, { calibration: { starts: false, writeGaps: [GAP] } }, []],
  [
    {},
    { faults: [UPGRADE, isolationAt(6 * SECOND), isolationAt(6 * SECOND + 1)] },
    [1, MILLISECOND, 6 * SECOND + 1],
  ],
])('for the gap %j of a service with %j, seed 2 has faults at %j', (gap, changes, times) => {
  const [, second] = generatedInputs(withKillInGap, {
    seeds: 2,
    calibration: { writeGaps: [{ ...GAP, ...gap }] },
    ...changes,
  });
  expect(second?.plan.faults.map(({ at }) => at)).toEqual(times);
});

it('gives each of the first eight gaps an even seed, and aims a few later seeds at one of the first four occurrences', () => {
  const writeGaps = 'a b c d e f g h i j k l'
    .split(' ')
    .map((statement) => ({ ...GAP, statement, times: 9 }));
  const trigger = ({ fault }: TimedFault) => (fault as { when: { statement: string; n: number } }).when;
  const triggers = generatedFaults(withKillInGap, { seeds: 1000, calibration: { writeGaps } })
    .flat()
    .map(trigger);
  const labels = triggers.map(({ statement, n }) => `${statement}${n}`).join(' ');
  expect(labels).toMatch(/^a1 b1 c1 d1 e1 f1 g1 h1 (?!i1)/);
  expect(triggers.length / 1000).toBeCloseTo(0.06, 1);
  expect(new Set(triggers.map(({ n }) => n))).toEqual(new Set([1, 2, 3, 4]));
});
