import { expect, it } from 'vitest';
import { mariadb } from '../databases/mariadb/mariadb.ts';
import { program } from '../runtime/program.ts';
import type { ScriptWorld } from '../script/script-world.ts';
import { simulate } from '../script/simulate.ts';
import { migration } from './migration.ts';

const db = mariadb({
  database: 'app',
  schema: './testing/migrations/1_notes.sql',
  state: 'select * from notes',
});

/** The migration loses power after its n-th message. */
async function interrupt(world: ScriptWorld, n: number): Promise<void> {
  await world.start('db', db);
  await world.start(
    'job',
    migration('./testing/migrations', { env: { DATABASE_URL: 'mysql://app@db/app' } }),
  );
  // A fault can only be triggered by a kind of message that has already been seen.
  await world.start('web', program('./testing/old-counter.ts'));
  await world.fetch('http://web:8080');
  await world.inject({ kind: 'crash', node: 'job', when: { on: 'send', n, message: 'data' }, for: 500_000 });
}

// The crash points are after a file's statement, after the row that records it, and after its commit.
it.each([6, 7, 8])(
  'a MariaDB migration applies each new file once, even if its machine loses power after sending message number %i',
  async (n) => {
    await simulate(1, async (world) => {
      await interrupt(world, n);
      await world.upgrade('job');
      expect(world.now).toBeGreaterThan(500_000);
      expect(world.state('db')).toEqual([{ words: 'once', is_read: 0 }]);
    });
  },
);

it('restarts a file that was interrupted after it had altered a table', async () => {
  await simulate(1, async (world) => {
    await interrupt(world, 9);
    await world.inject({ kind: 'restart', node: 'job', version: 'next' });
    await world.until(() => world.logs('job').length > 0);
    expect(world.logs('job')).toEqual(["Duplicate column name 'is_read'"]);
  });
});
