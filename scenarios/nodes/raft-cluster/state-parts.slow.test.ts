import { describe, expect, it } from 'vitest';
import { asController } from './types.ts';
import type { ClusterTypes } from './types.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { prepare } from '../../system/prepare.ts';
import { run } from '../../../sim/index.ts';
import type { Monitor } from '../../../sim/index.ts';
import { stateParts } from './state-parts.ts';
import { patched } from '../../testing/patch.ts';

type State = ClusterTypes['State'];

const YAML = [
  'name: parts',
  'summary: controllers that come and go',
  'system: controllers',
  'cluster: { nodes: 3 }',
  'workload: { clients: 1, rate: 1/s }',
  'duration: 60s',
  'faults: [{ at: 20s, crash: ctrl1, for: 9s }]',
].join('\n');

/** Collects every step of a short run. */
function stepsOf(): readonly (readonly [State, State])[] {
  const parsed = parseScenario('parts', YAML, { properties: [] });
  if (!parsed.ok) throw new Error('the scenario cannot be read');
  const steps: [State, State][] = [];
  const monitor: Monitor<ClusterTypes> = {
    onStep: (_node, before, after) => {
      if (before !== undefined) steps.push([before, after]);
    },
  };
  run({ ...prepare(generateRun(parsed.scenario, 1)), watch: () => monitor });
  return steps;
}

describe("the parts of a node's state that monitors can subscribe to", () => {
  const steps = stepsOf();
  const changedIn = (part: string, [before, after]: readonly [State, State]): boolean =>
    (stateParts.changed(before, after) & (1 << stateParts.names.indexOf(part))) !== 0;

  it('are reported as changed in exactly the steps that change them', () => {
    const parts: readonly (readonly [string, (state: State) => unknown])[] = [
      ['status', (state) => asController(state)?.status],
      ['membership', (state) => asController(state)?.membership],
      ['discovery', (state) => asController(state)?.membership.discovery],
      ['cluster', (state) => asController(state)?.cluster],
      ['view', (state) => asController(state)?.view],
    ];
    for (const [part, partOf] of parts) {
      const told = steps.filter((step) => changedIn(part, step));
      expect(told, part).toEqual(steps.filter(([before, after]) => partOf(before) !== partOf(after)));
    }
    for (const part of ['raft', 'contact', 'progress', 'status', 'membership', 'discovery', 'view']) {
      expect(
        steps.some((step) => changedIn(part, step)),
        part,
      ).toBe(true);
    }
  });

  it('separate the Raft state that every heartbeat changes from the rest', () => {
    const ofHeartbeats = ['heardAt', 'progress', 'round', 'quorumSentAt'];
    const ofRaft = (state: State): readonly unknown[] => {
      const raft = asController(state)?.raft;
      if (raft === undefined) return [state];
      const all: Readonly<Record<string, unknown>> =
        raft.role.kind === 'leader' ? { ...raft, ...raft.role, role: 'leader' } : { ...raft };
      return Object.entries(all).flatMap(([key, value]) => (ofHeartbeats.includes(key) ? [] : [value]));
    };
    const quorumSentAt = (state: State): unknown => {
      const role = asController(state)?.raft.role;
      return role?.kind === 'leader' ? role.quorumSentAt : role;
    };
    const isOther = (was: readonly unknown[], is: readonly unknown[]): boolean =>
      was.length !== is.length || was.some((each, at) => each !== is[at]);
    const ofLeaders = steps.filter(([before]) => asController(before)?.raft.role.kind === 'leader');
    expect(
      steps.filter((step) => changedIn('raft', step) !== isOther(ofRaft(step[0]), ofRaft(step[1]))),
    ).toEqual([]);
    expect(ofLeaders.filter((step) => changedIn('contact', step))).toEqual(
      ofLeaders.filter(([before, after]) => quorumSentAt(before) !== quorumSentAt(after)),
    );
  });

  it('consist of the single part raft for a client', () => {
    const clients = steps.filter(([before]) => asController(before) === undefined);
    expect(clients.length).toBeGreaterThan(10);
    for (const [before, after] of clients) {
      expect(stateParts.changed(before, after)).toBe(before === after ? 0 : 1);
    }
  });
});

const LEADER = patched({} as State, {
  'status.peers': [{ online: true }, undefined, { online: true }],
  'status.leaderReport': null,
  'membership.gossip': {},
  'raft.durable': {},
  'raft.role': { kind: 'leader', progress: [{}, undefined, {}] },
});

function partsAfter(path: string, value: unknown, before = LEADER): string {
  const mask = stateParts.changed(before, patched(before, { [path]: value }));
  return stateParts.names.filter((_, bit) => (mask & (1 << bit)) !== 0).join(' ');
}

it.each([
  ['', 'raft.', 'heardAt role.progress.0.heardAt'],
  ['raft', 'raft.', 'durable.term replica'],
  ['raft reported', 'raft.', 'durable.removed configuration leader'],
  ['status reported', 'status.', 'view leaderReport'],
  ['raft', 'raft.role.', 'proposals reads transfer leaseForfeited'],
  ['raft', 'raft.', 'commit'],
  ['raft contact progress', 'raft.role.', 'kind'],
  ['contact', 'raft.role.', 'quorumSentAt'],
  ['progress', 'raft.role.', 'round progress.length progress.1.heardAt'],
  ['progress', 'raft.role.progress.2.', 'match next inflight mode incarnation membershipChange'],
  ['status', 'status.', 'syncedAt peers.0.heardAt'],
  ['status peers reported', 'status.peers.', 'length 1.online 2.online 2.advertised'],
  ['membership', 'membership.', 'gossip.sequence'],
  ['membership', 'membership.', 'bootstrap'],
  ['membership rumours', 'membership.', 'gossip.entries'],
  ['cluster reported', '', 'cluster'],
  ['view reported', 'view.', 'index'],
  ['saved', '', 'saved settled'],
])('reports the parts "%s" for a change of a leader in %s{%s}', (parts, prefix, fields) => {
  for (const field of fields.split(' ')) expect(partsAfter(prefix + field, 1), field).toBe(parts);
});

it('reports the contact of a leader without a view, because it may have gained its lease', () => {
  expect(partsAfter('raft.role.quorumSentAt', 1, patched(LEADER, { 'status.view': null }))).toBe(
    'contact reported',
  );
});

it("reports a peer's removal as progress, and a follower's commit as a change of Raft", () => {
  const follower = patched(LEADER, { 'raft.role.kind': 'follower' });
  expect(partsAfter('raft.role.progress.0', undefined)).toBe('progress');
  expect(partsAfter('raft.commit', 1, follower)).toBe('raft');
  expect(partsAfter('raft.role.kind', 'leader', follower)).toBe('raft contact progress');
});
