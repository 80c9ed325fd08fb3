import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { queueAddress } from '../../backend/queue-address.ts';
import { CommandError } from '../../host/command-error.ts';
import { QueueServer } from './queue-server.ts';
import { SharedSeeds } from './shared-seeds.ts';
import { onVirtualClock } from './testing/virtual-timers.ts';
import { pause } from './until-pressed.ts';

class Queue extends EventEmitter {
  readonly settings: readonly unknown[];
  disconnects = 0;

  constructor(_name: string, ...settings: unknown[]) {
    super();
    this.settings = settings;
  }

  waitUntilReady(): Promise<void> {
    return new Promise(() => undefined);
  }

  disconnect(): Promise<void> {
    this.disconnects += 1;
    return Promise.resolve();
  }
}

function serverAt(url = 'redis://:hunter2@queue') {
  const lines: string[] = [];
  const bullmq = { Queue, createPostgresBackend: 'the backend' } as never;
  return { lines, server: new QueueServer(queueAddress(url), bullmq, (line) => void lines.push(line)) };
}
const errorWith = (code: unknown, message = ''): Error => Object.assign(new Error(message), { code });

it('retries a request, and reports each outage and its end once', () =>
  onVirtualClock(async (clock) => {
    const { server, lines } = serverAt();
    const after = (...errors: Error[]) =>
      server.withRetries(() =>
        errors.length > 0 ? Promise.reject(errors.shift() as Error) : Promise.resolve(clock()),
      );
    expect(await after()).toBe(0);
    expect(await after(new AggregateError([errorWith('ECONNREFUSED')]), new Error('still down'))).toBe(2000);
    await expect(after(new CommandError('usage', 'no outage'))).rejects.toThrow('no outage');
    const queue = server.queue('runs');
    queue.emit('error', errorWith(-2, 'a lock is lost'));
    queue.emit('error', errorWith('EPIPE', 'broken pipe'));
    expect(lines).toEqual([
      'no response from redis://queue (ECONNREFUSED): retrying',
      'redis://queue responds again',
      'no response from redis://queue (broken pipe): retrying',
    ]);
  }));

/** Polls the server every second, as a worker does, while BullMQ's own requests get a temporary refusal. */
async function pollWhileRefused(server: QueueServer, seconds: number, refusedSeconds: number): Promise<void> {
  const queue = server.queue('runs');
  for (let second = 0; second < seconds; second += 1) {
    if (second < refusedSeconds) queue.emit('error', Object.assign(new Error('OOM'), { name: 'ReplyError' }));
    await server.withRetries(() => pause(1000));
  }
}

it('reports the refusal of writes and its end once, although reads succeed in between', () =>
  onVirtualClock(async () => {
    const { server, lines } = serverAt();
    await pollWhileRefused(server, 600, 290);
    expect(lines).toEqual([
      'a temporary refusal from redis://queue (OOM): retrying',
      'redis://queue responds again',
    ]);
  }));

it('gives up after five minutes of refused writes, although reads succeed in between', () =>
  onVirtualClock(async (clock) => {
    await expect(pollWhileRefused(serverAt().server, 600, 600)).rejects.toThrow(
      'cannot use redis://queue: OOM',
    );
    expect(clock()).toBe(300_000);
  }));

it('keeps waiting for as long as work progresses between refusals', () =>
  onVirtualClock(async (clock) => {
    const { server } = serverAt();
    for (let part = 0; part < 3; part += 1) {
      await pollWhileRefused(server, 200, 200);
      server.noteProgress();
    }
    expect(clock()).toBe(600_000);
  }));

it('closes although a connection that was never ready does not disconnect', () =>
  onVirtualClock(async (clock) => {
    const { server } = serverAt();
    const [released] = ['a', 'b'].map((name) =>
      Object.assign(server.queue(name), { disconnect: () => new Promise(() => undefined) }),
    );
    await server.release(released as never);
    await server.close();
    expect(clock()).toBe(4000);
  }));

it('retries without a limit if the connection is lost after a temporary refusal', () =>
  onVirtualClock(async (clock) => {
    const { server } = serverAt();
    await pollWhileRefused(server, 1, 1);
    const request = () =>
      clock() < 900_000 ? Promise.reject(errorWith('EPIPE')) : Promise.resolve('a result');
    expect(await server.withRetries(request)).toBe('a result');
  }));

it('gives up on a server that accepts the first connection, but never responds', () =>
  onVirtualClock(async (clock) => {
    await expect(serverAt().server.probe()).rejects.toThrow('no response within 30 s');
    expect(clock()).toBe(30_000);
  }));

it('closes each connection once, and is silent afterwards', async () => {
  const { server, lines } = serverAt();
  const [released, open] = [server.queue('a'), server.queue('b')];
  await server.release(released);
  await server.close();
  open.emit('error', new Error('closed'));
  expect(released).toMatchObject({ disconnects: 1 });
  expect(open).toMatchObject({ disconnects: 1 });
  expect(lines).toMatchObject([]);
  expect(await server.withRetries(() => Promise.resolve('a result'))).toBeNull();
});

it('lets BullMQ create its tables in PostgreSQL, and wait for Redis without a limit', () => {
  expect(
    ['postgres://queue/db', 'redis://queue'].map(
      (url) => (serverAt(url).server.queue('a') as object as Queue).settings,
    ),
  ).toEqual([
    [
      {
        connection: {
          connectionString: 'postgres://queue/db',
          migrate: true,
          verify: expect.any(Function) as unknown,
        },
      },
      'the backend',
    ],
    [{ connection: { url: 'redis://queue', maxRetriesPerRequest: null }, skipVersionCheck: true }],
  ]);
});

it.each([
  ['job stalled more than allowable limit', 'every worker that tried has disconnected'],
  ['out of memory', 'out of memory'],
])("ends a campaign whose range the server has given up with '%s'", async (failedReason, why) => {
  const data = { from: 1, to: 8 };
  const queue = {
    getJobCounts: () => Promise.resolve({}),
    getJob: () => Promise.resolve({ data, finishedOn: 1, failedReason }),
  };
  const shared = new SharedSeeds({ queue: () => queue } as never, { id: 'a' } as never, data, 1);
  await expect(shared.take()).rejects.toThrow(`seeds 1..8: ${why}`);
});

it.each([
  [new AggregateError([], 'no address'), 'no address'],
  [new Error(''), ''],
])('reports the outage %s, but not its end after the connection is closed', async (error, reason) => {
  const { server, lines } = serverAt();
  server.queue('runs').emit('error', error);
  await server.withRetries(() => server.close());
  expect(lines).toEqual([`no response from redis://queue (${reason}): retrying`]);
});
