import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  SECOND,
  always,
  answersInTheEnd,
  confirmedIsKept,
  converges,
  defineSystem,
  doneAtLeastOnce,
  doneAtMostOnce,
  httpClient,
  linearizableStore,
  oneOwner,
  program,
  runSystem,
} from '../../../../exports/index.ts';
import type { SystemParts } from '../../../../exports/index.ts';
import { streams } from '../../../../sim/index.ts';
import type { WorkloadRun } from '../../../../sim/index.ts';
import { programWith } from '../../testing/observed-run.ts';
import { RequestTemplate } from './request-template.ts';

const SEEDS = 12;

/**
 * Returns the message of the first violation of the system's first property, or `passes` if no run violates
 * it and one exercises it.
 */
async function verdictOf(parts: SystemParts): Promise<string> {
  const system = defineSystem({ duration: 10 * SECOND, ...parts });
  let exercised = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const { violation, properties } = await runSystem(system, seed);
    if (violation !== null) return violation.message;
    exercised += properties.find(({ id }) => id === system.properties[0]?.id)?.exercised ?? 0;
  }
  return exercised > 0 ? 'passes' : 'never exercised';
}

describe('linearizableStore', () => {
  const properties = [linearizableStore({ write: 'set', read: 'get' })];
  const replica = (other: string) => program('./testing/replica.ts', { args: [other, 'once'] });

  it('passes a store with one copy', async () => {
    const nodes = { app: program('./testing/store.ts', { args: ['synced'] }) };
    expect(await verdictOf({ nodes, faults: [], properties, duration: SECOND })).toBe('passes');
  });

  it('finds a stale read of a replica', async () => {
    const nodes = { a: replica('b'), b: replica('a') };
    expect(await verdictOf({ nodes, faults: [], properties })).toBe(
      'A read does not return the latest write.',
    );
  });
});

describe('confirmedIsKept', () => {
  const store = (way: string) => program('./testing/store.ts', { args: [way], restart: '1s' });
  const calls = { write: 'set', read: 'get' };

  it.each([
    ['synced', 'crash', 'passes'],
    ['answers-first', 'kill', 'An acknowledged write is lost.'],
    ['unsynced', 'kill', 'passes'],
    ['unsynced-name', 'kill', 'passes'],
    ['unsynced-name', 'crash', 'An acknowledged write is lost.'],
    ['reorders', 'kill', 'passes'],
    ['unsynced', 'crash', 'An acknowledged write is lost.'],
  ] as const)(
    'on the test store "%s" under %s faults gives the verdict "%s"',
    async (way, fault, verdict) => {
      const properties = [confirmedIsKept(calls)];
      expect(await verdictOf({ nodes: { app: store(way) }, faults: [fault], properties })).toBe(verdict);
    },
  );

  it.each([
    ['unsynced', 'passes'],
    ['fragile', 'A program can never start again.'],
  ])(
    'with mayLose, on the test store "%s", which never syncs, gives the verdict "%s"',
    async (way, verdict) => {
      const properties = [confirmedIsKept({ ...calls, mayLose: '30s' })];
      expect(await verdictOf({ nodes: { app: store(way) }, faults: ['crash'], properties })).toBe(verdict);
    },
  );

  it.each([
    ['synced', 'passes'],
    ['reorders', 'An acknowledged write is lost.'],
  ])(
    'with inOrder, checks whether the test store "%s" applies writes in the order of their calls',
    async (way, verdict) => {
      const properties = [confirmedIsKept({ ...calls, inOrder: true })];
      expect(await verdictOf({ nodes: { app: store(way) }, faults: [], properties })).toBe(verdict);
    },
  );

  it.each([
    ['synced', 'passes'],
    ['answers-first', 'An acknowledged write is lost.'],
  ])('checks the test store "%s" through HTTP requests from a client node', async (way, verdict) => {
    const url = 'http://app/{key}';
    const properties = [confirmedIsKept({ write: { url, method: 'PUT', body: '{value}' }, read: { url } })];
    const nodes = { app: store(way), ann: httpClient() };
    expect(await verdictOf({ nodes, faults: ['kill', 'isolate'], properties })).toBe(verdict);
  });
});

describe('doneAtLeastOnce and doneAtMostOnce', () => {
  it.each([
    ['before', doneAtLeastOnce, 'A job that was accepted is not done.'],
    ['after', doneAtLeastOnce, 'passes'],
    ['before', doneAtMostOnce, 'passes'],
    ['after', doneAtMostOnce, 'A job is done twice.'],
  ])(
    'give the expected verdict when a killed queue removes jobs %s they are done (case %#)',
    async (removes, property, verdict) => {
      const nodes = { app: program('./testing/queue.ts', { args: [removes] }) };
      expect(
        await verdictOf({ nodes, faults: ['kill'], properties: [property({ submit: 'enqueue' })] }),
      ).toBe(verdict);
    },
  );

  it.each([
    ['before', doneAtLeastOnce, 'A job that was accepted is not done.'],
    ['before', doneAtMostOnce, 'passes'],
  ])(
    'give the same verdict for a queue that removes jobs %s they are done, even if another property repeats a request (case %#)',
    async (removes, property, verdict) => {
      const nodes = { app: program('./testing/queue.ts', { args: [removes] }) };
      const properties = [property({ submit: 'enqueue' }), answersInTheEnd()];
      expect(await verdictOf({ nodes, faults: ['kill'], properties })).toBe(verdict);
    },
  );

  it('submit each job only once when they are used together', async () => {
    const nodes = { app: program('./testing/queue.ts', { args: ['after'] }) };
    const properties = [doneAtMostOnce({ submit: 'enqueue' }), doneAtLeastOnce({ submit: 'enqueue' })];
    expect(await verdictOf({ nodes, faults: [], properties })).toBe('passes');
  });
});

describe('a test program with a lock', () => {
  const lock = (bug: string) => ({ app: program('./testing/lock.ts', { args: [bug] }) });

  it.each([
    ['none', 1, 'passes'],
    ['late-claim', 1, 'Something has more than one owner.'],
    ['late-claim', 20, 'passes'],
  ])(
    'and the bug "%s", checked by oneOwner for at most %i owners under crashes, gets the verdict "%s"',
    async (bug, atMost, verdict) => {
      const properties = [oneOwner({ ask: 'work', atMost })];
      expect(await verdictOf({ nodes: lock(bug), faults: ['crash'], properties })).toBe(verdict);
    },
  );

  it.each([
    ['none', 'kill', 'passes'],
    ['lost-wakeup', 'pause', 'A request never gets a response.'],
    ['stale', 'kill', 'the outage of work() after a fault'],
    ['stale-and-polite', 'kill', 'the outage of work() after a fault'],
  ] as const)(
    'and the bug "%s", checked by answersInTheEnd under %s faults, gets the verdict "%s"',
    async (bug, fault, verdict) => {
      const properties = [answersInTheEnd({ ask: 'work' })];
      const message = await verdictOf({ nodes: lock(bug), faults: [fault], properties });
      expect(message.split(',', 1)[0]).toBe(verdict);
    },
  );

  it('is killed without waiting for a message, since it sends none, and calls that the kill ends do not count as an outage', async () => {
    const objectives = { outage: '5s' } as const;
    const parts = {
      nodes: lock('none'),
      faults: ['kill'] as const,
      properties: [answersInTheEnd({ ask: 'work' })],
      objectives,
    };
    expect(await verdictOf(parts)).toBe('passes');
    const system = defineSystem(parts);
    await runSystem(system, 1);
    const faults = [1, 2, 3, 4, 5].flatMap((seed) =>
      system.generate(seed).plan.faults.map(({ fault }) => fault),
    );
    expect(faults).toContainEqual({ kind: 'crash', node: 'app', signal: 'SIGKILL' });
    expect(faults.filter((fault) => 'when' in fault)).toEqual([]);
  });

  it("receives the system's own requests again from answersInTheEnd, but only after the quiet period", () => {
    const requests = { app: [{ call: 'work' }] };
    const system = defineSystem({
      nodes: lock('none'),
      requests,
      properties: [answersInTheEnd({ recoversWithin: '1min' })],
    });
    const { plan, span } = system.generate(1);
    const late = plan.requests.map(({ at }) => at - span.chaos).filter((after) => after >= 0);
    expect(late).toEqual([60_000_000, 61_666_000, 63_332_000]);
    expect(span.recovery).toBe(91 * SECOND);
  });
});

describe.each([
  ['again', 'passes'],
  ['once', 'Two nodes differ in the end.'],
])('converges, on replicas that send each change %s,', (tells, verdict) => {
  const replica = (other: string) =>
    program('./testing/replica.ts', {
      args: [other, tells],
      state: ({ values }: { values: object }) => values,
    });
  const parts = { nodes: { a: replica('b'), b: replica('a') }, faults: ['partition'] as const };

  it('reaches its verdict by comparing their responses to reads', async () => {
    expect(
      await verdictOf({
        ...parts,
        properties: [converges({ write: 'set', read: 'get', recoversWithin: '15s' })],
      }),
    ).toBe(verdict);
  });

  it('reaches its verdict by comparing their states', async () => {
    const set = (key: string) => ({ call: 'set', with: [key, 'x'] });
    const requests = { a: [...'abcdefgh'].map(set), b: [...'stuvwxyz'].map(set) };
    expect(await verdictOf({ ...parts, requests, properties: [converges({ recoversWithin: '15s' })] })).toBe(
      verdict,
    );
  });
});

it.each([
  ['expires', '2000', 'passes'],
  ['only its own writes invalidate', 'Infinity', 'Two nodes differ in the end.'],
])('converges judges replicas with a cache that %s', async (_name, maxAge, verdict) => {
  const store =
    programWith(`import { createServer } from 'node:http'; import { text } from 'node:stream/consumers';
    const values = new Map();
    createServer(async (request, response) => {
      if (request.method === 'PUT') values.set(request.url, await text(request));
      response.end(values.get(request.url));
    }).listen(80);`);
  const replica = programWith(`const cache = new Map();
    export const set = (key, body) => fetch('http://store/' + key, { method: 'PUT', body }).then(() => void cache.delete(key));
    export async function get(key) {
      if (!(Date.now() - cache.get(key)?.at < ${maxAge}))
        cache.set(key, { at: Date.now(), value: await (await fetch('http://store/' + key)).text() });
      return cache.get(key).value;
    }`);
  const properties = [converges({ write: 'set', read: 'get', at: ['a', 'b'], recoversWithin: '15s' })];
  const nodes = { store, a: replica, b: replica };
  expect(await verdictOf({ nodes, faults: [], properties, duration: 2 * SECOND })).toBe(verdict);
});

it('convergence is not exercised if all reads are rejected', async () => {
  const nodes = { a: program('./testing/store.ts'), b: program('./testing/store.ts') };
  const properties = [converges({ write: 'set', read: { url: '/wrong/{key}' } })];
  expect(await verdictOf({ nodes, faults: [], properties })).toBe('never exercised');
});

describe('the options of ready-made properties', () => {
  const app = program('./testing/lock.ts');

  it.each([
    [
      () => confirmedIsKept({ write: { call: 'set' }, read: 'get' }),
      "write must have a placeholder '{value}'",
    ],
    [() => confirmedIsKept({ write: 'set' } as never), 'read must be the name of an exported function'],
    [
      () => doneAtLeastOnce({ submit: 'add', recoversWithin: '2d' as never }),
      'recoversWithin must be a duration',
    ],
    [() => oneOwner({ work: 'work' } as never), "there is no option 'work'; available: ask, at, atMost"],
    [() => converges({ write: 'set' }), 'write needs a read'],
    [
      () => defineSystem({ nodes: { app }, properties: [oneOwner({ ask: 'work', at: ['ann'] })] }),
      "'ann', which is not a node",
    ],
  ])('are rejected with a message that names the mistake (case %#)', (make, message) => {
    expect(make).toThrow(message);
  });

  it('target the programs that export the function, and list the exports if none does', async () => {
    const nodes = { app, store: program('./testing/store.ts', { restart: '1s' }) };
    const partsWith = (read: string) => ({
      nodes,
      faults: [],
      properties: [confirmedIsKept({ write: 'set', read })],
    });
    expect(await verdictOf(partsWith('get'))).toBe('passes');
    await expect(verdictOf(partsWith('gett'))).rejects.toThrow(
      "read calls 'gett', which no program exports: app exports work; store exports get, set",
    );
  });

  it('are rejected if a machine has the name of a node that is not on it', () => {
    const nodes = { ann: app, bob: program('./testing/lock.ts', { machine: 'ann' }) };
    expect(() => defineSystem({ nodes, properties: [oneOwner()] })).toThrow('give both the same machine');
  });

  it('leave the generated plan unchanged if they specify no request', () => {
    const parts = { nodes: { app }, requests: { app: [{ call: 'work' }] } };
    const inputWith = (property: ReturnType<typeof always>) =>
      defineSystem({ ...parts, properties: [property] }).generate(1);
    expect(inputWith(oneOwner())).toEqual(inputWith(always('it is so', () => true)));
  });
});

it('a template recognizes its own requests, whatever text surrounds its fields', async () => {
  const around = fc
    .string()
    .map((text) => `/${text}/`)
    .filter((text) => !/\{(key|value|job)\}/.test(text));
  await fc.assert(
    fc.property(around, around, fc.nat(), (before, after, number) => {
      const template = new RequestTemplate(
        'write',
        { url: `${before}{key}${after}`, json: [{ is: '{value}' }] },
        [],
      );
      const fields = { key: `key${number}`, value: `value${number + 1}` };
      expect(template.fieldsOf(template.with(fields))).toEqual(fields);
      expect(template.fieldsOf({ url: `${before}key1${after}` })).toBeNull();
    }),
    { seed: 1 },
  );
});

describe('the final requests of answersInTheEnd', () => {
  it('repeat a write only after the final reads of other properties', () => {
    const write = { at: SECOND, node: 'app', body: { call: 'set' } };
    const read = { at: 44 * SECOND, node: 'app', body: { call: 'get' } };
    const run = { chaos: 10 * SECOND, planned: [write, read] } as Partial<WorkloadRun> as WorkloadRun;
    const repeated = answersInTheEnd().workload?.requests(streams(1).stream('requests'), run) ?? [];
    expect(repeated.map(({ at }) => at > read.at)).toEqual([true, true, true]);
  });
});
