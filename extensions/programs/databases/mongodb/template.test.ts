import { expect, it } from 'vitest';
import { buildTemplate } from './template.ts';
import { MockServer } from './testing/mock-server.ts';

const [first, second] = [
  { _id: 0, host: 'm1:27017' },
  { _id: 1, host: 'm2:27017' },
];

it.each([
  [['m1'], []],
  [['m1', 'm2'], [{ replSetReconfig: { members: [first, second] }, force: true }]],
])(
  'initiates the replica set %j an hour before the runs, and creates its users on the primary',
  async (members, last) => {
    const server = new MockServer();
    server.respond = () => ({ ok: 1, isWritablePrimary: server.commands.length > 3 });
    await buildTemplate(
      { createServer: () => server },
      { name: 'rs', members, database: 'shop', users: { ann: 'pw' } },
    );

    expect(new Date(server.now / 1000).toISOString()).toMatch(/^2026-01-01T11:00:00/);
    expect(server.commands).toMatchObject([
      { hello: 1 },
      { replSetInitiate: { _id: 'rs', members: [first] } },
      { hello: 1 },
      { hello: 1 },
      { createUser: 'ann', pwd: 'pw', $db: 'admin' },
      { createUser: 'ann', pwd: 'pw', $db: 'shop' },
      { appendOplogNote: 1 },
      { fsync: 1 },
      ...last,
      { shutdown: 1, force: true },
    ]);
  },
);
