import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../sim/index.ts';
import { CHAOS_KINDS } from '../../input/file/scenario-keywords.ts';
import type { ChaosKind } from '../../input/file/scenario-keywords.ts';
import { generateRun } from './generate-run.ts';
import type { GeneratedRun } from './generated-run.ts';
import { openScenario } from './testing/open-scenario.ts';
import { SWARM_KINDS } from './fault-kinds.ts';

const chaos = openScenario('swarm');

const MANY = Array.from({ length: 400 }, (_, seed) => generateRun(chaos, seed));

const share = (holds: (generated: GeneratedRun) => boolean): number =>
  MANY.filter(holds).length / MANY.length;
const faultsOf = (generated: GeneratedRun): readonly Fault[] =>
  generated.plan.faults.map(({ fault }) => fault);
const hasKind = (kind: string) => (generated: GeneratedRun) =>
  faultsOf(generated).some((fault) => fault.kind === kind) ||
  generated.plan.requests.some(
    ({ body }) => typeof body === 'object' && body !== null && 'kind' in body && body.kind === kind,
  );

/** These are composed of the other kinds, or, like the join trial, exist only for controllers. */
const SEQUENCES: readonly ChaosKind[] = ['figure8', 'ambush', 'burst', 'joinTrial'];

describe('the runs that a swarm scenario generates', () => {
  it.each(CHAOS_KINDS.filter((kind) => kind in SWARM_KINDS && !SEQUENCES.includes(kind)))(
    'include %s for many seeds, and omit it for many others',
    (kind) => {
      const occurs = share(hasKind(kind));
      expect(occurs).toBeGreaterThan(0.1);
      expect(occurs).toBeLessThan(0.9);
    },
  );

  it.each<[string, (generated: GeneratedRun) => boolean, number, number]>([
    ['no fault at all', (d) => d.plan.faults.length === 0, 0.005, 0.12],
    ['one or two voters', (d) => d.voters <= 2, 0.05, 0.3],
    ['an even number of voters', (d) => d.voters % 2 === 0, 0.1, 0.45],
    ['more than seven voters', (d) => d.voters > 7, 0.005, 0.1],
    ['no spares', (d) => d.spares === 0, 0.1, 0.6],
    ['batches of one', (d) => d.options.maxAppendEntries === 1, 0.2, 0.6],
    ['batches of many', (d) => d.options.maxAppendEntries > 16, 0.1, 0.6],
    ['one message on its way', (d) => d.options.maxInflight === 1, 0.05, 0.6],
    ['snapshots every four entries or sooner', (d) => d.options.snapshotThreshold <= 4, 0.3, 0.7],
    ['no trailing logs', (d) => d.options.trailingLogs === 0, 0.2, 0.6],
    ['applying that lags', (d) => d.options.applyDelay > 0, 0.3, 0.7],
    ['reads by lease', (d) => d.options.reads === 'lease', 0.35, 0.65],
    ['the vote guard of hashicorp/raft', (d) => d.options.voteGuard === 'known-leader', 0.35, 0.65],
    ['order kept', (d) => d.profile.network.order === 'fifo', 0.15, 0.45],
    ['a constant delay', (d) => d.profile.network.latency[0] === d.profile.network.latency[1], 0.1, 0.5],
    ['no loss', (d) => d.profile.network.loss === 0, 0.35, 0.75],
    ['some loss', (d) => d.profile.network.loss > 0, 0.25, 0.65],
    ['messages twice', (d) => d.profile.network.duplicate > 0, 0.25, 0.65],
    ['disks without latency', (d) => d.profile.disk.latency[1] === 0, 0.1, 0.5],
    ['clocks at their bound', (d) => d.profile.clocks.driftPpm === d.options.clockDriftPpm, 0.2, 0.7],
    ['clocks without error', (d) => d.profile.clocks.driftPpm === 0, 0.15, 0.6],
    [
      'delays longer than half an election timeout',
      (d) => d.profile.network.latency[1] * 2 > d.options.electionTimeout,
      0.005,
      0.15,
    ],
    [
      'guards longer than election timeouts',
      (d) => d.options.heartbeatTimeout > d.options.electionTimeout,
      0.15,
      0.7,
    ],
  ])('include the case "%s" for neither too few nor too many seeds', (_what, holds, least, most) => {
    const found = share(holds);
    expect(found).toBeGreaterThan(least);
    expect(found).toBeLessThan(most);
  });

  it('keep clock drift within its bound, even with faults', () => {
    for (const generated of MANY) {
      expect(generated.profile.clocks.driftPpm).toBeLessThanOrEqual(generated.options.clockDriftPpm);
      for (const fault of faultsOf(generated)) {
        if (fault.kind === 'drift')
          expect(Math.abs(fault.ppm)).toBeLessThanOrEqual(generated.options.clockDriftPpm);
      }
    }
  });

  it('bootstrap with a majority of all nodes, so that there is only one cluster in any start order', () => {
    const more = Array.from({ length: 1_200 }, (_, seed) => generateRun(chaos, MANY.length + seed));
    const founding = [...MANY, ...more].filter(({ controller }) => (controller?.bootstrapExpect ?? 0) > 0);
    expect(founding.length).toBeGreaterThan(15);
    for (const { controller, voters, spares } of founding) {
      expect(controller?.bootstrapExpect).toBeGreaterThan((voters + spares) / 2);
      expect(controller?.bootstrapExpect).toBeLessThanOrEqual(voters);
    }
  });

  it('aim about half of the faults that name a node at the leader, and for some seeds none', () => {
    const aimed = MANY.map((generated) => {
      const crashes = faultsOf(generated).flatMap((fault) =>
        // An ambush arms every member, but hits only those that become leader.
        (fault.kind === 'crash' || fault.kind === 'isolate') && fault.when === undefined ? [fault.node] : [],
      );
      return { all: crashes.length, leaders: crashes.filter((node) => node === '@leader').length };
    }).filter(({ all }) => all > 5);
    const all = aimed.reduce((sum, each) => sum + each.all, 0);
    const leaders = aimed.reduce((sum, each) => sum + each.leaders, 0);
    expect(leaders / all).toBeGreaterThan(0.35);
    expect(leaders / all).toBeLessThan(0.75);
    expect(aimed.some((each) => each.leaders === 0)).toBe(true);
  });

  it('have downtimes both shorter and longer than an election', () => {
    const sides = MANY.flatMap((generated) => {
      const scale = 2 * generated.options.heartbeatTimeout + generated.options.electionTimeout;
      return faultsOf(generated).flatMap((fault) =>
        fault.kind === 'crash' && fault.for !== undefined ? [fault.for > scale] : [],
      );
    });
    const long = sides.filter((side) => side).length / sides.length;
    expect(long).toBeGreaterThan(0.25);
    expect(long).toBeLessThan(0.75);
  });

  it('isolate learners as they are promoted, and crash the leader before they are back', () => {
    const unaware = ({ plan }: GeneratedRun): boolean =>
      plan.requests.some(({ at, body }) => {
        const action = body as { readonly kind: string; readonly node?: string };
        if (action.kind !== 'promote') return false;
        return plan.faults.some(({ at: from, fault }) => {
          if (fault.kind !== 'isolate' || fault.node !== action.node || from > at) return false;
          const until = from + (fault.for ?? 0);
          return plan.faults.some(
            ({ at: crash, fault: other }) =>
              other.kind === 'crash' && other.node === '@leader' && crash > at && crash <= until,
          );
        });
      });
    expect(share(unaware)).toBeGreaterThan(0.1);
  });

  it.each<[string, number, (generated: GeneratedRun) => boolean]>([
    [
      'a leader falls after followers that apply slowly have restarted with long logs',
      0.04,
      ({ options, plan: { faults } }) =>
        options.applyDelay >= 6_000 * options.maxApplyBatch &&
        options.snapshotThreshold >= 200 &&
        faults.some(({ at, fault }, i) => {
          const isRestart =
            fault.kind === 'crash' && fault.node === '@follower' && faults[i + 1]?.at === at + 1;
          return (
            isRestart &&
            faults.slice(i).some((later) => 'node' in later.fault && later.fault.node === '@leader')
          );
        }),
    ],
    [
      'a member is removed and joins again while one fault keeps a third away',
      0.16,
      ({ plan }) => {
        const asked = plan.requests.map(({ at, body }) => ({
          at,
          ...(body as { kind: string; node?: string }),
        }));
        return plan.faults.some(({ at, fault }) => {
          if (fault.kind !== 'isolate' && fault.kind !== 'crash' && fault.kind !== 'pause') return false;
          const missed = asked.filter(
            (each) => each.at > at && each.at < at + (fault.for ?? 0) && each.node !== fault.node,
          );
          return missed.some(({ kind, node }, i) => {
            if (kind !== 'remove' || fault.node.startsWith('@')) return false;
            return missed.slice(i).some((later) => later.kind === 'join' && later.node === node);
          });
        });
      },
    ],
    [
      'snapshots follow every three entries or sooner, at more than 15 requests a second',
      0.1,
      ({ options, plan, span }) =>
        options.snapshotThreshold <= 3 && plan.requests.length > (15 * span.chaos) / 1e6,
    ],
    [
      'every tenth message arrives twice, and out of order, at more than 8 requests a second',
      0.03,
      ({ profile: { network }, plan, span }) =>
        network.duplicate >= 0.1 &&
        network.order === 'any' &&
        network.latency[1] > 100_000 &&
        plan.requests.length > (8 * span.chaos) / 1e6,
    ],
  ])('include, for enough seeds, the case that %s', (_what, least, holds) => {
    expect(share(holds)).toBeGreaterThan(least);
  });

  it('trigger crashes at saves, after saves, and after sends of every kind of message', () => {
    const points = new Set<string>();
    for (const generated of MANY) {
      for (const fault of faultsOf(generated)) {
        if (fault.kind !== 'crash' || fault.when === undefined) continue;
        points.add(fault.when.on === 'send' ? `send ${fault.when.message ?? 'any'}` : fault.when.on);
      }
    }
    // For controllers, also after every message of a join.
    const ofJoins = [...points].filter((point) => point.startsWith('send join-'));
    expect(ofJoins.length).toBeGreaterThan(5);
    expect([...points].filter((point) => !ofJoins.includes(point)).sort()).toEqual([
      'save',
      'saved',
      'send any',
      'send append',
      'send append-response',
      'send snapshot',
      'send timeout-now',
      'send vote',
      'send vote-response',
    ]);
  });
});

/**
 * Collects the voters that lose their disks, the voters and spares that an operator removes or demotes, and
 * how often that hits the leader.
 */
function votersGone(generated: GeneratedRun): {
  lost: Set<string>;
  leaving: Set<string>;
  dismissed: Set<string>;
  leaders: number;
} {
  const lost = new Set<string>();
  const leaving = new Set<string>();
  const dismissed = new Set<string>();
  let leaders = 0;
  for (const fault of faultsOf(generated)) {
    if (fault.kind !== 'diskWipe' && fault.kind !== 'diskCorrupt') continue;
    // No quorum depends on the disk of a removed member.
    if (fault.node !== '@removed') lost.add(fault.node);
  }
  for (const { body } of generated.plan.requests) {
    const action = body as { readonly kind: string; readonly node?: string };
    // Where no disk is lost, a demotion puts nothing at risk.
    const isLeaving = action.kind === 'remove' || (action.kind === 'demote' && lost.size > 0);
    if (!isLeaving || action.node === undefined) continue;
    if (action.node === '@leader') leaders += 1;
    else if (Number(action.node.slice(4)) <= generated.voters) leaving.add(action.node);
    else if (action.node.startsWith('ctrl')) dismissed.add(action.node);
  }
  for (const name of lost) leaving.delete(name);
  return { lost, leaving, dismissed, leaders };
}

describe('a generated plan never', () => {
  const plans = fc.tuple(
    fc.constantFrom(chaos, openScenario('membership')),
    fc.integer({ min: 0, max: 1_000_000 }),
  );

  it('loses the disks of more than a minority, whichever removals take effect', async () => {
    await fc.assert(
      fc.property(plans, ([scenario, seed]) => {
        const generated = generateRun(scenario, seed);
        const { lost, leaving, leaders } = votersGone(generated);
        // The other nodes join after the bootstrap, by when an initial member may have lost its disk.
        const founders = generated.controller?.bootstrapExpect ?? 0;
        expect(lost.size).toBeLessThanOrEqual(Math.floor(((founders || generated.voters) - 1) / 2));
        const left = generated.voters - leaving.size - leaders;
        expect(left).toBeGreaterThanOrEqual(1);
        expect(lost.size).toBeLessThanOrEqual(Math.floor((left - 1) / 2));
        // The leader is not known in advance, so it might be a node that lost its disk and returned.
        if (lost.size > 0) expect(leaders).toBe(0);
      }),
      { numRuns: 400, seed: 1 },
    );
  });

  it('removes so many of the remaining voters, including spares, that the lost disks are no longer a minority', () => {
    let seen = 0;
    for (let seed = 0; seed < 2_000; seed += 1) {
      const generated = generateRun(chaos, seed);
      const { controller, voters } = generated;
      if (controller === undefined) continue;
      const { bootstrapExpect, eviction } = controller;
      if (bootstrapExpect === 0 && eviction.after === null) continue;
      const { lost, leaving, dismissed } = votersGone(generated);
      if (lost.size === 0) continue;
      seen += 1;
      const fewest = Math.min(voters, bootstrapExpect > 0 ? bootstrapExpect : eviction.minimumVoters);
      expect(2 * lost.size).toBeLessThan(fewest - leaving.size - dismissed.size);
    }
    expect(seen).toBeGreaterThan(5);
  });

  it('leaves enough nodes blank at once to bootstrap a second cluster', () => {
    for (const generated of MANY) {
      const { controller, spares } = generated;
      if (controller === undefined || controller.bootstrapExpect === 0) continue;
      const { lost, leaving, leaders } = votersGone(generated);
      // Removed and evicted nodes are wiped before they return.
      expect(lost.size + leaving.size + leaders + spares).toBeLessThan(controller.bootstrapExpect);
      expect(controller.eviction.after).toBeNull();
    }
  });
});
