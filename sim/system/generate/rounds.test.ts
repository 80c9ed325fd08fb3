import { expect, it } from 'vitest';
import { always } from '../../checks/invariants/always.ts';
import { WHOLE_DEFINITION } from '../../checks/property/obligations.ts';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { faultsForOrder } from '../../runs/input/stated-network.ts';
import { payloadOf, scriptedProcess } from '../../testing/scripted-process.ts';
import { run } from '../../world/run.ts';
import { defineSystem } from '../define-system.ts';

const SEEDS = [...Array(60).keys()];

/** Each member sends heartbeats to the next one, which restarts its timeout. */
const member = (timeout: number) =>
  scriptedProcess({
    timers: ['beat', 'silence'],
    start: (_self, out) => out.setTimer('beat', timeout / 4, timeout / 4),
    input(input, out, { self }) {
      if (input.kind === 'receive') out.setTimer('silence', timeout, timeout);
      if (input.kind !== 'timer' || input.name !== 'beat') return;
      out.send((self + 1) % 3, payloadOf('beat'));
      out.setTimer('beat', timeout / 4, timeout / 4);
    },
  });
const membersWith = (timeout: number) => ({ a: member(timeout), b: member(timeout), c: member(timeout) });
const define = (parts: object = {}) =>
  defineSystem({
    nodes: membersWith(SECOND),
    requests: { a: [payloadOf('write')] },
    properties: [always('fine', () => true)],
    ...parts,
  });
const inputsOf = (parts?: object, isForFile = false) => {
  const system = define(parts);
  return SEEDS.map((seed) => system.generate(seed, undefined, {}, isForFile));
};
const hasRounds = ({ plan }: SystemInput) => plan.faults.length > 20;
const lengthOf = (fault: Fault) => ('for' in fault ? (fault.for ?? 0) : 0);
const kindsIn = (inputs: readonly SystemInput[]) =>
  new Set(inputs.flatMap(({ plan }) => plan.faults.map(({ fault }) => fault.kind)));

function warningsOf(parts: object) {
  const system = define(parts);
  const input = system.generate(1);
  const audit = system.audit?.(input, WHOLE_DEFINITION);
  const result = run({ ...system.build(input), watch: audit?.watches ?? [] });
  return audit?.findings(result).claims?.filter(({ isMet, severity }) => !isMet && severity === undefined);
}

it('about three quarters of the seeds have rounds, and the others keep their plans', () => {
  const [inputs, without] = [inputsOf(), inputsOf({ faults: { except: ['rounds'] } })];
  expect(inputs.filter(hasRounds).length / SEEDS.length).toBeCloseTo(0.75, 0.5);
  expect(without.filter(hasRounds)).toEqual([]);
  for (const [seed, input] of inputs.entries()) if (!hasRounds(input)) expect(input).toEqual(without[seed]);
});

it('most divisions begin when the one before ends', () => {
  const follows = inputsOf({ faults: ['rounds'] }).flatMap(({ plan: { faults } }) => {
    const ends = new Set(faults.map(({ at, fault }) => at + lengthOf(fault)));
    return faults.map(({ at }) => ends.has(at));
  });
  expect(follows.filter(Boolean).length / follows.length).toBeGreaterThan(0.6);
});

it.each([40, 4000])('rounds last up to 16 heartbeats, if the settings give a timeout of %i ms', (ms) => {
  const system = define({
    faults: ['rounds'],
    settings: { timeout: { kind: 'duration', default: '1s', summary: '' } },
    nodes: ({ timeout }: { timeout: number }) => membersWith(timeout),
  });
  const lengths = SEEDS.flatMap(
    (seed) => system.generate(seed, undefined, { timeout: ms * MILLISECOND }).plan.faults,
  ).map(({ fault }) => lengthOf(fault));
  const longest = Math.max(...lengths) / (ms * MILLISECOND);
  expect(longest).toBeGreaterThan(2);
  expect(longest).toBeLessThanOrEqual(4);
});

it('in some runs, most requests go to a member that has just been cut off', () => {
  const requests = { a: [payloadOf('write')], b: [payloadOf('write')], c: [payloadOf('write')] };
  const shares = inputsOf({ faults: ['rounds'], requests }).map(({ plan }) => {
    const aimed = plan.requests.filter(({ at, node }) => {
      const fault = plan.faults.findLast((each) => each.at <= at)?.fault;
      return fault?.kind === 'partition' && fault.groups[0]?.includes(node) === true;
    });
    return aimed.length > 40 ? aimed.length / plan.requests.length : 0;
  });
  expect(Math.max(...shares)).toBeGreaterThan(0.9);
});

it.each<[string, object, boolean?]>([
  ['a list of faults', { faults: ['crash', 'partition', 'cut'] }],
  ['a system without partitions', { faults: { except: ['partition'] } }],
  ['a single member', { nodes: { a: scriptedProcess({}) } }],
  ['a scenario that generates only its faults', {}, true],
])('%s gets no rounds', (_name, parts, isForFile) => {
  expect(inputsOf(parts, isForFile).filter(hasRounds)).toEqual([]);
});

it.each(['crash', 'clog', 'slow', 'redeliver'])(
  'rounds have the fault %s, unless the system excludes it',
  (kind) => {
    expect(kindsIn(inputsOf().filter(hasRounds))).toContain(kind);
    expect(kindsIn(inputsOf({ faults: { except: [kind] } }))).not.toContain(kind);
  },
);

it.each([
  { network: { order: 'fifo' } },
  { network: { duplicate: 0 } },
  { faults: { except: ['duplicate'] } },
  { faults: { except: ['slow'] } },
  { generate: () => ({}) },
])('no old message arrives again with %o', (parts) => {
  expect(kindsIn(inputsOf(parts))).not.toContain('redeliver');
});

it('no old message arrives again if the network is replaced with one that keeps the order', () => {
  const kindsWith = (order: 'any' | 'fifo') =>
    inputsOf().flatMap((input) => faultsForOrder(input, order).map(({ fault }) => fault.kind));
  expect(kindsWith('any')).toContain('redeliver');
  expect(kindsWith('fifo')).not.toContain('redeliver');
});

it('defining a system runs none of its processes, and generating survives their errors', () => {
  let starts = 0;
  const broken = scriptedProcess({
    start(_self, out) {
      starts += 1;
      out.setTimer('unknown', 1, 1);
    },
  });
  const system = define({ nodes: { a: broken, b: broken } });
  expect(starts).toBe(0);
  expect(SEEDS.map((seed) => system.generate(seed)).filter(hasRounds)).toEqual([]);
  expect(starts).toBeGreaterThan(0);
});

it('names the duration that fits a long timeout, which then gets no warning', () => {
  const nodes = membersWith(40 * SECOND);
  expect(warningsOf({ nodes })).toMatchObject([
    { key: 'the timer silence', remedy: expect.stringContaining("duration: '6m40s'") as unknown },
  ]);
  expect(warningsOf({ nodes, duration: '6m40s' })).toEqual([]);
});
