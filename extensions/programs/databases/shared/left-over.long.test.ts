import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';

const LAUNCHER = fileURLToPath(new URL('../../../../cli/launch.mjs', import.meta.url));
const EXAMPLES = fileURLToPath(new URL('../../../../examples', import.meta.url));
/**
 * Systems with a server, each with the socket of the server's second start, which belongs to the first run.
 */
const SYSTEMS = [
  { system: 'shop', server: 'postgres', socket: join('run2', '.s.PGSQL.5432') },
  { system: 'letters', server: 'redis', socket: join('run2', 'redis') },
];

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-left-'));
  // The server runs as another user if the test runs as root.
  chmodSync(folder, 0o1777);
});
afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

/** Returns the temporary folders of one kind of server. */
function folders(server: string): readonly string[] {
  return readdirSync(folder).filter((name) => name.startsWith(`lockstep-${server}-`));
}

/** Returns the processes that are running in the folder. */
function processes(): readonly string[] {
  return readdirSync('/proc').filter((pid) => {
    try {
      return /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(folder);
    } catch {
      return false;
    }
  });
}

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 50));
}

const CASES = SYSTEMS.flatMap((each) =>
  (['SIGINT', 'SIGKILL'] as const).map((signal) => ({ ...each, signal })),
);

it.each(CASES)(
  'leaves no $server server behind after $signal',
  async ({ system, server, socket, signal }) => {
    const file = join(EXAMPLES, system, 'system.ts');
    const argv = [LAUNCHER, 'sim', '--system', file, '--seeds', '1..1000', '--jobs', '1'];
    const child = spawn(process.execPath, argv, { cwd: folder, env: { ...process.env, TMPDIR: folder } });
    const ended = new Promise((resolve) => child.once('exit', resolve));
    await until(() => folders(server).some((name) => existsSync(join(folder, name, socket))));
    expect(processes()).not.toEqual([]);
    child.kill(signal);
    await ended;
    await until(() => folders(server).length === 0 && processes().length === 0);
  },
);
