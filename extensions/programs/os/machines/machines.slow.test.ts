import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import type { ProgramOptions } from '../../runtime/program-options.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { runProgram } from '../../testing/run-program.ts';
import { sharedDisk } from './shared-disk.ts';

interface Identity {
  readonly host: string;
  readonly pid: number;
  readonly now: number;
}

const state = ({ events }: { events: string[] }): object => ({ events });
const neighbour = (options: ProgramOptions) => program('./testing/neighbour.ts', { state, ...options });
const onHost = neighbour({ machine: 'host', files: { count: '0' } });
const mounting = neighbour({ mounts: { '/shared': 'nas' } });
const alone = neighbour({});
const nas = sharedDisk({ files: { count: '0' } });

type Script = (world: ScriptWorld) => Promise<void>;

/** ann and bob share a machine, and eve has her own. */
const onMachine = async (script: Script, seed = 1): Promise<void> => {
  await simulate(seed, async (world) => {
    for (const name of ['ann', 'bob']) await world.start(name, onHost);
    await world.start('eve', alone);
    await script(world);
  });
};

/** ann and bob have a machine each, and share a disk. */
const overNetwork = async (script: Script, seed = 1): Promise<void> => {
  await simulate(seed, async (world) => {
    await world.start('nas', nas);
    for (const name of ['ann', 'bob']) await world.start(name, mounting);
    await script(world);
  });
};

const identityOf = (world: ScriptWorld, node: string): Promise<Identity> =>
  world.call(node, 'identity') as Promise<Identity>;

describe('programs on one machine', () => {
  it("share its files, and see each other's changes", () =>
    onMachine(async (world) => {
      await world.call('bob', 'watch', '/tmp');
      await world.call('ann', 'call', 'writeFile', '/tmp/note', 'hello');
      expect(await world.call('bob', 'read', '/tmp/note')).toBe('hello');
      expect(await world.call('eve', 'call', 'exists', '/tmp/note')).toBe(false);
      expect(world.state('bob')).toEqual({ events: ['rename note', 'change note'] });
      await world.inject({ kind: 'diskFull', node: 'ann' });
      expect(await world.call('bob', 'call', 'writeFile', 'more', 'x')).toBe('ENOSPC');
    }));

  it('share its ports, regardless of network faults', () =>
    onMachine(async (world) => {
      const { pid } = await identityOf(world, 'bob');
      for (const where of [80, '/tmp/socket']) {
        expect(await world.call('bob', 'serve', where)).toBeNull();
        expect(await world.call('ann', 'serve', where)).toBe('EADDRINUSE');
      }
      for (const name of ['host', 'ann', 'bob'])
        expect(await world.call('eve', 'readResponse', 80, name)).toMatch(`${pid} `);
      await world.partition('ann', 'bob');
      expect(await world.call('ann', 'readResponse', 80)).toMatch(new RegExp(`^${pid} .*127\\.0\\.0\\.1$`));
      expect(await world.call('ann', 'readResponse', '/tmp/socket')).toBe(String(pid));
      await world.call('bob', 'receive', 53);
      await world.call('ann', 'send', 53, 'a datagram');
      await world.sleep('10ms');
      expect(world.state('bob')).toEqual({ events: ['a datagram'] });
    }));

  it('share its host name and process ids, and a kill affects only one of them', () =>
    onMachine(async (world) => {
      const [ann, bob] = [await identityOf(world, 'ann'), await identityOf(world, 'bob')];
      expect(ann.host).toBe('host');
      expect(bob.host).toBe('host');
      expect(await world.call('eve', 'signal', bob.pid, 0)).toBe('ESRCH');
      expect(await world.call('ann', 'signal', bob.pid, 'SIGUSR2')).toBe(true);
      await world.sleep('1ms');
      expect(world.state('bob')).toEqual({ events: ['SIGUSR2'] });
      await world.kill('bob');
      await world.sleep('2s');
      expect(await world.call('ann', 'signal', bob.pid, 0)).toBe('ESRCH');
      expect((await identityOf(world, 'ann')).pid).toBe(ann.pid);
      await world.call('bob', 'signal', ann.pid, 'SIGKILL');
      await world.sleep('1ms');
      expect(world.state('ann')).toEqual({ exitCode: 137 });
    }));

  it('see everything that a process wrote once it has exited', () =>
    onMachine(async (world) => {
      const { pid } = await identityOf(world, 'ann');
      await world.inject({ kind: 'diskSlow', node: 'ann', latency: [SECOND, SECOND] });
      void world.call('ann', 'writeAndExit', 'count').catch(() => undefined);
      expect(await world.call('bob', 'readIfExited', pid, 'count')).toBe('last words');
    }));

  it('stop together when the machine is suspended, and individually when they are paused', () =>
    onMachine(async (world) => {
      const before = await identityOf(world, 'bob');
      await world.pause('ann', '2s');
      const from = world.now;
      await identityOf(world, 'bob');
      expect(world.now - from).toBeLessThan(SECOND);
      await world.inject({ kind: 'pause', node: 'ann', for: 5 * SECOND, clock: 'stopped' });
      const after = await identityOf(world, 'bob');
      expect(world.now - from).toBeGreaterThan(4 * SECOND);
      expect(after.now - before.now).toBeLessThan(1000);
    }));

  it('lose power together, and keep what either has synced', async () => {
    const left = new Set();
    for (let seed = 1; seed <= 6; seed += 1)
      await onMachine(async (world) => {
        await world.call('ann', 'call', 'writeFile', 'count', 'synced', { flush: true });
        await world.call('bob', 'call', 'appendFile', 'count', ' and more');
        await world.crash('ann');
        expect(world.state('bob')).toBeUndefined();
        await world.restart('bob');
        const found = await world.call('ann', 'read', 'count');
        expect(await world.call('bob', 'read', 'count')).toBe(found);
        left.add(found);
      }, seed);
    expect(left).toEqual(new Set(['synced', 'synced and more']));
  });

  it('are all reported to monitors as stopped when the machine loses power, and the same seed gives the same run', async () => {
    const stopped: NodeIndex[] = [];
    const holds = always('there are nodes', ({ nodes }) => nodes.length > 0);
    const system = defineSystem({
      nodes: { ann: onHost, eve: alone, bob: onHost },
      requests: {
        ann: [{ call: 'count', with: ['count', 2] }],
        bob: [{ call: 'count', with: ['count', 2] }],
      },
      properties: [{ ...holds, monitor: () => ({ onStop: (node) => void stopped.push(node) }) }],
    });
    const faults = [{ at: SECOND, fault: { kind: 'crash', node: 'bob', for: SECOND } }] as const;
    const { result } = await runProgram(system, 1, faults, 3 * SECOND);
    expect(stopped).toEqual([2, 0]);
    expect(result.counts.restarts).toBe(2);
    expect((await runProgram(system, 1, faults, 3 * SECOND)).result.hash).toBe(result.hash);
  });

  it('end the run if one waits for the other in a synchronous loop', async () => {
    const run = onMachine(async (world) => void (await world.call('ann', 'spin', '/tmp')));
    await expect(run).rejects.toThrow(/loop of synchronous file operations/);
  });
});

describe.each([
  ['one machine', onMachine, '/'],
  ['a shared disk', overNetwork, '/shared/'],
] as const)('synchronous calls of two programs on %s', (_where, run, folder) => {
  async function runCounters(...lock: string[]): Promise<{ counts: number[]; events: Set<string> }> {
    const found = { counts: [] as number[], events: new Set<string>() };
    for (const seed of [1, 2, 3])
      await run(async (world) => {
        await Promise.all(
          ['ann', 'bob'].map((node) => world.call(node, 'count', `${folder}count`, 20, ...lock)),
        );
        found.counts.push(Number(await world.call('ann', 'read', `${folder}count`)));
        for (const node of ['ann', 'bob'])
          for (const each of (world.state(node) as { events: string[] }).events) found.events.add(each);
      }, seed);
    return found;
  }

  it('interleave', async () => {
    const { counts, events } = await runCounters();
    expect(Math.min(...counts)).toBeLessThan(40);
    expect([...events]).toEqual(['an empty file']);
  });

  it('do not interleave under a lock', async () => {
    expect(await runCounters(`${folder}lock`)).toEqual({ counts: [40, 40, 40], events: new Set() });
  });
});

describe('a shared disk', () => {
  it('gives all programs one common file system besides their own', () =>
    overNetwork(async (world) => {
      const create = (node: string): Promise<unknown> =>
        world.call(node, 'call', 'writeFile', '/shared/lock', node, { flag: 'wx' });
      expect(await create('ann')).toBeNull();
      expect(await create('bob')).toBe('EEXIST');
      expect(await world.call('bob', 'call', 'readdir', '/shared')).toEqual(['count', 'lock']);
      expect(await world.call('bob', 'call', 'rename', '/shared/lock', '/tmp/lock')).toBe('EXDEV');
      expect(await world.call('bob', 'call', 'rmdir', '/shared')).toBe('EBUSY');
      await world.call('bob', 'watch', '/shared');
      await world.call('ann', 'call', 'link', '/shared/lock', '/shared/other');
      await world.sleep('1s');
      expect(world.state('bob')).toEqual({ events: [] });
    }));

  it('keeps written data when a client or the server loses power, until it is wiped', () =>
    overNetwork(async (world) => {
      await world.call('ann', 'call', 'writeFile', '/shared/count', '1');
      await world.crash('ann');
      await world.restart('nas');
      expect(await world.call('bob', 'read', '/shared/count')).toBe('1');
      await world.inject({ kind: 'diskWipe', node: 'nas', for: SECOND });
      expect(await world.call('bob', 'read', '/shared/count')).toBe('0');
    }));

  it.each(['sync', 'async'])(
    'adds network latency to %s file calls, and blocks them while the network is cut',
    (how) =>
      overNetwork(async (world) => {
        await world.inject({ kind: 'slow', target: 'nas', latency: [SECOND, SECOND] });
        expect(await world.call('ann', 'timeOfWrite', '/shared/file', 1, how)).toBeGreaterThan(3900);
        expect(await world.call('ann', 'timeOfWrite', '/tmp/file', 1, how)).toBeLessThan(100);
        await world.heal();
        await world.inject({ kind: 'partition', groups: [['ann'], ['nas']], for: 20 * SECOND });
        const from = world.now;
        await world.call('ann', 'timeOfWrite', '/shared/file', 1, how);
        expect(world.now - from).toBeGreaterThan(19 * SECOND);
      }),
  );

  it('timestamps files with its own clock', () =>
    overNetwork(async (world) => {
      await world.inject({ kind: 'pause', node: 'nas', for: 60 * SECOND, clock: 'stopped' });
      await world.call('ann', 'timeOfWrite', '/shared/file', 1, 'async');
      expect(await world.call('ann', 'ageOf', '/shared/file')).toBeGreaterThan(59_000);
    }));

  it('must be a node of the system', async () => {
    const run = simulate(1, (world) => world.start('ann', mounting));
    await expect(run).rejects.toThrow(
      "ann mounts 'nas' at /shared, but there is no shared disk of that name",
    );
    expect(() => neighbour({ mounts: { '/': 'nas' } })).toThrow(TypeError);
  });
});

describe('an SQLite database that two programs use', () => {
  async function startUsers(world: ScriptWorld, mode: string, options: ProgramOptions): Promise<void> {
    const path = options.mounts === undefined ? '/items.db' : '/shared/items.db';
    const user = program('./testing/database-user.mjs', { args: [path, mode], ...options });
    await world.start('nas', nas);
    for (const name of ['ann', 'bob']) await world.start(name, user);
  }

  it.each([
    ['delete', { machine: 'host' }],
    ['wal', { machine: 'host' }],
    ['delete', { mounts: { '/shared': 'nas' } }],
  ])(
    'has one writer at a time, whose locks are released when it exits (journal mode %s, placement %j)',
    async (mode, options) => {
      await simulate(1, async (world) => {
        await startUsers(world, mode, options);
        const insert = (node: string): Promise<unknown> =>
          world.call(node, 'run', 'insert into items default values returning id');
        expect([await insert('ann'), await insert('bob'), await insert('ann')].flat()).toEqual([
          { id: 1 },
          { id: 2 },
          { id: 3 },
        ]);
        await world.call('ann', 'run', 'begin');
        await insert('ann');
        expect(await insert('bob')).toBe('database is locked');
        await world.kill('ann');
        await world.sleep('5s');
        expect([await insert('bob'), await insert('ann')].flat()).toEqual([{ id: 4 }, { id: 5 }]);
        expect(await world.call('bob', 'run', 'pragma integrity_check')).toEqual([{ integrity_check: 'ok' }]);
      });
    },
  );

  it('does not support a write-ahead log across machines', async () => {
    const run = simulate(1, (world) => startUsers(world, 'wal', { mounts: { '/shared': 'nas' } }));
    await expect(run).rejects.toThrow(/write-ahead log of SQLite together with another machine/);
  });
});
