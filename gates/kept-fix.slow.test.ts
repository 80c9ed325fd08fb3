import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { runDocumentSchema } from '../reports/testing/document-schemas.ts';
import { createBackend } from '../runner/create-backend.ts';
import { runGate } from './system/system-gate.ts';

const RESPOND = 'out.respond(input.id, last + 1);';
const SAVE = 'out.save(last + 1);';

/** Returns a system whose issuer handles a request with this code. */
const systemWith = (code: string, third = 'cy'): string => `import { always, defineSystem } from 'lockstep';
const issuer = {
  timers: [],
  start: (_self, disk) => ({ last: disk.durable ?? 0 }),
  step({ last }, input, _now, out) {
    ${code}
    return { last: last + 1 };
  },
};
const process = {
  timers: [],
  start: () => [],
  step(serials, input, _now, out) {
    if (input.kind === 'request') out.send(0, input.body);
    return input.kind === 'receive' ? [...serials, input.message] : serials;
  },
};
const buyer = { process, group: 'client' };
export default defineSystem({
  nodes: { issuer, ann: buyer, bob: buyer, ${third}: buyer },
  properties: [always('unique', (world) => !world.state('ann')?.some((each) => world.state('bob')?.includes(each)))],
});`;

const SCENARIO = `name: serials
summary: the issuer crashes after its second response
system: ./serials.ts
seed: 1
duration: 9s
faults: [{ at: 1500ms, crash: issuer, for: 1ms, afterSend: { n: 1 } }]
requests: [{ at: 1s, node: cy, body: next }, { at: 2s, node: ann, body: next }, { at: 3s, node: bob, body: next }]`;

const sandbox = new Sandbox();
const pathOf = (file: string): string => join(sandbox.directory, file);
let kept = '';

async function run(system: string, ...argv: string[]) {
  writeFileSync(pathOf('serials.ts'), system);
  await sandbox.run(createBackend(sandbox.host()), ...argv, '--json', '--require-complete');
  return runDocumentSchema.parse(JSON.parse(sandbox.stdout));
}

/** Runs the kept test of a shrunk scenario, and returns its error message, or null if it passes. */
function keptTest(system: string, scenario: string): Promise<string | null> {
  writeFileSync(pathOf('serials.ts'), system);
  const overrides = { replay: null, seed: null, runs: null, shard: null };
  const location = { file: 'gates/kept-fix.slow.test.ts', test: 'kept' };
  return runGate(scenario, { runs: 1, requireComplete: true, shrinkFor: '1ms' }, overrides, location);
}

const shrunkOf = (seed: number | string): string => pathOf(`reports/out/serials-${seed}/scenario.yaml`);

beforeAll(async () => {
  vi.spyOn(console, 'log').mockReturnValue();
  writeFileSync(pathOf('serials.yaml'), SCENARIO);
  const { shrunk } = await run(systemWith(RESPOND + SAVE), '--scenario', './serials.yaml', '--keep');
  kept = pathOf(shrunk?.kept?.scenario ?? '');
});
afterAll(() => {
  sandbox.remove();
  vi.restoreAllMocks();
});

it.each([
  ['a right fix', systemWith(SAVE + RESPOND), 'passed', /^null$/],
  [
    'a fix of the first serial',
    systemWith(`if (last === 0) ${SAVE} ${RESPOND} ${SAVE}`),
    'violated',
    /shrunk\sfrom\sviolates/,
  ],
  [
    'a fix that survives one crash',
    systemWith(`${SAVE} ${RESPOND}`).replace(
      'start: (_self, disk) => (',
      'start: (_self, disk, ...rest) => (rest.at(-1).save(0), ',
    ),
    'violated',
    /one\smore\sfault/,
  ],
  [
    'a fix that never responds',
    systemWith(SAVE),
    'incomplete',
    /are not served[^]*delete the regression test/,
  ],
  [
    'a fix that the fault misses',
    systemWith(SAVE + RESPOND).replace('nodes:', 'atMost: { down: 0 }, nodes:'),
    'incomplete',
    /no longer take effect/,
  ],
  [
    'a system without a node of the origin',
    systemWith(SAVE + RESPOND, 'dee'),
    'incomplete',
    /cannot be made/,
  ],
])('a replay, the shrunk scenario and the kept test agree on %s', async (_name, system, verdict, message) => {
  const replay = await run(system, 'replay', 'reports/out/serials-1/shrunk/trace.jsonl');
  const scenario = await run(system, '--scenario', kept, '--no-shrink');
  const test = await keptTest(system, kept);

  expect(replay.verdict).toBe(verdict);
  expect(scenario.verdict).toBe(verdict);
  expect(scenario.recheck).toEqual(replay.recheck);
  expect(String(test)).toMatch(message);
});

it('a kept test that passes prints one line, after a quarter of the runs of a replay', async () => {
  const log = vi.spyOn(console, 'log').mockClear();

  await keptTest(systemWith(SAVE + RESPOND), kept);

  expect(log.mock.calls).toEqual([
    [expect.stringMatching(/^PASSED {2}kept: .*absent from 91 further runs$/)],
  ]);
});

it('a damaged origin leaves the fix undecided', async () => {
  const damaged = kept.replace('.yaml', '-damaged.yaml');
  writeFileSync(damaged, readFileSync(kept, 'utf8').replace(/(origin: .{40}).{8}/, '$1'));
  const { undecided } = await run(systemWith(SAVE + RESPOND), '--scenario', damaged);
  expect(undecided).toEqual([expect.stringContaining('its record is damaged')]);
});

/** Returns a system whose only request is a random number, and whose node breaks under this condition. */
const breakingIf = (condition: string): string => `import { always, defineSystem } from 'lockstep';
export default defineSystem({
  nodes: { a: { timers: [], start: () => false, step: (_state, { body }) => ${condition} } },
  faults: [],
  generate: (random) => ({ requests: [{ at: 1000, node: 'a', body: random.int(1, 100) }] }),
  properties: [always('whole', (world) => world.state('a') !== true)],
});`;

it('new plans refute a fix of only the original request, and accept a right one', async () => {
  await run(breakingIf('true'), '--system', './serials.ts', '--seed', '7');
  const replay = ['replay', 'reports/out/serials-7/shrunk/trace.jsonl'];

  const wrong = await run(breakingIf('body < 10'), ...replay);
  const right = await run(breakingIf('false'), ...replay);

  expect(wrong).toMatchObject({ verdict: 'violated', recheck: { failedIn: 'newPlans' } });
  expect(await keptTest(breakingIf('body < 10'), shrunkOf(7))).toContain('VIOLATED');
  expect(right).toMatchObject({ verdict: 'passed', recheck: { origin: { newPlans: 100 } } });
});

/** Returns a system in which a node breaks after a pause, under a condition on that pause's `length` and on `size`. */
const pausedIf = (condition: string): string => `import { always, defineSystem } from 'lockstep';
const node = (size) => ({
  timers: ['tick'],
  start: (_self, _disk, _incarnation, now, out) => (out.setTimer('tick', 100000, 100000), { last: now, isBroken: false }),
  step({ last, isBroken }, _input, now, out) {
    out.setTimer('tick', 100000, 100000);
    const length = now - last;
    return { last: now, isBroken: isBroken || (length > 200000 && (${condition})) };
  },
});
export default defineSystem({
  settings: { size: { kind: 'count', default: [1, 4], from: 1, summary: 'The number of nodes.' } },
  nodes: ({ size }) => Object.fromEntries(['a', 'b', 'c', 'd'].slice(0, size).map((name) => [name, node(size)])),
  duration: 2000000,
  recovery: 1000000,
  faults: [],
  generate: (random) => ({ faults: [{ at: 1000, fault: { kind: 'pause', node: 'a', for: random.int(300000, 1900000) } }] }),
  properties: [always('whole', (world) => world.state('a')?.isBroken !== true)],
});`;

describe('a fix of a failure after a short pause in a small cluster', () => {
  const replay = ['replay', 'reports/out/serials-2/shrunk/trace.jsonl'];
  beforeAll(() => run(pausedIf('true'), '--system', './serials.ts', '--seed', '2'));

  it.each([
    ['largerClusters', 'size === 4', '60'],
    // With so few runs, no added fault happens to be long enough.
    ['otherLengths', 'length > 1500000 && size === 1', '1'],
  ])('fails in the series %s if the bug remains with %s', async (failedIn, condition, runs) => {
    expect(await run(pausedIf(condition), ...replay, '--nearby', runs)).toMatchObject({
      recheck: { failedIn },
    });
  });

  it.each(['size === 4', 'size === 2', 'length > 1500000 && size === 1', 'length > 1000000'])(
    'fails its kept test if the bug remains with %s',
    async (condition) => {
      expect(await keptTest(pausedIf(condition), shrunkOf(2))).toContain('VIOLATED');
    },
  );

  it('passes if it is right, with no more runs than the added faults alone may take', async () => {
    const { verdict, recheck } = await run(pausedIf('false'), ...replay);
    expect({ verdict, ...recheck }).toMatchObject({
      verdict: 'passed',
      origin: { addedFault: 100, largerClusters: 50, maxNodes: 4, otherLengths: 50 },
    });
    expect(recheck?.newSeeds?.command).toContain('--seeds 101..400 --system ./serials.ts');
  });
});

/** Returns a system without faults, in which a node breaks under a condition on the random `delay` of a timer and on `size`. */
const timedIf = (condition: string): string => `import { always, defineSystem } from 'lockstep';
const node = (size) => ({
  timers: ['go'],
  start: (_self, _disk, _incarnation, now, out) => (out.setTimer('go', 0, 100000), { start: now }),
  step: ({ start }, _input, now) => ({ isBroken: ((delay) => ${condition})(now - start) }),
});
export default defineSystem({
  settings: { size: { kind: 'count', default: [1, 3], from: 1, summary: 'The number of nodes.' } },
  nodes: ({ size }) => Object.fromEntries(['a', 'b', 'c'].slice(0, size).map((name) => [name, node(size)])),
  faults: [],
  properties: [always('whole', (world) => world.state('a')?.isBroken !== true)],
});`;

it('a fix of a failure that none of 20 nearby runs has is confirmed by as many more as its rate needs', async () => {
  const rare = timedIf('delay > 99000');
  writeFileSync(pathOf('serials.ts'), rare);
  const seed = await sandbox.failingSeed(createBackend(sandbox.host()), '--system', './serials.ts');
  await run(rare, '--system', './serials.ts', '--seed', seed);
  const replay = ['replay', `reports/out/serials-${seed}/shrunk/trace.jsonl`];

  const right = await run(timedIf('false'), ...replay);
  const moved = await run(timedIf('delay < 1000'), ...replay);

  const { failures = 0, runs = 0 } = right.recheck?.before ?? {};
  expect(runs).toBeGreaterThan(20);
  expect(right).toMatchObject({ verdict: 'passed', recheck: { runs: Math.ceil((3 * runs) / failures) } });
  expect(moved.verdict).toBe('violated');
  expect(await keptTest(timedIf('false'), shrunkOf(seed))).toBeNull();
  expect(await keptTest(timedIf('delay < 1000'), shrunkOf(seed))).toContain('VIOLATED');
});

it('a system without faults gets larger clusters too', async () => {
  await run(timedIf('true'), '--system', './serials.ts', '--seed', '3');
  const { recheck } = await run(timedIf('size === 3'), 'replay', 'reports/out/serials-3/shrunk/trace.jsonl');
  expect(recheck?.failedIn).toBe('largerClusters');
  for (const condition of ['size === 3', 'delay > 80000'])
    expect(await keptTest(timedIf(condition), shrunkOf(3))).toContain('VIOLATED');
});

it('a scenario that states its faults gets no new plans', async () => {
  const { recheck } = await run(systemWith(SAVE + RESPOND), '--scenario', kept);
  expect(recheck?.origin).not.toHaveProperty('newPlans');
});

it('without nearby runs, no other run is made, and the fix is undecided', async () => {
  const halfFixed = systemWith(`if (last === 0) ${SAVE} ${RESPOND} ${SAVE}`);
  const replay = await run(halfFixed, 'replay', 'reports/out/serials-1/shrunk/trace.jsonl', '--nearby', '0');
  const scenario = await run(halfFixed, '--scenario', kept, '--nearby', '0');

  const expected = { verdict: 'incomplete', undecided: ['the fix, because its check is turned off'] };
  expect({ replay, scenario }).toMatchObject({ replay: expected, scenario: expected });
});
