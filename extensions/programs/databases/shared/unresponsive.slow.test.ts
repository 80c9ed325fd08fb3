import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { Backend } from '../postgres/backend.ts';
import { MACHINE_CLOCK } from './clock/machine-clock.generated.ts';
import { keepEventLoopAlive } from '../../runtime/real-work.ts';
import { createServerFolder } from './server-folder.ts';
import { ServerSupervisor } from './server-supervisor.ts';
import type { ServerKind } from './server-supervisor.ts';
import { ServerProcess } from './server/server-process.ts';

afterEach(() => void vi.unstubAllEnvs());

/** Starts a server that logs a line, and then never reports to the simulator. */
async function startMute(libraries: ServerKind['libraries']): Promise<void> {
  const command = `sh -c 'echo waiting for a licence; exec sleep 60'`;
  const supervisor = new ServerSupervisor({
    name: 'mute',
    programs: '/bin',
    user: null,
    libraries,
    prepare: '',
    command,
  });
  const server = await ServerProcess.create(supervisor, 'instance');
  onTestFinished(() => {
    server.end();
    supervisor.close();
  });
  await keepEventLoopAlive(() => server.start({ now: 0, random: 1 }));
}

it('notices a server that runs without the preloaded libraries', async () => {
  await expect(startMute([])).rejects.toThrow(/has not loaded Lockstep's libraries[^]*waiting for a licence/);
});

it('gives up on a server that does not become idle, and quotes its log', async () => {
  vi.stubEnv('LOCKSTEP_SERVER_TIMEOUT', '1.5');
  await expect(startMute([MACHINE_CLOCK])).rejects.toThrow(
    /the mute server has not become idle within 1.5 s[^]*waiting for a licence/,
  );
});

it('gives up on a PostgreSQL session that does not respond, and quotes the log', async () => {
  vi.stubEnv('LOCKSTEP_SERVER_TIMEOUT', '0.05');
  const folder = createServerFolder('lockstep-mute-');
  const server = createServer().listen(join(folder, 'socket'));
  onTestFinished(() => {
    server.close();
    for (const path of [folder, `${folder}.log`]) rmSync(path, { recursive: true });
  });
  writeFileSync(`${folder}.log`, 'LOG: stuck\n');
  await once(server, 'listening');
  const backend = await Backend.open(join(folder, 'socket'), { user: 'shop' });
  await expect(backend.waitUntilClosed()).rejects.toThrow(/has not responded within 0.05 s[^]*LOG: stuck/);
  backend.close();
});

it('passes over a folder that is mounted with noexec', ({ skip }) => {
  const mounted = mkdtempSync('/tmp/l');
  onTestFinished(() => {
    spawnSync('umount', [mounted]);
    rmSync(mounted, { recursive: true });
  });
  skip(
    spawnSync('mount', ['-t', 'tmpfs', '-o', 'noexec', 'tmpfs', mounted]).status !== 0,
    'mounting needs root',
  );
  expect(() => createServerFolder('server-', null, [mounted])).toThrow('is mounted with noexec');
});
