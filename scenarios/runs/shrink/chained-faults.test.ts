import { expect, it } from 'vitest';
import { generateRun } from '../generate/generate-run.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { faultsOf } from './candidate.ts';
import type { Candidate, FailingRun } from './candidate.ts';
import { chainedFaults } from './chained-faults.ts';
import { fileOf } from './shrink-run.ts';
import { drawnBy } from './testing/drawn-by.ts';

/** Returns ten chains for a run with a wiped disk and this number of isolations. */
function chainsOf(isolations: number, keys = ''): Candidate[] {
  const faults = Array.from(
    { length: isolations },
    (_, index) => `{ at: ${index + 2}s, isolate: ctrl5, for: 1s }`,
  );
  const text = `name: a\nsummary: a\ncluster: { nodes: 5 }\nduration: 60s\nrecovery: 0s\n${keys}
faults: [{ at: 1s, diskWipe: { node: ctrl4, for: 1s } }, ${faults.join(', ')}]`;
  const parsed = parseScenario('a.yaml', text, VOCABULARY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const failing = { candidate: { scenario: parsed.scenario, seed: 1 } } as FailingRun;
  return drawnBy(chainedFaults, failing, 10).map((scenario) => ({ scenario, seed: 1 }));
}

it('repeats faults of the run on the leaders of three voters, in runs that can be written as files', () => {
  const chains = chainsOf(9);
  const faults = chains.flatMap(({ scenario }) => faultsOf(scenario));
  expect(faults).toHaveLength(60);
  expect(new Set(faults.map(({ fault }) => fault.kind === 'isolate' && fault.node))).toEqual(
    new Set(['@actor', '@leader']),
  );
  for (const chain of chains) {
    expect(generateRun(chain.scenario, chain.seed).voters).toBe(3);
    expect(fileOf(chain, VOCABULARY)).not.toBeNull();
  }
});

it('tries nothing for a run that is short already, or that misses an objective', () => {
  expect(chainsOf(5)).toEqual([]);
  expect(chainsOf(9, 'objectives: { outage: 5s }')).toEqual([]);
});
