import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../sim/index.ts';
import { program } from '../program.ts';
import { runProgram } from '../../testing/run-program.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-decorators-'));
afterAll(() => rmSync(folder, { recursive: true }));
// A project whose compiler has the JavaScript API.
mkdirSync(join(folder, 'node_modules'));
symlinkSync(resolve('node_modules/typescript6'), join(folder, 'node_modules/typescript'));

/** The names of the types that a decorator finds for the constructor's parameters. */
async function typesWith(project: string, compilerOptions: object): Promise<unknown> {
  const at = join(folder, project);
  mkdirSync(at);
  writeFileSync(join(at, 'base.json'), JSON.stringify({ compilerOptions }));
  writeFileSync(join(at, 'tsconfig.json'), '{ "extends": "./base.json" }');
  writeFileSync(join(at, 'store.ts'), 'export class Store {}');
  writeFileSync(
    join(at, 'server.ts'),
    `import { Store } from './store.ts';
    const found: string[] = [];
    Object.assign(Reflect, {
      metadata: (key: string, types: { name: string }[]) => () => {
        if (key === 'design:paramtypes') found.push(...types.map(({ name }) => name));
      },
    });
    const injectable = (_target: unknown): void => undefined;
    @injectable class Service { constructor(readonly store: Store, readonly size: number) {} }
    export const seen = found;`,
  );
  const system = defineSystem({
    nodes: { server: program(join(at, 'server.ts'), { state: ({ seen }: { seen: unknown }) => ({ seen }) }) },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  const { view } = await runProgram(system, 1, [], SECOND);
  return (view.state(0) as { seen: unknown }).seen;
}

it('decorators find the types of parameters, if the project asks for them', async () => {
  const experimentalDecorators = true;
  expect(await typesWith('with', { experimentalDecorators, emitDecoratorMetadata: true })).toEqual([
    'Store',
    'Number',
  ]);
  expect(await typesWith('without', { experimentalDecorators })).toEqual([]);
});
