import { describe, expect, it } from 'vitest';
import { BUILT_IN, always, summarise, withHeadlines } from '../../sim/index.ts';
import type { PropertyInfo } from '../../sim/index.ts';
import { checklistLines } from '../terminal/checklist-lines.ts';
import { plainPaint } from '../terminal/paint.ts';
import { checklistOf, crossOf } from './checklist.ts';
import type { CheckedResults } from './checklist.ts';

const info = (id: string): PropertyInfo => ({ id, sentence: '', requirements: [], kind: 'always' });
const MANY = Array.from({ length: 10 }, (_, n) => `rule-${n}`);
const INFOS = withHeadlines(
  [
    ...BUILT_IN,
    { ...info('in-time'), bounds: { waitMs: 3_000 } },
    ...['one-owner', 'one-grant', 'not-early', ...MANY].map(info),
  ],
  [
    { title: 'lock', property: 'one-owner', figure: '{checks} grant(s)', related: ['one-grant'] },
    {
      title: 'waits',
      property: 'in-time',
      measure: 'waitMs',
      figure: '{waitMs.n} wait(s), slowest {waitMs.max} (limit {limit})',
      related: [{ property: 'not-early', figure: 'none early' }],
    },
  ],
);
const MEASURES = { waitMs: summarise([10, 2_130]) ?? expect.unreachable() };
const ALL = Object.fromEntries(INFOS.map(({ id }) => [id, 1]));

/** `exercised` lists the properties that were checked. */
function checklist(
  exercised: Record<string, number>,
  { measures = MEASURES, violations = [] }: Partial<CheckedResults> = {},
) {
  const results = Object.entries(exercised).map(([id, times]) => {
    const isViolated = violations.some(({ property }) => property === id);
    const status = isViolated ? 'violated' : times > 0 ? 'held' : 'not-exercised';
    return { id, kind: 'always', status, exercised: times } as const;
  });
  return checklistOf({ infos: INFOS.filter(({ id }) => id in exercised), results, measures, violations });
}

it("names the user's own properties first, however many of Lockstep's are folded", () => {
  const infos = [...INFOS, { ...info('mine'), isOwn: true } as const];
  const results = infos.map(({ id }) => ({ id, kind: 'always', status: 'held', exercised: 1 }) as const);
  const { rows } = checklistOf({ infos, results, measures: MEASURES, violations: [] });

  expect(rows.map(({ title }) => title)).toEqual(['mine', 'lock', 'waits']);
});

const statuses = (...given: Parameters<typeof checklist>) =>
  checklist(...given).rows.map(({ title, status }) => `${title}: ${status}`);

describe('the checklist', () => {
  it('names a property with exempt checks, which it would otherwise only count', () => {
    const excused = [{ effect: 'exempt', cause: 'as a declared exit', checks: 6 }] as const;
    const results = [{ id: 'no-crash', kind: 'always', status: 'held', exercised: 7, excused }] as const;
    const { rows } = checklistOf({ infos: BUILT_IN, results, measures: {}, violations: [] });
    expect(rows).toMatchObject([{ title: 'no-crash', figure: '7 checks; 6 exempt as a declared exit' }]);
  });

  it('leads with the headlines in their order, and counts the other properties', () => {
    expect(checklistLines(checklist({ ...ALL, 'rule-0': 0 }), plainPaint)).toEqual([
      '  ✓ lock                1 grant',
      '  ✓ waits               2 waits, slowest 2.13 s (limit 3 s), none early',
      '  ✓ 13 more properties  held, and 1 not exercised (see --verbose)',
    ]);
  });

  it.each([
    [0, '0 grants'],
    [11, '11 grants'],
    [1_001, '1,001 grants'],
  ])("uses the right singular or plural in a headline's text for a count of %i", (n, figure) => {
    const { rows } = checklistOf({
      infos: withHeadlines([info('a')], [{ title: 'a', property: 'a', figure: '{grants.n} grant(s)' }]),
      results: [{ id: 'a', kind: 'always', status: 'held', exercised: 1 }],
      measures: n === 0 ? {} : { grants: { n, right: n, share: 1 } },
      violations: [],
    });
    expect(rows[0]?.figure).toBe(figure);
  });

  it('never shows an unexercised headline as held, even if its related properties held', () => {
    expect(statuses({ ...ALL, 'one-owner': 0 })).toEqual(['lock: not-exercised', 'waits: held']);
    expect(statuses(ALL, { measures: {} })).toEqual(['lock: held', 'waits: not-exercised']);
  });

  it('claims nothing for a property that was not checked', () => {
    expect(checklist({ 'in-time': 1 }).rows.map(({ figure }) => figure)).toEqual([
      '2 waits, slowest 2.13 s (limit 3 s)',
    ]);
    expect(statuses({ 'one-grant': 1 })).toEqual(['one-grant: held']);
  });

  it('lists every property except the built-in ones if a system has only a few', () => {
    const few = { 'no-crash': 1, 'no-storm': 1, 'rule-0': 4, 'rule-1': 0 };
    expect(statuses(few)).toEqual(['rule-0: held', 'rule-1: not-exercised']);
    expect(checklist(few).others).toEqual({ held: 2, notExercised: 0 });
  });

  it('gives a violated property that supports a headline its own row, and leaves the headline undecided', () => {
    const violations = [
      { property: 'one-grant' },
      { property: 'rule-3', protects: 'in-time' },
      { property: 'one-grant' },
    ];
    expect(checklist(ALL, { violations }).rows).toMatchObject([
      { title: 'lock', status: 'undecided', violations: [] },
      { title: 'waits', status: 'undecided', violations: [] },
      {
        title: 'one-grant',
        status: 'violated',
        supports: 'lock',
        violations: [{ property: 'one-grant', runs: 2 }],
      },
      {
        title: 'rule-3',
        status: 'violated',
        supports: 'waits',
        violations: [{ property: 'rule-3', runs: 1 }],
      },
    ]);
  });

  it('crosses out exactly the violated property, whichever that is and whatever it protects', () => {
    for (const { id: property } of INFOS)
      for (const protects of [undefined, 'one-owner', 'in-time', 'one-grant']) {
        const violation = { property, ...(protects && { protects }) };
        const crossed = checklist(ALL, { violations: [violation] }).rows.filter(
          ({ status }) => status === 'violated',
        );
        expect(crossed).toMatchObject([{ property, title: crossOf(violation, INFOS).title }]);
      }
  });

  it('gives any other violated property a row', () => {
    const violations = [{ property: 'rule-3' }, { property: 'no-crash' }];
    expect(statuses(ALL, { violations }).slice(2)).toEqual(['no-crash: violated', 'rule-3: violated']);
  });
});

describe('a headline', () => {
  const result = (id: string, exercised: number, exemption?: string) =>
    ({
      id,
      kind: 'always',
      status: exercised > 0 ? 'held' : 'not-exercised',
      exercised,
      ...(exemption && { exemption }),
    }) as const;
  const infos = withHeadlines(
    [{ ...info('in-time'), bounds: { checkedMs: 3_000 } }, info('contended')],
    [
      {
        title: 'waits',
        property: 'in-time',
        measure: 'checkedMs',
        measureIfExempt: 'waitMs',
        situation: 'contended',
      },
    ],
  );
  const rowOf = (results: CheckedResults['results'], measures: CheckedResults['measures']) =>
    checklistOf({ infos, results, measures, violations: [] }).rows[0];

  it.each([
    [MEASURES, 'up to 2.13 s measured'],
    [{}, 'nothing measured'],
  ])('that the settings exempt shows what was measured, and names them', (measures, measured) => {
    expect(rowOf([result('in-time', 0, 'timeout 9 s')], measures)).toMatchObject({
      status: 'not-exercised',
      figure: `${measured}; the limit of 3 s does not apply with timeout 9 s`,
    });
  });

  it.each([
    [0, 'not-exercised'],
    [1, 'held'],
  ])('whose situation arose %i times is %s', (times, status) => {
    const results = [result('in-time', 5), result('contended', times)];
    expect(rowOf(results, { checkedMs: MEASURES.waitMs })?.status).toBe(status);
  });
});

it.each([
  ['at most one holder', 'at-most-one-holder'],
  ['任期不超过一百', '任期不超过一百'],
  ['die Größe bleibt', 'die Größe bleibt'],
  ['2 leaders never meet', '2 leaders never meet'],
  ['任期\n::error::forged', '任期 ::error::forged'],
])('names the property %j as %s', (sentence, title) => {
  const infos = always(sentence, () => true).properties;
  const results = infos.map(({ id }) => ({ id, kind: 'always', status: 'held', exercised: 1 }) as const);
  const lines = checklistLines(checklistOf({ infos, results, measures: {}, violations: [] }), plainPaint);
  expect(lines).toEqual([`  ✓ ${title}  1 check`]);
});
