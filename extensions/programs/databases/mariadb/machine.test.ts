import { expect, it, vi } from 'vitest';
import type { SqlAdmin } from '../../runtime/admin.ts';
import { sessionsOf } from '../shared/client-sessions.ts';
import { clockOf } from '../shared/server/server-process.ts';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { MariaMachine } from './machine.ts';
import { CAPABILITY, encodeLogin, encodeQuery, parsePackets, parseResponse } from './protocol.ts';
import { MockServer } from './testing/mock-server.ts';
import { errorPacket, okPacket, packets, resultSet } from './testing/packets.ts';

const NOTHING = Buffer.of();

async function started() {
  const program = new MockProgram() as MockProgram & { admin: SqlAdmin };
  const server = new MockServer({
    begin: okPacket(0, 1),
    lock: NOTHING,
    'sleep(1)': NOTHING,
    'sleep  (1)': NOTHING,
    fail: errorPacket(1, '/tmp/mock/run00000001 '.repeat(2)),
  });
  const [admin, check] = [{ selectRows: vi.fn(() => []), execute: vi.fn(), query: vi.fn() }, vi.fn(() => [])];
  const machine = new MariaMachine(
    {
      name: 'shop',
      server,
      watched: { check, stateOutcome: null, emptyTables: { record() {} }, results: { record() {} } },
      transactions: 0,
    },
    program,
    admin,
  );
  const connect = async (login = encodeLogin('ann', 0)) => {
    const socket = new MockSocket();
    machine.accept(socket);
    const session = [...(sessionsOf(program)?.all ?? [])].at(-1);
    const send = async (bytes: Buffer, micros = 1000) => {
      for (const part of [bytes.subarray(0, 2), bytes.subarray(2)]) socket.emit('data', part);
      await program.advance(micros);
      return socket.take();
    };
    await send(login);
    return { socket, session, send };
  };
  await program.advance();
  return { program, server, admin, check, connect };
}

it('seeds a session once, follows its activity, and hides the real data directory', async () => {
  const { program, server, admin, connect } = await started();
  program.kernel.random.int = (_low, high) => high;
  const { session, send } = await connect();
  const after = async (statement: string) => ({
    response: await send(encodeQuery(statement)),
    activity: session?.activity,
    error: session?.error,
  });
  const masked = '////////var/lib/mysql '.repeat(2);
  expect({
    begun: await after('begin'),
    failed: await after('fail'),
    sleeping: await after('sleep(1)'),
    sleepingWithSpaces: await after('sleep  (1)'),
  }).toEqual({
    begun: { response: okPacket(0, 1), activity: 'idle', error: null },
    failed: { response: errorPacket(1, masked), activity: 'idle', error: masked },
    sleeping: { response: NOTHING, activity: 'working', error: null },
    sleepingWithSpaces: { response: NOTHING, activity: 'working', error: null },
  });
  server.connections[0].output.push(resultSet());
  expect(await after('lock')).toEqual({ response: resultSet(), activity: 'waits for a lock', error: null });
  expect(server.received.slice(1, 4)).toEqual([
    '\x03set rand_seed1 = 1073741822, rand_seed2 = 1073741822',
    '\x03begin',
    '\x03fail',
  ]);
  expect(program.actions[0].of).toBe('transaction 1');
  expect(admin.selectRows).toHaveBeenCalledTimes(1);
  expect(sessionsOf(program)?.errors.size).toBe(1);
});

it('responds in order after a delay, and checks invariants only after responses and disconnects', async () => {
  const { program, server, check, connect } = await started();
  expect(check).toHaveBeenCalledOnce();
  const [ann, bob] = [await connect(), await connect()];
  program.kernel.out['profile'] = { statementLatency: [30, 30] };
  check.mockClear();
  for (const statement of ['a', 'b', 'lock']) await ann.send(encodeQuery(statement), 0);
  expect(program.delays).toEqual([130, 131]);
  expect(check).toHaveBeenCalledTimes(2);
  ann.socket.destroy();
  await program.advance(1000);
  expect(ann.socket.written).toEqual([]);
  expect(server.events.at(-1)).toBe('disconnect 0');
  expect(check).toHaveBeenCalledTimes(3);
  for (const delay of [700, 500]) {
    server.rounds.due = clockOf(program) + delay;
    await bob.send(encodeQuery('lock'), 0);
  }
  expect(program.delays).toEqual([500]);
  expect(bob.socket.state).toBe('open');
  server.connections[1].isClosed = true;
  await program.advance(1000);
  expect(bob.socket.written).toEqual([]);
  expect(bob.socket.state).toBe('ended');
  await bob.send(encodeQuery('lock'), 0);
  expect(program.delays).toEqual([]);
});

it('passes nothing on from a session that a fault has ended', async () => {
  const { program, server, connect } = await started();
  const ann = await connect();
  server.received.length = 0;
  program.kernel.out['reach'] = (phase: string) => (['connect', 'commit'].includes(phase) ? 'session' : null);
  await connect();
  for (const statement of ['begin', 'commit']) await ann.send(encodeQuery(statement));
  expect(server.received).toEqual(['\x03begin']);
});

it('keeps the bytes that arrive together with a request for TLS', async () => {
  const { server, connect } = await started();
  const login = encodeLogin('ann', CAPABILITY.tls).toString('latin1', 4);
  await connect(packets(1, login.slice(0, 32), login));
  expect(server.received[0]).toBe(encodeLogin('ann', 0).toString('latin1', 4));
});

it("runs an administrator's statement in another database, and returns to its own", async () => {
  const { program, admin } = await started();
  for (const bytes of [okPacket(), resultSet('\x015', '\xfe\0\0\0\0'), errorPacket(1, 'no')])
    admin.query.mockReturnValueOnce(parseResponse(parsePackets(bytes).packets));
  expect(await program.admin.query('a')).toEqual([]);
  expect(await program.admin.query('b')).toEqual([{ n: 5 }]);
  await expect(program.admin.query('c', 'other')).rejects.toThrow(/^no$/);
  expect(admin.execute.mock.calls).toEqual([['use `other`'], ['use `shop`']]);
});
