import fc from 'fast-check';
import { expect, it } from 'vitest';
import { CHAOS_BUGS } from './chaos-bugs.ts';
import { shrunkScreen } from './testing/shrunk-screen.ts';

/** The number of known bugs that are shrunk. Each takes up to a minute. */
const SAMPLED = 8;

const [bugs = []] = fc.sample(fc.subarray([...CHAOS_BUGS], { minLength: SAMPLED, maxLength: SAMPLED }), {
  seed: 1,
  numRuns: 1,
});

const EXAMPLES = [
  'lock.ts',
  'primary-backup.ts',
  'two-phase-commit.ts',
  'counter/system.ts',
  'job-queue/system.ts',
];

it.each([
  ...bugs.map((bug) => `--scenario chaos --mutant ${bug}`),
  ...EXAMPLES.map((file) => `--system examples/${file}`),
])('the first screen has every item of the shrunk scenario, in at most 40 lines: %s', (options) => {
  const { text, lines, itemsInFile, itemsShown } = shrunkScreen(
    ...options.split(' '),
    ...['--seeds', '1..200', '--shrink-for', '20s'],
  );
  expect(itemsShown, text).toBe(itemsInFile);
  expect(lines, text).toBeLessThanOrEqual(40);
});
