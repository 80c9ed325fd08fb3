import { describe, expect, it } from 'vitest';
import { asController } from './types.ts';
import type { ClusterTypes } from './types.ts';
import { generateRun } from '../generate/generate-run.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import { prepare } from '../system/prepare.ts';
import { run } from '../../sim/index.ts';
import type { Monitor } from '../../sim/index.ts';
import { stateParts } from './state-parts.ts';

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
    for (const step of steps) expect(changedIn('raft', step)).toBe(isOther(ofRaft(step[0]), ofRaft(step[1])));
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
