import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { isCollection, parseDocument } from 'yaml';
import { propertiesOf } from '../../runner/backend/mutant-catalogue.ts';
import type { Mutant } from '../../runner/backend/mutant-catalogue.ts';
import { printScenario } from '../../scenarios/input/file/scenario-schema.ts';
import type { Candidate } from '../../scenarios/runs/shrink/candidate.ts';
import { failingSeeds, scenarioNamed } from './testing/first-failure.ts';
import { BUGS, STORED, clusterWith, storedPath, storedText, whyStale } from './testing/stored-scenario.ts';
import type { PatchedCluster } from './testing/stored-scenario.ts';

/* `npm run renew:bugs -- [ID…]` replaces each stored scenario that no longer shows its known bug. */

/** A stored scenario that has gone stale often needs only other delays, so this many other seeds of it are tried first. */
const OTHER_SEEDS = 20;

/** The last seed of the bug's own scenario that is tried. */
const LAST_SEED = 400;

/** The most faults and requests that a file lists. */
const MAX_ITEMS = 60;

/** Yields the texts that may show a bug, the cheapest first. */
function* proposals(bug: Mutant, patched: PatchedCluster): Generator<string> {
  for (let seed = 1; seed <= OTHER_SEEDS; seed += 1)
    yield storedText(bug.id).replace(/^seed: .*$/m, `seed: ${seed}`);
  const scenario = scenarioNamed(bug.scenario);
  const search = { scenario, lastSeed: LAST_SEED, properties: propertiesOf(bug) ?? undefined };
  for (const { seed, property } of failingSeeds(patched, search)) {
    // A regression is small already. Any other scenario is stored as it is only if its failure stays large.
    const shrunk = bug.scenario.endsWith('.yaml') ? [] : patched.shrunkFailures(scenario, seed, property);
    for (const candidate of shrunk.filter(isSmall)) yield textOf(bug, candidate);
    const { exercise: _exercise, requirements: _requirements, ...rest } = scenario;
    yield textOf(bug, { scenario: { ...rest, properties: [property] }, seed });
  }
}

function isSmall({ scenario: { faults = [], requests = [] } }: Candidate): boolean {
  return faults.length + requests.length <= MAX_ITEMS;
}

/** Prints a scenario with one line for each key, fault and request. */
function textOf({ id }: Mutant, { scenario, seed }: Candidate): string {
  const document = parseDocument(printScenario({ ...scenario, name: id, summary: 'a known bug', seed }));
  for (const key of ['cluster', 'network', 'disk', 'workload', 'balancer', 'discovery', 'chaos']) {
    const section = document.get(key, true);
    if (isCollection(section)) section.flow = true;
  }
  return document.toString({ lineWidth: 0 });
}

const { positionals: ids } = parseArgs({ allowPositionals: true });
const unknown = ids.find((id) => !BUGS.some((bug) => bug.id === id));
if (unknown !== undefined) throw new Error(`there is no known bug ${unknown}`);

for (const file of readdirSync(STORED))
  if (!BUGS.some(({ id }) => file === `${id}.yaml`)) rmSync(join(STORED, file));

for (const bug of BUGS.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
  let outcome: string;
  const before = process.cpuUsage().user;
  try {
    const patched = await clusterWith(bug.id);
    const reason = whyStale(bug, patched, storedText(bug.id));
    if (reason === null) continue;
    const text = proposals(bug, patched).find((each) => whyStale(bug, patched, each) === null);
    if (text === undefined) throw new Error(`${LAST_SEED} seeds of ${bug.scenario} do not find it`);
    writeFileSync(storedPath(bug.id), text);
    outcome = `renewed, because ${reason}`;
  } catch (error) {
    // The other bugs are still renewed, so that one run shows all that is wrong.
    outcome = `NOT RENEWED. ${String(error)}`;
    process.exitCode = 1;
  }
  const seconds = (process.cpuUsage().user - before) / 1e6;
  process.stdout.write(`${bug.id}: ${outcome} (${seconds.toFixed(1)} s)\n`);
}
