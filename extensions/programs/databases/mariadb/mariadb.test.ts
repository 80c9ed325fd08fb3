import { afterEach, expect, it, vi } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { mariadb } from './mariadb.ts';
import { Template } from './template.ts';
import { MockServer } from './testing/mock-server.ts';
import { okPacket } from './testing/packets.ts';

afterEach(() => void vi.restoreAllMocks());

it('has a digest of its schema and its migration, in the release that it starts with', async () => {
  const root = temporaryProject({ 'a.sql': 'a', 'b.sql': 'b', 'a.mjs': 'a()', 'b.mjs': 'b()' });
  vi.spyOn(Template, 'of').mockResolvedValue({ migrated: '+' });
  const digestOf = (options: object, earlier?: object) =>
    mariadb({ database: 'shop', ...options }).load(() => root, earlier);
  const digests = await Promise.all(
    [{ schema: 'a.sql' }, { schema: 'b.sql' }, { migrate: 'a.mjs' }, { migrate: 'b.mjs' }].map((options) =>
      digestOf(options),
    ),
  );
  expect(new Set(digests.filter((digest) => /^[\da-f]{16}\+$/.test(digest))).size).toBe(4);
  expect(await digestOf({ schema: 'a.sql' }, { files: () => `${root}/b.sql` })).toBe(digests[1]);
});

it('starts its server five seconds early, and keeps it through a kill', () =>
  simulate(1, async (world) => {
    const server = Object.assign(new MockServer(), { start: vi.fn() });
    server.onConnect = ({ output }) => output.push(okPacket());
    vi.spyOn(Template, 'of').mockResolvedValue({ migrated: '', server: () => server });
    const db = mariadb({ database: 'shop' });
    await world.start('db', db);
    await world.kill('db', 'SIGKILL');
    await world.sleep('5s');
    expect(server.start.mock.calls[0][0]).toHaveProperty(
      'now',
      expect.closeTo(Date.UTC(2026, 0, 1, 11, 59, 55) * 1000, -6),
    );
    expect(server.start).toHaveBeenCalledTimes(2);
    expect(server.events).not.toContain('killed');
    expect(world.state('db')).toEqual({});
    expect(db.isDatabase).toBe(true);
  }));
