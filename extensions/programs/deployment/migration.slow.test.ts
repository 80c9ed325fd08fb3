import { expect, it } from 'vitest';
import { postgres } from '../databases/postgres/postgres.ts';
import { program } from '../runtime/program.ts';
import { simulate } from '../script/simulate.ts';
import { migration } from './migration.ts';

const env = { DATABASE_URL: 'postgres://app@db/app' };

// The crash points are after a row of the bookkeeping table, after a file's statement, and after the commit
// of each of two files.
it.each([3, 4, 5, 8])(
  'a PostgreSQL migration applies each new file once, even if its machine loses power after sending message number %i',
  async (n) => {
    await simulate(1, async (world) => {
      const state = 'select * from notes';
      await world.start('db', postgres({ schema: './testing/migrations/1_notes.sql', state }));
      await world.start('job', migration('./testing/migrations', { env }));
      // A fault can only be triggered by a kind of message that has already been seen.
      await world.start('web', program('./testing/old-counter.ts'));
      await world.fetch('http://web:8080');
      await world.inject({
        kind: 'crash',
        node: 'job',
        when: { on: 'send', n, message: 'data' },
        for: 500_000,
      });
      await world.upgrade('job');
      expect(world.now).toBeGreaterThan(500_000);
      expect(world.state('db')).toEqual([{ words: 'once', is_read: false }]);
    });
  },
);

it("reports the database's error for a rejected statement", async () => {
  await simulate(1, async (world) => {
    await world.start('db', postgres());
    await world.start('job', migration('./testing/migrations/2_first.sql', { env }));
    await world.inject({ kind: 'restart', node: 'job', version: 'next' });
    await world.until(() => world.logs('job').length > 0);
    expect(world.logs('job')).toEqual(['relation "notes" does not exist']);
  });
});

it('requires the URL of the database', () => {
  expect(() => migration('./testing/migrations')).toThrow('SQL needs its database');
});
