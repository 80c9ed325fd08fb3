import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runSystem } from '../../runtime/run-system.ts';
import { simulate } from '../../script/simulate.ts';
import { observedRun } from '../../testing/observed-run.ts';
import { clientFolder, installClients } from '../shared/testing/install-clients.ts';
import { mongodb } from './mongodb.ts';

beforeAll(() => installClients('mongodb', join(import.meta.dirname, 'testing/client.mjs')));

const clientOf = (url: string) =>
  program(join(clientFolder('mongodb'), 'client.mjs'), { env: { MONGODB_URL: url } });
const client = clientOf('mongodb://shop:secret@docs/shop');
const docs = mongodb({
  database: 'shop',
  users: { shop: 'secret' },
  state: { collection: 'items', pipeline: [{ $project: { stock: 1 } }] },
  invariants: {
    'no address is used twice': {
      collection: 'users',
      pipeline: [{ $group: { _id: '$email', count: { $sum: 1 } } }, { $match: { count: { $gt: 1 } } }],
    },
  },
});

it('has transactions and change streams, a virtual clock, and random numbers from the seed', async () => {
  const results: { lag: number }[] = [];
  for (const seed of [1, 1, 2])
    await simulate(seed, async (world) => {
      await world.start('docs', docs);
      await world.start('client', client);
      results.push((await world.call('client', 'features')) as { lag: number });
    });
  expect(results[0]).toMatchObject({ conflict: 'WriteConflict', change: { stock: 0 }, stock: 0 });
  expect(Math.abs(results[0].lag)).toBeLessThan(3000);
  expect(results[1]).toEqual(results[0]);
  expect(results[2]).not.toEqual(results[0]);
});

it("does not read the real machine's mounts, memory and processors", () =>
  simulate(1, async (world) => {
    await world.start('docs', docs);
    await world.start('client', client);
    expect(await world.call('client', 'hostInfo')).toMatchObject({
      system: { memSizeMB: 8192, numCores: 1 },
      extra: { mountInfo: [] },
    });
  }));

it('keeps acknowledged writes through a crash, and loses them when the disk is wiped', () =>
  simulate(1, async (world) => {
    await world.start('docs', docs);
    await world.start('client', client);
    await world.call('client', 'insert', 'lamp');
    expect(world.state('docs')).toEqual([{ _id: 'lamp', stock: 1 }]);
    await world.crash('docs');
    await world.restart('docs');
    expect(await world.call('client', 'names')).toEqual(['lamp']);
    await world.inject({ kind: 'diskWipe', node: 'docs', for: SECOND });
    await world.sleep('2s');
    expect(world.state('docs')).toEqual([]);
  }));

function signUps(isUnique: boolean) {
  const requests = [{ call: 'signUp', with: [isUnique] }];
  return defineSystem({
    nodes: { docs, ann: client, bob: client },
    requests: { ann: requests, bob: requests },
    duration: 10 * SECOND,
    recovery: 5 * SECOND,
  });
}

it('finds a check-then-insert race', async () => {
  const system = signUps(false);
  let property: string | undefined;
  for (let seed = 1; seed <= 8 && property === undefined; seed += 1)
    property = (await runSystem(system, seed)).violation?.property;
  expect(property).toBe('no-address-is-used-twice');
});

it('gives the same run for a seed, with faults', { timeout: 600_000 }, async () => {
  const system = signUps(true);
  for (let seed = 1; seed <= 3; seed += 1) {
    const [first, second] = [await runSystem(system, seed), await runSystem(system, seed)];
    expect(first.violation).toBeNull();
    expect(second.hash).toEqual(first.hash);
  }
});

it(
  'elects another of three members when the primary crashes, and keeps acknowledged writes',
  { timeout: 600_000 },
  async () => {
    const members = ['m1', 'm2', 'm3'];
    const member = mongodb({ members });
    const primaries: unknown[] = [];
    const system = defineSystem({
      properties: [
        always('no acknowledged write is lost', ({ responses }) => {
          const { result } = (responses.at(-1)?.response ?? {}) as {
            result?: { primary: string; isKept: boolean };
          };
          if (result !== undefined) primaries.push(result.primary);
          return result?.isKept !== false;
        }),
      ],
      nodes: { m1: member, m2: member, m3: member, ann: clientOf('mongodb://m1,m2,m3/shop') },
      requests: { ann: [{ call: 'append' }] },
      duration: 25 * SECOND,
      recovery: 5 * SECOND,
      generate: () => ({
        faults: [{ at: 5 * SECOND, fault: { kind: 'crash', node: 'm1', for: 18 * SECOND } }],
      }),
    });
    expect((await runSystem(system, 1)).violation).toBeNull();
    expect(primaries[0]).toBe('m1:27017');
    expect(primaries.at(-1)).toMatch(/^m[23]:/);
  },
);

it('lets a killed primary come back as a secondary, which waits for the election timeout', async () => {
  const member = mongodb({ members: ['m1', 'm2', 'm3'] });
  const nodes = {
    m1: member,
    m2: member,
    m3: member,
    probe: clientOf('mongodb://m1/shop?directConnection=true'),
  };
  const { responses } = await observedRun(defineSystem({ nodes }), {
    span: { chaos: 8 * SECOND, recovery: 0 },
    faults: [{ at: 3 * SECOND, fault: { kind: 'crash', node: 'm1', signal: 'SIGKILL' } }],
    requests: [2, 7].map((at) => ({ at: at * SECOND, node: 'probe', body: { call: 'isPrimary' } })),
  });
  expect(responses).toEqual([{ result: true }, { result: false }]);
});
