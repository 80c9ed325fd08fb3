import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { authorizesAnonymousSessions } from '../../programs/node/tls/resumption-rules.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { commandLine } from '../testing/long-command.ts';
import { WATCHED_PROPERTIES } from './testing/documented/specifications.ts';
import { THEMES } from './testing/generate-plan.ts';
import { KNOWN_BUGS } from './testing/known-bugs.ts';

const SEEDS = 200;

/** So many seeds draw a theme about this often for each unit of its weight. */
const SEEDS_PER_WEIGHT = 10;

const CAMPAIGN = ['--until-failure', '--no-shrink', '--jobs', '1', '--json'];

/** The seed that last found each bug. It is tried first, so an outdated one only costs time. `--update` rewrites the file. */
const LAST_FOUND = join(import.meta.dirname, 'testing/bugs/last-found.json');

interface Failure {
  readonly seed: number;
  readonly violation: { readonly property: string };
}

function lastFound(): Record<string, number> {
  return JSON.parse(readFileSync(LAST_FOUND, 'utf8')) as Record<string, number>;
}

/** Returns the first failure of a range of seeds with a known bug. */
async function firstFailure(
  { id, system, property, family = [property], settings = {} }: (typeof KNOWN_BUGS)[number],
  seeds: string,
): Promise<Failure | undefined> {
  const [node, ...argv] = commandLine(
    '--system',
    system,
    '--mutant',
    id,
    // Another symptom of the bug must not end the search.
    '--properties',
    family.join(','),
    '--out',
    temporaryProject({}),
    ...(basename(system) === 'controllers.ts'
      ? ['--set', `watched=${Number(WATCHED_PROPERTIES.includes(property))}`]
      : []),
    ...Object.entries(settings).flatMap(([key, value]) => ['--set', `${key}=${value}`]),
    '--seeds',
    seeds,
    ...CAMPAIGN,
  );
  const output = await new Promise<string>((resolve) => {
    execFile(node, argv, (_error, stdout) => resolve(stdout));
  });
  return (JSON.parse(output) as { failures: Failure[] }).failures[0];
}

it.for(KNOWN_BUGS)('seeds find the known bug $id', { timeout: 3_600_000 }, async (bug, { skip }) => {
  const { id, system, property, family = [property], settings } = bug;
  skip(
    id === 'anonymous-session' && !authorizesAnonymousSessions(),
    'this Node refuses such sessions itself',
  );
  const theme = THEMES[String(settings?.theme)];
  const lastSeed = theme === undefined ? SEEDS : SEEDS_PER_WEIGHT * theme.weight;
  const key = `${basename(system, '.ts')}/${id}`;
  const seed = Math.min(lastFound()[key] ?? 1, lastSeed);

  const failure =
    (await firstFailure(bug, `${seed}..${lastSeed}`)) ?? (await firstFailure(bug, `1..${seed}`));

  expect(family).toContain(failure?.violation.property);
  if (expect.getState().snapshotState.snapshotUpdateState === 'all')
    writeFileSync(LAST_FOUND, `${JSON.stringify({ ...lastFound(), [key]: failure.seed }, null, 2)}\n`);
});
