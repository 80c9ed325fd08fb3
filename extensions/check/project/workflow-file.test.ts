import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { findTestJob } from './workflow-file.ts';

const workflow = (run: string, rest = {}): object => ({ jobs: { test: { steps: [{ run }], ...rest } } });

it('recognises commands that run tests', () => {
  const tests = ['npm test', 'pnpm run e2e', 'yarn test:api', 'npx vitest run', 'node --test'];
  const runsTests = (run: string): boolean =>
    findTestJob(temporaryProject({ '.github/workflows/ci.yml': workflow(run) }), '') !== null;
  expect([...tests, 'npm run test:all:migrate', 'npm run build', '# npm test'].filter(runsTests)).toEqual(
    tests,
  );
});

it("prefers the job with the user's command, and then one with servers", () => {
  const directory = temporaryProject({
    '.github/workflows/a.yml': workflow('yarn test:unit'),
    '.github/workflows/b.yml.off': workflow('npm test', { services: {} }),
    '.github/workflows/c.yaml': workflow('npm test', { services: {} }),
    '.github/workflows/d.yml': workflow('echo  done'),
  });
  expect(
    ['npm run test:unit', 'make test', ''].map((command) => findTestJob(directory, command)?.file),
  ).toEqual(['a.yml', 'c.yaml', 'c.yaml']);
});

it("takes the earlier commands in the project's folder, and the variables of the step", () => {
  const steps = [
    { uses: 'actions/checkout' },
    { run: 'npm run web', 'working-directory': 'web' },
    { run: '# prepare\nnpm ci && npx knex \\\n   migrate\n' },
    {
      run: 'npm test',
      env: {
        A: 2,
        PORT: "${{ job.services.my-db.ports['5432'] }}",
        OTHER: '${{job.services.db.ports[6379]}}',
        KEY: '${{ secrets.KEY }}',
        NONE: null,
      },
    },
    { run: 'npm publish' },
  ];
  const directory = temporaryProject({
    'api/package.json': {},
    '.github/workflows/ci.yml': {
      env: { A: 1, B: true },
      defaults: { run: { 'working-directory': 'api' } },
      jobs: { test: { steps } },
    },
  });
  expect(findTestJob(join(directory, 'api'), '')).toEqual({
    file: 'ci.yml',
    commands: ['npm ci', 'npx knex migrate'],
    variables: { A: '2', B: 'true', PORT: '5432', OTHER: '6379' },
  });
});
