import { describe, expect, it } from 'vitest';
import { SECOND, run } from '../../../sim/index.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { prepare } from '../../system/prepare.ts';
import { SILENT, partial, testCases } from '../testing/checker-cases.ts';
import { JoinFindings } from './join-findings.ts';

function generate(faults: readonly string[]): ReturnType<typeof generateRun> {
  const text = [
    'name: outage',
    'summary: An API is down.',
    'system: controllers',
    'cluster: { nodes: 1, spares: 1 }',
    'workload: { clients: 0 }',
    'duration: 30s',
    'recovery: 20s',
    `faults: [${faults.join(', ')}]`,
  ].join('\n');
  const parsed = parseScenario('outage.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return generateRun(parsed.scenario, 1);
}

/** Returns the outcomes of a run's joins, with their times in seconds. The run must pass. */
function joins(...faults: readonly string[]): readonly { outcome: string; at: number }[] {
  const ended: { outcome: string; at: number }[] = [];
  const { violation } = run({
    ...prepare(generate(faults)),
    watch: (view) => ({
      onNote(_node, note) {
        if (note.kind === 'join-ended') ended.push({ outcome: note.outcome, at: view.now / SECOND });
      },
    }),
  });
  expect(violation).toBeNull();
  return ended;
}

const START = '{ at: 9999ms, start: ctrl2 }';

describe('an outage of the API (S2.1)', () => {
  it('makes joins fail as UNREACHABLE until it ends', () => {
    const ended = joins(START, '{ at: 10s, apiDown: ctrl2, for: 8s }');
    expect(ended[0]?.outcome).toBe('UNREACHABLE');
    expect(ended.at(-1)?.outcome).toBe('joined');
    expect(ended.at(-1)?.at).toBeGreaterThan(18);
  });

  it('ends with a restart', () => {
    const ended = joins(START, '{ at: 10s, apiDown: ctrl2, for: 20s }', '{ at: 12s, crash: ctrl2, for: 1s }');
    expect(ended[0]?.outcome).toBe('UNREACHABLE');
    expect(ended.find(({ outcome }) => outcome === 'joined')?.at).toBeLessThan(30);
  });

  it('ends when the recovery begins', () => {
    const { requests } = generate([START, '{ at: 10s, apiDown: ctrl2, for: 1h }']).plan;
    expect(requests.map(({ body }) => body)).toEqual([{ kind: 'apiDown', node: 'ctrl2', for: 20 * SECOND }]);
  });

  it('also makes the network check fail for a leader that is asked to join itself', () => {
    const join = (at: string): string => `{ at: ${at}, join: { node: ctrl1, via: ctrl1 } }`;
    const ended = joins('{ at: 10s, apiDown: ctrl1, for: 5s }', join('11s'), join('16s'));
    // The request may have added a node that is a member already, so its outcome is unknown.
    expect(ended.map(({ outcome }) => outcome)).toEqual(['TIMEOUT', 'repeated']);
  });
});

const sentAt = (at: number, join = 7, layer = 'network') => ({
  kind: 'join-finding',
  at,
  join,
  finding: { layer },
});

testCases(
  'accepts a network check if any response left outside the outage from 5 to 15 µs',
  {
    before: [] as object[],
    during: [sentAt(14)],
    audit: { kind: 'join-audit', join: 7, node: 3, layer: 'network', outcome: 'passed' },
  },
  (s, bench) => {
    const [{ world }, outages] = [bench, bench.checker(JoinFindings)];
    for (const response of s.before) outages.onSend(3, 0, partial(response));
    world.now = 5;
    for (const duration of [10, 1])
      outages.onRequest(s.audit.node, 1, partial({ kind: 'api-outage', for: duration }));
    for (const response of s.during) {
      world.now = response.at;
      outages.onSend(3, 0, partial(response));
    }
    outages.onNote(0, partial(s.audit));
  },
  [
    [
      'passed [3]',
      {},
      { before: [sentAt(0, 6)] },
      { 'during.1': sentAt(14) },
      { 'during.1': sentAt(15, 6) },
      { 'during.1': sentAt(15, 7, 'state') },
    ],
    ['passed []', { 'audit.node': 0 }],
    [
      SILENT,
      { before: [sentAt(0)] },
      { 'during.1': sentAt(15) },
      { 'audit.join': 8 },
      { 'audit.layer': 'state' },
      { 'audit.outcome': 'UNREACHABLE' },
    ],
  ],
);
