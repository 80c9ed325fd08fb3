import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import { MILLISECOND, run } from '../../../sim/index.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import type { Scenario } from '../file/scenario.ts';
import { clusterObserver } from '../../observers/findings/cluster-observer.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { withMembers } from '../../runs/shrink/fewer-nodes.ts';
import { freezeScenario } from '../../runs/shrink/freeze.ts';
import { withoutTraffic } from '../../runs/shrink/less-work.ts';
import { fileOf } from '../../runs/shrink/shrink-run.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { prepare } from '../../system/prepare.ts';
import { RegionService } from './region-service.ts';

const TWO = `name: two
summary: two regions
cluster: { nodes: 3 }
network:
  regions: { east: [ctrl1, ctrl2, client1, balancer], west: [ctrl3, client2] }
  distances: [{ between: [east, west], latency: 30ms }]
workload: { clients: 2, rate: 1/s }
duration: 70s
recovery: 0s
faults: [{ at: 10s, partition: [[east], [west]], for: 50s }]`;

function scenarioOf(text: string): Scenario {
  const parsed = parseScenario('s.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  return parsed.scenario;
}

describe('regions', () => {
  it('serve a client during a partition exactly if its side has a majority, at the delay of its distance', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 3 }),
        fc.integer({ min: 1, max: 3 }),
        fc.nat(),
        (east, west, seed) => {
          const members = Array.from({ length: east + west }, (_, index) => `ctrl${index + 1}`);
          const regions = {
            east: [...members.slice(0, east), 'client1'],
            west: [...members.slice(east), 'client2'],
          };
          const text = TWO.replace('nodes: 3', `nodes: ${members.length}`)
            .replace(/regions: .*/, `regions: ${JSON.stringify(regions)}`)
            .replace('1/s', '1/s, mix: { put: 1 }, attemptTimeout: 1s');
          let service: RegionService | undefined;
          const wrongDelays: number[] = [];
          const spec = prepare(generateRun(scenarioOf(text), seed), ['world-fidelity']);
          const { verdict } = run({
            ...spec,
            profile: { ...spec.profile, disk: { latency: [0, 0] } },
            watch: [
              (view) => (service = new RegionService(regions, view)),
              (view) => ({
                onDeliver(from, to, _message, sentAt) {
                  const crosses =
                    regions.east.includes(view.name(from)) !== regions.east.includes(view.name(to));
                  if (crosses !== (view.now - sentAt === 30 * MILLISECOND)) wrongDelays.push(sentAt);
                },
              }),
            ],
          });
          const isServed = service.result().map(({ partitions }) => partitions[0].served > 0);
          expect({ verdict, isServed, wrongDelays }).toEqual({
            verdict: 'passed',
            isServed: [east > west, west > east],
            wrongDelays: [],
          });
        },
      ),
      { seed: 1, numRuns: 12 },
    );
  });

  it.each([
    ['ctrl3, client2', 'client2', 'no region for ctrl3'],
    ['ctrl3, client2', 'ctrl3, ctrl1', 'ctrl1 a second time'],
    ['ctrl3, client2', 'ctrl3, client9', 'the unknown node client9'],
    ['ctrl3, client2', 'ctrl3, "@leader"', 'the unknown node @leader'],
    ['west: [', 'ctrl1: [', "no node's name"],
    ['west: [', 'east: [', 'east a second time'],
    ['[east, west]', '[east, wst]', 'the unknown region wst'],
    [/ {2}distances.*\n/, '', 'no distance between east and west'],
    ['[[east], [west]]', '[[east], [wst]]', 'did you mean west'],
    ['[[east], [west]]', '[[east], [west, ctrl1]]', 'ctrl1 a second time'],
  ])('are refused if %s becomes %j', (from, to, message) => {
    expect(() => scenarioOf(TWO.replace(from, to))).toThrow(new RegExp(message, 'i'));
  });

  it('stay valid while shrinking removes members and clients', () => {
    const scenario = scenarioOf(TWO);
    const frozen = freezeScenario(scenario, generateRun(scenario, 1), 'one-leader-per-term');
    const shrunk = scenarioOf(
      fileOf({ scenario: withoutTraffic(withMembers(frozen, [1, 2])), seed: 1 }, VOCABULARY),
    );
    expect(shrunk.network.regions).toEqual({ east: ['ctrl1'], west: ['ctrl2'] });
    expect(shrunk.faults).toMatchObject([{ fault: { groups: [['ctrl1'], ['ctrl2']] } }]);
  });
});

describe('a run with regions', () => {
  const SHORT = TWO.replace('70s', '20s').replace('50s', '9s');
  const BALANCED = `${SHORT.replace('1/s', '1/s, through: balancer')}\nsystem: controllers\nbalancer: {}`;

  function findingsOf(text: string, wanted: string) {
    const generated = generateRun(scenarioOf(text), 1);
    const observer = clusterObserver(generated, false);
    const result = run({ ...prepare(generated, ['world-fidelity']), watch: observer.watches });
    return observer.findings(result).findings.filter(({ kind }) => kind === wanted);
  }

  it.each(['client2', 'balancer'])('is incomplete if %s has no region', (node) => {
    const findings = findingsOf(BALANCED.replace(`, ${node}`, ''), 'unused-configuration');
    expect(findings).toMatchObject([{ text: expect.stringContaining(`omits ${node},`) as string }]);
  });

  it('needs no region for a balancer that it lacks', () => {
    expect(findingsOf(SHORT.replace(', balancer', ''), 'unused-configuration')).toEqual([]);
  });

  it('names the timeouts that are too short for its distances', () => {
    const [near, far] = [SHORT, SHORT.replace('30ms', '2s')].map((text) =>
      findingsOf(text, 'short-timeouts'),
    );
    expect(near).toEqual([]);
    expect(far[0].text).toContain('electionTimeout');
  });

  it('says that an objective for outages overlooks one unserved region', () => {
    const findings = findingsOf(`${SHORT}\nobjectives: { outage: 15s }`, 'unserved-region');
    expect(findings.find(({ key }) => key === 'west').remedy).toContain('`served`');
  });
});

describe('a link that a stated fault slows', () => {
  const slowed = (latency: string, rest = '') =>
    scenarioOf(
      `name: far\nsummary: far\nfaults: [{ at: 0s, slow: { node: ctrl1, latency: ${latency} } }]\n${rest}`,
    );

  it.each([
    ['works if the timeouts tolerate its delay', '30ms', '', 30 * MILLISECOND],
    [
      'is broken if they do not',
      '30ms',
      'cluster: { config: { raft: { electionTimeout: 200ms } } }',
      undefined,
    ],
    ['is broken above the documented latency', '300ms', '', undefined],
    ['works up to a stated limit', '300ms', 'network: { workingLatency: 400ms }', 400 * MILLISECOND],
    [
      'is broken in a stored failure',
      '30ms',
      'shrunkWith: { simulator: 0123456789abcdef, property: serves }',
      undefined,
    ],
  ])('%s', (_what, latency, rest, expected) => {
    expect(generateRun(slowed(latency, rest), 1).workingLatency).toBe(expected);
  });

  it('keeps working in the shrunk scenario', () => {
    const scenario = slowed('30ms');
    expect(freezeScenario(scenario, generateRun(scenario, 1), 'serves').network.workingLatency).toBe(
      30 * MILLISECOND,
    );
  });
});
