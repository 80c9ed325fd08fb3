import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { validateMounts } from './mounts.ts';
import { sharedDisk } from './shared-disk.ts';

it('normalizes mount points, and refuses the root and nested ones', () => {
  expect(validateMounts({ 'a/': 'one', '/ab': 'two' })).toEqual({ '/a': 'one', '/ab': 'two' });
  for (const mounts of [{ '.': 'one' }, { a: 1 }])
    expect(() => validateMounts(mounts as never)).toThrow('must map folders');
  expect(() => validateMounts({ 'a/b': 'one', a: 'two' })).toThrow('/a/b cannot be mounted inside /a');
});

it('treats a mounted disk as another device, with its own faults', async () => {
  await simulate(1, async (world) => {
    const call = (...given: unknown[]): Promise<unknown> => world.call('app', 'call', ...given);
    await world.start('nas', sharedDisk({ files: { file: 'content' } }));
    await world.start('app', program('../disk/testing/file-user.ts', { mounts: { '/shared': 'nas' } }));
    expect(await call('rename', '/shared', '/other')).toBe('EBUSY');
    expect(await call('rename', '/tmp', '/shared')).toBe('EBUSY');
    expect(await call('link', '/shared/file', '/link')).toBe('EXDEV');
    for (const [path, mode] of [
      ['/tmp', 0o40700],
      ['/shared/file', 0o100700],
    ]) {
      await call('chmod', path, 0o700);
      expect(await call('stat', path)).toMatchObject({ mode });
    }

    await world.inject({ kind: 'diskSlow', node: 'nas', latency: [800_000, 800_000] });
    const isSlow = async (path: unknown): Promise<boolean> => {
      const before = world.now;
      await call(typeof path === 'number' ? 'fchmod' : 'chmod', path, 0o700);
      return world.now - before >= 100_000;
    };
    const fd = await call('open', '/shared/file');
    for (const path of ['/shared', fd, Buffer.from('/shared/file')]) expect(await isSlow(path)).toBe(true);
    for (const path of ['/shared2', 99, Buffer.from('/tmp')]) expect(await isSlow(path)).toBe(false);

    await world.inject({ kind: 'diskCorrupt', node: 'nas', for: 1000 });
    await world.sleep('1s');
    expect(await world.call('app', 'read', '/shared/file')).not.toBe('content');
    await world.inject({ kind: 'diskWipe', node: 'nas', for: 1000 });
    await world.sleep('1s');
    expect(await call('fstat', fd)).toBe('ESTALE');
    expect(await call('readFile', '/shared/file', 'utf8')).toBe('content');
  });
});
