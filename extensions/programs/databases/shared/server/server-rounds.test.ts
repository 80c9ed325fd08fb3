import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { Deadline } from '../deadline.ts';
import { socketPath } from '../testing/local-socket.ts';
import { ServerRounds } from './server-rounds.ts';

/** The kinds of frames in `clock/server-runtime/runtime.h`. */
const KINDS = ['connect', 'data', 'end', 'close', 'idle', 'listen', 'connected', 'option'];

function frame(kind: string, connection: number, value = 0, data = ''): Buffer {
  const head = Buffer.alloc(16);
  head.writeInt32LE(KINDS.indexOf(kind));
  head.writeInt32LE(connection, 4);
  head.writeBigInt64LE(BigInt(value), 8);
  return Buffer.concat([head, Buffer.from(data)]);
}

/** Starts a mock server, which records each command, and responds with the next of `replies` or else becomes idle. */
async function started() {
  const path = socketPath();
  const rounds = await ServerRounds.listen(path, () => new Deadline('the mock is not idle', ''));
  onTestFinished(() => rounds.end());
  const [commands, replies]: [unknown[], Buffer[][]] = [[], []];
  let unread = Buffer.alloc(0);
  const server = connect(path).on('error', () => undefined);
  server.on('data', (data) => {
    unread = Buffer.concat([unread, data]);
    const [kind, value] = [KINDS[unread.readInt32LE()], Number(unread.readBigInt64LE(8))];
    if (kind === 'data' && unread.length < 16 + value) return;
    commands.push([kind, unread.readInt32LE(4), value]);
    unread = Buffer.alloc(0);
    server.write(Buffer.concat(replies.shift() ?? [frame('idle', 0, -1)]));
  });
  server.write(Buffer.concat([frame('listen', 0, 80), frame('idle', 0, 0)]));
  await rounds.begin();
  return { rounds, commands, replies };
}

it.runIf(ON_LINUX)(
  'passes the input of clients on in parts, until their connection is released',
  async () => {
    const { rounds, commands } = await started();
    expect([...rounds.ports]).toEqual([80]);
    expect(rounds.due).toBe(0);
    await rounds.connect(80);
    const connection = await rounds.connect(81, '10.0.0.2');
    for (let twice = 0; twice < 2; twice += 1) {
      await rounds.send(connection, Buffer.alloc(65_536));
      await rounds.send(connection, Buffer.alloc(65_537));
      await rounds.endInput(connection);
      await rounds.disconnect(connection);
    }
    expect(commands).toEqual([
      ['connect', 0, 0x7f00_0001_0050],
      ['connect', 2, 0x0a00_0002_0051],
      ['data', 2, 65_536],
      ['data', 2, 65_536],
      ['data', 2, 1],
      ['end', 2, 0],
      ['close', 2, 0],
    ]);
    expect(rounds.due).toBeNull();
    rounds.end();
    await expect(rounds.run()).rejects.toThrow('the server has exited');
  },
);

it.runIf(ON_LINUX)(
  'collects the output, the options and the end of a connection, from frames that arrive in parts',
  async () => {
    const { rounds, replies } = await started();
    const [data, idle] = [frame('data', 0, 3, 'abc'), frame('idle', 0, 5)];
    replies.push(
      [frame('option', 0, 4 * 2 ** 32 + 7), frame('data', 9, 1, 'x'), idle, data.subarray(0, 17)],
      [data.subarray(17), frame('end', 0), idle],
      [frame('close', 0), idle],
    );
    const connection = await rounds.connect(80);
    expect(connection).toMatchObject({
      output: [],
      isClosed: false,
      isReleased: false,
      options: { isOn: 0, userTimeout: 7000 },
    });
    await rounds.run();
    expect(String(connection.take())).toBe('abc');
    expect(connection.isClosed).toBe(true);
    expect(connection.isReleased).toBe(false);
    await rounds.run();
    expect(connection.isReleased).toBe(true);
  },
);

it.runIf(ON_LINUX).each([
  [0, 2],
  [111, 1],
])('completes an outgoing connection with the errno %i', async (errno, count) => {
  const { rounds, commands, replies } = await started();
  replies.push([frame('connect', 1, 0x0a01_0203_1538), frame('idle', 0)]);
  await rounds.run();
  const [connection, to] = [rounds.requested[0].connection, rounds.requested[0].to];
  await rounds.completeConnect(connection, errno);
  await rounds.completeConnect(connection, errno);
  expect(to).toEqual({ host: '10.1.2.3', port: 5432 });
  expect(connection.isReleased).toBe(errno !== 0);
  expect(commands.slice(1)).toEqual(Array.from({ length: count }, () => ['connected', 1, errno]));
});
