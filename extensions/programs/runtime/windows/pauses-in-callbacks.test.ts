import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, defineSystem } from '../../../../sim/index.ts';
import type { Fault, SystemInput, SystemParts } from '../../../../sim/index.ts';
import { programWith } from '../../testing/observed-run.ts';
import { loadPrograms } from '../load-programs.ts';
import { generatedInputs, isolationAt } from '../testing/service-inputs.ts';
import { withPausesInCallbacks } from './pauses-in-callbacks.ts';

const choices = {
  clockRereads: new Map([['app', 3]]),
  delays: [4 * SECOND, 20 * SECOND],
  chaos: 62 * SECOND,
};

it('adds pauses to a quarter of the seeds, and keeps their other faults', () => {
  const faults = [isolationAt(SECOND)];
  const inputs = generatedInputs(withPausesInCallbacks, { ...choices, faults, seeds: 12 });

  expect(inputs.filter(({ plan }) => plan.faults.length > 1).map(({ seed }) => seed)).toEqual([3, 7, 11]);
  expect(inputs.filter(({ plan }) => !plan.faults.includes(faults[0]))).toEqual([]);
});

it('aims at each reading, and leaves the service most of its time', () => {
  const plans = generatedInputs(withPausesInCallbacks, choices).map(
    ({ plan }) => plan.faults as { at: number; fault: Required<Fault & { kind: 'pause' }> }[],
  );
  const pauses = plans.flat();
  const totals = plans.map((faults) => faults.reduce((sum, { fault }) => sum + fault.for, 0));

  expect(new Set(pauses.map(({ fault }) => fault.when.n))).toEqual(new Set([1, 2, 3]));
  expect(pauses.filter(({ at, fault }) => at < 2 * SECOND || at + fault.for >= 62 * SECOND)).toEqual([]);
  expect(pauses.some(({ fault }) => fault.for <= 10 * MILLISECOND)).toBe(true);
  expect(pauses.some(({ fault }) => fault.for > 4 * SECOND)).toBe(true);
  expect(Math.max(...totals)).toBeLessThanOrEqual(20 * SECOND);
});

const REREADS = 'setInterval(() => Date.now() - Date.now(), 1000);';

async function systemOf(faults: SystemParts['faults'], text = REREADS, options = {}) {
  const nodes = { app: programWith(text, options) };
  const system = defineSystem({ nodes, faults, properties: [always('it holds', () => true)] });
  await loadPrograms(system);
  return system;
}

const hasPauses = ({ plan }: SystemInput) =>
  plan.faults.some(({ fault }) => fault.kind === 'pause' && fault.when !== undefined);

it.each([
  [3, {}, true],
  [3, { except: ['pause'] }, false],
  [3, { except: ['pauseInCallback'] }, false],
  [3, ['pause'], false],
  [3, ['crash', 'pauseInCallback'], true],
  [4, ['pauseInCallback'], true],
])('decides on the pauses of seed %i by the option faults: %j', async (seed, faults, expected) => {
  expect(hasPauses((await systemOf(faults)).generate(seed))).toBe(expected);
});

it('adds none to a scenario file', async () => {
  const system = await systemOf({});
  expect(hasPauses(system.generate(3, undefined, {}, true))).toBe(false);
});

it.each([
  ['reads the clock once in each callback', 'setInterval(() => Date.now(), 1000);', {}],
  ['shares its machine', REREADS, { machine: 'host' }],
])('adds none for a program that %s', async (_, text, options) => {
  expect(hasPauses((await systemOf({}, text, options)).generate(3))).toBe(false);
});
