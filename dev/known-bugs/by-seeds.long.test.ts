import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { expect, it } from 'vitest';
import { propertiesOf } from '../../runner/backend/mutant-catalogue.ts';
import { CHAOS_BUGS } from '../bench/chaos-bugs.ts';
import { failingSeeds, scenarioNamed } from './testing/first-failure.ts';
import { BUGS, clusterWith } from './testing/stored-scenario.ts';

/** No search starts after this time. With `MINUTES=Infinity`, all run. */
const DEADLINE = performance.now() + 60_000 * Number(process.env['MINUTES'] ?? 10);

const COMMIT = execFileSync('git', ['rev-parse', 'HEAD'], { encoding: 'utf8' });

/** The searches, in an order that the commit decides, so that each commit has time for others. */
const SEARCHES = [
  ...BUGS.map((bug) => ({ ...bug, lastSeed: 200, properties: propertiesOf(bug) ?? undefined })),
  ...CHAOS_BUGS.map((id) => ({ id, scenario: 'chaos', lastSeed: 60, properties: undefined })),
]
  .map((search) => ({ ...search, position: hash('sha256', `${COMMIT} ${search.id} ${search.lastSeed}`) }))
  .toSorted((a, b) => (a.position < b.position ? -1 : 1));

it.for(SEARCHES)('$lastSeed seeds of $scenario find $id', async (search, { skip }) => {
  skip(performance.now() > DEADLINE, 'the time is over');

  const [first] = failingSeeds(await clusterWith(search.id), {
    ...search,
    scenario: scenarioNamed(search.scenario),
  });

  expect(first).toBeDefined();
});
