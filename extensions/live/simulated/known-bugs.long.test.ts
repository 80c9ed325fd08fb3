import { execFile } from 'node:child_process';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { authorizesAnonymousSessions } from '../../programs/node/tls/resumption-rules.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { commandLine } from '../testing/long-command.ts';
import { WATCHED_PROPERTIES } from './testing/documented/specifications.ts';
import { KNOWN_BUGS } from './testing/known-bugs.ts';

const CAMPAIGN = ['--seeds', '1..200', '--until-failure', '--no-shrink', '--jobs', '1', '--json'];

it.for(KNOWN_BUGS)(
  '200 seeds find the known bug $id',
  async ({ id, system, property, family = [property] }, { skip }) => {
    skip(
      id === 'anonymous-session' && !authorizesAnonymousSessions(),
      'this Node refuses such sessions itself',
    );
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
      ...CAMPAIGN,
    );
    const output = await new Promise<string>((resolve) => {
      execFile(node, argv, (_error, stdout) => resolve(stdout));
    });
    const { failures } = JSON.parse(output) as { failures: { violation: { property: string } }[] };
    expect(family).toContain(failures[0]?.violation.property);
  },
);
