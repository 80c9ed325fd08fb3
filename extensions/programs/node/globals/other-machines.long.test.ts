import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const ROOT = join(import.meta.dirname, '../../../..');
const SYSTEM = './extensions/programs/testing/regional-system.ts';

/** Returns the command's output on a real machine with these environment variables. */
async function outputOf(locale: Record<string, string>, ...options: string[]): Promise<unknown> {
  const argv = ['cli/launch.mjs', 'sim', '--system', SYSTEM, '--no-shrink', '--json', ...options];
  const env = { ...process.env, ...locale };
  const failed = await promisify(execFile)(process.execPath, argv, { cwd: ROOT, env }).catch(
    (error: unknown) => error as { readonly stdout: string },
  );
  return JSON.parse(failed.stdout, (key, value: unknown) =>
    ['realMs', 'eventsPerSecond', 'virtualPerReal'].includes(key) ? undefined : value,
  );
}

it.each([[['--seed', '1']], [['--seeds', '1..4', '--jobs', '2']]])(
  'runs a system identically in any real locale and time zone: %j',
  async (options) => {
    const here = await outputOf({ LC_ALL: 'C', TZ: 'UTC' }, ...options);
    expect(JSON.stringify(here)).toContain('0.5 Sun Mar 29 2026 02:30:00 GMT+0000');
    expect(await outputOf({ LC_ALL: 'sv_SE.UTF-8', TZ: 'Europe/Stockholm' }, ...options)).toEqual(here);
  },
);
