import { readFileSync, writeSync } from 'node:fs';
import { parseScenario } from '../../../scenarios/input/file/parse-scenario.ts';
import { generateRun } from '../../../scenarios/runs/generate/generate-run.ts';
import { VOCABULARY } from '../../../scenarios/system/known-properties.ts';
import { prepare } from '../../../scenarios/system/prepare.ts';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import { run } from '../../../sim/index.ts';
import { takeProbes } from './probe.ts';
import type { SeedRun } from './simulation.ts';

/*
 * `run-seeds SCENARIO_FILE SEED…` prints a line of JSON for each seed, until one violates a property. It is bundled
 * with the mutated code.
 */
const [file = '', ...seeds] = process.argv.slice(2);
const parsed = parseScenario(file, readFileSync(file, 'utf8'), VOCABULARY);
if (!parsed.ok) throw new Error(parsed.problems.map(describeProblem).join('\n'));

// The constants of a module are evaluated once, and matter to every seed.
const onLoad = takeProbes();
for (const seed of seeds.map(Number)) {
  const { hash, violation } = run(prepare(generateRun(parsed.scenario, seed)));
  const { reached, changed } = takeProbes();
  const line: SeedRun = {
    seed,
    hash,
    violated: violation?.property ?? null,
    reached: [...onLoad.reached, ...reached],
    changed: [...onLoad.changed, ...changed],
  };
  // A later seed may never end, so the line must not wait in a buffer.
  writeSync(process.stdout.fd, `${JSON.stringify(line)}\n`);
  if (violation !== null) break;
}
