import { describe, expect, it } from 'vitest';
import { formatAdjustments, formatAnswer, formatCaveats } from './comparison-texts.ts';
import type { Comparison, ComparisonRow } from './comparison.ts';
import { formatRowWarnings } from './row-warnings.ts';

const ROW = {
  adjusted: [],
  advice: { errors: [], warnings: [], measures: [] },
  attention: { refused: [], nonMembers: [] },
  isRoutine: false,
  runs: 10,
  missed: 0,
  violated: 0,
  untested: [],
  cells: [],
  measures: {},
  hash: '',
  rerun: [],
};

/** Returns a comparison of `a`, or of `a` and `b`. Each row is given by its values, after a `!` if it has missed. */
function comparisonOf(
  texts: readonly string[],
  more: (values: string[]) => Partial<ComparisonRow> = () => ({}),
) {
  const rows = texts.map((text): ComparisonRow => {
    const values = text.replace('!', '').split(' ');
    return { ...ROW, values, verdict: text.startsWith('!') ? 'missed' : 'passed', ...more(values) };
  });
  const keys = ['a', 'b'].slice(0, rows[0]?.values.length);
  return {
    scenario: 'any',
    keys,
    keysWithoutEffect: [],
    seeds: { from: 1, to: 10 },
    verdict: 'passed',
    objectives: ['any'],
    columns: [],
    rows,
    realMs: 0,
  } satisfies Comparison;
}

describe('the answer', () => {
  const invalid = ([value]: string[]) =>
    value === '1s' ? { advice: { ...ROW.advice, errors: ['too short'] } } : {};

  it('omits a value that meets the objective, but that a real node refuses', () => {
    expect(formatAnswer(comparisonOf(['1s', '2s'], invalid)).at(-1)).toBe('a 2s');
    expect(formatAnswer(comparisonOf(['1s', '!2s'], invalid))).toEqual([
      'no valid value meets the objective',
    ]);
  });

  it('says that no value meets the objective if each has missed it', () => {
    expect(formatAnswer(comparisonOf(['!1s', '!2s']))).toEqual(['no value meets the objective']);
  });

  it.each(['violated', 'vacuous'] as const)('leaves a value open whose runs were %s', (verdict) => {
    const comparison = comparisonOf(['1s', '!2s'], ([value]) => (value === '1s' ? { verdict } : {}));
    expect(formatAnswer(comparison)).toEqual([expect.stringContaining('the question is open'), 'a 1s']);
  });
});

describe('the caveats of an answer', () => {
  it.each([
    [3, /3 seeds may still miss in most runs; 300 seeds would/],
    [10, /up to 30 % of all runs \(95 % confidence\); 300 seeds would/],
    [300, /up to 1 % of all runs \(95 % confidence\)$/],
  ])('bound the share of misses after %i seeds', (runs, text) => {
    expect(formatCaveats(comparisonOf(['1s'], () => ({ runs: 1000, measuredRuns: runs })))).toEqual([
      expect.stringMatching(text),
    ]);
  });

  it('are absent if no value meets the objective', () => {
    expect(formatCaveats(comparisonOf(['!1s', '!2s']))).toEqual([]);
  });

  it.each([
    [['!1s', '2s', '!3s', '!4s'], 'a 2s'],
    [['1s', '!1m', '!500ms'], 'a 1s'],
    [['!0', '5%', '!0.1'], 'a 5%'],
    [['!1 1', '1 2', '!1 3', '2 1', '2 2', '!2 3'], 'a=1 b=2'],
    [['1s', '2s', '!3s'], undefined],
    [['!2s', '1s', '!3s'], undefined],
    [['!tcp', 'http', '!other'], undefined],
  ])('name the passes between misses in %j', (rows, names) => {
    const [, luck] = formatCaveats(comparisonOf(rows));
    expect(luck?.split(' passed between')[0]).toBe(names);
  });
});

it('names an adjusted setting once, with the values that have caused it', () => {
  const comparison = comparisonOf(['1 x', '1 y', '2 x', '2 y'], ([a]) => ({
    adjusted: [{ key: 'all', value: null }, ...(a === '1' ? [{ key: 'lease', value: '1s' }] : [])],
  }));
  expect(formatAdjustments(comparison).slice(0, -1)).toEqual(['all (by seed)', 'lease=1s with a=1']);
});

describe('the warnings of the runs', () => {
  const remark = (kind: string) => ({ kind, text: `a ${kind}`, runs: 2, firstSeed: 7 });
  const warned = ([value]: string[]) => ({
    attention: { ...ROW.attention, remarks: [remark('drift'), ...(value === '1' ? [remark('loop')] : [])] },
  });

  it('are listed once, and first those that depend on the value', () => {
    expect(formatRowWarnings(comparisonOf(['1', '2'], warned))).toEqual([
      'a 1: a loop (2 runs, e.g. seed 7)',
      'all values: a drift (a=1: 2 runs, e.g. seed 7)',
    ]);
  });

  it('are not listed if they are expected effects of generated faults', () => {
    expect(
      formatRowWarnings(comparisonOf(['1'], (values) => ({ ...warned(values), isRoutine: true }))),
    ).toEqual([]);
  });
});
