import { execFile } from 'node:child_process';
import { basename } from 'node:path';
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

it.for(KNOWN_BUGS)(
  'seeds find the known bug $id',
  { timeout: 3_600_000 },
  async ({ id, system, property, family = [property], settings = {} }, { annotate, skip }) => {
    skip(
      id === 'anonymous-session' && !authorizesAnonymousSessions(),
      'this Node refuses such sessions itself',
    );
    const theme = THEMES[String(settings.theme)];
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
      `1..${theme === undefined ? SEEDS : SEEDS_PER_WEIGHT * theme.weight}`,
      ...CAMPAIGN,
    );
    const output = await new Promise<string>((resolve) => {
      execFile(node, argv, (_error, stdout) => resolve(stdout));
    });
    const { failures } = JSON.parse(output) as {
      failures: { seed: number; violation: { property: string } }[];
    };
    expect(family).toContain(failures[0]?.violation.property);
    await annotate(`found by seed ${failures[0].seed}`);
  },
);
