import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

const SCRIPT = `
  import { simulate } from '${new URL('simulate.ts', import.meta.url).href}';
  let today;
  await simulate(1, async () => void (today = new Intl.DateTimeFormat('en-US').format()));
  console.log(today);`;

// The patches of the locale are global, so only a new process shows whether a run installs them by itself.
it('formats the simulated date in a process that has loaded no file of a program', () => {
  const options = ['--import', 'tsx', '--input-type', 'module', '--eval', SCRIPT];
  const today = execFileSync(process.execPath, options, { encoding: 'utf8' }).trim();
  expect(today).toBe('1/1/2026');
});
