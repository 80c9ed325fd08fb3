import { expect, it, vi } from 'vitest';
import { fsConstants } from '../../os/linux/constants.ts';
import { Timeline } from '../../os/disk/timeline.ts';
import { inProgram } from '../testing/in-program.ts';
import { callAsync } from './async-calls.ts';
import { calls } from './calls.ts';
import { promises } from './promises.ts';
import { sync } from './sync.ts';
import { callNow } from './system-call.ts';
import type { SystemCall } from './system-call.ts';

it('states how each call uses the disk, and on which path', () =>
  inProgram(() => {
    const table: [SystemCall<unknown>, string, unknown][] = [
      [calls.stat('a'), 'read', 'a'],
      [calls.open('a', 'r+'), 'read', 'a'],
      [calls.open('a', 'a'), 'change', 'a'],
      [calls.open('a', fsConstants.O_TRUNC), 'change', 'a'],
      [calls.symlink('a', 'b'), 'change', 'b'],
      [calls.rename('a', 'b'), 'change', 'a'],
      [calls.fsync(3), 'none', 3],
      [calls.close(3), 'none', undefined],
    ];
    expect(table.map(([call]) => [call, call.use, call.target])).toEqual(table);
  }));

it.each([callNow, callAsync])('%o takes the time of the network, the disk and the transfer', (run) =>
  inProgram(async ({ kernel, files: { disk } }) => {
    const fd = sync.openSync('file', 'w+');
    vi.spyOn(kernel.diskRandom, 'int').mockImplementation((least) => least);
    vi.spyOn(disk, 'latency', 'get').mockReturnValue([5120, 5120]);
    vi.spyOn(disk, 'oneWayMicros').mockReturnValue(1000);
    const timeOf = async (call: SystemCall<unknown>): Promise<number> => {
      const before = kernel.now;
      await run(call);
      return kernel.now - before;
    };
    const [base, read, change, block] = [2020, 5120 / 64, 5120 / 8, 16 + 5120 / 512];
    expect(await timeOf(calls.write(fd, Buffer.alloc(16_383)))).toBe(base + change);
    expect(await timeOf(calls.write(fd, Buffer.alloc(2 * 16_384)))).toBe(base + change + 2 * block);
    expect(await timeOf(calls.readFile('file'))).toBe(base + read + 2 * block);
    expect(await timeOf(calls.close(fd))).toBe(base);
    for (const output of [1, 2])
      expect(await timeOf(calls.write(output, 'line'))).toBe(run === callNow ? 0 : base);

    // Only a change waits for another program that is ahead in time.
    const ahead = kernel.now + 50_000;
    disk.timeline = new Timeline();
    disk.timeline.callAt(disk.volume, ahead, 0, () => undefined);
    expect(await timeOf(calls.stat('file'))).toBe(base + read);
    const busy = kernel.busy;
    await run(calls.unlink('file'));
    expect(kernel.now).toBe(ahead + 1000);
    expect(kernel.busy > busy).toBe(run === callNow);
  }),
);

it.each<(...given: Parameters<typeof promises.writeFile>) => unknown>([
  sync.writeFileSync,
  promises.writeFile,
])('writes a file in chunks, syncs it only on request, and closes it (%#)', (write) =>
  inProgram(async ({ kernel, files }) => {
    const [note, writePart] = [vi.spyOn(kernel, 'note'), vi.spyOn(files, 'writePart')];
    await write('plain', Buffer.alloc(2 ** 19 + 1));
    await write('flushed', 'ab', { flush: true });
    await write('synchronous', 'abc', { flag: 'as' });
    expect(writePart.mock.calls.map(([fd, { length }]) => [fd, length])).toEqual(
      [2 ** 19, 1, 2, 3].map((size) => [3, size]),
    );
    expect(note.mock.calls.flat()).toEqual(
      ['flushed', 'synchronous'].flatMap((file) => [
        { kind: 'fsync', file },
        { kind: 'fsync-done', file },
      ]),
    );
    expect(sync.statSync('plain')).toMatchObject({ blocks: 1025 });
  }),
);

it('logs a write to stdout or stderr before its system call runs', () =>
  inProgram(({ kernel }) => {
    const note = vi.spyOn(kernel, 'note');
    for (const fd of [1, 2]) calls.write(fd, 'a\nb\n');
    expect(note.mock.calls.flat()).toMatchObject(['info', 'error'].map((level) => ({ level, text: 'a\nb' })));
  }));

it('refuses to read a file of 2 GiB at once', () =>
  inProgram(() => {
    sync.ftruncateSync(sync.openSync('file', 'w'), 2 ** 31);
    expect(() => sync.readFileSync('file')).toThrow('File size (2147483648) is greater than 2 GiB');
  }));
