import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { EXIT } from '../../cli/exit-code.ts';
import { block, manual } from '../../dev/documents/testing/readme.ts';
import { Project, counter, counting } from './testing/project.ts';

let project: Project;

beforeEach(() => {
  project = new Project();
});
afterEach(() => project.remove());

/** Packs a version of the package `field`, which exports the field's name. Returns the dependency on it. */
function packed(version: string, name: string, from = '.'): object {
  project.write({
    '../field/package.json': { name: 'field', version, type: 'module', main: 'index.js' },
    '../field/index.js': `export const FIELD = '${name}';`,
  });
  project.call('npm', 'pack', '../field');
  return { field: `file:${from}/field-${version}.tgz` };
}

const IMPORT = "import { FIELD } from 'field';";
const EITHER = 'state.total ?? state.count';
const PG = createRequire(import.meta.url).resolve('pg');
const TSC = join(createRequire(import.meta.url).resolve('typescript/package.json'), '../bin/tsc');

/** The files of a project with a version of `field` and of the server, and the file that is started. */
interface Kind {
  readonly server: string;
  files(version: string, field: string, saved?: string): Record<string, string | object>;
}

const KINDS: Readonly<Record<string, Kind>> = {
  'plain JavaScript': {
    server: './server.js',
    files: (version, field, saved) => ({
      'package.json': { name: 'counter', type: 'module', dependencies: packed(version, field) },
      'server.js': counter(IMPORT, saved),
    }),
  },
  'TypeScript with a build step': {
    server: './dist/server.js',
    files: (version, field, saved) => ({
      'package.json': {
        name: 'counter',
        type: 'module',
        scripts: { build: `node ${JSON.stringify(TSC)}` },
        dependencies: packed(version, field),
      },
      'tsconfig.json': {
        compilerOptions: { module: 'nodenext', outDir: 'dist', rootDir: 'src', noCheck: true, types: [] },
        include: ['src'],
      },
      'src/server.ts': counter(`${IMPORT}\nenum Port { Http = 8080 }`, saved).replace(
        '(8080)',
        '(Port.Http)',
      ),
    }),
  },
  'an npm workspace': {
    server: './packages/server/server.js',
    files: (version, field, saved) => ({
      'package.json': { name: 'counter', private: true, workspaces: ['packages/*'] },
      'packages/format/package.json': {
        name: 'format',
        version,
        type: 'module',
        main: 'dist/index.js',
        scripts: { build: 'mkdir -p dist && cp index.js dist' },
        dependencies: packed(version, field, '../..'),
      },
      'packages/format/index.js': "export { FIELD } from 'field';",
      'packages/server/package.json': { name: 'server', type: 'module', dependencies: { format: version } },
      'packages/server/server.js': counter("import { FIELD } from 'format';", saved),
    }),
  },
};

function build(files: ReturnType<Kind['files']>): void {
  project.write(files);
  project.call('npm', 'install', '--no-audit');
  const isWorkspace = 'packages/server/server.js' in files;
  project.call('npm', 'run', 'build', '--if-present', ...(isWorkspace ? ['--workspaces'] : []));
}

const campaign = (ref: string): Promise<number> =>
  project.lockstep('--system', 'project/system.mjs', '--upgrade-from', ref, '--seeds', '1..5', '--no-shrink');

it.each(Object.entries(KINDS))(
  'tests the upgrade of %s, with the dependency of each release',
  async (_, kind) => {
    project.write({ 'system.mjs': counting(kind.server) });
    build(kind.files('1.0.0', 'count'));
    project.release('v1');
    // Only the dependency differs.
    build(kind.files('2.0.0', 'total'));
    project.release('v2');
    const before = project.snapshot();
    expect(await campaign('v1'), project.stderr).toBe(EXIT.violated);
    expect(project.stdout).toContain('count 1, then total 1');
    expect(project.stderr).toContain('installing v1');
    expect(await campaign('v2'), project.stdout).toBe(EXIT.passed);
    expect(project.snapshot()).toEqual(before);

    build(kind.files('2.0.0', 'total', EITHER));
    project.write({ 'system.mjs': counting(kind.server).replace('faults: []', "faults: ['upgrade']") });
    expect(await campaign('v1'), project.stdout).toBe(EXIT.passed);
    expect(project.stderr).not.toContain('installing');
  },
);

it('says why the dependencies of a release cannot be installed', async () => {
  const dependencies = packed('1.0.0', 'count');
  build({ 'package.json': { type: 'module', dependencies }, 'server.js': counter(IMPORT) });
  project.write({ 'system.mjs': counting('./server.js') });
  rmSync(join(project.top, 'field-1.0.0.tgz'));
  rmSync(join(project.directory, 'home'), { recursive: true });
  project.release('v1');
  expect(await campaign('v1')).toBe(EXIT.badInput);
  expect(project.stderr).toMatch(/the dependencies of v1 cannot be installed[^]*field-1\.0\.0\.tgz/);
});

it("starts with the release's schema and applies the new migration files, also in threads", () => {
  const system = `import { defineSystem, migration, postgres, program } from 'lockstep';
export default defineSystem({
  nodes: {
    db: postgres({ schema: './migrations', invariants: { 'no note is there twice': 'select from notes offset 1' } }),
    server: program('./server.mjs'),
    migrate: migration('./migrations', { env: { DATABASE_URL: 'postgres://app@db/app' } }),
  },
  deployment: ['migrate', 'server'],
  faults: [],
});`;
  project.write({
    'server.mjs': counter("const FIELD = 'count';"),
    'migrations/1_notes.sql': "create table notes (words text); insert into notes values ('first');",
    'system.mjs': system,
  });
  project.release('v1');
  project.write({ 'migrations/2_again.sql': "insert into notes values ('second');" });
  const launch = fileURLToPath(new URL('../../cli/launch.mjs', import.meta.url));
  const argv = [
    '--system',
    'system.mjs',
    '--seeds',
    '1..4',
    '--jobs',
    '2',
    '--no-shrink',
    '--json',
    '--out',
    '../out',
  ];
  let said = '';
  try {
    project.call(process.execPath, launch, 'sim', ...argv, '--upgrade-from', 'v1');
  } catch (error) {
    said = (error as { stdout: string }).stdout;
  }
  const { failures } = JSON.parse(said) as { failures: { violation: { property: string } }[] };
  expect(failures.map(({ violation }) => violation.property)).toEqual(
    Array(4).fill('no-note-is-there-twice'),
  );
  expect(failures[0]?.violation).toMatchObject({ versions: { server: 'old', migrate: 'migrating' } });
});

it("finds a renamed column with the manual's system", async () => {
  const server = (column: string): string => `const { Pool } = require(${JSON.stringify(PG)});
const pool = new Pool({ connectionString: process.env.DATABASE_URL });
require('node:http').createServer(({ method, url }, response) => {
  const done = method === 'POST'
    ? pool.query("insert into customers (${column}) values ('ann') returning id")
    : pool.query('select ${column} from customers where id = $1', [url.split('/')[2]]);
  done.then(({ rows }) => response.end(JSON.stringify(rows[0])), () => response.writeHead(500).end());
}).listen(8080);`;
  project.write({
    'src/server.js': server('name'),
    'migrations/1_customers.sql': 'create table customers (id serial primary key, name text);',
  });
  project.release('v1.2.0');
  project.write({
    'src/server.js': server('full_name'),
    'migrations/2_full_name.sql': 'alter table customers rename name to full_name;',
    'lockstep/system.ts': block('lockstep/system.ts', manual.get('docs/your-code/upgrades.md')),
  });
  const argv = ['--system', 'project/lockstep/system.ts', '--seed', '1', '--no-shrink'];
  expect(await project.lockstep(...argv, '--upgrade-from', 'v1.2.0'), project.stderr).toBe(EXIT.violated);
  const said = project.stdout.replace(/\s+/g, ' ');
  expect(said).toContain('versions old version: a, b; migration done: migrate');
  expect(said).toContain('alter table customers rename name to full_name');
  expect(said).toMatch(/(insert into|select name from) customers.* the error "column "name"/);
  expect(await project.lockstep(...argv), project.stdout).toBe(EXIT.passed);
});
