import { expect, it } from 'vitest';
import { keptOf, trialWithout } from './experiments.ts';
import { ModelledRun, OUTAGE } from './testing/modelled-run.ts';
import type { WaitModel } from './testing/modelled-run.ts';

const START = { since: 0, after: 0, byRole: false };
const REQUEST = { kind: 'request', position: 1, at: 20 } as const;

it('knows when each fault or request ends', () => {
  const { experiments, parts } = new ModelledRun({
    fields: { a: { for: 5 }, b: { for: 0 }, c: { for: 5000 }, d: { for: 5, when: { on: 'save', n: 1 } } },
  });
  expect([...parts, { ...REQUEST, position: 0 }].map((part) => experiments.endOf(part))).toEqual([
    15, 21, 1000, 1000, 1000, 1000, 21,
  ]);
  expect([20, 100, 7].map((at) => experiments.eventBefore(at))).toEqual([20, 100, 0]);
  expect(experiments.branchPointsAt(0)).toEqual([START]);
});

it('averages the draws, each at most 1, and runs no experiment twice', () => {
  const run = new ModelledRun({ fields: { a: { for: 10 } } });
  for (const parts of [run.parts, run.parts.toReversed()])
    expect(
      run.complete(
        run.experiments.remainingFraction(
          { ...OUTAGE, orUntil: 900 },
          parts,
          { ...START, since: 20 },
          [1, 4],
        ),
        ({ draw }) => draw / 2,
      ),
    ).toBe(0.75);
  expect(run.trials.map(({ kept }) => kept)).toEqual(['bcdef', 'bcdef']);
});

it('gives up at the second seed that does not reproduce the wait', () => {
  const run = new ModelledRun();
  expect(
    run.complete(run.experiments.tryReproducing(OUTAGE, [], START, 10), ({ draw }) => draw === 12),
  ).toEqual({ draws: [12], of: 3 });
});

it('targets roles from the branch point on', () => {
  const run = new ModelledRun({
    roles: [
      ['b', '@1'],
      ['c', '@2'],
    ],
  });
  const start = { since: 30, after: 30, byRole: true };
  run.complete(run.experiments.reproduces(OUTAGE, run.parts, start, [1]), () => 1);
  expect(run.trials).toMatchObject([{ kept: 'ab@2def' }]);
  expect(
    [...run.parts.slice(1, 3), { ...REQUEST, at: 30 }].map((part) => run.experiments.rolesOf(part, start)),
  ).toEqual([{}, { c: '@2' }, {}]);
});

it('does not repeat an experiment by role if none of its faults has one', () => {
  const run = new ModelledRun({ roles: [['b', '@1']] });
  for (const byRole of [false, true])
    run.complete(run.experiments.reproduces(OUTAGE, run.parts.slice(2), { ...START, byRole }, [1]), () => 1);
  expect(run.trials).toHaveLength(1);
});

it.each([
  ['b', [0]],
  ['@1', [0]],
  ['x', []],
])('finds the settings that always prevent a wait for %s', (target, values) => {
  const run = new ModelledRun({ roles: [['b', '@1']], settings: [2, 0] });
  const model: WaitModel = ({ kept, setting, draw }) => kept.includes(target) && (setting ?? draw) === draw;
  expect(
    run
      .complete(run.experiments.findPreventingVariations(OUTAGE, run.parts, START), model)
      .map(({ value }) => value),
  ).toEqual(values);
});

it('tells a request from the fault at the same position', () => {
  const { input } = new ModelledRun();
  const plan = { ...input.plan, requests: [0, 1].map((at) => ({ at, node: 'a', body: 0 })) };
  expect(trialWithout({ ...input, plan }, [REQUEST]).input.plan).toEqual({
    ...plan,
    requests: plan.requests.slice(0, 1),
  });
  expect(keptOf({ ...input, plan }, [REQUEST], [])).toEqual({
    faults: new Set(plan.faults.keys()),
    requests: new Set([0]),
  });
});
