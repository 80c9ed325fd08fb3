import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  MINUTE,
  SECOND,
  always,
  answersInTheEnd,
  confirmedIsKept,
  converges,
  defineSystem,
  doneAtLeastOnce,
  httpClient,
  inTheEnd,
  redis,
} from '../../../../exports/index.ts';
import type { SystemParts } from '../../../../exports/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';

const CHAOS = 2 * SECOND;

/** Runs a system without faults. `outcome` is the result of its first property. */
async function runOf(parts: SystemParts, options: Parameters<typeof observedRun>[1] = {}) {
  const system = defineSystem({ faults: [], duration: CHAOS, ...parts });
  const run = await observedRun(system, options);
  const first = run.properties.find(({ id }) => id === system.properties[0]?.id);
  const outcome = first?.undecided === undefined ? first?.status : 'undecided';
  return { ...run, outcome, warnings: (run.findings ?? []).map(({ kind }) => kind) };
}

/** A program that is broken from its tenth second until `repair` sets `isRepaired`. */
const app = (repair: string, code = 'export const ask = () => works();') =>
  programWith(
    `${code}
    export let isRepaired = false;
    function works() { return performance.now() < 10_000 || isRepaired; }
    ${repair}`,
    { state: ({ isRepaired }: { isRepaired: boolean }) => ({ isRepaired }) },
  );
const after = (seconds: number): string => `setTimeout(() => (isRepaired = true), ${seconds * 1000});`;
const asking = (repair: string, code?: string) => ({
  nodes: { app: app(repair, code) },
  properties: [answersInTheEnd({ ask: 'ask' })],
});
const ending = (repair: string) => ({
  nodes: { app: app(repair) },
  properties: [
    inTheEnd<{ isRepaired: boolean }>('it is repaired', (world) => world.state('app')?.isRepaired === true),
  ],
});
const STORE = 'const data = {}; export const set = (key, value) => void (data[key] = value);';
const store = { write: 'set', read: 'get' };

const SYSTEMS: Record<string, (repair: string) => SystemParts> = {
  'a failing call': asking,
  'a polling call': (repair) =>
    asking(
      repair,
      'export async function ask() { while (!works()) await new Promise((go) => setTimeout(go, 19_000)); }',
    ),
  'a condition': ending,
  'a missing write': (repair) => ({
    nodes: { app: app(repair, `${STORE} export const get = (key) => works() && data[key];`) },
    properties: [confirmedIsKept(store)],
  }),
  'a waiting job': (repair) => ({
    nodes: {
      app: app(
        repair,
        `import { done } from 'lockstep/assert';
        const jobs = []; export const add = (job) => jobs.push(job);
        setInterval(() => isRepaired && jobs.splice(0).forEach((job) => done(job)), 19_000);`,
      ),
    },
    properties: [doneAtLeastOnce({ submit: 'add' })],
  }),
  'different states': (repair) => ({
    nodes: { a: app(repair), b: app(after(1)) },
    properties: [converges()],
  }),
  'different responses': (repair) => ({
    nodes: { a: app(repair), b: app(after(1)) },
    properties: [converges({ read: 'ask' })],
  }),
};

describe.each(Object.entries(SYSTEMS))('the wait for %s', (_name, systemWith) => {
  it('passes exactly if a timer repairs the system, whatever else repeats', async () => {
    const noise = fc.constantFrom(
      'setInterval(() => {}, 7000);',
      'setInterval(() => {}, 86_400_000);',
      '(function poll() { setTimeout(poll, 5000 + Math.random() * 20_000); })();',
    );
    await fc.assert(
      fc.property(fc.integer({ min: 70, max: 3400 }), noise, async (seconds, repeating) => {
        expect((await runOf(systemWith(after(seconds) + repeating))).outcome).toBe('held');
        const stuck = await runOf(systemWith(repeating));
        expect(stuck.outcome).toBe('violated');
        expect(stuck.virtualMicros).toBeLessThan(18 * MINUTE);
      }),
      { seed: 1, numRuns: 3, endOnFailure: true },
    );
  });
});

describe('the wait for a recovery', () => {
  it.each(['', 'setTimeout(() => {}, 86_400_000);'])('follows a backoff beside %j', async (other) => {
    const backoff =
      '(function retry(ms) { if (ms > 1.5e6) isRepaired = true; else setTimeout(retry, ms, 2 * ms); })(1000);';
    expect(await runOf(asking(backoff + other))).toMatchObject({
      outcome: 'held',
      warnings: ['slow-recovery'],
    });
  });

  it('outlasts a deadline that only the data holds', async () => {
    const code = 'export const ask = () => works() || performance.now() > 600_000;';
    expect((await runOf(asking('', code))).outcome).toBe('held');
  });

  it('names a key that expires beyond its bound', async () => {
    const lease = `(await import('node:net')).connect(6379, 'cache').resume().write('SET leader me EX 7200\\r\\n');`;
    const nodes = { cache: redis(), app: app(`await new Promise((go) => setTimeout(go, 500)); ${lease}`) };
    const { violation } = await runOf({ ...asking(''), nodes, recovery: 62 * SECOND });
    expect(violation?.remedy).toMatch(
      /the key "leader" in cache, which expires in 1 h 5\d min.*recoversWithin: '121min'/,
    );
  });

  it('fails for a call or a condition if the bound ends it, and says how to wait longer', async () => {
    const afterTheJumps = after(30 * 3600);
    expect((await runOf(asking(afterTheJumps))).violation?.remedy).toMatch(
      /a timer of 30 h in app \(app\.mjs:4:/,
    );
    expect((await runOf(ending(afterTheJumps))).violation?.remedy).toContain("recovery: '1801min'");
    expect((await runOf({ ...ending(afterTheJumps), recovery: '1801min' })).outcome).toBe('held');
  });

  it('ends at its limit of events if it may not move the clocks', async () => {
    const span = { chaos: CHAOS, recovery: 10 * SECOND, maxRecovery: 60 * MINUTE };
    const { violation, events } = await runOf(ending(`${after(3000)} setInterval(() => {}, 10);`), { span });
    expect(violation?.remedy).toContain('at its limit of 50,000 events, before a timer of 50 min');
    expect(events).toBeLessThan(55_000);
  });

  it.each([
    ['a stated quiet period', { properties: [answersInTheEnd({ ask: 'ask', recoversWithin: '30s' })] }, {}],
    ['a stated recovery', { recovery: 70 * SECOND }, {}],
    ['an input without maxRecovery', {}, { span: { chaos: CHAOS, recovery: 70 * SECOND } }],
  ])('does not exceed %s', async (_name, parts, options) => {
    const { outcome, virtualMicros } = await runOf({ ...asking(after(180)), ...parts }, options);
    expect(outcome).toBe('violated');
    expect(virtualMicros).toBeLessThanOrEqual(72 * SECOND);
  });

  it('does not lengthen a run in which nothing is outstanding', async () => {
    expect((await runOf(asking(after(1) + after(3000)))).virtualMicros).toBe(CHAOS + 61 * SECOND);
  });

  it('gives neither a violation nor a tick after a silent connection', async () => {
    const server = programWith(`(await import('node:net')).createServer().listen(7);`);
    const client = app(`(await import('node:net')).connect(7, 'server');`);
    const faults = [{ at: SECOND, fault: { kind: 'blackhole', node: 'app' } } as const];
    const run = await runOf({ ...ending(''), nodes: { server, app: client } }, { faults });
    expect(run).toMatchObject({ outcome: 'undecided', warnings: ['silent-connection'] });
  });

  it('shows the timer in which a call polls', async () => {
    const { violation } = await runOf(SYSTEMS['a polling call']?.('') as SystemParts);
    expect(violation?.clues?.[0]?.lines[0]).toMatch(/a timer of 19 s in app \(app\.mjs:1:/);
  });
});

describe('an HTTP handler', () => {
  const serving = (handler: string) => ({
    nodes: {
      app: app(
        '',
        `let n = 0; (await import('node:http')).createServer((_, response) => { n += 1; ${handler} }).listen(80);`,
      ),
      ann: httpClient(),
    },
    requests: { ann: [{ url: 'http://app/' }] },
    properties: [answersInTheEnd()],
  });
  const HANGS = 'if (n % 3 !== 0) response.end();';

  it.each([
    ['sometimes hangs', 'violated', HANGS],
    ['is sometimes slow', 'held', 'setTimeout(() => response.end(), n % 3 === 0 ? 100_000 : 0);'],
  ])('that %s leaves the property %s', async (_name, outcome, handler) => {
    expect((await runOf(serving(handler))).outcome).toBe(outcome);
  });

  it('that sometimes hangs does not fail an input without maxRecovery, or lengthen it', async () => {
    const run = await runOf(serving(HANGS), { span: { chaos: CHAOS, recovery: 70 * SECOND } });
    expect(run).toMatchObject({ violation: null, outcome: 'undecided', virtualMicros: 72 * SECOND });
  });

  it.each([
    [500, true],
    [200, false],
  ])('that ends up with status %i is an outage without answersInTheEnd: %s', async (status, isOutage) => {
    const parts = serving(`response.writeHead(works() ? 200 : ${status}).end();`);
    const { warnings } = await runOf({
      ...parts,
      duration: 20 * SECOND,
      properties: [always('true', () => true)],
      defaultProperties: false,
    });
    expect(warnings.includes('unended-outage')).toBe(isOutage);
  });
});

it('an invariant is evaluated once more at the end of a run', async () => {
  const { violation } = await runOf({
    nodes: { app: app('') },
    properties: [always('it is early', ({ now }) => now < 5 * SECOND)],
  });
  expect(violation?.atMicros).toBe(CHAOS + 10 * SECOND);
});

it.each([
  [true, 'held'],
  [false, 'violated'],
])('a condition of state machines that is %s at the planned end has %s', async (result, outcome) => {
  const idle = { timers: [], start: () => 0, step: () => 0 };
  const run = await runOf({ nodes: { idle }, properties: [inTheEnd('it is so', () => result)] });
  expect(run).toMatchObject({ outcome, virtualMicros: CHAOS + 10 * SECOND });
});
