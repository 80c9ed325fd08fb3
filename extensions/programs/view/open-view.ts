import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Server, Socket } from 'node:net';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { getSystemErrorName } from 'node:util';
import { inflateRawSync } from 'node:zlib';
import { KEEPER, Keeper } from './keeper.ts';
import { LAUNCHER } from './launcher.generated.ts';
import { NoViewError } from './no-view-error.ts';
import { planView } from './plan.ts';
import type { ViewOptions } from './plan.ts';
import { rebuiltModules } from './rebuilt-modules.ts';
import type { Refusals } from './refusals.ts';
import { REAL_MACHINE, isMachineDisposable } from './view.ts';
import type { View } from './view.ts';

/** The name of the launcher's processes, which do no work of their own. */
export const LAUNCHER_NAME = 'lockstep-view';

/**
 * Opens a throwaway view: its commands see the real files at their paths, and their changes go to memory. It has a
 * network and a list of processes of its own. On a machine that is declared disposable, it returns that machine.
 *
 * @throws {NoViewError} if this machine permits none
 */
export async function openView(options: ViewOptions): Promise<View> {
  if (isMachineDisposable()) return REAL_MACHINE;
  const compiled = (LAUNCHER as Readonly<Record<string, string>>)[process.arch];
  if (process.platform !== 'linux' || compiled === undefined)
    throw new NoViewError('it needs Linux on x64 or arm64');
  const launcher = join(options.folder, LAUNCHER_NAME);
  writeFileSync(launcher, inflateRawSync(Buffer.from(compiled, 'base64')), { mode: 0o700 });
  const { steps, overlays } = planView(options);
  const maps = [idMap('uid', process.geteuid?.()), idMap('gid', process.getegid?.())];
  // Its own process group keeps Ctrl-C from it.
  const child = spawn(launcher, ['open', ...maps, ...steps.flat(), '--', process.execPath, '-e', KEEPER], {
    env: { LD_LIBRARY_PATH: process.env['LD_LIBRARY_PATH'] },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    detached: true,
  });
  const ended = once(child, 'exit').catch(() => undefined);
  const [stdout, stderr] = [child.stdout, child.stderr] as [Readable, Readable];
  const [firstLine, errors] = [once(stdout, 'data'), text(stderr)];
  const keeper = new Keeper(child);
  await keeper.ready.catch(async (error: Error) => {
    const cause = (await errors).trim().replace(/error (\d+)$/, (_text, code) => getSystemErrorName(-code));
    throw new NoViewError(cause === '' ? error.message : `it has failed to ${cause}`);
  });
  const pid = String(await firstLine).trim();
  return {
    isThrowaway: true,
    spawn: (argv, { cwd, ...rest }) => spawn(launcher, ['enter', pid, cwd, ...argv], rest),
    listen: (port = 0, host = '127.0.0.1') => keeper.request({ listen: { port, host } }) as Promise<Server>,
    connect: (connect) => keeper.request({ connect }) as Promise<Socket>,
    writeFile: (...write) => keeper.request({ write }).then(() => () => undefined),
    // A test may have killed the keeper, and so itself, which its exit then shows.
    refusals: () =>
      keeper.request({ refusals: true }).catch(() => REAL_MACHINE.refusals()) as Promise<Refusals>,
    rebuiltModules: () => rebuiltModules(`/proc/${pid}/root`, overlays),
    async close() {
      if (child.connected) child.disconnect();
      await ended;
    },
  };
}

/** Each id keeps its number in the view. Root may map all that exist, and any other user only their own. */
function idMap(kind: 'uid' | 'gid', own: number | undefined): string {
  if (process.geteuid?.() !== 0) return `${own} ${own} 1`;
  return readFileSync(`/proc/self/${kind}_map`, 'utf8').replace(/^ *(\d+) +\d+ +/gm, '$1 $1 ');
}
