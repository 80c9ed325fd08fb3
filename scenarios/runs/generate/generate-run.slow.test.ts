import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import type { Fault } from '../../../sim/index.ts';
import { optionErrors } from '../../../core/raft/index.ts';
import { SCENARIO_NAMES } from '../../testing/scenario-files.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { ChaosKind } from '../../input/file/scenario-keywords.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import { generateRun } from './generate-run.ts';
import type { GeneratedRun } from './generated-run.ts';
import { openScenario } from './testing/open-scenario.ts';

const chaos = openScenario('swarm');
const seeds = fc.oneof(fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER }), fc.string({ maxLength: 12 }));
const scenarios = fc.constantFrom(...SCENARIO_NAMES.map(openScenario));

const MANY_SEEDS = Array.from({ length: 50 }, (_, seed) => seed);
const MANY = MANY_SEEDS.map((seed) => generateRun(chaos, seed));

const faultsOf = (generated: GeneratedRun): readonly Fault[] =>
  generated.plan.faults.map(({ fault }) => fault);

describe('generating a run from a scenario', () => {
  it('sends clients through the balancer of a feature only if its checks can pass', () => {
    const scenario: Scenario = {
      name: 'x',
      summary: 'y',
      system: 'controllers',
      network: { latency: [200_000, 200_000] },
      workload: { through: 'balancer' },
      chaos: { features: { balancer: 1 } },
    };
    const intervalsOf = (file: Scenario) =>
      new Set(MANY_SEEDS.map((seed) => generateRun(file, seed).balancer?.inter));

    expect(intervalsOf({ ...scenario, network: { latency: [1000, 1000] } })).toContain(SECOND / 2);
    expect(intervalsOf(scenario)).not.toContain(SECOND / 2);
    expect(intervalsOf({ ...scenario, balancer: { profile: 'fast' } })).toEqual(new Set([SECOND / 2]));
  });

  it('gives the same run for the same seed', async () => {
    await fc.assert(
      fc.property(scenarios, seeds, (scenario, seed) => {
        expect(generateRun(scenario, seed)).toEqual(generateRun(scenario, seed));
      }),
      { numRuns: 40, seed: 1 },
    );
  });

  it('gives a different run for another seed', () => {
    const plans = new Set(MANY.map((generated) => JSON.stringify(generated)));
    expect(plans.size).toBe(MANY.length);
  });

  it('can generate a plan with the maximum number of client operations', () => {
    const scenario: Scenario = { name: 'x', summary: 'y', workload: { rate: [1000, 1000] } };
    const { requests } = generateRun(scenario, 1, { duration: 500 * SECOND }).plan;
    expect(requests.length).toBeGreaterThan(490_000);
  });

  it('gives plain JSON that survives a trace without loss', async () => {
    await fc.assert(
      fc.property(scenarios, seeds, (scenario, seed) => {
        const generated = generateRun(scenario, seed);
        expect(JSON.parse(JSON.stringify(generated))).toEqual(generated);
      }),
      { numRuns: 40, seed: 1 },
    );
  });

  it('gives valid Raft settings, sorted times within the run, and existing node names', async () => {
    await fc.assert(
      fc.property(scenarios, seeds, (scenario, seed) => {
        const generated = generateRun(scenario, seed);
        expect(optionErrors(generated.options)).toEqual([]);
        const { faults, requests } = generated.plan;
        for (const list of [faults, requests]) {
          const times = list.map(({ at }) => at);
          expect(times).toEqual(times.toSorted((a, b) => a - b));
          expect(times.every((at) => Number.isSafeInteger(at) && at >= 0)).toBe(true);
        }
        expect(faults.every(({ at }) => at < generated.span.chaos)).toBe(true);
        expect(requests.every(({ at }) => at < generated.span.chaos + generated.span.recovery)).toBe(true);
        const members = Array.from({ length: generated.voters + generated.spares }, (_, index) =>
          memberName(index),
        );
        for (const { fault } of faults) {
          for (const name of JSON.stringify(fault).match(/ctrl\d+/g) ?? []) expect(members).toContain(name);
        }
      }),
      { numRuns: 60, seed: 1 },
    );
  });

  it('takes the number of nodes and the duration from the command line if it states them', () => {
    const generated = generateRun(chaos, 7, { nodes: 4, duration: MINUTE });
    expect(generated.voters).toBe(4);
    expect(generated.span.chaos).toEqual(MINUTE);
    expect(generated.plan.faults.every(({ at }) => at < MINUTE)).toBe(true);
  });

  it('applies per-node settings, and ignores those of nodes that the run does not have', () => {
    const scenario: Scenario = {
      name: 'x',
      summary: 'y',
      system: 'controllers',
      cluster: {
        nodes: [2, 2],
        perNode: {
          ctrl2: { raft: { preferredLeader: true, trailingLogs: [3, 5] } },
          ctrl3: { raft: { maxPending: [1, 1] } },
        },
      },
    };
    const generated = generateRun(scenario, 1, { duration: MINUTE });
    expect(generated.perNode).toEqual([
      {
        node: 1,
        options: { trailingLogs: expect.toSatisfy((n: number) => n >= 3 && n <= 5) as number },
        preferredLeader: true,
      },
    ]);
    const alike = generateRun({ ...scenario, cluster: { nodes: [2, 2] } }, 1, { duration: MINUTE });
    expect({ ...generated, perNode: undefined }).toEqual({ ...alike, perNode: undefined });
  });

  it('lists faults and requests as skipped if they name missing nodes or come after the end of the run', () => {
    const scenario: Scenario = {
      name: 'x',
      summary: 'y',
      cluster: { nodes: [3, 5] },
      faults: [
        { at: SECOND, fault: { kind: 'crash', node: 'ctrl5' } },
        { at: SECOND, fault: { kind: 'crash', node: 'ctrl1' } },
        { at: SECOND, fault: { kind: 'partition', groups: [['ctrl1'], ['ctrl5', 'ctrl2']] } },
        { at: SECOND, operator: { kind: 'remove', node: 'ctrl4' } },
        { at: MINUTE, fault: { kind: 'crash', node: 'ctrl2' } },
      ],
      requests: [
        { at: SECOND, client: 'client2', operation: { kind: 'operation', op: 'get', key: 1 } },
        { at: MINUTE, client: 'client1', operation: { kind: 'operation', op: 'get', key: 1 } },
      ],
      workload: { clients: [1, 2] },
      recovery: 0,
    };
    const seed = MANY_SEEDS.find((each) => generateRun(scenario, each, { nodes: 3 }).clients === 1) ?? 0;
    const generated = generateRun(scenario, seed, { nodes: 3, duration: MINUTE });
    expect(faultsOf(generated)).toEqual([{ kind: 'crash', node: 'ctrl1' }]);
    const { skipped = [], requests } = generated.plan;
    expect(requests.every(({ node }) => node === 'client1')).toBe(true);
    expect(
      skipped.map(({ what, why }) => ['fault' in what ? what.fault.kind : what.node, what.at, why]),
    ).toEqual([
      ['client2', SECOND, 'absent'],
      ['client1', MINUTE, 'late'],
      ['crash', SECOND, 'absent'],
      ['partition', SECOND, 'absent'],
      ['operator', SECOND, 'absent'],
      ['crash', MINUTE, 'late'],
    ]);
    for (const each of MANY) expect(each.plan).not.toHaveProperty('skipped');
  });

  it("respects the file's settings, even in a swarm", () => {
    const scenario: Scenario = {
      ...chaos,
      cluster: {
        nodes: [4, 4],
        spares: [1, 1],
        config: { raft: { maxAppendEntries: [7, 7], reads: 'read-index' } },
      },
      network: { latency: [5, 9], loss: [0, 0], order: 'fifo' },
      workload: { clients: [2, 2], keys: [1, 1] },
      chaos: { swarm: true, kinds: { pause: 1 }, absent: 0 },
    };
    for (let seed = 0; seed < 20; seed++) {
      const generated = generateRun(scenario, seed);
      expect(generated.voters).toBe(4);
      expect(generated.spares).toBe(1);
      expect(generated.clients).toBe(2);
      expect(generated.options.maxAppendEntries).toBe(7);
      expect(generated.options.reads).toBe('read-index');
      expect(generated.profile.network).toMatchObject({ latency: [5, 9], loss: 0, order: 'fifo' });
      expect(new Set(faultsOf(generated).map(({ kind }) => kind))).toEqual(new Set(['pause']));
    }
  });
});

describe('the set of nodes that may lose a disk', () => {
  it('is empty if the operator may remove a spare that an eviction has left among the few voters', () => {
    const eviction = openScenario('eviction');
    let losses = 0;
    let dismissals = 0;
    for (let seed = 0; seed < 200; seed += 1) {
      const { plan, voters, spares } = generateRun(eviction, seed);
      const spare = Array.from({ length: spares }, (_, i) => memberName(voters + i));
      const lost = plan.faults.filter(
        ({ fault }) => fault.kind === 'diskWipe' && !fault.node.startsWith('@'),
      );
      const sent = (plan.requests ?? []).filter(({ body }) => {
        const { kind, node = '' } = body as { readonly kind: string; readonly node?: string };
        return ['remove', 'demote'].includes(kind) && spare.includes(node);
      });
      if (lost.length > 0) losses += 1;
      if (sent.length > 0) dismissals += 1;
      expect(lost.length > 0 && sent.length > 0, `seed ${seed}`).toBe(false);
    }
    expect(losses).toBeGreaterThan(20);
    expect(dismissals).toBeGreaterThan(20);
  });
});

describe("the generator's random streams are independent", () => {
  const withWorkload = (workload: Scenario['workload']): Scenario =>
    workload === undefined ? chaos : { ...chaos, workload };

  it('a different client rate does not change the faults, settings or network', () => {
    for (let seed = 0; seed < 30; seed++) {
      const slow = generateRun(withWorkload({ rate: [1, 1], clients: [2, 2] }), seed);
      const fast = generateRun(
        withWorkload({ rate: [20, 20], clients: [2, 2], keys: [1, 1], bursts: 0.5 }),
        seed,
      );
      expect(fast.plan.faults).toEqual(slow.plan.faults);
      expect(fast.options).toEqual(slow.options);
      expect(fast.profile).toEqual(slow.profile);
      expect(fast.plan.requests.length).not.toBe(slow.plan.requests.length);
    }
  });

  it("an additional client does not change the other clients' requests", () => {
    const of = (generated: GeneratedRun, name: string) =>
      generated.plan.requests.filter(({ node }) => node === name).slice(0, 20);
    const calm: Scenario = { name: 'x', summary: 'y', workload: { clients: [2, 2], rate: [2, 2] } };
    const busier: Scenario = { name: 'x', summary: 'y', workload: { clients: [4, 4], rate: [4, 4] } };
    expect(of(generateRun(busier, 3), 'client2')).toEqual(of(generateRun(calm, 3), 'client2'));
  });

  it("different faults do not change the clients' requests", () => {
    const asked = (generated: GeneratedRun) =>
      generated.plan.requests.filter(({ node }) => node.startsWith('client'));
    const faulty = (kinds: Partial<Record<ChaosKind, number>>): Scenario => ({
      name: 'x',
      summary: 'y',
      chaos: { kinds, every: [1_000_000, 2_000_000] },
    });
    const none = asked(generateRun({ name: 'x', summary: 'y' }, 5));
    expect(none.length).toBeGreaterThan(100);
    for (const kind of ['crash', 'isolate', 'partition', 'slow', 'figure8', 'ambush'] as const) {
      expect(asked(generateRun(faulty({ [kind]: 1 }), 5))).toEqual(none);
    }
  });

  it('an additional kind of fault does not move the others', () => {
    const kinds = { isolate: 2, crash: 2, pause: 2 };
    const base: Scenario = { name: 'x', summary: 'y', chaos: { kinds } };
    // The total weight is the same, so the other kinds keep their pace.
    const other: Scenario = { name: 'x', summary: 'y', chaos: { kinds: { isolate: 2, crash: 2, clog: 2 } } };
    const ofKind = (generated: GeneratedRun, kind: string) =>
      generated.plan.faults.filter(({ fault }) => fault.kind === kind);
    for (let seed = 0; seed < 20; seed++) {
      expect(ofKind(generateRun(other, seed), 'crash')).toEqual(ofKind(generateRun(base, seed), 'crash'));
    }
  });

  it('different network conditions do not change the size of the cluster', () => {
    for (let seed = 0; seed < 20; seed++) {
      expect(generateRun({ ...chaos, network: { loss: [0.5, 0.5] } }, seed).voters).toBe(
        generateRun(chaos, seed).voters,
      );
    }
  });
});
