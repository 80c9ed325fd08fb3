import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const project = () =>
  temporaryProject({
    'package.json': { type: 'module' },
    'app.ts':
      "import { type Job } from './jobs.ts'; import type { Unused } from './types.ts'; console.log('app');",
    'jobs.ts': "export type Job = string; console.log('jobs');",
    'types.ts': "export type Unused = string; console.log('types');",
  });

it('evaluates an import whose names are unused if Node itself strips the types', async () => {
  expect(await logsOf('node app.ts', { cwd: project() })).toEqual(['jobs', 'app']);
});

it.each(['tsx app.ts', 'node --import tsx app.ts'])('drops such an import under %s', async (command) => {
  expect(await logsOf(command, { cwd: project() })).toEqual(['app']);
});
