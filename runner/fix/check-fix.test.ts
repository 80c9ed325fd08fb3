import { expect, it } from 'vitest';
import { fixDoubts, recheckResult } from '../../reports/index.ts';
import { SpecError } from '../../sim/index.ts';
import { checkFix } from './check-fix.ts';

const held = () => ({
  violation: null,
  events: 1,
  counts: { faults: {} },
  properties: [{ id: 'p', status: 'held' }],
});
const notExercised = () => ({ ...held(), properties: [{ id: 'p', status: 'not-exercised' }] });
const neverStarted = () => ({ ...held(), neverStarted: 'a' });
function rejected(): never {
  throw new SpecError('plan', 'the plan is invalid');
}

/** Returns what the user reads after six nearby runs. */
async function textOf(resultOf: (number: number) => object, before?: object): Promise<string> {
  const prepare = (number: number) => ({
    system: {},
    plan: { faults: [] },
    run: () => Promise.resolve({ result: resultOf(number) }),
  });
  const stored = { property: 'p', before, nearby: { prepare } };
  const { report } = await checkFix(stored, { nearbyRuns: 6 }, () => Promise.resolve());
  return [...recheckResult(report), JSON.stringify(fixDoubts(report))].join(' ');
}

it.each(Object.entries({ rejected, notExercised, neverStarted }))(
  'nearby runs of the kind %s do not confirm a fix',
  async (_kind, resultOf) => {
    const text = await textOf(resultOf);
    expect(text).toContain('no nearby run decided p');
    expect(text).toContain('6 did not decide p');
  },
);

it.each([
  { undecided: 'none', isUndecided: () => false, runs: 420, isConfirmed: true },
  { undecided: 'every 21st', isUndecided: (number) => number % 21 === 0, runs: 440, isConfirmed: true },
  { undecided: 'most', isUndecided: (number) => number % 4 !== 0, runs: 420, isConfirmed: false },
])(
  'a rare failure gets $runs nearby runs, however long they are, if $undecided of them decide nothing',
  async ({ isUndecided, runs, isConfirmed }) => {
    const prepare = (number: number) => ({
      system: { kind: 'processes' },
      plan: { faults: [] },
      run: () =>
        Promise.resolve({
          result: { ...(isUndecided(number) ? notExercised() : held()), events: 1_000_000 },
        }),
    });
    const stored = { property: 'p', before: { failures: 1, runs: 140 }, nearby: { prepare } };
    const origin = { original: { prepare }, variants: { prepare } };

    const { report } = await checkFix({ ...stored, origin }, {}, () => Promise.resolve());

    expect({ runs: report.runs, isConfirmed: report.decided >= 420 }).toEqual({ runs, isConfirmed });
  },
);

it.each([
  { deciding: 'every 10th', every: 10, events: 20_000, runs: 25, decided: 2 },
  { deciding: 'every 10th', every: 10, events: 2000, runs: 120, decided: 12 },
  { deciding: 'none', every: Infinity, events: 500, runs: 15, decided: 0 },
])(
  'a kept test makes $runs nearby runs of $events events if $deciding decides the property',
  async ({ every, events, runs, decided }) => {
    const prepare = (number: number) => ({
      system: { kind: 'processes' },
      plan: { faults: [] },
      run: () => Promise.resolve({ result: { ...(number % every === 0 ? held() : notExercised()), events } }),
    });
    const stored = { property: 'p', before: { failures: 5, runs: 20 }, nearby: { prepare } };
    const origin = { original: { prepare }, variants: { prepare } };

    const { report } = await checkFix({ ...stored, origin }, { isKept: true }, () => Promise.resolve());

    expect({ runs: report.runs, decided: report.decided }).toEqual({ runs, decided });
  },
);

it('only the nearby runs that decide the property count towards the number that confirms a fix', async () => {
  const text = await textOf((number) => (number <= 2 ? held() : notExercised()), { failures: 20, runs: 20 });
  expect(text).toMatch(/not reproduced in 6 nearby runs.* 4 did not decide p.*--nearby 9,/);
});

it.each([
  ['no nearby run failed before it either', { failures: 0, runs: 20 }],
  ['too few runs decided p for so rare a failure', { failures: 1, runs: 20 }],
])('six nearby runs that pass leave a fix undecided if %s', async (reason, before) => {
  expect(await textOf(held, before)).toContain(`because ${reason}`);
});
