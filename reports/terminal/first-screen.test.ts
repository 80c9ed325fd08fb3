import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ChainStep } from '../failure/chain-steps.ts';
import { MAX_PLAN_STEPS } from '../failure/plan-steps.ts';
import { sampleViolation } from '../testing/sample.ts';
import { SCREEN_LINES, firstScreen } from './first-screen.ts';
import { plainPaint } from './paint.ts';

const HEAD = ['heading'];
const FOOT = Array.from({ length: 10 }, () => '  command');
const textOf = (lines: readonly string[]): string => lines.join(' ').replace(/\s+/g, ' ');

const phrase = fc.array(fc.constantFrom('receives', 'vote', '(term 5)', 'leadership'), {
  minLength: 1,
  maxLength: 20,
});
const step = fc.record({
  phrases: fc.array(phrase, { minLength: 1, maxLength: 5 }),
  isEvidence: fc.boolean(),
  changes: fc.nat(4),
  isPlanned: fc.boolean(),
});

/** Chains of any length, with states and source lines. At most `MAX_PLAN_STEPS` of their steps are items of the plan. */
const chains = fc.array(step, { minLength: 1, maxLength: 40, size: 'max' }).map((drawn) => {
  let items = 0;
  const steps = drawn.map(({ phrases, isEvidence, changes, isPlanned }, n): ChainStep => {
    const planned = isPlanned && items++ < MAX_PLAN_STEPS ? [`item ${n}.`] : [];
    return {
      n,
      at: n,
      node: 'ctrl1',
      ...(isEvidence && { isEvidence }),
      ...(planned[0] && { planned: planned[0] }),
      words: [...planned, ...phrases.map((words) => words.join(' '))].join('; '),
      changes: Array.from({ length: changes }, () => ({ name: 'term', before: '1', after: '2' })),
    };
  });
  const state = { node: 'ctrl1', fields: { term: '2' }, details: { quorum: '3' } };
  const line = { at: 0, node: 'ctrl1', file: 'vote.ts', line: 1, action: 'saves' };
  const last = { states: [state, state], code: Array.from({ length: 8 }, () => line) };
  return steps.map((each, at) => (at === steps.length - 1 ? { ...each, ...last } : each));
});

it('fits any chain into the screen, with each item of the plan and no word cut', async () => {
  const fits = fc.property(chains, fc.nat(3), (chain, linesAbove) => {
    const lines = firstScreen(
      { linesAbove, head: HEAD, violation: sampleViolation, chain, foot: FOOT },
      plainPaint,
    );
    expect(linesAbove + lines.length).toBeLessThanOrEqual(SCREEN_LINES);
    expect(textOf(lines).match(/item \d+\./g) ?? []).toEqual(chain.flatMap(({ planned }) => planned ?? []));
    expect(textOf(lines)).not.toMatch(/\w…/);
  });
  await fc.assert(fits, { seed: 1, numRuns: 100 });
});

it.each(['something else', undefined])('never cuts the message, if the actual value is %s', (other) => {
  const message = `${'The message goes on. '.repeat(40)}It ends.`;
  const violation = { ...sampleViolation, message, seen: other ?? message };
  expect(textOf(firstScreen({ head: HEAD, violation, chain: [], foot: FOOT }, plainPaint))).toContain(
    message,
  );
});

it('gives up the description of the property and most clues for a chain that needs the room', () => {
  const clue = { label: 'logged', lines: ['first', 'second', 'third', 'fourth'] };
  const violation = { ...sampleViolation, clues: [clue, clue, clue, clue, clue] };
  const textWith = (length: number): string => {
    const chain = Array.from({ length }, (_, n) => ({ n, at: n, node: 'a', words: 'steps' }));
    return textOf(
      firstScreen({ head: HEAD, violation, sentence: 'It holds.', chain, foot: FOOT }, plainPaint),
    );
  };
  expect(textWith(1)).toMatch(/It holds\..*fourth/);
  expect(textWith(20)).not.toMatch(/It holds|second/);
});

it("leaves a crash's whole stack to the full report", () => {
  const violation = { ...sampleViolation, clues: [{ label: 'stack', lines: ['write (logger.js:1:1)'] }] };
  expect(textOf(firstScreen({ head: HEAD, violation, chain: [], foot: FOOT }, plainPaint))).not.toContain(
    'logger',
  );
});

it('shows the facts of a cluster before the last step, within one screen', async () => {
  const lines = (label: string, length: number): { label: string; lines: string[] } => ({
    label,
    lines: Array.from({ length }, (_, at) => `${label} ${at + 1}.`),
  });
  await fc.assert(
    fc.property(
      chains,
      fc.integer({ min: 1, max: 60 }),
      fc.integer({ min: 1, max: 9 }),
      (steps, past, members) => {
        const facts = [lines('votes', 3), lines('history', past), lines('members', members)];
        const chain = [...steps, { n: 99, at: 99, node: 'ctrl1', words: 'wins', facts }];

        const screen = firstScreen({ head: HEAD, violation: sampleViolation, chain, foot: FOOT }, plainPaint);

        expect(screen.length).toBeLessThanOrEqual(SCREEN_LINES);
        expect(textOf(screen)).toMatch(
          new RegExp(`votes 3\\. .*history ${past}\\. members members 1\\. .* wins`),
        );
      },
    ),
    { seed: 1, numRuns: 30 },
  );
});

it.each([
  ['omits repeated logs and goroutines beside the facts of a conflict', [], true, false],
  ['omits them beside a stall with a conflict', ['conflict', 'history'], false, false],
  ['keeps them beside any other stall', ['history'], false, true],
])('%s', (_title, labels, hasFacts, isShown) => {
  const clues = [...labels, 'repeats', 'blocked'].map((label) => ({ label, lines: ['text'] }));
  const facts = [{ label: 'history', lines: ['a leads'] }];
  const chain = [{ n: 1, at: 1, node: 'a', words: 'wins', ...(hasFacts && { facts }) }];

  const text = textOf(
    firstScreen({ head: HEAD, violation: { ...sampleViolation, clues }, chain, foot: FOOT }, plainPaint),
  );

  expect({ repeats: text.includes('repeats'), blocked: text.includes('blocked') }).toEqual({
    repeats: isShown,
    blocked: isShown,
  });
});

it("shows the lines that have read the state beside a conflict, but no Go program's stack", () => {
  const line = { at: 1, node: 'a', line: 1, action: '' };
  const code = [
    { ...line, file: 'bolt.go', callers: [] },
    { ...line, file: 'vote.ts' },
  ];
  const chain = [
    { n: 1, at: 1, node: 'a', words: 'wins', code, facts: [{ label: 'history', lines: ['a leads'] }] },
  ];

  const text = textOf(firstScreen({ head: HEAD, violation: sampleViolation, chain, foot: FOOT }, plainPaint));

  expect(text.match(/\w+\.(?:go|ts):1/g)).toEqual(['vote.ts:1']);
});

it.each([
  [1, ['… more lines are in the report', '0:00.00 fault: crash ctrl1']],
  [6, ['… earlier lines are in the report', expect.stringContaining('leads')]],
])('keeps the %i faults at the start of a shortened history only if they are few', (faults, expected) => {
  const lines = Array.from({ length: 60 }, (_, at) =>
    at < faults ? '0:00.00 fault: crash ctrl1' : `0:01.00 ctrl1 leads term ${at}`,
  );
  const violation = { ...sampleViolation, clues: [{ label: 'history', lines }] };

  const screen = firstScreen({ head: HEAD, violation, chain: [], foot: FOOT }, plainPaint);

  const from = screen.findIndex((line) => line.includes('history'));
  expect(screen.slice(from, from + 2).map((line) => line.slice(13))).toEqual(expected);
  expect(screen.length).toBeLessThanOrEqual(SCREEN_LINES);
});
