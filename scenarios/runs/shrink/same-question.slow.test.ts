import { expect, it } from 'vitest';
import { run } from '../../../sim/index.ts';
import { generateRun } from '../generate/generate-run.ts';
import { prepare } from '../../system/prepare.ts';
import { scenarioForm } from '../../system/scenario-form.ts';

/** Runs five members with these faults, which make them miss an objective. */
function missed(faults: string[], objective = 'outage: 4s') {
  const text = `name: question
summary: do five members serve their clients?
cluster: { nodes: 5, config: { raft: { heartbeatTimeout: 1s, electionTimeout: 1s } } }
network: { latency: 5ms..20ms }
workload: { clients: 1, rate: 0/s }
requests: [${[5, 7, 8, 9, 10, 11].map((at) => `{ at: ${at * 1000 - 900}ms, client: client1, get: { key: 0 } }`).join(', ')}]
duration: 15s
objectives: { ${objective} }
faults: [${faults.join(', ')}]`;
  const reading = scenarioForm.read('question.yaml', text);
  if (!('value' in reading)) throw new Error(JSON.stringify(reading.mistakes));
  const generated = generateRun(reading.value, 1);
  return {
    scenario: reading.value,
    generated,
    violation: run(prepare(generated)).violation ?? expect.unreachable(),
  };
}

const crashes = (count: number, length = '8s'): string[] =>
  Array.from({ length: count }, (_, at) => `{ at: 6s, crash: ctrl${at + 1}, for: ${length} }`);

it('shrinking a missed objective removes faults, and keeps the members and settings', () => {
  const { scenario, generated, violation } = missed(crashes(5));
  const reduction = scenarioForm.reduce(scenario, generated, violation, '.');
  const search = reduction.search({ candidate: reduction.start, failure: violation });
  const { voters, options, profile } = generated;
  for (let next = search.next; next !== null && search.attempts < 100; next = search.next) {
    expect(reduction.inputOf(next)).toMatchObject({ voters, options, profile });
    const found = run(prepare(reduction.inputOf(next))).violation;
    search.tell(found !== null && reduction.isSame(found) ? found : null);
  }
  expect(search.best.candidate.scenario.faults?.length).toBeLessThanOrEqual(3);
});

it.each([
  [crashes(3), /no majority .* from 0:06\S* on$/],
  [crashes(5, '3800ms'), /no majority .* from 0:06\S* to 0:09\.8/],
  [[...crashes(2), '{ at: 7s, isolate: ctrl3, for: 7s }'], /no majority .* from 0:07/],
])('a missed objective says when the majority was gone: %j', (faults, seen) => {
  expect(missed(faults).violation.seen).toMatch(seen);
});

it('an objective that a failover misses does not blame the majority', () => {
  const { violation } = missed(["{ at: 6s, crash: '@leader', for: 8s }"], 'outage: 800ms');
  expect(violation.atMicros).toBeGreaterThan(6_000_000);
  expect(violation.seen).not.toContain('majority');
});
