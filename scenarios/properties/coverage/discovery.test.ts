import { describe, expect, it } from 'vitest';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { MonitorFixture } from '../testing/monitor-fixture.ts';
import { discoveryCoverage } from './discovery.ts';

type Note = ClusterTypes['Note'];

const fixture = (): MonitorFixture => new MonitorFixture(discoveryCoverage()).startAll();

describe('the coverage property founding-contested', () => {
  const ballot = { round: 1, node: 0, incarnation: 1 };
  const stands = (b: MonitorFixture, node: number, to: number): MonitorFixture =>
    b.send(node, to, { kind: 'founding-prepare', to: 1, deployment: 'd', expect: 3, ballot });
  const contested = (b: MonitorFixture): number => b.exercised.get('founding-contested') ?? 0;

  it('is reached when a second node proposes a bootstrap', () => {
    expect(contested(stands(stands(fixture(), 0, 1), 1, 2))).toBe(1);
  });

  it('is not reached if one node proposes repeatedly', () => {
    expect(contested(stands(stands(stands(fixture(), 0, 1), 0, 2), 0, 1))).toBe(0);
  });

  it('is not reached if a cluster already exists', () => {
    const charter = { cluster: 1, founders: [] };
    expect(
      contested(stands(stands(fixture(), 0, 1).note(0, { kind: 'founding-chosen', charter }), 1, 2)),
    ).toBe(0);
  });
});

describe('the coverage property suspicion-refuted', () => {
  type Standing = Extract<Note, { kind: 'gossip' }>['standing'];
  const holds = (b: MonitorFixture, observer: number, about: number, standing: Standing): MonitorFixture =>
    b.note(observer, { kind: 'gossip', node: about, standing });
  const refuted = (b: MonitorFixture): number => b.exercised.get('suspicion-refuted') ?? 0;

  it.each<Standing>(['suspect', 'dead'])(
    'is reached when a node that was %s turns out to be alive',
    (standing) => {
      const b = holds(fixture(), 0, 1, standing);
      expect(refuted(b)).toBe(0);
      expect(refuted(holds(holds(b, 0, 1, 'alive'), 0, 1, 'alive'))).toBe(1);
    },
  );

  it('is not reached for a node that is new or was forgotten', () => {
    expect(refuted(holds(fixture(), 0, 1, 'alive'))).toBe(0);
    expect(refuted(holds(holds(holds(fixture(), 0, 1, 'dead'), 0, 1, 'forgotten'), 0, 1, 'alive'))).toBe(0);
  });

  it('is not reached if the suspicion concerned a different node or observer', () => {
    expect(refuted(holds(holds(fixture(), 0, 1, 'suspect'), 0, 2, 'alive'))).toBe(0);
    expect(refuted(holds(holds(fixture(), 0, 1, 'suspect'), 2, 1, 'alive'))).toBe(0);
  });

  it('is not reached if the suspecting node has crashed meanwhile', () => {
    expect(refuted(holds(holds(fixture(), 0, 1, 'suspect').stop(0), 0, 1, 'alive'))).toBe(0);
  });
});

describe('the coverage property leaderless-warning-over', () => {
  const ends = (level: 'none' | 'warning' | 'critical'): number =>
    fixture()
      .note(0, { kind: 'leaderless-ended', episode: { since: 0, length: 9, level } })
      .exercised.get('leaderless-warning-over') ?? 0;

  it('is reached when an episode with a warning ends', () => {
    expect(ends('warning')).toBe(1);
    expect(ends('critical')).toBe(1);
  });

  it('is not reached without a warning, or before the episode ends', () => {
    expect(ends('none')).toBe(0);
    const b = fixture().note(0, { kind: 'leaderless', level: 'warning', timeSinceLeader: 9 });
    expect(b.exercised.size).toBe(0);
  });
});

describe("a coverage property for a controller's note", () => {
  it.each<[string, Note, Note]>([
    [
      'rival-cluster-met',
      { kind: 'rival-cluster', node: 1, known: 1, cluster: 2 },
      { kind: 'founding-conflict', known: 1, told: 2 },
    ],
    [
      'member-evicted',
      { kind: 'evicted', node: 1, incarnation: 2, silentFor: 9 },
      { kind: 'removed', index: 4 },
    ],
    [
      'handed-to-preferred',
      { kind: 'preferred-handover', to: 1 },
      { kind: 'transfer-started', term: 1, target: 1 },
    ],
  ])('%s is reached by its own note, and by no other', (id, note, other) => {
    expect(fixture().note(0, other).exercised.size).toBe(0);
    expect([...fixture().note(0, note).exercised]).toEqual([[id, 1]]);
  });
});
