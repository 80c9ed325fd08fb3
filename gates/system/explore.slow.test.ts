import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { twoPhaseCommit } from '../../examples/two-phase-commit.ts';
import { explore } from './explore.ts';

const BOUNDS = { crashes: 0, timers: { begin: 1, 'outcome-missing': 1 }, duplicates: 0 };

it('explore returns the coverage of a search that found nothing', async () => {
  const system = twoPhaseCommit({ impatient: false });
  const whole = await explore(system, BOUNDS);
  const part = await explore(system, { ...BOUNDS, depth: 4 });
  expect(whole.isComplete).toBe(true);
  expect(part.isComplete).toBe(false);
  expect(part.depth).toBe(4);
  expect(whole.states).toBeGreaterThan(part.states);
});

it('explore logs the summary of an incomplete search, and nothing after a complete one', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const system = twoPhaseCommit({ impatient: false });
  await explore(system, BOUNDS);
  expect(warn).not.toHaveBeenCalled();
  await explore(system, { ...BOUNDS, depth: 4 });
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('INCOMPLETE'));
});

it('explore throws the report of a violation', async () => {
  const error = await explore(twoPhaseCommit({ impatient: true }), BOUNDS).catch((thrown: unknown) => thrown);
  const { message } = error as Error;
  rmSync(dirname(dirname(/^ {2}html +(.*)$/m.exec(message)?.[1] ?? 'no/such/page')), { recursive: true });
  expect(message).toMatch(/VIOLATED {2}all-nodes-agree[^]*in 9 steps[^]*timer outcome-missing fires/);
});

it('explore rejects a misspelt bound', async () => {
  await expect(explore(twoPhaseCommit({ impatient: false }), { crashs: 1 } as never)).rejects.toThrow(
    "there is no bound 'crashs'",
  );
});
