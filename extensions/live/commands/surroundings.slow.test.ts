import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { availablePorts, writeClusterFiles } from '../../../extensions/live/index.ts';
import { inRepository } from '../../../extensions/live/testing/repository.ts';

const BIN = inRepository('cli/lockstep.mjs');
const CONTROLLER = ['controller', '--config', 'ctrl1.yml'];

/** Runs a command in a project that has Lockstep and a controller's files, and waits until that controller leads. */
async function startedWith(command: string, ...argv: string[]) {
  const project = mkdtempSync(join(tmpdir(), 'lockstep-surroundings-'));
  const [peerPort, webPort] = await availablePorts([0, 0]);
  const settings = ['electionTimeout: 1s', 'heartbeatTimeout: 1s', 'leaderLeaseTimeout: 1s'];
  await writeClusterFiles(project, { controllers: [{ id: 'ctrl1', peerPort, webPort }], settings });
  mkdirSync(join(project, 'node_modules/.bin'), { recursive: true });
  writeFileSync(join(project, 'package.json'), '{}');
  const script = `#!/bin/sh\nexec "${process.execPath}" "${BIN}" "$@"\n`;
  writeFileSync(join(project, 'node_modules/.bin/lockstep'), script, { mode: 0o755 });
  const child = spawn(command, argv, { cwd: project, detached: true });
  // The pipes close only when the controller has ended too.
  const closed = once(child, 'close');
  const seen = { output: '', isClosed: false };
  void closed.then(() => (seen.isClosed = true));
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (piece) => (seen.output += String(piece)));
  onTestFinished(async () => {
    if (!seen.isClosed) process.kill(-Number(child.pid), 'SIGKILL');
    await closed;
    rmSync(project, { recursive: true });
  });
  await vi.waitFor(() => expect(seen.output).toContain('leadership gained'), { timeout: 120_000 });
  const [, dataDir] = /dataDir: "?([^"\s]+)/.exec(readFileSync(join(project, 'ctrl1.yml'), 'utf8')) ?? [];
  return { child, closed, seen, dataDir };
}

describe.runIf(ON_LINUX)('a running controller', () => {
  it('stops in order when the npx that has started it gets SIGTERM', async () => {
    const { child, closed, dataDir } = await startedWith('npx', '--offline', 'lockstep', ...CONTROLLER);
    expect(existsSync(join(dataDir, 'process'))).toBe(true);
    child.kill('SIGTERM');
    await closed;
    expect(existsSync(join(dataDir, 'process'))).toBe(false);
  });

  it('stops with 0 although its data directory has become read-only', async () => {
    // Modes do not bind root unless it gives up this capability.
    const [command, ...options] =
      process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override'] : ['env'];
    const { child, closed, dataDir } = await startedWith(
      command,
      ...options,
      process.execPath,
      BIN,
      ...CONTROLLER,
    );
    chmodSync(dataDir, 0o500);
    child.kill('SIGTERM');
    const exit = await closed;
    chmodSync(dataDir, 0o700);
    expect({ exit, hasStaleLock: existsSync(join(dataDir, 'process')) }).toEqual({
      exit: [0, null],
      hasStaleLock: true,
    });
  });

  it('exits with 2 and the cause when its data directory is deleted', async () => {
    const { closed, seen, dataDir } = await startedWith(process.execPath, BIN, ...CONTROLLER);
    rmSync(dataDir, { recursive: true, maxRetries: 3 });
    expect(await closed).toEqual([2, null]);
    expect(seen.output).toContain('has been deleted or replaced while it was in use');
  });
});
