import { expect, it } from 'vitest';
import { run } from '../../../sim/index.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import { prepare } from '../../system/prepare.ts';
import { runScenarioText } from '../../regressions/testing/run-scenario-text.ts';
import { scenarioForm } from '../../system/scenario-form.ts';
import { specOf } from './testing/candidate-spec.ts';

/** Three voters. An operator removes one, and then another loses its disk. Neither is harmful alone. */
const TEXT = `
name: two-steps
summary: a cluster is made smaller, and then loses one disk
cluster: { nodes: 3 }
network: { latency: 1ms..5ms }
workload: { clients: 1, rate: 1/s, mix: { get: 1 } }
duration: 12s
faults:
  - { at: 1s, transfer: { to: ctrl1 } }
  - { at: 3s, remove: ctrl2 }
  - { at: 6s, diskWipe: { node: ctrl3, for: 1s } }
properties: [serves]
`;

it('a shrunk run fails for the same cause, and not because a single node has lost its disk', () => {
  const parsed = parseScenario('two-steps.yaml', TEXT, VOCABULARY);
  if (!parsed.ok) throw new Error('the scenario does not parse');
  const generated = generateRun(parsed.scenario, 1);
  const { violation: found } = run(prepare(generated));
  if (found === null) throw new Error('nothing is violated');
  const reduction = scenarioForm.reduce(parsed.scenario, generated, found, '');
  const alone = TEXT.replace('nodes: 3', 'nodes: 1')
    .replace(/.*(transfer|remove).*\n/g, '')
    .replace('ctrl3', 'ctrl1');
  const { violation: other } = runScenarioText('alone.yaml', alone, 1);
  expect(other).toMatchObject({ property: 'serves', message: found.message });
  expect(other !== null && reduction.isSame(other)).toBe(false);
  const shrinker = reduction.search({ candidate: reduction.start, failure: found });
  for (let tries = 0; shrinker.next !== null && tries < 400; tries += 1) {
    const { violation } = run(specOf(shrinker.next));
    shrinker.tell(violation !== null && reduction.isSame(violation) ? violation : null);
  }
  const { faults = [] } = shrinker.best.candidate.scenario;
  expect(faults.map((action) => ('fault' in action ? action.fault.kind : action.operator.kind))).toEqual([
    'remove',
    'diskWipe',
  ]);
});
