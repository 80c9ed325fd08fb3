import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { ON_LINUX } from '../../../dev/vitest/host.ts';
import { KEEPER } from './keeper.ts';

/** Requests a server, and is killed before it has acknowledged that. */
const OWNER = `
const stdio = ['ignore', 'inherit', 'ignore', 'ipc'];
const keeper = require('node:child_process').spawn(process.execPath, ['-e', process.argv[1]], { stdio });
keeper.once('message', () => {
  keeper.send({ id: 1, listen: { host: '127.0.0.1', port: 0 } });
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  process.kill(process.pid, 'SIGKILL');
});`;

it.runIf(ON_LINUX)(
  'ends if its owner is killed while it hands out a socket',
  { timeout: 20_000 },
  async () => {
    const owner = spawn(process.execPath, ['-e', OWNER, KEEPER], { detached: true });
    onTestFinished(() => void (owner.stdout.closed || process.kill(-Number(owner.pid), 'SIGKILL')));
    owner.stdout.resume();

    // The keeper shares the owner's output, which closes only when both have ended.
    expect(await once(owner, 'close')).toEqual([null, 'SIGKILL']);
  },
);
