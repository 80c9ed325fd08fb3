import { expect, it } from 'vitest';
import { streams } from '../../../../sim/index.ts';
import { generatedInputs } from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';
import { handlerMicros, statementMicros, withAckDelay, withLatencies } from './latencies.ts';

const [statementLatency, handlerLatency] = [
  [0, 5000],
  [0, 50_000],
];

it.each<[ServiceChanges, object, boolean]>([
  [{}, { statementLatency, handlerLatency }, true],
  [{ databases: [] }, { handlerLatency }, true],
  [{ general: [] }, { statementLatency }, false],
  [{ calibration: null }, {}, false],
])('with %j, every third run has the latencies %j', (changes, third, delaysAcks) => {
  const profiles = generatedInputs(withLatencies, { seeds: 6, ...changes }).map(({ profile }) => profile);
  expect(profiles).toEqual([{}, {}, third, {}, {}, third]);
  expect(generatedInputs(withAckDelay, changes)[0]?.profile.ackDelay !== undefined).toBe(delaysAcks);
});

it('a third of the seeds that are texts have latencies', () => {
  const slow = generatedInputs(withLatencies, { prefix: 'seed', seeds: 600 }).filter(
    ({ profile }) => 'handlerLatency' in profile,
  );
  expect(slow.length / 600).toBeCloseTo(1 / 3, 1);
});

it('slows every statement, and one handler in 32 until the recovery', () => {
  const random = streams(1).stream('test');
  const shares = (profile: object, isRecovering: boolean) =>
    [statementMicros, handlerMicros].map((draw) => {
      const kernel = { random, out: { profile, isRecovering: () => isRecovering } };
      return Math.round(
        Array.from({ length: 3200 }, () => draw(kernel as never)).filter(Boolean).length / 100,
      );
    });
  const slow = { statementLatency, handlerLatency };
  expect({
    slow: shares(slow, false),
    recovering: shares(slow, true),
    withoutLatency: shares({}, false),
  }).toEqual({ slow: [32, 1], recovering: [32, 0], withoutLatency: [0, 0] });
});
