import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { loadSystem } from '../../../runner/system/load-system.ts';
import { runSystem } from '../runtime/run-system.ts';

it('applies a known bug to the modules of programs, whatever the settings are', async () => {
  const directory = temporaryProject({
    'own.ts': `import { always, defineSystem, program } from 'lockstep';
      export default defineSystem({
        settings: { size: { kind: 'count', default: [1, 100], summary: 'a size' } },
        nodes: () => ({ app: program('./app.ts', { state: ({ isRight }) => ({ isRight }) }) }),
        properties: [always('holds', (world) => world.state('app')?.isRight !== false)],
        faults: [],
        knownBugs: 'bugs',
      });`,
    'app.ts': "export { isRight } from './lib.ts'; export function call() {}",
    'lib.ts': 'export const isRight = true;',
    'bugs/a.json': { id: 'a', patches: [{ file: 'lib.ts', find: 'true', replace: 'false' }] },
  });
  const verdictsWith = async (bug: string | null) => {
    const { system } = await loadSystem('own.ts', directory, bug);
    return [(await runSystem(system, 0)).verdict, (await runSystem(system, 1)).verdict];
  };
  expect(await verdictsWith('a')).toEqual(['violated', 'violated']);
  expect(await verdictsWith(null)).toEqual(['passed', 'passed']);
});
