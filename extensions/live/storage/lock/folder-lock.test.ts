import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  realpathSync,
  rmSync,
  writeFileSync,
  existsSync,
} from 'node:fs';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { lockFolder } from './folder-lock.ts';
import { byLink } from './short-path.ts';
import { lockBySocket } from './socket-lock.ts';
import { startHolder } from './testing/lock-holder.ts';

let folder: string;
beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-lock-')));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** Makes every folder refuse sockets, as FAT and SMB do. */
function refuseSockets() {
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server) {
    process.nextTick(() => this.emit('error', Object.assign(new Error('no sockets'), { code: 'EPERM' })));
    return this;
  });
  onTestFinished(() => listen.mockRestore());
}

it('a folder that another process uses is refused until that process has ended', async () => {
  const holder = await startHolder(folder);
  await expect(lockFolder(folder)).rejects.toThrow(`${folder} is in use by process ${holder.pid}:`);
  await holder.kill();
  await (await lockFolder(folder)).release();
  expect(readdirSync(folder)).toEqual([]);
});

it('a folder that this process uses is refused until it is released', async () => {
  const lock = await lockFolder(folder);
  await expect(lockFolder(folder)).rejects.toThrow(`is in use by process ${process.pid}:`);
  await lock.release();
  await (await lockFolder(folder)).release();
});

it.each(['', 'nonsense', `${process.pid} 1`, '4000000 7'])(
  'a process file that names no valid process is ignored: %j',
  async (text) => {
    writeFileSync(join(folder, 'process'), text);
    const lock = await lockFolder(folder);
    expect(lock.isHeld()).toBe(true);
    await lock.release();
  },
);

it('a lock that another process has taken over is no longer held, and its release leaves that one alone', async () => {
  const lock = await lockFolder(folder);
  writeFileSync(join(folder, 'process'), '1 7');
  expect(lock.isHeld()).toBe(false);
  await lock.release();
  expect(readFileSync(join(folder, 'process'), 'utf8')).toBe('1 7');
});

it.runIf(ON_LINUX)('of many simultaneous contenders for a socket, at most one gets the lock', async () => {
  for (let round = 0; round < 20; round += 1) {
    const attempts = await Promise.all(Array.from({ length: 1 + (round % 4) }, () => lockBySocket(folder)));
    const locks = attempts.flatMap((attempt) => (attempt.kind === 'locked' ? [attempt.lock] : []));
    expect(locks.length).toBeLessThanOrEqual(1);
    expect(readdirSync(folder)).toEqual(locks.map(({ name }) => name));
    await locks[0]?.release();
  }
});

it.runIf(ON_LINUX)('a path of any length gets a socket of its own, inside its folder', async () => {
  for (const length of [30, 50, 51, 52, 53, 54, 55, 56, 57, 58, 80, 200])
    for (const letter of ['x', 'é']) {
      const parent = join(folder, letter.repeat(length / Buffer.byteLength(letter)));
      const paths = ['a', 'b'].map((name) => join(parent, name));
      const locks = await Promise.all(paths.map(lockFolder));
      expect(locks.map(({ weakness }) => weakness)).toEqual([null, null]);
      expect(await lockBySocket(paths[0])).toEqual({ kind: 'in-use' });
      await Promise.all(locks.map((lock) => lock.release()));
      expect(readdirSync(parent, { recursive: true })).toEqual(['a', 'b']);
    }
});

it.runIf(ON_LINUX)(
  'without /proc, a long path is reached through a short link that is then removed',
  async () => {
    const long = join(folder, 'x'.repeat(200));
    mkdirSync(long);
    const short = await byLink(long);
    expect(short.path.length).toBeLessThanOrEqual(32);
    const attempt = await lockBySocket(short.path);
    expect(await lockBySocket(long)).toEqual({ kind: 'in-use' });
    if (attempt.kind === 'locked') await attempt.lock.release();
    await short.close();
    expect({ link: existsSync(dirname(short.path)), folder: existsSync(long) }).toEqual({
      link: false,
      folder: true,
    });
  },
);

it.runIf(ON_LINUX)('a folder without sockets is locked by process id, with a warning', async () => {
  refuseSockets();
  const lock = await lockFolder(folder);
  expect(lock.weakness).toContain('cannot hold a socket (EPERM)');
  await expect(startHolder(folder)).rejects.toThrow(`is in use by process ${process.pid}:`);
  await lock.release();
  await startHolder(folder);
  await expect(lockFolder(folder)).rejects.toThrow('is in use by process');
});
