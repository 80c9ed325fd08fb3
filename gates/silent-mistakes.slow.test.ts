import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { inTheEnd } from '../extensions/programs/properties/recovery/in-the-end.ts';
import { SECOND, always, defineSystem } from '../sim/index.ts';
import type { DefinedSystem, FaultPlan, InvariantView, Process, ProcessTypes } from '../sim/index.ts';
import { gate } from './gate.ts';
import { faultPlans } from './plan/fault-plans.ts';
import { schedules } from './plan/schedules.ts';
import { seeds, worldProfiles } from './plan/world-profiles.ts';
import { runGate } from './system/system-gate.ts';
import { counterSystem } from './testing/counter-system.ts';

const silent = { timers: [], start: () => 0, step: () => 1 };
const echo: Process<ProcessTypes> = {
  ...silent,
  step(_state, input, _now, out) {
    if (input.kind === 'request') out.respond(input.id, 1);
    return 1;
  },
};
const systemWith = (parts: object) =>
  defineSystem({
    nodes: { a: silent },
    requests: { a: ['add'] },
    properties: [always('p', (world) => world.state('a') !== 2)],
    ...parts,
  });
const checking = (property: object) => systemWith({ properties: [property] });
const allAreOne = ({ responses }: InvariantView<unknown>) =>
  responses.every(({ response }) => response === 1);
const PLANS = { nodes: ['counter'], span: 60 * SECOND, kinds: ['crash'] };
const drawing = (options: object) => ({ of: fc.record({ plan: faultPlans({ ...PLANS, ...options }) }) });
const STRICT = { runs: 8, requireComplete: true };

function messageOf(system: DefinedSystem, options: unknown) {
  const location = { file: 'gates/silent-mistakes.slow.test.ts', test: 'mistake' };
  return runGate(system, options, { replay: null, seed: null, runs: null, shard: null }, location);
}

let logged: string[] = [];
beforeEach(() => {
  logged = [];
  for (const name of ['log', 'warn'])
    vi.spyOn(console, name).mockImplementation((line: string) => logged.push(line));
});
afterEach(() => vi.restoreAllMocks());

it.each<[string, DefinedSystem, object]>([
  ['only world.responses', checking(always('p', allAreOne)), {}],
  ['no request of the plan got one', checking(inTheEnd('p', allAreOne)), {}],
  ['only the names', checking(always('p', ({ nodes }) => nodes.every((node) => node.role !== 'leader'))), {}],
  [
    'remember has never returned',
    checking(always('p', { initial: 0, remember() {}, holds: (_world, max) => max !== 2 })),
    {},
  ],
  ['duration is only 60 µs', systemWith({ duration: 60, faults: [] }), {}],
  [
    'no run had a request',
    systemWith({ nodes: { a: silent, ann: { process: silent, group: 'client' } }, requests: {} }),
    {},
  ],
  ['span is only 60 µs', counterSystem, drawing({ span: 60 })],
  ['covers only the first 60', counterSystem, drawing({ span: 60_000 })],
  ['timeout is only 200 µs', counterSystem, drawing({ timeout: 200 })],
  ['always empty', counterSystem, drawing({ kinds: [] })],
  ['runs is NaN', counterSystem, { runs: NaN }],
])('a gate says "%s", and fails only if completeness is required', async (text, system, options) => {
  const lenient = await messageOf(system, { runs: 8, ...options });
  const strict = await messageOf(system, { ...STRICT, ...options });

  expect(lenient).toBeNull();
  expect(logged).toContain(strict);
  expect(strict).toContain('INCOMPLETE');
  expect(strict?.replaceAll(/\s+/g, ' ')).toContain(text);
});

it('one run with a response decides an invariant about responses', async () => {
  const system = systemWith({ nodes: { a: echo }, requests: {}, properties: [always('p', allAreOne)] });
  const request = { at: 1, node: 'a', body: 'add' };
  const plan = fc.constantFrom([], [request]).map((requests) => ({ faults: [], requests }));
  expect(await messageOf(system, { ...STRICT, of: fc.record({ plan }) })).toBeNull();
});

it('arbitraries may share one object of options', async () => {
  const options = { ...PLANS, bodies: fc.constant('add'), loss: 0 };
  const of = fc.record({ plan: faultPlans(options, schedules(options)), profile: worldProfiles(options) });
  expect(await messageOf(counterSystem, { ...STRICT, of })).toBeNull();
});

it('a timeout in place of the options is an error', async () => {
  await expect(messageOf(counterSystem, 60_000)).rejects.toThrow('the options must be an object');
});

it('an unknown option of a gate or of an arbitrary is an error', async () => {
  await expect(messageOf(counterSystem, { run: 3 })).rejects.toThrow("gate: there is no option 'run'");
  expect(() => drawing({ atmost: 3 })).toThrow("faultPlans: there is no option 'atmost'");
  expect(() => worldProfiles({ latncy: 5 })).toThrow("the profile: there is no option 'latncy'");
});

it('a drawn profile must not have an unknown key', async () => {
  const of = fc.constant({ profile: { latency: 5 } });
  await expect(messageOf(counterSystem, { of })).rejects.toThrow("profile has the key 'latency'");
});

function specGate(
  partsOf: (drawn: { seed: number; plan: FaultPlan }) => { seed: number; faults?: object[] },
  plans = PLANS,
) {
  return gate({
    ...STRICT,
    of: fc.record({ seed: seeds(), plan: faultPlans(plans) }),
    spec(drawn) {
      const { seed, ...plan } = partsOf(drawn);
      const input = counterSystem.generate(seed);
      return counterSystem.build({ ...input, plan: { ...input.plan, ...plan } });
    },
  });
}

it('a spec that ignores its input is incomplete', () => {
  expect(() => specGate(() => ({ seed: 1 }))).toThrow('all of them gave the same run');
});

it('a spec that drops the drawn plan is incomplete, although the system has faults of its own', () => {
  expect(() => specGate(({ seed }) => ({ seed }))).toThrow('no run has any of its faults');
});

it('a spec may move the drawn faults, and gets a warning if it ignores the drawn seed', () => {
  const { runs } = specGate(({ plan }) => ({
    seed: 1,
    faults: plan.faults.map((each) => ({ ...each, at: each.at + 1 })),
  }));
  expect(runs).toBe(8);
  expect(logged.join().match(/the drawn key '\w+' is never read/g)).toEqual([
    "the drawn key 'seed' is never read",
  ]);
});

it('a spec may change and clone its argument, without a warning', () => {
  specGate((drawn) => {
    drawn.seed %= 1000;
    const { seed, plan } = structuredClone(drawn);
    return { seed, faults: plan.faults };
  });
  expect(logged.join()).toMatch(/^PASSED [^\n]*$/);
});

it('a spec whose plans have a span in milliseconds is incomplete', () => {
  const withPlan = ({ seed, plan }: { seed: number; plan: FaultPlan }) => ({ seed, faults: plan.faults });
  expect(() => specGate(withPlan, { ...PLANS, span: 60_000 })).toThrow('covers only the first');
});

const OF_SEEDS = {
  ...STRICT,
  of: seeds(),
  spec: (seed: number) => counterSystem.build(counterSystem.generate(seed)),
};

it.each<[string, unknown[]]>([
  ['takes no second argument', [OF_SEEDS, { runs: 100 }]],
  ["no option 'run'", [{ ...OF_SEEDS, run: 3 }]],
  ['takes a name and a system', [counterSystem, { runs: 100 }]],
  ['cannot be async', [{ ...OF_SEEDS, spec: (seed: number) => Promise.resolve(OF_SEEDS.spec(seed)) }]],
  ['a duration with its unit', [{ ...OF_SEEDS, budget: 30 }]],
  ["such as ['p']", [{ ...OF_SEEDS, exercise: 'p' }]],
])('a gate with a wrong argument says "%s"', (text, args) => {
  expect(() => gate(...args)).toThrow(text);
});
