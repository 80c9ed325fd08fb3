import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { withBug } from '../../../mutants/testing/with-bug.ts';
import { runScenarioText } from '../../../regressions/testing/run-scenario-text.ts';

const PROPERTIES = ['handover-serves-clients', 'failover-serves-clients'];
const text = readFileSync(new URL('../../../clients-in-failover.yaml', import.meta.url), 'utf8');
const selected = `${text.replace(/^exercise: .*/m, '')}properties: [${PROPERTIES.join(', ')}]\n`;

function statusesIn(scenario: string, ids = PROPERTIES): string[] {
  const { properties } = runScenarioText('failover.yaml', scenario, 1);
  return ids.map((id) => properties.find((each) => each.id === id)?.status ?? 'missing');
}

it('serves every request through a handover and two kills of the leader', () => {
  const scenario = `${selected}objectives: { served: 100% }\n`;
  expect(statusesIn(scenario, [...PROPERTIES, 'objective-served'])).toEqual(['held', 'held', 'held']);
});

it('measures the wait after each crash, also if the leader returns before the balancer has noticed', () => {
  const { measures } = runScenarioText('failover.yaml', selected.replaceAll('for: 35s', 'for: 2s'), 1);
  const { n, min } = measures['crashClientWaitMs'] as { n: number; min: number };
  expect({ crashes: n, outlastsTheCrash: min > 2000 }).toEqual({ crashes: 2, outlastsTheCrash: true });
});

it.each([
  ['without forwarding', '{ nodes: 3 }', '{ nodes: 3, config: { controller: { forwarding: false } } }'],
  ['while a follower is cut off', 'faults:', "faults:\n  - { at: 20s, isolate: '@follower' }"],
  ['behind checks that do not find the leader', 'check: http', 'check: tcp'],
])('promises nothing %s', (_when, stated, changed) => {
  expect(statusesIn(selected.replace(stated, changed))).toEqual(['not-exercised', 'not-exercised']);
});

it.each([
  ['follower-refuses-clients', 'handover-serves-clients', 1],
  ['forwarding-stays-off', 'failover-serves-clients', 2],
])('finds %s with %s', async (mutant, property, seed) => {
  const { runScenarioText: runWithBug } = (await withBug(mutant, {
    contents: `export { runScenarioText } from '../../../regressions/testing/run-scenario-text.ts';`,
    resolveDir: import.meta.dirname,
  })) as { readonly runScenarioText: typeof runScenarioText };
  expect(runWithBug('failover.yaml', selected, seed).violation).toMatchObject({
    property,
    since: expect.any(Number) as number,
    request: expect.any(Number) as number,
  });
});
