import { expect, it } from 'vitest';
import { AdminSession } from './admin-session.ts';
import { MockServer } from './testing/mock-server.ts';
import { errorPacket, okPacket } from './testing/packets.ts';

it('advances the clock until the server greets and responds, and reports what it rejects', async () => {
  const server = new MockServer({ fail: errorPacket(1, 'no'), sleep: Buffer.of() });
  server.onConnect = (connection) => (connection.isClosed = connection.number === 0);
  server.onTimer = () => server.connections[1]?.output.push(okPacket(7));
  const session = await AdminSession.open(server);
  expect(await session.query('sleep')).toMatchObject({ changed: 7 });
  expect(server.connections).toHaveLength(2);
  await session.execute('do');
  await expect(session.execute('fail')).rejects.toThrow("rejects 'fail': no");
  await expect(session.selectRows('fail')).rejects.toThrow(/: no$/);
  await expect(session.selectRows('do')).rejects.toThrow(': no rows');
  server.connections[1].isClosed = true;
  expect(() => session.takeResponse()).toThrow('has closed');
});
