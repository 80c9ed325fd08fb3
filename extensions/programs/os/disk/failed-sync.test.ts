import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import type { ScriptWorld } from '../../script/script-world.ts';

/** Starts a program that has synced `old` to a file, and has overwritten and extended it without a sync. */
async function withUnsyncedData(world: ScriptWorld): Promise<unknown> {
  await world.start('app', program('./testing/file-user.ts'));
  const file = await world.call('app', 'call', 'open', 'data', 'w');
  await world.call('app', 'call', 'write', file, 'old');
  await world.call('app', 'call', 'fsync', file);
  await world.call('app', 'call', 'write', file, 'NEW', 1);
  await world.inject({ kind: 'syncError', node: 'app', for: 1_000_000 });
  return file;
}

it.each(['fsync', 'fdatasync'])(
  'fails %s once, and loses the unsynced data although the next succeeds',
  async (sync) => {
    await simulate(1, async (world) => {
      const file = await withUnsyncedData(world);
      expect(await world.call('app', 'call', sync, file)).toBe('EIO');
      expect(await world.call('app', 'call', sync, file)).toBeNull();
      await world.restart('app');
      expect(await world.call('app', 'read', 'data')).toBe('old\0');
    });
  },
);

it('rejects an asynchronous sync', async () => {
  await simulate(1, async (world) => {
    await withUnsyncedData(world);
    await expect(world.call('app', 'syncData', 'data')).rejects.toThrow('EIO: i/o error, fdatasync');
  });
});

it('keeps the data of an earlier sync that is still in progress', async () => {
  await simulate(1, async (world) => {
    await world.start('app', program('./testing/file-user.ts'));
    const file = await world.call('app', 'call', 'open', 'data', 'w');
    await world.call('app', 'call', 'write', file, 'old');
    await world.inject({ kind: 'diskSlow', node: 'app', latency: [500_000, 500_000], for: 1_000_000 });
    await world.call('app', 'startSync', file);
    await world.sleep('100ms');
    await world.inject({ kind: 'syncError', node: 'app', for: 1_000_000 });
    await world.call('app', 'call', 'write', file, 'new');
    expect(await world.call('app', 'call', 'fsync', file)).toBe('EIO');
    expect(await world.call('app', 'read', 'data')).toBe('old\0\0\0');
  });
});

it('syncs the data once the fault is over', async () => {
  await simulate(1, async (world) => {
    const file = await withUnsyncedData(world);
    await world.sleep('2s');
    expect(await world.call('app', 'call', 'fsync', file)).toBeNull();
    await world.restart('app');
    expect(await world.call('app', 'read', 'data')).toBe('oNEW');
  });
});

it('reports a failure once to each descriptor that was open, and to none that is opened later', async () => {
  await simulate(1, async (world) => {
    const call = (...values: unknown[]) => world.call('app', 'call', ...values);
    const file = await withUnsyncedData(world);
    const other = await call('open', 'data', 'r+');
    expect(await call('fsync', file)).toBe('EIO');
    const later = await call('open', 'data', 'r+');
    expect(await call('fsync', other)).toBe('EIO');
    expect(await call('fsync', other)).toBeNull();
    expect(await call('fsync', later)).toBeNull();
  });
});
