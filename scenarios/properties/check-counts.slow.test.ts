import { expect, it } from 'vitest';
import { SECOND, isShare, run } from '../../sim/index.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import { openScenario } from '../runs/generate/testing/open-scenario.ts';
import { prepare } from '../system/prepare.ts';

/** Scenarios that together exercise most properties, each with the duration of its faults in seconds. */
const RUNS = {
  chaos: 150,
  swarm: 120,
  'contested-logs': 120,
  'dynamic-membership': 120,
  'preferred-leader': 120,
  'leader-failover': 90,
  'flapping-leader': 180,
};

// A monitor that excuses too much still passes on correct code, but it checks less often. So if a change of a monitor
// lowers a count, find out why before updating the file with `vitest -u`.
it('checks each property as often as before, and measures the same', async () => {
  const results = Object.entries(RUNS).map(([name, seconds]) =>
    run(prepare(generateRun(openScenario(name), 1, { duration: seconds * SECOND }))),
  );
  expect(results.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  const checks = results.map(
    ({ properties }) => new Map(properties.map(({ id, exercised }) => [id, String(exercised)])),
  );
  const measured = results.map(
    ({ measures }) =>
      new Map(
        Object.entries(measures).map(([name, measure]) => [
          name,
          isShare(measure) ? `${measure.right}/${measure.n}` : `${measure.n}×${Math.round(measure.mean)}`,
        ]),
      ),
  );
  const lines = [
    `# Runs: ${Object.keys(RUNS).join(', ')}`,
    '# Checks',
    ...rowsOf(checks),
    '# Measures, as samples×mean or true/all',
    ...rowsOf(measured),
    '',
  ];
  await expect(lines.join('\n')).toMatchFileSnapshot('golden/check-counts.txt');
});

function rowsOf(columns: readonly ReadonlyMap<string, string>[]): string[] {
  const names = new Set(columns.flatMap((column) => [...column.keys()]));
  return [...names]
    .sort()
    .map((name) => `${name}: ${columns.map((column) => column.get(name) ?? '-').join(' ')}`);
}
