import { afterAll, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { commandsOf } from './testing/page-commands.ts';
import { manual, timeless, transcript } from './testing/readme.ts';

const [FIRST = '', ...OTHERS] = commandsOf(manual.get('docs/cluster/settings.md') ?? '').lockstep;

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const run = (line: string) => sandbox.run(createBackend(sandbox.host()), ...line.split(' '));

/** Joins lines without what the seeds' draws decide: the measures, the numbers of misses, and so the widths of columns. */
const withoutFigures = (lines: readonly string[]): string =>
  lines
    .join('\n')
    .replace(/(?<=✓ met|✗ missed).*/g, (figures) => figures.replace(/[\d.]+/g, 'N'))
    .replace(/ +/g, ' ');

it('shows the table and the answer that the first command prints', { timeout: 600_000 }, async () => {
  expect(await run(FIRST)).toBe(0);
  expect(withoutFigures(timeless(sandbox.stdout))).toContain(withoutFigures(transcript('vary base_timeout')));
});

it.each(OTHERS)('answers its question with %s', { timeout: 600_000 }, async (line) => {
  expect(await run(`${line.replace(/ --seeds \S+/, '')} --seeds 1..2`)).toBe(0);
  expect(sandbox.stdout).toContain('the objective is met in each of 2 seeds by');
});
