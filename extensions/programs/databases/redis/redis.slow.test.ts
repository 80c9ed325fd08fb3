import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../../sim/index.ts';
import { loadPrograms } from '../../runtime/load-programs.ts';
import { program } from '../../runtime/program.ts';
import { runToEnd } from '../../runtime/settle.ts';
import { simulate } from '../../script/simulate.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { redis } from './redis.ts';

const CLIENT = fileURLToPath(new URL('testing/redis-client.ts', import.meta.url));

/** Calls a function of the client in a separate run, and returns its result. */
async function result(work: string): Promise<unknown> {
  let found: unknown;
  await simulate(7, async (world) => {
    await world.start('cache', redis());
    await world.start('client', program(CLIENT));
    found = await world.call('client', work);
  });
  return found;
}

it('has times and random numbers that are the same in each run', async () => {
  const first = await result('readNumbers');
  expect(first).toMatchObject({ time: '2026-01-01T12:00' });
  expect(await result('readNumbers')).toEqual(first);
});

it('expires keys on the virtual clock, even if no client accesses them', async () => {
  expect(await result('expiry')).toEqual({ events: [['short', 2]], isLeft: true, keys: ['long'] });
});

it('times out blocking commands on the virtual clock', async () => {
  expect(await result('blocking')).toEqual({
    inVain: [null, 3],
    served: ['first', 5],
    read: [null, 2],
  });
});

it('accepts TLS connections, and any user and password', async () => {
  expect(await result('connections')).toEqual([
    [false, 'default', 'OK'],
    [true, 'default', 'OK'],
    [true, 'shop', 'OK'],
  ]);
});

it('describes itself identically in each run, and reveals nothing about the real machine', async () => {
  const first = await result('askForItself');
  expect(JSON.stringify(first)).toMatch(/used_cpu_user:0.*"dir","\/data"/);
  expect(await result('askForItself')).toEqual(first);
});

it('names a command that it does not simulate', async () => {
  await expect(result('save')).rejects.toThrow('cache receives BGSAVE, which redis() does not simulate');
});

it('aborts a transaction when another client has changed a watched key', async () => {
  expect(await result('transactions')).toEqual({
    givenUp: null,
    done: [
      [null, 2],
      [null, '2'],
    ],
  });
});

it("a failure's report names a Redis error that occurs repeatedly, even if the client ignores it", async () => {
  const client = programWith(`const socket = (await import('node:net')).connect(6379, 'cache').resume();
    setInterval(() => socket.write('*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\nn\\r\\n*2\\r\\n$4\\r\\nLLEN\\r\\n$1\\r\\nn\\r\\n'), 1000);`);
  const system = defineSystem({
    nodes: { cache: redis(), client },
    properties: [always('it is early', ({ now }) => now < 4 * SECOND)],
  });
  const { violation } = await observedRun(system, { faults: [] });
  expect(violation?.clues).toEqual([
    { label: 'repeats', lines: [expect.stringMatching(/^3 × cache: WRONGTYPE .*, in LLEN n$/)] },
  ]);
});

it('a connection reset after a command loses either the whole reply or only its end', async () => {
  const client = programWith(`import { connect } from 'node:net';
    export const ask = () => new Promise((done) => {
      let text = '';
      const socket = connect(6379, 'cache').on('data', (data) => (text += data)).on('error', () => done(text));
      socket.write('*1\\r\\n$4\\r\\nPING\\r\\n'.repeat(3));
    });`);
  const received: string[] = [];
  await simulate(7, async (world) => {
    await world.start('cache', redis());
    await world.start('client', client);
    const when = { on: 'send', n: 1, phase: 'statement' } as const;
    while (received.length < 12) {
      await world.inject({ kind: 'isolate', node: 'cache', only: 'connection', when });
      received.push(String(await world.call('client', 'ask')));
    }
  });
  const allButOneByte = '+PONG\r\n'.repeat(3).slice(0, -1);
  expect(received.filter((text) => !allButOneByte.startsWith(text))).toEqual([]);
  expect(received).toContain('');
  expect(received).toContainEqual(expect.stringContaining('+PONG\r\n'));
});

/** Returns the last of 30 written numbers that the server still has after a power loss or a kill. */
async function leftAfter(
  how: 'crash' | 'SIGKILL' | 'SIGTERM',
  appendOnly: 'always' | 'everysec' | false,
  seed = 7,
): Promise<unknown> {
  let left: unknown;
  await simulate(seed, async (world) => {
    await world.start('cache', redis({ appendOnly }));
    await world.start('client', program(CLIENT));
    await world.call('client', 'count', 30);
    if (how !== 'crash') await world.kill('cache', how);
    else {
      await world.crash('cache');
      await world.restart('cache');
    }
    await world.sleep('2s');
    left = await world.call('client', 'lastNumber');
  });
  return left;
}

it('loses all data in a crash without an append-only file', async () => {
  expect(await leftAfter('crash', false)).toBe(0);
});

it('keeps a snapshot if it was stopped with SIGTERM', async () => {
  expect(await leftAfter('SIGTERM', false)).toBe(30);
  expect(await leftAfter('SIGKILL', false)).toBe(0);
});

it('keeps all acknowledged writes with appendfsync always', async () => {
  expect(await leftAfter('crash', 'always')).toBe(30);
});

it('loses the last second of writes with appendfsync everysec', async () => {
  const left = [];
  for (const seed of [1, 2, 3]) left.push(Number(await leftAfter('crash', 'everysec', seed)));
  expect(Math.max(...left)).toBeLessThanOrEqual(30);
  expect(Math.min(...left)).toBeLessThan(30);
  expect(Math.min(...left)).toBeGreaterThan(18);
  expect(await leftAfter('SIGKILL', 'everysec')).toBe(30);
});

/** Returns the outcome and duration of two writes on a full disk, and on a disk that takes 2.5 s to sync. */
async function writtenTwice(appendOnly: 'everysec' | 'always'): Promise<unknown> {
  const seen: unknown[] = [];
  await simulate(7, async (world) => {
    await world.start('cache', redis({ appendOnly }));
    await world.start('client', program(CLIENT));
    await world.inject({ kind: 'diskFull', node: 'cache', for: 5_000_000 });
    seen.push(await world.call('client', 'writeTwice'));
    await world.sleep('10s');
    await world.inject({ kind: 'diskSlow', node: 'cache', latency: [2_500_000, 2_500_000] });
    seen.push(await world.call('client', 'writeTwice'));
  });
  return seen;
}

it('rejects writes on a full disk, and does not wait for a slow one', async () => {
  expect(await writtenTwice('everysec')).toEqual([
    [['OK', expect.stringMatching(/^MISCONF .* No space left on device/)], 0],
    [['OK', 'OK'], 1],
  ]);
});

it('exits on a full disk with appendfsync always, and waits for a slow one', async () => {
  // The client tries again until there is room.
  expect(await writtenTwice('always')).toEqual([
    [['OK', 'OK'], 4],
    [['OK', 'OK'], 5],
  ]);
});

it('does not exit on SIGTERM while it cannot save its data', async () => {
  await simulate(7, async (world) => {
    await world.start('cache', redis());
    await world.start('client', program(CLIENT));
    await world.inject({ kind: 'diskFull', node: 'cache' });
    await world.call('client', 'count', 2);
    await world.kill('cache', 'SIGTERM');
    expect(await world.call('client', 'lastNumber')).toBe(2);
  });
});

it('exposes the replies to its state commands to properties', async () => {
  const states: unknown[] = [];
  await simulate(7, async (world) => {
    const state = {
      numbers: 'LRANGE numbers 0 -1',
      'first one': 'eval_ro "return redis.call(\'lindex\', KEYS[1], 0)" 1 numbers',
    };
    await world.start('cache', redis({ state }));
    states.push(world.state('cache'));
    await world.start('client', program(CLIENT));
    await world.call('client', 'count', 2);
    states.push(world.state('cache'));
  });
  expect(states).toEqual([
    { numbers: [], 'first one': null },
    { numbers: ['1', '2'], 'first one': '1' },
  ]);
});

it('rejects state commands that write, or that the server does not understand', async () => {
  await expect(redis({ state: { x: 'INCR x' } }).load()).rejects.toThrow("'INCR x': only commands that read");
  await expect(redis({ state: { x: 'GET' } }).load()).rejects.toThrow(/'GET': ERR wrong number of arguments/);
});

it.each([
  [false, [{ kind: 'memory-lost', changes: 1 }]],
  ['always', []],
] as const)('says what a crash has erased if appendOnly is %s', async (appendOnly, losses) => {
  const client = programWith(`import net from 'node:net';
setTimeout(() => net.connect(6379, 'cache').on('error', () => {}).end('SET a 1\\r\\n'), 500);`);
  const system = defineSystem({ nodes: { cache: redis({ appendOnly }), client }, duration: '5s' });
  await loadPrograms(system);
  const faults = [{ at: 2 * SECOND, fault: { kind: 'crash', node: 'cache', for: SECOND } }] as const;
  const notes: unknown[] = [];
  const spec = system.build({ ...system.generate(1), plan: { faults, requests: [] } });
  await runToEnd(createWorld({ ...spec, watch: [() => ({ onNote: (_, note) => void notes.push(note) })] }));
  expect(notes.filter((note) => (note as { kind: string }).kind === 'memory-lost')).toEqual(losses);
});
