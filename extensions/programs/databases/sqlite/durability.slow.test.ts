import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';

const SERVER = fileURLToPath(new URL('testing/ticket-server.mjs', import.meta.url));
const SEEDS = Array.from({ length: 8 }, (_, at) => at + 1);

/** Counts the runs in which a power loss lost issued tickets, or left a file that SQLite cannot read. */
async function lossesWith(pragmas: string): Promise<number> {
  let losses = 0;
  for (const seed of SEEDS) {
    const run = simulate(seed, async (world) => {
      await world.start('server', program(SERVER, { args: [pragmas] }));
      const buy = async (): Promise<number> => Number(await (await world.fetch('http://server/')).text());
      await buy();
      await buy();
      const last = await buy();
      await world.crash('server');
      await world.restart('server');
      await world.sleep('1s');
      if ((await buy()) <= last) losses += 1;
    });
    await run.catch(() => {
      losses += 1;
    });
  }
  return losses;
}

it('keeps acknowledged writes that SQLite has synced', async () => {
  expect(await lossesWith('pragma journal_mode = wal')).toBe(0);
  expect(await lossesWith('pragma synchronous = extra')).toBe(0);
  expect(await lossesWith('pragma synchronous = off')).toBeGreaterThan(0);
  expect(await lossesWith('pragma journal_mode = wal; pragma synchronous = normal')).toBeGreaterThan(0);
});

it('SQLite can lose a committed transaction in a power loss if it has not synced the deletion of its rollback journal', async () => {
  expect(await lossesWith('pragma synchronous = full')).toBeGreaterThan(0);
});

it('exposes to properties what a program reads from its database and its clock', async () => {
  const state = ({ ids, now }: { ids: () => number[]; now: () => number }): object => ({
    ids: ids(),
    day: new Date(now()).toISOString().slice(0, 10),
  });
  await simulate(1, async (world) => {
    await world.start('server', program(SERVER, { args: [''], state }));
    await world.fetch('http://server/');
    expect(world.state('server')).toEqual({ ids: [1], day: '2026-01-01' });
  });
});
