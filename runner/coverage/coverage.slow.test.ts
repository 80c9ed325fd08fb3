import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';
import type { CoverageResult } from './coverage-result.ts';

const FILES = {
  'counter/counter.ts': `import { isHigh } from '../rules/rules.ts';

export function counter(limit: number) {
  const max = limit > 0 ? limit : 1;
  return {
    timers: [],
    start: () => 0,
    step(count: number, input: any, now: number) {
      if (input.body === 'reset') return reset(count);
      if (input.body === 'fail') return input.body.missing.field;
      if (now % 7 === 0 && isHigh(count)) return count;
      return count >= max ? count : count + 1;
    },
  };
}

function reset(count: number) {
  return count > 0 ? 0 : count;
}
`,
  'rules/rules.ts': `export const isHigh = (count: number) => count > 1000;
export const isValid = (count: number) => count >= 0 || count === -1;
export const describe = (count: number) => (count > 1 ? 'many' : 'few');
`,
  'system.ts': `import { always, defineSystem } from 'lockstep';
import { counter } from './counter/counter.ts';
import { describe, isHigh, isValid } from './rules/rules.ts';

const valid = always('the count is valid', (world) => {
  const count = world.state('a') ?? 0;
  return (isValid(count) && !isHigh(count)) || { seen: describe(count) };
});

export const systemOf = (request: string) =>
  defineSystem({ nodes: { a: counter(3) }, requests: { a: [request] }, faults: [], properties: [valid] });

export default systemOf('add');
`,
  'failing.ts': `import { systemOf } from './system.ts';\nexport default systemOf('fail');\n`,
  'no-system.ts': 'export const a = 1;\n',
  'programs.ts': `import { always, defineSystem, program } from 'lockstep';
const app = program('./service/app.ts', { state: ({ size }) => ({ size: size() }) });
export const systemOf = (call: string) =>
  defineSystem({ nodes: { a: app, b: app }, requests: { b: [{ call }] }, faults: [], properties: [always('it holds', () => true)] });
export default systemOf('parse');
`,
  'crashing.ts': `import { systemOf } from './programs.ts';\nexport default systemOf('crash');\n`,
  'unparsed.ts': `import { always, defineSystem, program } from 'lockstep';
const a = program('./service/returns.cjs');
export default defineSystem({ nodes: { a }, faults: [], properties: [always('it holds', () => true)] });
`,
  'named.ts': `import { always, defineSystem, program } from 'lockstep';
export const systemOf = (coverage: string[]) =>
  defineSystem({ nodes: { a: program('./service/member.cjs', { coverage }) }, faults: [], properties: [always('it holds', () => true)] });
export default systemOf(['@tiny/log']);
`,
  'unnamed.ts': `import { systemOf } from './named.ts';\nexport default systemOf([]);\n`,
  'misnamed.ts': `import { systemOf } from './named.ts';\nexport default systemOf(['tiny-log']);\n`,
  'late.ts': `import { always, defineSystem, program } from 'lockstep';
const a = program('./service/plugins.cjs');
export default defineSystem({ nodes: { a }, faults: [], duration: '1m', properties: [always('it holds', () => true)] });
`,
  'service/plugins.cjs': `const names = ['./first.cjs', './second.cjs'];
setTimeout(() => require(names[Math.floor(Math.random() * 2)]).used(), 40_000);
`,
  'service/first.cjs': `exports.used = () => require('idle');\nexports.unused = () => () => 2;\n`,
  'service/second.cjs': `exports.unused = () => 1;\nexports.used = () => 2;\n`,
  'service/member.cjs': `require('@tiny/log').append();\n`,
  'node_modules/@tiny/log/index.js': `exports.append = () => require('idle');\nexports.compact = () => 2;\n//# sourceMappingURL=index.map`,
  'node_modules/@tiny/log/index.map': JSON.stringify({
    version: 3,
    sources: ['unpublished.ts'],
    names: [],
    mappings: 'AAAA;AAIA',
  }),
  'service/returns.cjs': 'exports.work = () => 1;\nreturn;\n',
  'service/app.ts': `import { idle } from 'idle';
import built from './built.cjs';

export function parse(): unknown {
  try { built.used(); idle.start(); } catch { return 'never'; }
  try { return JSON.parse('{'); } catch { return new Function('return ' + String((n: number) => n))()(1); }
}
export const size = () => 0;
export const crash = () => void setTimeout(() => ({}).missing.field);
`,
  'service/built.cjs': `exports.used = () => 1;\nexports.unused = () => 2;\nexports.bundled = () => 3;\n//# sourceMappingURL=built.map`,
  'service/built.map': JSON.stringify({
    version: 3,
    sources: ['source.ts', '../node_modules/bundled.js'],
    names: [],
    mappings: 'AAAA;AAIA;ACAA',
  }),
  'node_modules/idle/index.js': 'exports.idle = { timers: [], start: () => 0, step: (state) => state };\n',
  'node_modules/example/system.ts': `import { always, defineSystem } from 'lockstep';
const a = { timers: [], start: () => 0, step: (state: number) => state };
export default defineSystem({ nodes: { a }, properties: [always('it holds', () => true)] });
`,
  'packaged.ts': `import { always, defineSystem } from 'lockstep';
import { idle } from 'idle';
export default defineSystem({ nodes: { a: idle }, properties: [always('it holds', () => true)] });
`,
};

const sandbox = new Sandbox();
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(sandbox.directory, name)), { recursive: true });
  writeFileSync(join(sandbox.directory, name), text);
}
afterAll(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const read = (path: string): string => readFileSync(join(sandbox.directory, path), 'utf8');

interface Document {
  readonly hash: string;
  readonly violation?: object;
  readonly coverage: CoverageResult;
}

async function documentOf(...argv: string[]): Promise<Document> {
  await run(...argv, '--json');
  return JSON.parse(sandbox.stdout) as Document;
}

const CAMPAIGN = ['--system', './system.ts', '--seeds', '1..6', '--jobs', '1'];

describe('a campaign', () => {
  let whole: Document;
  let lcov: string;
  beforeAll(async () => {
    whole = await documentOf(...CAMPAIGN, '--coverage');
    lcov = read(whole.coverage.written.lcov);
  });

  it('reports the outermost misses of the nodes, and nothing that only properties call', async () => {
    await run(...CAMPAIGN, '--coverage', '--verbose');
    await expect(sandbox.stdout.slice(sandbox.stdout.indexOf('Code coverage'))).toMatchFileSnapshot(
      'golden/report.txt',
    );
  });

  it('writes LCOV', () => expect(lcov).toMatchFileSnapshot('golden/lcov.txt'));

  it('has the same hash without --coverage, and no such field', async () => {
    const plain = await documentOf(...CAMPAIGN);
    expect(plain.hash).toBe(whole.hash);
    expect(plain).not.toHaveProperty('coverage');
  });

  it('gives the same counts when it is merged from shards', async () => {
    for (const shard of ['1/2', '2/2'])
      await run(...CAMPAIGN, '--coverage', '--shard', shard, '--out', 'shards');
    const { coverage } = await documentOf('merge', 'shards', '--out', 'merged');
    expect(read(coverage.written.lcov)).toBe(lcov);
    expect(coverage.excluded).toEqual(whole.coverage.excluded);
  });

  it('is not merged if only some shards have measured coverage', async () => {
    await run(...CAMPAIGN, '--shard', '1/2', '--out', 'mixed');
    await run(...CAMPAIGN, '--coverage', '--shard', '2/2', '--out', 'mixed');
    expect(await run('merge', 'mixed')).toBe(2);
    expect(sandbox.stderr).toContain('--coverage was');
  });

  it('gives the same counts when it is interrupted and resumed', async () => {
    const options = [...CAMPAIGN, '--coverage', '--out', 'resumed'];
    // With a slow clock, the campaign yields before each run.
    sandbox.tickMs = 200;
    let yields = 0;
    sandbox.onYield = () => void ((yields += 1) === 4 && sandbox.pressCtrlC());
    expect(await run(...options)).toBe(130);
    sandbox.onYield = () => undefined;
    const { coverage } = await documentOf(...options, '--resume');
    expect(sandbox.stderr).toMatch(/resuming after [1-5] run/);
    expect(read(coverage.written.lcov)).toBe(lcov);
  });
});

it('a process that throws gives the same position and trace as without --coverage', async () => {
  const options = ['--system', './failing.ts', '--seed', '1', '--no-shrink'];
  const plain = await documentOf(...options, '--out', 'plain');
  const measured = await documentOf(...options, '--out', 'measured', '--coverage');
  const positionsIn = (out: string): string[] =>
    read(`${out}/failing-1/report.txt`).match(/counter\.ts:[\d:]+/g) ?? [];
  expect(positionsIn('plain')).toContain('counter.ts:10:60');
  expect(positionsIn('measured')).toEqual(positionsIn('plain'));
  expect(measured.violation).toEqual(plain.violation);
  expect(read('measured/failing-1/trace.jsonl')).toBe(read('plain/failing-1/trace.jsonl'));
  expect(measured.coverage.missed).toContainEqual(expect.objectContaining({ line: 10, kind: 'false' }));
});

it('says that nothing was measured if all nodes come from packages', async () => {
  await run('--system', './packaged.ts', '--seed', '1', '--coverage');
  expect(sandbox.stdout).toContain('nothing was measured');
});

it('measures a system whose module is itself in a package', async () => {
  const { coverage } = await documentOf(
    '--system',
    'node_modules/example/system.ts',
    '--seed',
    '1',
    '--coverage',
  );
  expect(coverage.functions).toEqual({ reached: 1, total: 2 });
});

describe('a system of programs', () => {
  const ofSystem = (system: string, ...argv: string[]) =>
    documentOf('--system', system, '--seed', '1', '--no-shrink', ...argv);

  it('has its own functions and catch blocks listed, by their sources', async () => {
    const { coverage, hash } = await ofSystem('./programs.ts', '--coverage');
    expect(coverage.missed.map(({ file, line, kind, text }) => `${file}:${line} ${kind} ${text}`)).toEqual([
      'service/app.ts:5 catch parse',
      // Only a copy of this function is called.
      'service/app.ts:6 function callback in parse',
      // Only a property's view of the state calls this one.
      'service/app.ts:8 function size',
      'service/app.ts:9 function crash',
      'service/source.ts:5 function unused',
    ]);
    expect(read(coverage.written.report)).toContain('2 of 7 functions, 1 of 2 catch blocks');
    expect(hash).toBe((await ofSystem('./programs.ts')).hash);
  });

  it('has the files measured that only some runs load, and late', async () => {
    const campaign = (...argv: string[]) =>
      documentOf('--system', './late.ts', '--seeds', '1..16', '--jobs', '1', ...argv);
    const { coverage, hash } = await campaign('--coverage');
    expect(coverage.missed.map(({ file, line, text }) => `${file}:${line} ${text}`)).toEqual([
      'service/first.cjs:2 unused',
      'service/second.cjs:1 unused',
    ]);
    expect(coverage.unmeasuredPackages).toEqual(['idle']);
    const lcov = read(coverage.written.lcov);
    const [first, second] = Array.from(lcov.matchAll(/^FNDA:(\d+),used/gm), ([, runs]) => Number(runs));
    expect(first + second).toBe(16);
    expect(hash).toBe((await campaign()).hash);

    for (const shard of ['2/2', '1/2']) await campaign('--coverage', '--shard', shard, '--out', 'parts');
    const parts = globSync('parts/**/*shard*.json', { cwd: sandbox.directory });
    const merged = await documentOf('merge', ...parts, '--out', 'merged');
    expect(read(merged.coverage.written.lcov)).toBe(lcov);
  });

  it('has only files that exist in its LCOV', async () => {
    const { coverage } = await ofSystem('./programs.ts', '--coverage');
    expect(read(coverage.written.lcov).match(/^SF:.*/gm)).toEqual(['SF:service/app.ts']);
  });

  it('has a package measured that it names, in the files that the package ships', async () => {
    const { coverage, hash } = await ofSystem('./named.ts', '--coverage');
    expect(coverage.missed).toMatchObject([
      { file: 'node_modules/@tiny/log/index.js', line: 2, text: 'compact' },
    ]);
    expect(coverage.unmeasuredPackages).toEqual(['idle']);
    expect(hash).toBe((await ofSystem('./named.ts')).hash);
  });

  it('has the packages named that were not measured', async () => {
    const { coverage } = await ofSystem('./unnamed.ts', '--coverage');
    expect(read(coverage.written.report)).toContain('not measured: 2 packages: @tiny/log, idle');
  });

  it('has a file named that runs, but cannot be parsed', async () => {
    const { coverage } = await ofSystem('./unparsed.ts', '--coverage');
    const reason = "A 'return' statement can only be used within a function body.";
    expect(coverage.unparsed).toEqual([{ file: 'service/returns.cjs', reason }]);
    expect(read(coverage.written.report)).toBe(
      `Code coverage  nothing was measured\n  not measured: service/returns.cjs could not be parsed (${reason})\n`,
    );
    expect(read(coverage.written.lcov)).toBe('');
  });

  it('fails at the column that its source has', async () => {
    await run('--system', './crashing.ts', '--seed', '1', '--no-shrink', '--coverage');
    expect(sandbox.stdout).toContain('app.ts:9:63');
  });
});

it.each([
  ['a module without a system', ['--system', './no-system.ts'], 'it has no default export'],
  ['a package that is not loaded', ['--system', './misnamed.ts'], 'it loads: @tiny/log, idle'],
  ['a queue', ['--seeds', '1..2', '--queue', 'redis://queue.invalid'], 'cannot be used with --queue'],
])('refuses %s', async (_name, argv, message) => {
  expect(await run(...argv, '--coverage')).toBe(2);
  expect(sandbox.stderr).toContain(message);
});
