import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { createSmallRepository } from '../lint/testing/small-repository.ts';
import type { SmallRepository } from '../lint/testing/small-repository.ts';

const CLEAN = '/** One. */\nexport const one = 1;\n';

/** Files that the gate must reject, each with the job that rejects it and the expected message. */
const VIOLATIONS: readonly (readonly [
  what: string,
  file: string,
  code: string,
  step: string,
  says: string,
])[] = [
  [
    'node:fs in core',
    'core/planted.ts',
    "import { existsSync } from 'node:fs';\n\n/** Planted. */\nexport const planted = existsSync('x');\n",
    'types',
    "Cannot find name 'node:fs'",
  ],
  [
    'core in sim',
    'sim/planted.ts',
    "import { module } from '../core/index.ts';\n\n/** Planted. */\nexport const planted = module;\n",
    'types',
    "not under 'rootDir'",
  ],
  [
    'sim in core',
    'core/planted.ts',
    "import { module } from '../sim/index.ts';\n\n/** Planted. */\nexport const planted = module;\n",
    'types',
    "not under 'rootDir'",
  ],
  [
    'Date.now() in sim',
    'sim/planted.ts',
    '/** Planted. */\nexport const planted = Date.now();\n',
    'lint',
    'Deterministic code must not read the real clock',
  ],
  ['odd layout', 'cli/planted.ts', '/** Planted. */\nexport   const planted = 1;\n', 'format', 'planted.ts'],
];

describe('the gate', () => {
  let repository: SmallRepository;
  beforeAll(() => {
    repository = createSmallRepository();
  });
  afterAll(() => repository.remove());

  test('runs all of its jobs if none is named', async () => {
    const { stdout } = await repository.run('.ci/run', '--list', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      gate: [
        ...['types', 'lint', 'format', 'test', 'slow-tests'],
        ...['package', 'determinism', 'campaigns'],
      ],
    });
  });

  test('passes for a clean repository', async () => {
    const { status, stdout } = await repository.run('.ci/run', 'types', 'lint', 'format');
    expect(stdout).toMatch(/\n3 passed, 0 failed\n$/);
    expect(status).toBe(0);
  });

  test('names the command to run if nothing is installed', async () => {
    const installed = join(repository.path, 'node_modules');
    renameSync(installed, `${installed}-away`);
    const { status, stdout, stderr } = await repository.run('.ci/run', 'types', 'lint');
    renameSync(`${installed}-away`, installed);
    expect(stderr).toBe('nothing is installed yet; run .ci/run install types lint\n');
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
  });

  test.each(VIOLATIONS)('rejects %s', async (_, file, code, step, says) => {
    repository.write(file, code);
    const { status, stdout } = await repository.run('.ci/run', step);
    repository.write(file, CLEAN);
    expect(existsSync(join(repository.path, 'core/index.d.ts'))).toBe(false); // a rejected import leaves no files behind
    expect(stdout).toContain(says);
    expect(stdout).toMatch(new RegExp(`\\nFAILED  ${step} .*\\n.*\\n0 passed, 1 failed\\n$`));
    expect(status).toBe(1);
  });

  test('counts the tests, and fails if one of them fails', async () => {
    const example = (expected: number): string =>
      `import { expect, test } from 'vitest';\n\ntest('one', () => expect(1).toBe(1));\ntest('two', () => expect(1).toBe(${expected}));\n`;
    repository.write('core/planted.test.ts', example(1));
    const good = await repository.run('.ci/run', 'test');
    repository.write('core/planted.test.ts', example(2));
    const bad = await repository.run('.ci/run', 'test');
    repository.write('core/planted.test.ts', example(1));
    expect(good.stdout).toMatch(/\n3 passed, 0 failed\n$/);
    expect(good.status).toBe(0);
    expect(bad.stdout).toMatch(/\n1 passed, 2 failed\n$/);
    expect(bad.status).toBe(1);
  });

  // A fake CLI that derives a run's hash from its seed, and a campaign's hash by chaining those of its runs.
  const command = (alone: string, together: string): string => `import { createHash } from 'node:crypto';
const digest = (text: string): string => createHash('sha256').update(text).digest('hex');
const hash = (text: string): string => digest(text).slice(0, 16);
const at = process.argv.indexOf('--seed');
const link = (chain: string, seed: string): string => digest(chain + ${together});
const jobs = process.argv.at(process.argv.indexOf('--jobs') + 1) ?? '';
const campaign = (): string => ['1', '2', '3', '4', '5'].reduce(link, '').slice(0, 16);
const seed = process.argv[at + 1] ?? '';
process.stdout.write(JSON.stringify({ schema: 1, hash: at < 0 ? campaign() : ${alone}, events: 1, verdict: 'passed' }));\n`;

  test('fails if a run differs when repeated, after other seeds, or with two threads', async () => {
    repository.write('cli/main.ts', command('hash(seed)', 'hash(seed)'));
    const same = await repository.run('.ci/run', 'determinism');
    repository.write('cli/main.ts', command('hash(String(process.pid))', 'hash(seed)'));
    const different = await repository.run('.ci/run', 'determinism');
    repository.write('cli/main.ts', command('hash(seed)', "hash(seed + 'after others')"));
    const tainted = await repository.run('.ci/run', 'determinism');
    repository.write('cli/main.ts', command('hash(seed)', "hash(jobs === '2' ? 'of threads' : seed)"));
    const threaded = await repository.run('.ci/run', 'determinism');
    expect(same.stdout).toMatch(/\n1 passed, 0 failed\n$/);
    expect(different.stdout).toContain('ran differently the second time');
    expect(different.status).toBe(1);
    expect(tainted.stdout).toContain('ran differently after others than alone');
    expect(tainted.status).toBe(1);
    expect(threaded.stdout).toContain('ran differently with two threads');
    expect(threaded.status).toBe(1);
  });

  test('fails if a run differs on another Node version', async () => {
    const campaign = "hash(process.argv.includes('1..20') ? process.version : seed)";
    repository.write('cli/main.ts', command('hash(seed)', campaign));
    const { stdout, status } = await repository.run('.ci/run', 'determinism');
    expect(stdout).toMatch(/seeds 1\.\.20 run differently with Node \d+/);
    expect(status).toBe(1);
  });
});
