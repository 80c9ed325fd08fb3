import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { NativeClients } from './native-clients.ts';

afterEach(() => vi.unstubAllGlobals());

const URL = 'mysql://db.invalid/shop';

/** Installs the patches on a stand-in for `process`, whose addons export an engine that returns its arguments. */
function install(script = '/app/npm/server.js') {
  const sqlite = { DatabaseSync: { prototype: { exec() {}, prepare() {} } } };
  const stub = {
    argv: ['node', script],
    getBuiltinModule: (name: string) => (name === 'node:sqlite' ? sqlite : real.getBuiltinModule(name)),
    dlopen: (module: object, _file: string) => Object.assign(module, { exports: { QueryEngine: Array } }),
  };
  const native = new NativeClients({ settings: { refusalFile: join(temporaryProject({}), 'refusal') } });
  native.portFor = () => 7;
  const real = process;
  vi.stubGlobal('process', stub);
  native.install();
  vi.unstubAllGlobals();
  function load(file: string) {
    const module = {} as { exports: { QueryEngine: new (...args: unknown[]) => unknown } };
    stub.dlopen(module, file);
    return module.exports;
  }
  return { load, database: sqlite.DatabaseSync.prototype };
}

it.each([
  ['better-sqlite3', 'SQLite'],
  ['libpq', 'pg-native'],
  ['duckdb', 'a native database driver'],
])('refuses the addon %s, but not a project of that name', (name, reason) => {
  const { load } = install();
  expect(() => load(`/app/node_modules/${name}/addon.node`)).toThrow(`load ${reason},`);
  expect(load(`/${name}/node_modules/bcrypt/addon.node`).QueryEngine).toBe(Array);
});

it('refuses node:sqlite, except in a package manager', () => {
  expect(() => install().database.prepare()).toThrow('use SQLite');
  for (const script of ['/bin/pnpm.cjs', '/bin/npm-cli.js', '/bin/yarn'])
    expect(() => install(script).database.exec()).not.toThrow();
});

it("redirects Prisma's engine, unless it has a driver adapter", () => {
  const { QueryEngine } = install().load('/libquery_engine.node');
  const options = (provider: string, url: string) => ({
    datamodel: `generator js { provider = "js" } datasource  db  {\n  provider  =  "${provider}" }`,
    env: { url },
  });
  for (const adapter of [undefined, null])
    expect(new QueryEngine(options('mysql', URL), 'log', adapter)).toEqual([
      options('mysql', 'mysql://127.0.0.1:7/shop'),
      'log',
      adapter,
    ]);
  expect(new QueryEngine(options('sqlite', URL), 'log', {})).toEqual([options('sqlite', URL), 'log', {}]);
  expect(() => new QueryEngine(options('sqlite', URL))).toThrow('(sqlite)');
  expect(() => new QueryEngine(options('mysql', 'unknown'))).toThrow('(mysql)');
});
