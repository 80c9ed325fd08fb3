import { expect, it } from 'vitest';
import { CauseSearch } from './cause-search.ts';
import type { Cause } from './cause.ts';
import { ModelledRun, OUTAGE } from './testing/modelled-run.ts';
import type { WaitModel } from './testing/modelled-run.ts';

const needs =
  (faults: RegExp): WaitModel =>
  ({ kept }) =>
    faults.test(kept);
const summaryOf = ({ because, parts, since, again, left }: Cause) => ({
  because,
  parts: parts.map(({ position }) => 'abcdef'[position]).join(''),
  since,
  again: `${again.times}/${again.of}`,
  left,
});

function causeOf(
  model: WaitModel,
  run = new ModelledRun(),
  { known = [] as number[], from = OUTAGE.from } = {},
) {
  const reported: Cause[] = [];
  const sets = known.length === 0 ? [] : [run.parts.filter(({ position }) => known.includes(position))];
  run.complete(
    new CauseSearch(run.experiments, OUTAGE, run.parts).cause(sets, (cause) => reported.push(cause)),
    model,
    from,
  );
  return reported.at(-1) as Cause;
}
const none = (because: string) => ({ because, parts: '', again: '0/0', left: 1 });

it.each<[string, WaitModel, object]>([
  ['one fault', needs(/b/), { parts: 'b' }],
  ['four faults', needs(/bcde/), { parts: 'bcde' }],
  ['five faults', needs(/abcde/), { because: 'unknown', parts: 'abcde' }],
  ['either of two faults', ({ kept }) => kept.includes('d') || (kept.includes('b') && 0.7), { parts: 'bd' }],
  [
    'any of three faults, of which no second one helps alone',
    needs(/[abc]/),
    { because: 'unknown', parts: 'a', since: 60, left: 1 },
  ],
  ['nothing', () => 1, none('no-fault')],
  ['the original seed', () => 0, none('chance')],
  ['any other seed', ({ draw }) => draw > 0 || 0.5, none('unknown')],
  ['a fault that gives half of it', ({ kept }) => kept.includes('b') && 0.5, { parts: 'b' }],
  ['a fault that gives less', ({ kept }) => kept.includes('b') && 0.49, none('chance')],
  ['a fault that leaves a quarter', ({ kept }) => kept.includes('b') || 0.25, { parts: 'b', left: 0.25 }],
  ['a fault that leaves more', ({ kept }) => kept.includes('b') || 0.26, none('unknown')],
  [
    'a fault that leaves half with the original seed',
    ({ kept, draw }) => kept.includes('b') || (draw === 0 && 0.5),
    { parts: 'b', left: 0.5 },
  ],
  [
    'a fault and four of five seeds',
    ({ kept, draw }) => kept.includes('b') && draw % 10 !== 2,
    { parts: 'b', again: '4/5' },
  ],
  [
    'a fault and three of five seeds',
    ({ kept, draw }) => kept.includes('b') && draw % 10 > 2,
    none('chance'),
  ],
  [
    'a second fault, except with two seeds',
    ({ kept, draw }) => (draw < 3 ? /b/ : /b.*d/).test(kept),
    { parts: 'bd' },
  ],
  [
    'a second fault, except with three seeds',
    ({ kept, draw }) => (draw < 4 ? /b/ : /b.*d/).test(kept),
    none('unknown'),
  ],
  [
    'a fault and the traces of earlier ones',
    ({ kept, injected, draw }) => kept.includes('e') && injected.includes('abc') && draw % 10 !== 5,
    { parts: 'abce', again: '4/5' },
  ],
  [
    'a fault and the traces of too many',
    ({ kept, injected }) => kept.includes('e') && injected.includes('abcd'),
    { parts: 'e', since: 60 },
  ],
  [
    'a fault and the state just before the wait',
    ({ kept, since }) => kept.includes('e') && since === 100,
    { parts: 'e', since: 100 },
  ],
])('explains a wait that needs %s', (_name, model, expected) => {
  expect(summaryOf(causeOf(model))).toEqual({
    because: 'parts',
    since: null,
    again: '5/5',
    left: 0,
    ...expected,
  });
});

it.each([
  ['a', [60, 10, 40, 30, 20]],
  ['c', [60, 10, 40, 30]],
  ['e', [60, 10, 40, 50]],
])('bisects for the last moment before the lasting damage of %s', (node, moments) => {
  const run = new ModelledRun({ fields: { [node]: { for: 1 } } });
  expect(summaryOf(causeOf(({ injected }) => injected.includes(node), run))).toMatchObject({
    because: 'parts',
    parts: node,
    since: null,
  });
  const healed = run.trials.slice(
    0,
    run.trials.findIndex(({ kept }) => kept !== ''),
  );
  expect(healed.map(({ since }) => since)).toEqual(moments.flatMap((at) => [at, at]));
});

it.each([
  [[1, 2], 'bc'],
  [[2], 'b'],
  [[0, 1], 'b'],
])('reuses the known cause %j only if it is active and sufficient', (known, parts) => {
  const model: WaitModel = ({ kept, draw }) => (kept.includes('b') ? draw !== 5 : draw > 20 && 0.5);
  expect(summaryOf(causeOf(model, new ModelledRun({ fields: { a: { for: 50 } } }), { known }))).toMatchObject(
    { because: 'parts', parts },
  );
});

it('does not reuse a known cause without which the wait remains', () => {
  expect(summaryOf(causeOf(needs(/[bd]/), new ModelledRun(), { known: [1] })).parts).toBe('bd');
});

it('accepts the wait at another time while a fault lasts', () => {
  expect(causeOf(needs(/b/), new ModelledRun({ fields: { a: { for: 1 } } }), { from: 500 })).toMatchObject({
    because: 'parts',
    orUntil: 1000,
  });
});

it('targets a role only if the name does not reproduce the wait', () => {
  const rolesFor = (model: WaitModel) =>
    causeOf(
      model,
      new ModelledRun({
        roles: [
          ['f', '@1'],
          ['e', '@2'],
        ],
      }),
    ).roles;
  expect(
    [
      needs(/@1/),
      needs(/f|@1/),
      ({ kept, since }: Parameters<WaitModel>[0]) => (since < 60 ? /f|@1/ : /@1/).test(kept),
    ].map(rolesFor),
  ).toEqual([[{ f: '@1' }], [{}], [{ f: '@1' }]]);
});

it.each([
  [2, 0.5, { because: 'parts', again: '5/5' }],
  [2, 0.51, { because: 'no-fault', again: '0/0' }],
  [3, 0, { because: 'no-fault', again: '3/4' }],
])(
  'explains an outage that %i of 4 runs without faults have, and of which %d remains without faults',
  (times, left, expected) => {
    const run = new ModelledRun();
    const reported: Cause[] = [];
    run.complete(
      new CauseSearch(run.experiments, OUTAGE, run.parts).causeWithinBaseline({ times, of: 4 }, [], (cause) =>
        reported.push(cause),
      ),
      ({ kept, draw }) => kept.includes('b') || (draw === 0 && left),
    );
    expect(reported.map(summaryOf).at(-1)).toMatchObject(expected);
  },
);

it.each([
  [10, 200, 'unknown', null],
  [40, 120, 'parts', 60],
  [40, 119, 'parts', 50],
])('branches within the first quarter of a wait from %i to %i µs', (from, until, because, since) => {
  const run = new ModelledRun();
  const reported: Cause[] = [];
  const parts = because === 'unknown' ? [{ kind: 'fault' as const, position: 1, at: until }] : run.parts;
  run.complete(
    new CauseSearch(run.experiments, { ...OUTAGE, from, until }, parts).cause([], (cause) =>
      reported.push(cause),
    ),
    (trial) => trial.kept.includes('b') && trial.since > 40,
  );
  expect(reported.at(-1)).toMatchObject({ because, since });
});
