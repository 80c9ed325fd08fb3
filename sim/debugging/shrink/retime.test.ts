import { expect, it } from 'vitest';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { intervalsOf, prolonged, retimed, roundDuration, withIntervals } from './retime.ts';

const input: SystemInput = {
  seed: 1,
  profile: {
    network: { latency: [1, 1], loss: 0, duplicate: 0, order: 'fifo' },
    disk: { latency: [0, 0] },
    clocks: { driftPpm: 0 },
  },
  plan: {
    faults: [
      { at: 1000, fault: { kind: 'crash', node: 'a', for: 2000 } },
      { at: 3001, fault: { kind: 'isolate', node: 'b' } },
    ],
    requests: [1000, 2500, 6000].map((at) => ({ at, node: 'c', body: null })),
  },
  span: { chaos: 5000, recovery: 2000 },
};

it("a plan has one interval from each fault's start, fault's end or request to the next such time", () => {
  expect(intervalsOf(input)).toEqual([1000, 1500, 500, 1, 1999]);
  expect(withIntervals(input, intervalsOf(input))).toEqual(input);
});

it("changing a plan's intervals moves its faults and requests together, and the recovery with the end of the chaos phase", () => {
  const { plan, span } = withIntervals(input, [100, 200, 300, 0, 399]);
  expect(plan.faults).toEqual([
    { at: 100, fault: { kind: 'crash', node: 'a', for: 500 } },
    { at: 601, fault: { kind: 'isolate', node: 'b' } },
  ]);
  expect(plan.requests.map(({ at }) => at)).toEqual([100, 300, 2000]);
  expect(span).toEqual({ chaos: 1000, recovery: 2000 });
});

it('a fault that waits for a state keeps its duration, and its end is no time of the plan', () => {
  const waiting = { ...input.plan.faults[0], after: { state: 'elected' } };
  const waits = { ...input, plan: { faults: [waiting], requests: [] } };
  expect(intervalsOf(waits)).toEqual([1000, 4000]);
  expect(withIntervals(waits, [100, 400]).plan.faults).toEqual([{ ...waiting, at: 100 }]);
});

it('retiming a plan scales its intervals randomly within the given percentage', () => {
  const firsts = Array.from({ length: 100 }, (_, seed) => intervalsOf(retimed(input, seed, 20))[0] ?? 0);
  expect(Math.min(...firsts)).toSatisfy((least: number) => least >= 800 && least < 850);
  expect(Math.max(...firsts)).toSatisfy((most: number) => most > 1150 && most <= 1200);
  expect(retimed(input, 7, 20)).toEqual({ ...retimed(input, 7, 20), seed: 7 });
});

it('prolonging a run extends its recovery, or its chaos phase if it has no recovery', () => {
  expect(prolonged(input, 1.5).span).toEqual({ chaos: 5000, recovery: 3000 });
  const short = { ...input, span: { chaos: 5000, recovery: 0 } };
  expect(prolonged(short, 1.5).span).toEqual({ chaos: 7500, recovery: 0 });
});

it('rounds a duration to two significant digits', () => {
  expect([1, 99, 1049, 2_698_750].map(roundDuration)).toEqual([1, 99, 1000, 2_700_000]);
});
