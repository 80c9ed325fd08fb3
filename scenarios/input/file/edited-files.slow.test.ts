import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Problem } from '../../../sim/format/yaml/problem.ts';
import { parseConfiguration } from '../configuration/parse-configuration.ts';
import { parseScenario } from './parse-scenario.ts';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

const SCENARIO = read('../../chaos.yaml');
const CONFIGURATION = `${read('../../../docs/examples/openziti.yaml')}
x: &x { a: &a [1, { b: $HOME }], c: *a }
y: { <<: *x, d: *x }
`;

/** Fragments that break the structure or the meaning of a file. */
const PIECES = [
  '',
  ' ',
  '\n',
  '\t',
  '  - ',
  ': ',
  '{',
  '}',
  '[',
  ']',
  '"',
  "'",
  '#',
  '&x ',
  '*x',
  '<<: ',
  '!!int ',
  '|',
  '---\n',
  '${',
  '\u00a0',
  '“',
  '\u0000',
  '\ud800',
  '~',
  '-1',
  '1e9',
  'null',
];

const edits = fc.array(
  fc.record({
    at: fc.double({ min: 0, max: 1, noNaN: true }),
    cut: fc.nat(12),
    put: fc.constantFrom(...PIECES),
  }),
  { minLength: 1, maxLength: 4 },
);

function edited(
  text: string,
  all: readonly { readonly at: number; readonly cut: number; readonly put: string }[],
): string {
  return all.reduce((before, { at, cut, put }) => {
    const from = Math.floor(at * before.length);
    return before.slice(0, from) + put + before.slice(from + cut);
  }, text);
}

/** Asserts that every problem has a position within the text, and a description. */
function expectPositions(text: string, problems: readonly Problem[]): void {
  const lines = text.split('\n');
  expect(problems.length).toBeGreaterThan(0);
  // One edit can cause hundreds of problems, and `expect` takes longer than parsing.
  const isWellFormed = ({ line, column, found, expected }: Problem): boolean =>
    line > 0 &&
    line <= lines.length &&
    column > 0 &&
    column <= (lines[line - 1] ?? '').length + 1 &&
    found !== '' &&
    expected !== '';
  expect(problems.filter((problem) => !isWellFormed(problem))).toEqual([]);
}

describe('a randomly edited file', () => {
  it('is a valid scenario, or is rejected with positions', async () => {
    await fc.assert(
      fc.property(edits, (all) => {
        const text = edited(SCENARIO, all);
        const parsed = parseScenario('s.yaml', text, { properties: [] });
        if (!parsed.ok) expectPositions(text, parsed.problems);
      }),
      { numRuns: 300, seed: 1 },
    );
  });

  it('is a valid configuration, or is rejected with positions', async () => {
    await fc.assert(
      fc.property(edits, (all) => {
        const text = edited(CONFIGURATION, all);
        const parsed = parseConfiguration('c.yaml', text, { HOME: '/root' });
        if (!parsed.ok) expectPositions(text, parsed.problems);
      }),
      { numRuns: 300, seed: 1 },
    );
  });
});
