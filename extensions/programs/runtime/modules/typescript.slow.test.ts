import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import type { ProjectTree } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const logsWith = (compilerOptions: object, tree: ProjectTree): Promise<readonly string[]> => {
  const configs = { 'base.json': { compilerOptions }, 'tsconfig.json': { extends: './base.json' } };
  return logsOf(join(temporaryProject({ 'package.json': {}, ...configs, ...tree }), 'src/main.ts'));
};

const DECORATED = {
  // TypeScript 7 has no JavaScript API.
  'node_modules/typescript/index.js': 'exports.version = "7.0.0";',
  'src/types.ts': `export class Store {} export interface Options {} export enum Color { Red = 'red' } export enum Size { S }`,
  'src/main.ts': `import { Color, Options, Size, Store } from './types';
    Object.assign(Reflect, {
      metadata: (key: string, types: { name: string }[]) => () => console.log(key, types.map(({ name }) => name).join()),
    });
    const injectable = (target: Function): void => console.log(target.name);
    @injectable class Service { constructor(readonly store: Store, size: number, o: Options, c: Color, s: Size) {} }`,
};

it.each(['commonjs', 'esnext'])(
  'emits parameter types as decorator metadata when the tsconfig option module is %s',
  async (module) => {
    const options = { module, experimentalDecorators: true };
    expect(await logsWith({ ...options, emitDecoratorMetadata: true }, DECORATED)).toEqual([
      'design:paramtypes Store,Number,Object,String,Number',
      'Service',
    ]);
    expect(await logsWith(options, DECORATED)).toEqual(['Service']);
  },
);

it.each([
  ["'admin' | 'user'", 'String'],
  ['1 | -2', 'Number'],
  ['Other', 'Boolean'],
  ['string | null', 'String'],
  ["string & { brand: 'id' }", 'String'],
  ['readonly string[]', 'Array'],
  ['() => void', 'Function'],
  ['(typeof ROLES)[number]', 'String'],
  ['(typeof LEVELS)[keyof typeof LEVELS]', 'Number'],
  ['string | number', 'Object'],
  ['{ é: string }', 'Object'],
])('gives a local alias of %s the metadata %s, as tsc does', async (type, name) => {
  const main = `Object.assign(Reflect, { metadata: (_: string, type: Function) => () => console.log(type.name) });
    const column = (..._: unknown[]): void => {}; // 🙂
    const ROLES = ['admin', 'user'] as const, LEVELS = { low: 1, high: 2 } as const;
    type Other = boolean;
    export type Alias = ${type};
    class User { @column a: Alias; @column b?: Alias | null }`;
  const options = { experimentalDecorators: true, emitDecoratorMetadata: true };
  expect(await logsWith(options, { 'src/main.ts': main })).toEqual([name, name]);
});

it('gives an imported alias its metadata, as tsc does', async () => {
  const logs = await logsWith(
    { experimentalDecorators: true, emitDecoratorMetadata: true },
    {
      'src/types/role.ts': "export type Role = 'admin' | 'user';",
      'src/types/index.ts': "export * from './role';",
      'src/main.ts': `import { Role } from './types';
        Object.assign(Reflect, { metadata: (_: string, type: Function) => () => console.log(type.name) });
        const column = (..._: unknown[]): void => {};
        class User { @column role: Role }`,
    },
  );
  expect(logs).toEqual(['String']);
});

it('maps a subpath import with the extension .js to its TypeScript source', async () => {
  const logs = await logsWith(
    {},
    {
      'package.json': { type: 'module', imports: { '#web/*': './web/*.js', '#built': './built.js' } },
      'web/port.ts': 'export const port: number = 3000;',
      'built.js': 'export default "js";',
      'built.ts': 'export default "ts";',
      'src/main.ts': `import { port } from '#web/port'; import built from '#built'; console.log(port, built);`,
    },
  );
  expect(logs).toEqual(['3000 js']);
});

it.each([
  `import 'ts-node-maintained/register/esm';`,
  `import '@poppinss/ts-exec';`,
  `require('tsx/cjs');`,
  `import { register } from 'node:module'; register('ts-node/esm', import.meta.url);`,
  `import { register } from 'tsx/esm/api'; register();`,
])('starts a launcher that registers a TypeScript loader: %s', async (launcher) => {
  const logs = await logsWith(
    {},
    {
      'node_modules/tsx/package.json': { exports: { './esm/api': './api.mjs' } },
      'node_modules/tsx/api.mjs': `import module from 'node:module';
        export const register = () => module.register('./hooks.mjs', { parentURL: import.meta.url });`,
      'src/server.ts': 'console.log("started" as string);',
      'src/main.ts': `${launcher} await import('./server.js');`,
    },
  );
  expect(logs).toEqual(['started']);
});

it('treats import as require in a project that compiles to CommonJS', async () => {
  const logs = await logsWith(
    { module: 'commonjs', target: 'es2021', baseUrl: '.', paths: { '@/*': ['src/*'] } },
    {
      'node_modules/dual/package.json': { exports: { import: './none.mjs', require: './index.js' } },
      'node_modules/dual/index.js': 'module.exports = () => "called";',
      'src/a.ts': `import { b } from './b.js'; export class A { field: string } export const seen = [process.env.SET, b];`,
      'src/b.ts': `import { A } from 'src/a'; export const b = typeof A;`,
      'src/main.ts': `import * as star from 'dual'; import plain from 'dual';
        process.env.SET = 'before';
        import { A, seen } from '@/a';
        console.log(star(), plain(), seen.join(), 'field' in new A(), require.main === module);
        import(__dirname + '/a.ts').then((found) => console.log(found.A === A, require('./a').A === A));`,
    },
  );
  expect(logs).toEqual(['called called before,undefined false true', 'true true']);
});

it('allows top-level await even in a project that compiles to CommonJS', async () => {
  const tree = {
    'src/a.ts': 'export const a = await 1;',
    'src/main.ts': `import { a } from './a'; console.log(a);`,
  };
  expect(await logsWith({ module: 'nodenext' }, tree)).toEqual(['1']);
});

it('standard decorators, using and namespaces with variables run in every version of Node', async () => {
  const main = `const named = (_: unknown, { name }: { name: string }) => console.log(name);
    namespace N { export let a = 1; export const set = () => { a = 2 } }
    @named class A {}
    { using it = { [Symbol.dispose]: () => console.log('disposed') }; N.set(); console.log(N.a); }`;
  expect(await logsWith({}, { 'src/main.ts': main })).toEqual(['A', '2', 'disposed']);
});

it('a syntax error and a missing import are reported with their position before any run', async () => {
  const main = `interface Unused {}\n\nimport { a } from './a';\nconsole.log(a);`;
  await expect(logsWith({}, { 'src/main.ts': main })).rejects.toThrow('Could not resolve "./a"');
  await expect(logsWith({}, { 'src/main.ts': main, 'src/a.ts': '\nexport let a: = 1;' })).rejects.toThrow(
    'Unexpected "="',
  );
});
