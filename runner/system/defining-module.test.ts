import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../platform/testing/temporary-project.ts';
import { definingModule } from './defining-module.ts';

const SYSTEM = `import { always, defineSystem } from 'lockstep';
  const a = { timers: [], start: () => 0, step: () => 0 };
  const system = defineSystem({ nodes: { a }, properties: [always('holds', () => true)] });`;

it('tries each caller that exports a system by default, until one is the same', async () => {
  const tree = {
    'define.ts': `${SYSTEM} export default system;`,
    'number.ts': 'export default 1;',
    'app/first.ts': `${SYSTEM} export  default system;`,
    'second.ts': `${SYSTEM} export { system as  default };`,
  };
  const root = temporaryProject(tree);
  const definedAt = ['Error', ...Object.keys(tree).map((file) => `    at f (${join(root, file)}:1:1)`)].join(
    '\n',
  );
  const find = definingModule.bind(null, { definedAt } as never, join(root, 'app'));
  const tried: string[] = [];
  expect(await find(({ path }) => tried.push(path) === 2)).toMatchObject({ name: 'second' });
  expect(tried).toEqual(['./first.ts', '../second.ts']);
  await expect(find(() => Promise.reject(new Error('a bug')))).rejects.toThrow('a bug');
  expect(await definingModule({} as never, root, () => true)).toBeNull();
});
