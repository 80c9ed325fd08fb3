import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND, createWorld, faultKey, nodesOfFault } from '../../sim/index.ts';
import type { Fault, FaultPlan } from '../../sim/index.ts';
import { NAMES, ringSpec } from '../testing/ring-protocol.ts';
import { FAULT_KINDS } from '../index.ts';
import type { FaultKind } from './fault-plan-options.ts';
import type { FaultPlanOptions } from './fault-plan-options.ts';
import { faultPlans } from './fault-plans.ts';
import { schedules } from './schedules.ts';
import { worldProfiles } from './world-profiles.ts';

const ALL: readonly FaultKind[] = [...FAULT_KINDS, 'start', 'diskWipe', 'diskCorrupt'];

const TIMEOUT = 100 * MILLISECOND;

const options: FaultPlanOptions = {
  nodes: NAMES,
  span: 100 * SECOND,
  timeout: TIMEOUT,
  kinds: ALL,
  messageKinds: ['token'],
};

async function drawn(more: Partial<FaultPlanOptions> = {}): Promise<FaultPlan[]> {
  return await fc.sample(faultPlans({ ...options, ...more }), { numRuns: 1000, seed: 1 });
}

function faultsOf(plans: readonly FaultPlan[]): Fault[] {
  return plans.flatMap(({ faults }) => faults.map(({ fault }) => fault));
}

function shareOf<A>(items: readonly A[], holds: (item: A) => boolean): number {
  return items.filter(holds).length / items.length;
}

describe('generated fault plans', () => {
  it('are valid for the simulator with any profile', async () => {
    const requests = schedules({ nodes: ['a'], bodies: fc.jsonValue(), span: SECOND });
    for (const favourites of [[], ['@leader']]) {
      const plans = faultPlans({ ...options, favourites }, requests);
      await fc.assert(
        fc.property(plans, worldProfiles(), (plan, profile) => {
          createWorld({ ...ringSpec(1), plan, profile });
        }),
        { seed: 1, numRuns: 150 },
      );
    }
  });

  it('are valid for a single node, a single instant, and a span of microseconds', async () => {
    for (const few of [{ nodes: ['a'] }, { span: 1 }, { span: 50, timeout: 3 }]) {
      await fc.assert(
        fc.property(faultPlans({ ...options, ...few }), (plan) => {
          createWorld({ ...ringSpec(1), plan });
          for (const { at } of plan.faults) expect(at).toBeLessThan(few.span ?? Infinity);
        }),
        { seed: 1, numRuns: 100 },
      );
    }
  });

  it('are in order of time', async () => {
    for (const { faults } of await drawn()) expect(faults).toEqual(faults.toSorted((a, b) => a.at - b.at));
  });

  it('contain every requested kind of fault, and no other', async () => {
    expect(new Set(faultsOf(await drawn()).map(({ kind }) => kind))).toEqual(new Set(ALL));
    const two = faultsOf(await drawn({ kinds: ['crash', 'pause'] })).map(({ kind }) => kind);
    expect(new Set(two)).toEqual(new Set(['crash', 'pause']));
  });

  it('suspend machines only on request', async () => {
    const asked = faultsOf(await drawn({ kinds: ['suspend'] }));
    expect(new Set(asked.map(faultKey))).toEqual(new Set(['suspend']));
    const usual = await fc.sample(faultPlans({ nodes: NAMES, span: SECOND }), { numRuns: 300, seed: 1 });
    expect(faultsOf(usual).map(faultKey)).not.toContain('suspend');
  });

  it('use every crash trigger, and every form of isolation, partition and flapping', async () => {
    const told = new Set(faultsOf(await drawn()).map((fault) => JSON.stringify(fault)));
    const parts = [
      '"on":"save"',
      '"on":"saved"',
      '"on":"send","n":1}',
      '"message":"token"',
      '"clients":true',
      '"oneWay":true',
    ];
    for (const part of parts)
      expect(
        [...told].some((text) => text.includes(part)),
        part,
      ).toBe(true);
  });

  it('sometimes omit a kind entirely, however many faults they have', async () => {
    const full = (await drawn()).filter(({ faults }) => faults.length >= 8);
    expect(full.length).toBeGreaterThan(200);
    for (const kind of ALL) {
      const without = shareOf(full, (plan) => !faultsOf([plan]).some((fault) => fault.kind === kind));
      expect(without, kind).toBeGreaterThan(0.3);
    }
    expect(full.some((plan) => new Set(faultsOf([plan]).map(({ kind }) => kind)).size === 1)).toBe(true);
  });

  it('have faults shorter than the timeout as often as longer ones', async () => {
    const times = faultsOf(await drawn()).flatMap((fault) =>
      'for' in fault && fault.for !== undefined ? [fault.for] : [],
    );
    expect(shareOf(times, (time) => time < TIMEOUT)).toBeGreaterThan(0.4);
    expect(shareOf(times, (time) => time > TIMEOUT)).toBeGreaterThan(0.4);
  });

  it('cluster their faults in time, even in a long span', async () => {
    const close = ({ faults }: FaultPlan): boolean =>
      faults.some(({ at }, position) => position > 0 && at - (faults[position - 1]?.at ?? 0) <= TIMEOUT);
    const full = (await drawn()).filter(({ faults }) => faults.length >= 5);
    expect(shareOf(full, close)).toBeGreaterThan(0.5);
  });

  it('target the favourite nodes half of the time, and cluster around the given times', async () => {
    const one = faultsOf(await drawn({ favourites: ['@leader'], kinds: ['crash', 'pause', 'isolate'] }));
    const share = shareOf(one, (fault) => nodesOfFault(fault).includes('@leader'));
    expect(share).toBeGreaterThan(0.4);
    expect(share).toBeLessThan(0.6);
    const near = (await drawn({ near: [50 * SECOND] })).flatMap(({ faults }) => faults.map(({ at }) => at));
    expect(shareOf(near, (at) => at >= 50 * SECOND && at <= 50 * SECOND + TIMEOUT)).toBeGreaterThan(0.15);
  });

  it('require at least one node', () => {
    expect(() => faultPlans({ nodes: [], span: 1 })).toThrow('there must be at least one node');
  });
});

describe('schedules of requests', () => {
  it('come in bursts as well as one by one, in order, in time', async () => {
    const sample = await fc.sample(
      schedules({ nodes: ['a', 'b'], bodies: fc.nat(), span: SECOND, atMost: 9 }),
      {
        numRuns: 300,
        seed: 1,
      },
    );
    for (const requests of sample) {
      const times = requests.map(({ at }) => at);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
      expect(times.every((at) => at < SECOND)).toBe(true);
      expect(times.length).toBeLessThanOrEqual(9);
    }
    const bursts = shareOf(
      sample,
      (requests) => new Set(requests.map(({ at }) => at)).size < requests.length,
    );
    expect(bursts).toBeGreaterThan(0.3);
    expect(bursts).toBeLessThan(0.95);
  });
});
