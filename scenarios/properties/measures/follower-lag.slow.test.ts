import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findingsWatch } from '../../observers/findings/cluster-observer.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import { watchScenario } from '../../testing/watch-scenario.ts';
import type { ClusterMonitor, MemberState, View } from '../cluster.ts';

/** A cluster whose third member returns after a crash, with a slow disk. */
const keysOf = ({ trailingLogs = 10, downFor = 5, diskMs = 2000, system = 'raft' }) => `system: ${system}
cluster: { nodes: 3, config: { raft: { snapshotThreshold: 10, trailingLogs: ${trailingLogs}, heartbeatTimeout: 3s } } }
workload: { clients: 3, rate: 20/s, keys: 100 }
duration: 50s
recovery: 0s
faults:
  - { at: 10s, transfer: { to: ctrl1 } }
  - { at: 12s, crash: ctrl3, for: ${downFor}s }
  - { at: ${12 + downFor}s, diskSlow: { node: ctrl3, latency: ${diskMs}ms } }`;

/** Takes the lag from all nodes' states, and the snapshots from the notes. */
function oracle(view: View, expected: { lag: number; repeats: number }): ClusterMonitor {
  const members = () => [0, 1, 2].flatMap((node) => asMember(view.state(node)) ?? []);
  const committed = () => Math.max(...members().map(({ commit }) => commit));
  const lastOf = ({ durable: { log } }: MemberState) => log.baseIndex + log.length;
  const behind = new Set<number>();
  let known = 0;
  return {
    onStep(node, _before, after) {
      const state = asMember(after);
      if (state === undefined) return;
      if (committed() > known)
        expected.lag = Math.max(expected.lag, committed() - Math.min(...members().map(lastOf)));
      known = committed();
      if (lastOf(state) >= known && state.durable.snapshot.index < lastOf(state)) behind.delete(node);
    },
    onNote(node, note) {
      if (note.kind !== 'snapshot-installed') return;
      if (behind.has(node)) expected.repeats += 1;
      if (note.index < committed()) behind.add(node);
      else behind.delete(node);
    },
    onStop: (node) => void behind.delete(node),
  };
}

it('the lag and the repeated snapshots are those that the states and the notes show', async () => {
  const settings = fc.record({
    trailingLogs: fc.constantFrom(0, 2, 5, 1000),
    downFor: fc.integer({ min: 1, max: 10 }),
    diskMs: fc.constantFrom(2000, 1000, 20),
    system: fc.constantFrom('raft', 'controllers'),
  });
  const repeats: number[] = [];
  await fc.assert(
    fc.property(settings, fc.integer({ min: 1, max: 1000 }), (chosen, seed) => {
      const expected = { lag: 0, repeats: 0 };
      const { measures } = watchScenario(keysOf(chosen), seed, () => [(view) => oracle(view, expected)]);
      expect(measures).toMatchObject({
        followerLag: { max: expected.lag },
        repeatedSnapshots: { max: expected.repeats },
      });
      repeats.push(expected.repeats);
    }),
    { seed: 1, numRuns: 12 },
  );
  expect(Math.min(...repeats)).toBe(0);
  expect(Math.max(...repeats)).toBeGreaterThan(5);
});

it.each([
  [5, [{ text: expect.stringMatching(/^ctrl3 .*`trailingLogs`: 5/) as string }]],
  [100, []],
])('a slow follower gets a warning only if it loops, with trailingLogs %i', (trailingLogs, warnings) => {
  let findings: ReturnType<typeof findingsWatch> | undefined;
  const result = watchScenario(keysOf({ trailingLogs }), 1, (generated) => [
    (findings = findingsWatch(generated)).watch,
  ]);
  expect(
    findings?.result(result)?.found.findings.filter(({ kind }) => kind === 'snapshot-loop'),
  ).toMatchObject(warnings);
});
