import { afterEach, expect, it, vi } from 'vitest';
import { ServerProcess } from '../shared/server/server-process.ts';
import { AdminSession } from './admin-session.ts';
import { supervisorOf } from './server.ts';
import { Template } from './template.ts';
import { MockServer } from './testing/mock-server.ts';
import { errorPacket, okPacket } from './testing/packets.ts';

afterEach(() => void vi.restoreAllMocks());

/** Builds a template on a mock server, which gives this response to the only statement of the schema. */
function build(response: Buffer, missingDefiners: object[]) {
  const server = Object.assign(new MockServer({ mine: response }), { start: vi.fn(), shutDown: vi.fn() });
  server.onConnect = ({ output }) => output.push(okPacket());
  const create = vi.spyOn(ServerProcess, 'create').mockResolvedValue(server);
  vi.spyOn(AdminSession.prototype, 'selectRows').mockResolvedValue(missingDefiners);
  const setup = { database: 'mock', schema: [{ file: 'a.sql', up: '\nmine' }], migration: null };
  return { server, create, template: Template.of(setup, response.toString('hex')) };
}

it('builds its data just before the time of the runs, and numbers its servers', async () => {
  const { server, create, template } = build(okPacket(), []);
  await (await template).server();
  expect(create.mock.calls.map(([, name]) => name)).toEqual(['template', 'run00000001']);
  expect(server.start.mock.calls[0][0]).toHaveProperty('now', Date.UTC(2026, 0, 1, 11, 59, 55) * 1000);
});

it.each([
  [1064, [{}], 1],
  [1449, [], 1],
  [1449, [{}], 2],
])(
  'repeats a statement only for a missing definer, and then names its line (error %i, definers %j)',
  async (code, definers, attempts) => {
    const { server, template } = build(errorPacket(code, 'no'), definers);
    await expect(template).rejects.toMatchObject({ message: 'no', position: { file: 'a.sql', line: 2 } });
    expect(server.received.filter((each) => each === '\x03mine')).toHaveLength(attempts);
  },
);

it.each([0, 1000])('lets the server run as root only for root (uid %i)', (uid) => {
  vi.spyOn(process, 'getuid').mockReturnValue(uid);
  const supervisor = supervisorOf('mariadbd');
  supervisor.close();
  expect(supervisor.kind.command.includes('--user=root')).toBe(uid === 0);
});
