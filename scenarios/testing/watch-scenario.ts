import { describeProblem } from '../../sim/format/yaml/problem.ts';
import { run } from '../../sim/index.ts';
import type { RunResult, Watch } from '../../sim/index.ts';
import { parseScenario } from '../input/file/parse-scenario.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { VOCABULARY } from '../system/known-properties.ts';
import { prepare } from '../system/prepare.ts';

/** Runs a scenario with these keys and watches. It checks no property, but records the measures of costs and failovers. */
export function watchScenario(
  keys: string,
  seed: number,
  watches: (generated: GeneratedRun) => readonly Watch<ClusterTypes>[],
): RunResult {
  const parsed = parseScenario('watched.yaml', `name: watched\nsummary: a test\n${keys}`, VOCABULARY);
  if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));
  const generated = generateRun(parsed.scenario, seed);
  const spec = prepare(generated);
  const families = spec.families.filter(({ name }) => name === 'costs' || name === 'leader-endpoint');
  return run({ ...spec, families, watch: watches(generated) });
}
