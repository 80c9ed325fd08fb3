import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { program } from '../program.ts';
import type { ProgramOptions } from '../program-options.ts';
import { KNOWN_ADDONS } from './known-addons.ts';

const VERSIONS = {
  '@css-inline/css-inline': '0.14.1',
  '@node-rs/argon2': '2.2.2',
  '@node-rs/bcrypt': '2.0.0',
  '@node-rs/crc32': '1.10.8',
  '@node-rs/xxhash': '1.7.8',
  argon2: '0.44.0',
  bcrypt: '6.0.0',
  'lz4-napi': '2.10.0',
  sharp: '0.35.6',
  snappy: '7.4.4',
  'utf-8-validate': '6.2.0',
};
const FOLDER = resolve('build/addons');
const FILE = join(FOLDER, 'use-addons.mjs');

beforeAll(() => {
  mkdirSync(FOLDER, { recursive: true });
  cpSync(join(import.meta.dirname, 'testing/use-addons.mjs'), FILE);
  const packages = Object.entries(VERSIONS).map((entry) => entry.join('@'));
  execFileSync('npm', [
    'install',
    '--prefix',
    FOLDER,
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
    ...packages,
  ]);
}, 300_000);

async function run(
  name: string,
  seed = 1,
  options: ProgramOptions = {},
): Promise<{ result: unknown; hash: string }> {
  let result: unknown;
  const { hash } = await simulate(seed, async (world) => {
    await world.start('app', program(FILE, options));
    result = await world.call('app', name);
  });
  return { result, hash };
}

it('the addon tests include every native addon that is allowed by default', () => {
  expect(Object.keys(VERSIONS)).toEqual(expect.arrayContaining([...KNOWN_ADDONS.keys()]));
});

it('native addons give the same results in a simulation as in plain Node, also when the results come from the cache', async () => {
  const script = `import(${JSON.stringify(FILE)}).then(async ({ computed }) => console.log(JSON.stringify(await computed())))`;
  const expected: unknown = JSON.parse(execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' }));
  const first = await run('computed');
  expect(first.result).toEqual(expected);
  expect(await run('computed')).toEqual(first);
});

it('gives sharp the files of the simulated disk', async () => {
  const script = `import(${JSON.stringify(FILE)}).then(async ({ images }) => console.log(JSON.stringify(await images())))`;
  const { result } = await run('images');
  expect(existsSync('/tmp/lamp.webp')).toBe(false);
  const options = { encoding: 'utf8', env: { TMPDIR: FOLDER } } as const;
  expect(result).toEqual(JSON.parse(execFileSync(process.execPath, ['-e', script], options)));
  await expect(run('tiles')).rejects.toThrow('uses sharp with tiles');
});

it('the salts and durations of password hashes in native addons come from the seed', async () => {
  const [first, other] = [await run('salted'), await run('salted', 2)];
  expect(await run('salted')).toEqual(first);
  const results = [first, other].flatMap(
    ({ result }) => result as { made: string; verdicts: boolean[]; elapsed: number }[],
  );
  expect(new Set(results.map(({ made }) => made)).size).toBe(12);
  expect(results.map(({ verdicts }) => verdicts)).toEqual(results.map(() => [true, false]));
  expect(results.at(-1)?.elapsed).toBeGreaterThanOrEqual(30);
});

it('a native addon that is not allowed by default runs only if the option addons lists it', async () => {
  await expect(run('isValidUtf8')).rejects.toThrow('the native addon utf-8-validate');
  expect((await run('isValidUtf8', 1, { addons: ['utf-8-validate'] })).result).toBe(true);
});
