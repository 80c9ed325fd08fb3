import { expect, it, onTestFinished, vi } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { keepEventLoopAlive } from '../../runtime/real-work.ts';
import { sessionsOf } from '../shared/client-sessions.ts';
import { clockOf } from '../shared/server/server-process.ts';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { MockSocket } from '../shared/testing/mock-socket.ts';
import { formatExchange } from './command-action.ts';
import { RedisMachine } from './machine.ts';
import { encodeCommand } from './protocol.ts';
import { RedisServerFactory } from './server.ts';
import { StateObserver } from './state-observer.ts';

const servers = await keepEventLoopAlive(() => RedisServerFactory.open({}));
const { commands } = servers;

/** Creates a machine with a real server, whose clients are mocks. Each command takes a millisecond. */
async function started(state = {}, log: object | null = null) {
  const program = new MockProgram() as MockProgram & {
    admin: { evaluate(script: string, argument: string): Promise<string> };
    expiries(): unknown[];
  };
  const server = await servers.start({
    now: clockOf(program),
    random: 1,
    appendOnly: false,
    files: { 'dump.rdb': Buffer.of() },
  });
  const observer = new StateObserver(server, state, commands);
  const machine = new RedisMachine({ server, program, commands, log, observer, snapshot: null });
  onTestFinished(() => machine.end());
  const connect = () => {
    const socket = new MockSocket();
    machine.accept(socket);
    const send = async (command: string, micros = 1000) => {
      socket.emit('data', encodeCommand(command.split(' ')));
      await program.advance(micros);
      return formatExchange(socket.take(), 'client');
    };
    return { socket, send };
  };
  return { program, observer, connect };
}

it('replies in order after a delay, and ends the connections that the server closes', async () => {
  const { program, connect } = await started();
  const [ann, bob, eve] = [connect(), connect(), connect()];
  for (const client of [ann, ann, eve]) await client.send('INCR n', 0);
  expect(program.delays).toEqual([20, 20, 21]);
  eve.socket.destroy();
  expect(await ann.send('CLIENT KILL TYPE normal')).toBe('1; 2; 2');
  expect(await ann.send('PING', 0)).toBeNull();
  expect(program.delays).toEqual([20]);
  expect([ann, bob, eve].map(({ socket }) => [socket.state, socket.written])).toEqual([
    ['open', []],
    ['ended', []],
    ['destroyed', []],
  ]);
  await expect(ann.send('SAVE')).rejects.toThrow('db receives SAVE');
});

it('gives new connections the keep-alive settings of the server', async () => {
  const { connect } = await started();
  const after = async (command: string) => {
    await connect().send(command);
    return connect().socket.keepAlive;
  };
  const settings = (idle: number, interval: number) => ({
    idle: idle * SECOND,
    interval: interval * SECOND,
    count: 3,
    userTimeout: 0,
  });
  for (const command of ['SET tcp-keepalive 1', 'CONFIG SET timeout 0', 'CONFIG SET tcp-keepalive -1'])
    expect(await after(command)).toEqual(settings(300, 100));
  expect(await after('CONFIG SET TCP-KEEPALIVE 2')).toEqual(settings(2, 1));
  expect(await after('config set tcp-keepalive 0')).toBeNull();
  await connect().send('PING');
});

it('reports logins, writes and errors, and does not execute what a fault has stopped', async () => {
  const { program, connect } = await started();
  const [ann, written] = [connect(), [] as string[]];
  const sessions = Object.assign(sessionsOf(program) ?? {}, {
    onWrite: ({ statement }: { statement: string }) => written.push(statement),
  });
  for (const command of ['SET a 1', 'LLEN a']) await ann.send(command);
  expect(written).toEqual(['SET a']);
  expect(sessions).toHaveProperty('errors.size', 1);
  for (const fatal of ['statement', 'connect']) {
    program.kernel.out['reach'] = (phase: string) => (phase === fatal ? 'session' : null);
    await connect().send('INCR a');
  }
  expect(await ann.send('GET a')).toBe('1');
});

it('creates the users that clients name, and leaves existing ones as they are', async () => {
  const { send } = (await started()).connect();
  for (const command of [
    'ACL SETUSER off off',
    'auth ann x',
    'hello 2 auth bob x',
    'AUTH x',
    'HELLO 2',
    'SET AUTH eve',
    'ACL DELUSER ann',
    'AUTH ann x',
  ])
    await send(command);
  expect(await send('ACL USERS')).toBe('[bob, default, off]');
  expect(await send('AUTH off x')).toEqual(expect.stringContaining('WRONGPASS'));
  expect(await send('AUTH cat x')).toBe('OK');
});

it('has one timer while keys expire, and shows the state after even a long command', async () => {
  const { program, observer, connect } = await started({
    size: ' STRLEN \n a',
    hash: 'HGETALL h',
    encoding: 'OBJECT  ENCODING none',
  });
  const { send } = connect();
  expect(program.expiries()).toEqual([]);
  expect(program.delays).toEqual([]);
  await send('HSET h f v');
  const due = program.kernel.now + SECOND;
  await send(`SET a ${'x'.repeat(400_000)} EX 1`);
  expect(observer.observedState).toMatchObject({ size: 400_000, hash: { f: 'v' }, encoding: null });
  expect(program.expiries()).toMatchObject([{ kind: 'timeout' }]);
  await send('PING');
  // The server does its periodic work ten times a second.
  expect(program.expiries()).toEqual([{ kind: 'key', label: 'the key "a"', due }]);
  expect(program.delays).toEqual([expect.closeTo(SECOND / 10, -4)]);
  expect(await program.admin.evaluate('return ARGV[1]', 'echo')).toBe('echo');
  await expect(program.admin.evaluate('return {err = "ERR no"}', '')).rejects.toThrow('ERR no');
  expect(await send('INFO clients')).toContain('connected_clients:3');
});

it.each([null, { copyAppended: vi.fn(), close: vi.fn() }])(
  'retries for two seconds after a full disk, and exits without a snapshot, only with an append-only file (case %#)',
  async (log) => {
    const { program, connect } = await started({}, log);
    const { disk } = program.files;
    disk.isFull = true;
    await connect().send('PING');
    program.process.emit('SIGTERM');
    await program.advance();
    disk.isFull = false;
    await program.advance(1.8 * SECOND);
    expect(program.delays).toHaveLength(log === null ? 0 : 1);
    expect(program.exitCodes).toEqual(log === null ? [] : [0]);
    await program.advance(0.4 * SECOND);
    expect(program.delays).toEqual([]);
  },
);

it('quotes the log of a server that does not start', async () => {
  await expect(
    servers.start({ now: 0, random: 1, appendOnly: false, files: { 'dump.rdb': Buffer.from('corrupt') } }),
  ).rejects.toThrow(/does not start: [^]*RDB/);
});

it('finds the same keys in a command as the server does', async () => {
  const { send } = (await started()).connect();
  for (const command of [
    'ZUNIONSTORE a 2 b c WEIGHTS 1 2',
    'MSET a 1 b 2',
    'BLPOP a b 0',
    'xread streams a b c 0 0 0',
    'OBJECT ENCODING a',
    'LCS a b LEN',
    'GEORADIUS a 0 0 1 m',
  ]) {
    const { reads, changes } = commands.keysIn(command.split(' '));
    expect(`[${[...new Set([...changes, ...reads])].join(', ')}]`).toBe(
      await send(`COMMAND GETKEYS ${command}`),
    );
  }
  expect(['GET', 'XREAD', 'SET', 'UNKNOWN'].map((name) => commands.isReadOnly([name]))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
