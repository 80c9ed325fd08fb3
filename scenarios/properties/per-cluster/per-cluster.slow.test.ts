import { describe, expect, it } from 'vitest';
import { MINUTE, run, worldFidelity } from '../../../sim/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { contextOf, prepare } from '../../system/prepare.ts';
import { runWithSabotage } from '../../testing/with-sabotage.ts';
import { clusterFamilies } from '../index.ts';

/** Returns a run in which ctrl4 bootstraps a cluster beside that of ctrl1 to ctrl3, and further faults follow. */
function twoClusters(faults: readonly string[]): GeneratedRun {
  const text = `
name: two
summary: two clusters
system: controllers
cluster: { nodes: 3, spares: 2, config: { raft: { electionTimeout: 1s, heartbeatTimeout: 1s } } }
network: { latency: 5ms..20ms }
workload: { clients: 2, rate: 2/s }
duration: 70s
recovery: 40s
faults:
  - { at: 4s, partition: [[ctrl1, ctrl2, ctrl3], [ctrl4, ctrl5]], for: 8s }
  - { at: 5s, start: ctrl4 }
  - { at: 6s, init: ctrl4 }
  - { at: 7s, start: ctrl5 }
${faults.map((fault) => `  - ${fault}`).join('\n')}`;
  const parsed = parseScenario('two.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return generateRun(parsed.scenario, 1);
}

/** The first cluster is down for a while, so that the clients turn to the second. */
const OUTAGE = ['ctrl1', 'ctrl2', 'ctrl3'].map((node) => `{ at: 15s, crash: ${node}, for: 15s }`);

const timesChecked = ({ properties }: RunResult, property: string): number | undefined =>
  properties.find(({ id }) => id === property)?.exercised;

it('judges a run with one cluster exactly as without scopes', () => {
  const generated = generateRun(openScenario('dynamic-membership'), 1, { duration: MINUTE });
  const resultWith = (hasInit: boolean): RunResult => {
    const families = clusterFamilies({ ...contextOf(generated), ...(hasInit && { hasInit }) });
    return run({ ...prepare(generated), families: [...families, worldFidelity(generated.profile)] });
  };
  expect(resultWith(true)).toEqual(resultWith(false));
});

describe('a correct run with two clusters', () => {
  it('passes, and checks the recovery of each', () => {
    const result = run(prepare(twoClusters(OUTAGE)));
    expect(result.violation).toBeNull();
    expect(timesChecked(result, 'recovers')).toBe(2);
  });

  it('passes if a node moves from each cluster to the other', () => {
    const moves = [
      '{ at: 20s, remove: ctrl3 }',
      '{ at: 25s, partition: [[ctrl1, ctrl2], [ctrl3, ctrl4, ctrl5]], for: 15s }',
      '{ at: 26s, diskWipe: { node: ctrl3, for: 1s } }',
      '{ at: 45s, partition: [[ctrl1, ctrl2, ctrl5], [ctrl3, ctrl4]], for: 15s }',
      '{ at: 46s, diskWipe: { node: ctrl5, for: 1s } }',
    ];
    const result = run(prepare(twoClusters(moves)));
    expect(result.violation).toBeNull();
    expect(result.measures['joinMs']).toMatchObject({ n: 3 });
  });

  it('passes if the second is wiped after it has served clients', () => {
    const wipes = ['ctrl4', 'ctrl5'].map((node) => `{ at: 50s, diskWipe: { node: ${node}, for: 1s } }`);
    expect(run(prepare(twoClusters([...OUTAGE, ...wipes]))).violation).toBeNull();
  });
});

describe('a faulty run with two clusters', () => {
  it('fails if only the second returns wrong values, and names that cluster', () => {
    const { violation } = runWithSabotage(prepare(twoClusters(OUTAGE), ['linearizable']), (node, out) => ({
      respond(id, body) {
        out.respond(id, node >= 3 && body.kind === 'answer' ? { ...body, answer: -7 } : body);
      },
    }));
    expect(violation?.message).toMatch(/^In the cluster that ctrl4 bootstrapped: No order of/);
  });

  it('fails if the first is wiped after it has served clients', () => {
    const wipes = ['ctrl1', 'ctrl2'].map((node) => `{ at: 50s, diskWipe: { node: ${node}, for: 1s } }`);
    expect(run(prepare(twoClusters(wipes))).violation?.property).toBe('acknowledged-is-durable');
  });

  it('fails if a member of the first follows the leader of the second', () => {
    const generated = twoClusters(['{ at: 15s, crash: ctrl4, for: 1s }']);
    const { violation } = runWithSabotage(prepare(generated, ['one-cluster-id']), (node, out) => ({
      send(to, message) {
        out.send(to, message);
        // The first cluster is still in term 2, and the incarnation of ctrl2 is 2. An index beyond its
        // log keeps the member's own assertions about conflicting entries from ending the run first.
        if (node >= 3 && message.kind === 'append' && message.term > 2)
          out.send(1, { ...message, to: 2, entries: [], prevIndex: 1000 });
      },
    }));
    expect(violation).toMatchObject({ property: 'one-cluster-id', node: 'ctrl2' });
  });
});
