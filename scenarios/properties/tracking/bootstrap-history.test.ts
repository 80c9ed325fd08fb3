import { describe, expect, it } from 'vitest';
import { MINUTE, run } from '../../../sim/index.ts';
import type { InitialConfiguration, BootstrapDurable } from '../../../core/controller/index.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { prepare } from '../../system/prepare.ts';
import { OperatorBootstraps, isSameInitialConfiguration, BootstrapHistory } from './bootstrap-history.ts';
import type { Ballot, BallotRecord } from './bootstrap-history.ts';
import { patched } from '../../testing/patch.ts';
import type { Patch } from '../../testing/patch.ts';
import { partial } from '../testing/checker-cases.ts';

const ballot = (round: number): Ballot => ({ round, node: 0, incarnation: 1 });
const charter = (cluster: number): InitialConfiguration => ({ cluster, founders: [] });

/** Simulates disks that promise and accept as the test directs. */
class Disks {
  readonly record: BootstrapHistory;
  private readonly held = new Map<number, BootstrapDurable>();

  constructor(expected: number) {
    this.record = new BootstrapHistory(expected);
  }

  promise(round: number, ...disks: readonly number[]): void {
    for (const disk of disks) {
      this.save(disk, { promised: ballot(round), accepted: this.held.get(disk)?.accepted ?? null });
    }
  }

  accept(round: number, cluster: number, ...disks: readonly number[]): BallotRecord {
    const accepted = { ballot: ballot(round), charter: charter(cluster) };
    const records = disks.map((disk) => this.save(disk, { promised: ballot(round), accepted }));
    const last = records.at(-1);
    if (last === null || last === undefined) throw new Error('no disk has accepted');
    return last;
  }

  private save(disk: number, held: Pick<BootstrapDurable, 'promised' | 'accepted'>): BallotRecord | null {
    const was = this.held.get(disk) ?? null;
    const now = { ...held, decided: null, untold: [] };
    this.held.set(disk, now);
    return this.record.record(disk, was, now);
  }
}

describe('the history of a bootstrap', () => {
  it('allows any initial configuration to be proposed if no promise reported an accepted one, and none without a quorum of promises', () => {
    const b = new Disks(2);
    b.promise(1, 1);
    expect(b.record.isProposable(b.accept(1, 7, 1))).toBe(false);
    b.promise(2, 2, 3);
    expect(b.record.isProposable(b.accept(2, 8, 2))).toBe(true);
  });

  it('allows only the configuration that was reported with the highest ballot', () => {
    const b = new Disks(2);
    b.promise(1, 1, 2);
    b.accept(1, 7, 1);
    b.promise(2, 2, 3);
    b.accept(2, 8, 3);
    b.promise(3, 1, 3);
    expect(b.record.isProposable(b.accept(3, 8, 1))).toBe(true);
    const other = new Disks(2);
    other.promise(1, 1, 2);
    other.accept(1, 7, 1);
    other.promise(2, 2, 3);
    other.accept(2, 8, 3);
    other.promise(3, 1, 3);
    expect(other.record.isProposable(other.accept(3, 7, 1))).toBe(false);
  });

  it('does not count an acceptance as a promise', () => {
    const b = new Disks(2);
    b.promise(1, 1);
    b.accept(1, 7, 2);
    expect(b.record.isProposable(b.accept(1, 7, 1))).toBe(false);
  });

  it('distinguishes a disjoint second quorum from one that shares a disk with the first', () => {
    const b = new Disks(2);
    b.promise(1, 1, 2);
    const first = b.accept(1, 7, 1, 2);
    b.promise(2, 2, 3);
    const shared = b.accept(2, 8, 3);
    expect(b.record.hasDisjointQuorum(shared, first.disks)).toBe(false);
    b.promise(3, 4, 5);
    const apart = b.accept(3, 9, 4, 5);
    expect(b.record.hasDisjointQuorum(apart, first.disks)).toBe(true);
    expect(b.record.wasBootstrappedSeparately(8, 7)).toBe(false);
    expect(b.record.wasBootstrappedSeparately(9, 7)).toBe(true);
    expect(b.record.isChosen(charter(8))).toBe(false);
    expect(b.record.isChosen(charter(9))).toBe(true);
  });

  it('allows a second cluster only if a quorum or an operator bootstrapped the first', () => {
    const b = new Disks(2);
    b.promise(1, 1, 2);
    b.accept(1, 7, 1);
    b.promise(2, 3, 4);
    b.accept(2, 8, 3, 4);
    expect(b.record.wasBootstrappedSeparately(8, 7)).toBe(false);
    expect(b.record.wasBootstrappedSeparately(8, 7, true)).toBe(true);
    b.accept(1, 7, 2);
    expect(b.record.wasBootstrappedSeparately(8, 7)).toBe(true);
  });
});

describe('the pair of properties founding-agrees and one-cluster-id (S0.5, S2.8)', () => {
  it('allow two clusters if there are enough disks for two quorums, as with two separated nodes that each expect one', () => {
    const scenario = openScenario('lying-discovery');
    const discovery = { ...scenario.cluster?.config?.discovery, bootstrapExpect: [1, 1] as const };
    const config = { ...scenario.cluster?.config, discovery };
    const generated = generateRun(
      {
        ...scenario,
        discovery: { seeds: 'all' },
        cluster: { ...scenario.cluster, config, nodes: [2, 2], starts: [2, 1000] },
        chaos: { kinds: { isolate: 1 }, every: [60 * MINUTE, 60 * MINUTE] },
        faults: [{ at: 1, fault: { kind: 'isolate', node: 'ctrl2' } }],
      },
      1,
      { duration: MINUTE },
    );
    const { violation, properties } = run(prepare(generated, ['founding-agrees', 'one-cluster-id']));
    expect(violation).toBeNull();
    expect(properties.find(({ id }) => id === 'one-cluster-id')?.exercised).toBe(2);
  });
});

it.each<[boolean, Patch]>([
  [true, {}],
  [false, { cluster: 8 }],
  [false, { 'founders.0.node': 2 }],
  [false, { 'founders.0.incarnation': 8 }],
  [false, { 'founders.1': { node: 2, incarnation: 8 } }],
])("recognizes the configuration of an operator's init (%s) with %j", (expected, variation) => {
  const requested = { cluster: 7, founders: [{ node: 1, incarnation: 7 }] };
  const found = patched(requested, variation);
  const bootstraps = new OperatorBootstraps();
  bootstraps.onRequest(1, 4, partial({ kind: 'join' }));
  expect(bootstraps.isRequested(1, partial(found))).toBe(false);
  bootstraps.onRequest(1, 5, partial({ kind: 'init' }));
  bootstraps.onStop(2);
  expect(isSameInitialConfiguration(partial(requested), partial(found))).toEqual(expected);
  expect(bootstraps.isRequested(1, partial(found))).toEqual(expected);
  expect(bootstraps.isRequested(2, partial(found))).toEqual(expected);
});
