import { chmodSync, readFileSync, readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createSmallRepository } from '../dev/lint/testing/small-repository.ts';
import type { Outcome, SmallRepository } from '../dev/lint/testing/small-repository.ts';

/** A program that prints a marker of the source that it was built from. */
const says = (what: string): string => `const what: string = '${what}';\nprocess.stdout.write(what);\n`;

describe('the launcher', () => {
  let repository: SmallRepository;
  beforeEach(() => {
    repository = createSmallRepository();
  });
  afterEach(() => repository.remove());

  const sim = (...args: string[]): Promise<Outcome> =>
    repository.run('node', 'cli/launch.mjs', 'sim', ...args);
  const built = (pattern: RegExp): string[] =>
    readdirSync(join(repository.path, 'build')).filter((name) => pattern.test(name));
  const bundles = (): string[] => built(/^sim-.*\.mjs$/);
  const entryScripts = (): string[] => built(/\.mjs\.js$/);

  test('passes on the arguments and the exit code', async () => {
    repository.write(
      'cli/main.ts',
      "process.stdout.write(process.argv.slice(2).join('|'));\nprocess.exitCode = 4;\n",
    );
    const { status, stdout, stderr } = await sim('--seed', '42', '', '--x=a b');
    expect({ status, stdout, stderr }).toEqual({ status: 4, stdout: '--seed|42||--x=a b', stderr: '' });
  });

  test('says how to get a build, without a stack trace, in a package that has none', async () => {
    rmSync(join(repository.path, 'dev/bundle/build.mjs'));

    const { status, stderr } = await sim();

    expect(status).toBe(2);
    expect(stderr).toMatch(/^This copy of Lockstep has no build.*\n.*"npm ci && npm pack".*\n$/);
  });

  test('bundles on first use only', async () => {
    repository.write('cli/main.ts', says('one'));
    await sim();
    const [bundle = ''] = bundles();
    const made = statSync(join(repository.path, 'build', bundle)).mtimeMs;
    expect((await sim()).stdout).toBe('one');
    expect(bundles()).toEqual([bundle]);
    expect(statSync(join(repository.path, 'build', bundle)).mtimeMs).toBe(made);
  });

  test('rebuilds the bundle when a source changes, even if its size stays the same', async () => {
    repository.write('cli/main.ts', says('one'));
    expect((await sim()).stdout).toBe('one');
    repository.write('cli/main.ts', says('two'));
    expect((await sim()).stdout).toBe('two');
    repository.write('cli/main.ts', says('one'));
    expect((await sim()).stdout).toBe('one');
    expect(bundles()).toHaveLength(2);
  });

  test('bundles only core again after an edit of core', async () => {
    repository.write('cli/main.ts', "import { x } from '../core/x.ts';\nprocess.stdout.write(x);\n");
    for (const x of ['one', 'two']) {
      repository.write('core/x.ts', `export const x = '${x}';\n`);
      expect((await sim()).stdout).toBe(x);
    }
    expect(entryScripts()).toHaveLength(1);
  });

  test('notices an edit that was saved while the bundle was built', async () => {
    repository.write('cli/main.ts', says('one'));
    const edit = `import fs from 'node:fs';
      import { syncBuiltinESMExports } from 'node:module';
      const { renameSync } = fs;
      fs.renameSync = (from, to) => {
        renameSync(from, to);
        if (to.endsWith('.mjs.js')) fs.writeFileSync('cli/main.ts', ${JSON.stringify(says('two'))});
      };
      syncBuiltinESMExports();`;
    repository.write('edit.mjs', edit);
    const first = await repository.run('node', '--import', './edit.mjs', 'cli/launch.mjs', 'sim');
    expect(first.stdout).toBe('one');
    expect((await sim()).stdout).toBe('two');
  });

  test('patches a known bug outside core into scripts of its own', async () => {
    repository.write('cli/main.ts', says('one'));
    const patches = [{ file: 'cli/main.ts', find: "'one'", replace: "'two'" }];
    repository.write('scenarios/mutants/other.json', JSON.stringify({ id: 'other', patches }));
    expect((await sim('--mutant', 'other')).stdout).toBe('two');
    expect((await sim()).stdout).toBe('one');
  });

  test('caches compiled code, and ignores a cache that is corrupt or belongs to other code', async () => {
    repository.write('cli/main.ts', says('one'));
    await sim();
    const build = join(repository.path, 'build');
    const [cache = ''] = readdirSync(build).filter((name) => /\.mjs\.js\.\d+\.cache$/.test(name));
    const kept = readFileSync(join(build, cache));
    // V8 itself would accept the cache of any script with the same length.
    const script = join(build, entryScripts().join());
    const source = readFileSync(script, 'utf8');
    writeFileSync(script, source.replace('"one"', '"two"'));
    expect((await sim()).stdout).toBe('two');
    writeFileSync(script, source);
    expect(kept.includes('one')).toBe(true);
    const changed = Buffer.from(kept.toString('latin1').replaceAll('one', 'two'), 'latin1');
    for (const damaged of [changed, kept.subarray(0, 100), '']) {
      writeFileSync(join(build, cache), damaged);
      expect(await sim()).toMatchObject({ status: 0, stdout: 'one', stderr: '' });
      expect(statSync(join(build, cache)).size).toBeGreaterThan(100);
    }
  });

  test("provides the bundle's imports in each syntactic form", async () => {
    repository.write(
      'cli/main.ts',
      "import path, { sep as mark } from 'node:path';\nimport * as os from 'node:os';\nimport 'node:fs';\n" +
        "const { format } = await import('node:util');\n" +
        "process.stdout.write(format('%s', path.join('a', 'b'), mark, os.EOL.length, import.meta.url.endsWith('.mjs')));\n",
    );
    expect((await sim()).stdout).toBe('a/b / 1 true');
  });

  test('runs a module when it is imported, shares the others with it, and names its source in stacks', async () => {
    repository.write('cli/log.ts', 'export const log: string[] = [];\n');
    repository.write(
      'cli/late.ts',
      "import { log } from './log.ts';\nlog.push('late');\nexport default new Error().stack;\n",
    );
    repository.write(
      'cli/main.ts',
      "import { log } from './log.ts';\nlog.push('main');\nconst late = await import('./late.ts');\n" +
        'process.stdout.write(`${log.join()} ${late.default}`);\n',
    );
    expect((await sim()).stdout).toMatch(/^main,late Error\n.*cli\/late\.ts:3:/);
  });

  test('patches the requested known bug into the bundle, and leaves the sources unchanged', async () => {
    repository.write('core/vote.ts', "export const votes = 'once';\n");
    repository.write(
      'cli/main.ts',
      "import { votes } from '../core/vote.ts';\nprocess.stdout.write(votes);\n",
    );
    const patches = [{ file: 'core/vote.ts', find: "'once'", replace: "'twice'" }];
    repository.write('scenarios/mutants/vote-twice.json', JSON.stringify({ id: 'vote-twice', patches }));
    expect((await sim('--mutant', 'vote-twice')).stdout).toBe('twice');
    expect((await sim('--mutant=vote-twice')).stdout).toBe('twice');
    expect(entryScripts(), 'only core is bundled again').toHaveLength(1);
    expect((await sim()).stdout).toBe('once');
    // An unknown bug is for the command to report.
    expect((await sim('--mutant', 'vote-thrice')).stdout).toBe('once');
    expect((await sim('--mutant', '../vote-twice')).stdout).toBe('once');
    expect((await sim('--mutant')).stdout).toBe('once');
  });

  test('says where a known bug no longer fits the sources', async () => {
    repository.write('core/vote.ts', "export const votes = ['once', 'once'];\n");
    repository.write(
      'cli/main.ts',
      "import { votes } from '../core/vote.ts';\nprocess.stdout.write(String(votes));\n",
    );
    const patches = [{ file: 'core/vote.ts', find: "'once'", replace: "'twice'" }];
    repository.write('scenarios/mutants/vote-twice.json', JSON.stringify({ id: 'vote-twice', patches }));
    const { status, stderr } = await sim('--mutant', 'vote-twice');
    expect(status).toBe(2);
    expect(stderr).toContain('the mutant vote-twice does not apply: core/vote.ts has 2 matches, not one');
  });

  test('rebuilds the bundle when a source is added or removed', async () => {
    repository.write('cli/main.ts', "import { x } from './x.ts';\nprocess.stdout.write(x);\n");
    expect((await sim()).status).toBe(5);
    repository.write('cli/x.ts', "export const x = 'here';\n");
    expect((await sim()).stdout).toBe('here');
  });

  test('does not rebuild for a changed test, or for a source that was only touched', async () => {
    repository.write('cli/main.ts', says('one'));
    await sim();
    const before = bundles();
    repository.write('cli/x.test.ts', 'export {};\n');
    repository.write('sim/testing/x.ts', 'export {};\n');
    utimesSync(join(repository.path, 'cli/main.ts'), 1, 1);
    await sim();
    expect(bundles()).toEqual(before);
  });

  test('survives concurrent first uses', async () => {
    repository.write('cli/main.ts', says('one'));
    const outcomes = await Promise.all(Array.from({ length: 8 }, () => sim()));
    expect(outcomes.map(({ status, stdout, stderr }) => ({ status, stdout, stderr }))).toEqual(
      Array.from({ length: 8 }, () => ({ status: 0, stdout: 'one', stderr: '' })),
    );
    expect(readdirSync(join(repository.path, 'build')).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });

  test('rebuilds a bundle that was deleted', async () => {
    repository.write('cli/main.ts', says('one'));
    await sim();
    writeFileSync(join(repository.path, 'build/sim.json'), '{ "finger');
    expect((await sim()).stdout).toBe('one');
    repository.remove();
    repository = createSmallRepository();
    repository.write('cli/main.ts', says('one'));
    repository.write('build/sim.json', '{}');
    expect((await sim()).stdout).toBe('one');
  });

  test('removes old surplus bundles, and the remains of a killed build', async () => {
    const anHourAgo = Date.now() / 1000 - 3600;
    for (let i = 0; i < 9; i++) {
      for (const name of [`sim-${i}.mjs`, `sim-${i}.mjs.1.cache`, `sim-${i}.mjs.77.tmp`]) {
        repository.write(`build/${name}`, '');
        utimesSync(join(repository.path, 'build', name), anHourAgo + i, anHourAgo + i);
      }
    }
    repository.write('build/bench-1.mjs', '');
    utimesSync(join(repository.path, 'build/bench-1.mjs'), 1, 1);
    repository.write('cli/main.ts', says('one'));
    await sim();
    // The gate's own folder is not a bundle.
    const left = readdirSync(join(repository.path, 'build'))
      .filter((name) => name !== 'ci')
      .sort();
    expect(left.filter((name) => !/^sim(\.shared)?-[0-9a-f]{16}\.mjs/.test(name))).toEqual([
      'bench-1.mjs',
      ...[5, 6, 7, 8].flatMap((i) => [`sim-${i}.mjs`, `sim-${i}.mjs.1.cache`]),
      'sim.json',
      'sim.shared.json',
    ]);
  });

  test('passes the version and the digest of the simulation code to the bundle', async () => {
    repository.write(
      'cli/main.ts',
      'declare const __LOCKSTEP_CODE_DIGEST__: string;\ndeclare const __LOCKSTEP_VERSION__: string;\n' +
        'process.stdout.write(`${__LOCKSTEP_VERSION__} ${__LOCKSTEP_CODE_DIGEST__}`);\n',
    );
    const { version } = JSON.parse(readFileSync(join(repository.path, 'package.json'), 'utf8')) as {
      version: string;
    };
    const first = (await sim()).stdout;
    expect(first).toMatch(new RegExp(`^${version.replaceAll('.', '\\.')} [0-9a-f]{16}$`));
    repository.write('cli/other.ts', 'export {};\n');
    repository.write('reports/other.ts', 'export {};\n');
    repository.write('core/other.test.ts', 'export {};\n');
    expect((await sim()).stdout).toBe(first);
    const digests = new Set([first]);
    for (const folder of ['core', 'sim', 'sim/format', 'extensions/programs', 'scenarios']) {
      repository.write(`${folder}/other.ts`, 'export {};\n');
      const { stdout } = await sim();
      expect(digests, folder).not.toContain(stdout);
      digests.add(stdout);
    }
  });

  test('needs no write access if the bundle exists, and explains that it does otherwise', async () => {
    repository.write('cli/main.ts', says('one'));
    await sim();
    // Simulate another user's checkout, because root may write everywhere. A copy has different file times.
    const asNobody = ['--reuid=65534', '--regid=65534', '--clear-groups', 'node', 'cli/launch.mjs', 'sim'];
    const stranger = async (): Promise<Outcome> => {
      chmodSync(repository.path, 0o755);
      if (process.getuid?.() === 0) return repository.run('setpriv', ...asNobody);
      chmodSync(join(repository.path, 'build'), 0o555);
      const outcome = await sim();
      chmodSync(join(repository.path, 'build'), 0o755);
      return outcome;
    };
    utimesSync(join(repository.path, 'cli/main.ts'), 1, 1);
    expect(await stranger()).toMatchObject({ status: 0, stdout: 'one', stderr: '' });
    repository.write('cli/main.ts', says('two'));
    const { status, stderr } = await stranger();
    expect(stderr).toMatch(/build cannot be written \(EACCES\).*\nMake the folder writable, or run 'npm ci'/);
    expect(status).toBe(5);
  });

  test('reports a bundling error with its position and exit code 5', async () => {
    repository.write('cli/main.ts', "import './nowhere.ts';\n");
    const missing = await sim();
    expect(missing.stderr).toContain('Could not resolve "./nowhere.ts"');
    expect(missing.stderr).toContain('cli/main.ts:1:7');
    expect(missing.stderr).not.toContain('build.mjs');
    expect(missing.status).toBe(5);
    repository.write('cli/main.ts', 'const a = 1;\nconst = 2;\n');
    const wrong = await sim('--json');
    expect(wrong.status).toBe(5);
    expect(JSON.parse(wrong.stdout)).toEqual({
      schema: 1,
      error: { kind: 'internal', message: expect.stringContaining('cli/main.ts:2:6') as string },
    });
    expect(wrong.stderr).toBe('');
  });

  test.each([
    ['thrown at once', "throw new Error('planted');"],
    ['thrown later', "setImmediate(() => {\n  throw new Error('planted');\n});"],
    ['left in a promise', "void Promise.reject(new Error('planted'));"],
  ])("reports an error %s as an internal error with exit code 5 and the source's name", async (_, code) => {
    repository.write('cli/main.ts', `interface Padding {\n  readonly a: 1;\n}\n${code}\n`);
    const { status, stderr } = await sim();
    expect(stderr).toMatch(/planted[^]*cli\/main\.ts:[45]:/);
    expect(status).toBe(5);
  });

  test('leaves signals to the bundle', async () => {
    repository.write(
      'cli/main.ts',
      "process.on('SIGINT', () => {\n  process.stdout.write('interrupted');\n  process.exit(130);\n});\n" +
        "setTimeout(() => 1, 30_000);\nprocess.kill(process.pid, 'SIGINT');\n",
    );
    const { status, stdout } = await sim();
    expect({ status, stdout }).toEqual({ status: 130, stdout: 'interrupted' });
  });

  test.each(['SIGINT', 'SIGTERM'])(
    'handles %s itself until the bundled command has installed its own handler',
    async (signal) => {
      repository.write(
        'cli/main.ts',
        `setTimeout(() => 1, 30_000);\nprocess.kill(process.pid, '${signal}');\n`,
      );
      const { status, stderr } = await sim();
      expect({ status, stderr }).toEqual({ status: 130, stderr: 'interrupted before the command began\n' });
    },
  );

  test('rejects an unknown entry point', async () => {
    repository.write('dev/bench/run-benchmark.ts', says('bench'));
    expect((await repository.run('node', 'cli/launch.mjs', 'bench')).stdout).toBe('bench');
    const { status, stderr } = await repository.run('node', 'cli/launch.mjs', 'cake');
    expect(stderr).toContain("no entry 'cake': sim or bench");
    expect(status).toBe(5);
  });
});
