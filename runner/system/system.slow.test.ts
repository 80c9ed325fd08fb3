import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { campaignDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../create-backend.ts';
import { ROOT, block } from '../../dev/documents/testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

const EXAMPLE = fileURLToPath(new URL('../../examples/lock.ts', import.meta.url));
const LAUNCHER = fileURLToPath(new URL('../../cli/launch.mjs', import.meta.url));
const PROPERTY = 'at-most-one-client-holds-the-lock';
/** The first seed that finds the bug of the example. */
const FAILING = 4;

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  cpSync(EXAMPLE, join(sandbox.directory, 'lock.ts'));
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const lock = (...argv: string[]): Promise<number> => run('--system', './lock.ts', ...argv);
const text = (path: string): string => readFileSync(join(sandbox.directory, path), 'utf8');

/** Changes the module, as a user who has found the bug does. */
function mend(): void {
  writeFileSync(join(sandbox.directory, 'lock.ts'), text('lock.ts').replace('saves: false', 'saves: true'));
}

describe('a system of the user’s own', () => {
  it('passes or fails by its seed, and names the property', async () => {
    expect(await lock('--seed', '1')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED {2}lock, seed 1: 1 node, 3 clients/);
    expect(await lock('--seed', String(FAILING), '--no-shrink')).toBe(1);
    expect(sandbox.stdout).toMatch(new RegExp(`^VIOLATED {2}${PROPERTY}`));
    expect(text(`reports/out/lock-${FAILING}/report.txt`)).toContain(`--seed ${FAILING} --system ./lock.ts`);
    expect(sandbox.stdout.replace(/^ +[\d:.]+ +/gm, '')).toMatch(
      /fault +crash keeper.*\nkeeper +starts, disk blank\n(client\d) +timer ask fires\nkeeper +lease.client becomes [^]*?from\s+\1\n\1 +heldUntil becomes \d+; receives granted/,
    );
  });

  it('is reported with its own formatters, or generically if it has none', async () => {
    const words = `words: {
      message: (message) => (message.kind === 'granted' ? 'the lock is yours' : undefined),
      state: ({ lease }) => (lease === undefined ? undefined : { 'lent to': lease?.client ?? 'nobody' }),
    },`;
    const module = text('lock.ts').replace('properties: [', `${words}\n    properties: [`);
    writeFileSync(join(sandbox.directory, 'lock.ts'), module);
    expect(await lock('--seed', String(FAILING), '--no-shrink', '--verbose')).toBe(1);
    expect(sandbox.stdout).toContain('receives the lock is yours from keeper');
    expect(sandbox.stdout).toMatch(/sends ask \(client client\d, askedAt \d+\) to\s+keeper/);
    expect(sandbox.stdout).toMatch(/Node {4}Status {3}Lent to\n {2}keeper {2}running {2}client\d\n\n/);
  });

  it('is reported with the labels of its states, and when they change', async () => {
    const words =
      "words: { label: ({ lease }) => (lease === undefined ? undefined : lease ? 'lent' : 'free') },";
    const module = text('lock.ts').replace('properties: [', `${words}\n    properties: [`);
    writeFileSync(join(sandbox.directory, 'lock.ts'), module);
    expect(await lock('--seed', String(FAILING), '--no-shrink', '--verbose')).toBe(1);
    expect(sandbox.stdout).toMatch(
      /keeper +starts, disk blank\n.*\n.* keeper +receives request [^]*from\s+client\d[^]*is now\s+lent\n/,
    );
    expect(sandbox.stdout).toMatch(/Node +Status +State +Lease.*\n +keeper +running +lent +\{/);
    // The trace has the raw events, without formatted text.
    expect(text(`reports/out/lock-${FAILING}/trace.jsonl`)).not.toContain('becomes');
  });

  it('writes a trace that replays, and whose replay reports changed code', async () => {
    expect(await lock('--seed', '1', '--trace')).toBe(0);
    expect(await run('replay', 'reports/out/lock-1/trace.jsonl')).toBe(0);
    expect(sandbox.stdout).toMatch(/^Reproduced: every event/);
    expect(await lock('--seed', String(FAILING), '--no-shrink')).toBe(1);
    const trace = `reports/out/lock-${FAILING}/trace.jsonl`;
    expect(await run('replay', trace)).toBe(1);
    expect(sandbox.stdout).toMatch(/^Reproduced: every event/);
    mend();
    expect(await run('replay', trace)).toBe(0);
    expect(sandbox.stdout).toMatch(/^The code has changed since the trace was written: \.\/lock\.ts /);
    expect(sandbox.stdout).toContain('PASSED  lock');
  });

  it('is shrunk to a scenario that can be run again, from another directory too', async () => {
    expect(await lock('--seed', String(FAILING), '--json')).toBe(1);
    const { shrunk, violation } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(violation?.property).toBe(PROPERTY);
    expect(shrunk?.ending).toBe('nothing-left');
    const file = shrunk?.scenario ?? '';
    expect(text(file)).toContain('system: ../../../lock.ts\n');
    expect(text(file).match(/^ {2}- \{ at: /gm)).toHaveLength(1);
    const again = ['--seed', String(shrunk?.seed), '--no-shrink', '--json'];
    expect(await run('--scenario', file, ...again)).toBe(1);
    expect(runDocumentSchema.parse(JSON.parse(sandbox.stdout)).violation).toEqual(shrunk?.violation);
    expect(await run('replay', shrunk?.trace ?? '')).toBe(1);
    mend();
    expect(await run('--scenario', file, ...again)).toBe(0);
  });

  it('supports campaigns with JUnit XML, a time limit and --resume', async () => {
    expect(await lock('--seeds', '1..12', '--jobs', '1', '--no-shrink', '--junit', 'r.xml', '--json')).toBe(
      1,
    );
    const whole = campaignDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(whole.seeds.done).toBe(12);
    expect(text('r.xml')).toMatch(
      new RegExp(`<testcase name="${PROPERTY}" classname="lockstep.lock"[^/]*>\\s*<failure`),
    );
    // Stopped in the middle, and resumed.
    let yields = 0;
    sandbox.tickMs = 20;
    sandbox.onYield = () => {
      yields += 1;
      if (yields === 6) sandbox.pressCtrlC();
    };
    const campaign = ['--seeds', '1..12', '--jobs', '1', '--no-shrink', '--json'];
    expect(await lock(...campaign)).toBe(130);
    const part = campaignDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(part.seeds.done).toBeGreaterThan(0);
    expect(part.seeds.done).toBeLessThan(12);
    const module = text('lock.ts');
    mend();
    expect(await lock(...campaign, '--resume')).toBe(2);
    expect(sandbox.stdout).toContain('--resume: the code of ./lock.ts has changed since reports/out/');
    writeFileSync(join(sandbox.directory, 'lock.ts'), module);
    expect(await lock(...campaign, '--resume')).toBe(1);
    expect(campaignDocumentSchema.parse(JSON.parse(sandbox.stdout)).hash).toBe(whole.hash);
    mend();
    expect(await lock('--for', '300ms', '--jobs', '1', '--quiet')).toBe(0);
    expect(sandbox.stdout).toMatch(/^PASSED {2}lock: \d+ runs?/);
  });

  it('gives the same result with one thread and with two', { timeout: 120_000 }, () => {
    const hashes = ['1', '2'].map((jobs) => {
      const argv = ['--system', './lock.ts', '--seeds', '1..40', '--jobs', jobs, '--no-shrink', '--json'];
      const options = { cwd: sandbox.directory, encoding: 'utf8' } as const;
      const { status, stdout } = spawnSync(process.execPath, [LAUNCHER, 'sim', ...argv], options);
      expect(status).toBe(1);
      const { hash, failures } = campaignDocumentSchema.parse(JSON.parse(stdout));
      return { hash, seeds: failures.map(({ seed }) => seed) };
    });
    expect(hashes[1]).toEqual(hashes[0]);
    expect(hashes[0]?.seeds).toContain(FAILING);
  });

  it('lists its properties', async () => {
    expect(await run('list', 'properties', '--system', './lock.ts')).toBe(0);
    // The requirement ids of the built-in clusters do not apply here.
    expect(sandbox.stdout).not.toMatch(/ For\b| C2\b/);
    expect(await run('list', 'properties', '--system', './lock.ts', '--quiet')).toBe(0);
    expect(sandbox.stdout).toBe(`no-crash\nno-storm\n${PROPERTY}\n`);
    expect(await run('list', 'mutants', '--system', './lock.ts')).toBe(2);
  });

  it('checks the properties that are named', async () => {
    expect(await lock('--seed', String(FAILING), '--properties', 'no-crash')).toBe(0);
    expect(await lock('--seed', '1', '--properties', 'at-most-one-client')).toBe(2);
    expect(sandbox.stderr).toContain("there is no property 'at-most-one-client'");
  });

  it('rejects options that only apply to the built-in clusters', async () => {
    for (const option of [
      ['--nodes', '3'],
      ['--config', 'x.yaml'],
    ]) {
      expect(await lock(...option)).toBe(2);
      expect(sandbox.stderr).toBe(`error: ${option[0] ?? ''} cannot be used with --system\n`);
    }
    expect(await lock('--scenario', 'calm')).toBe(2);
    expect(sandbox.stderr).toMatch(
      /^error: --scenario cannot be used with --system\n.*--scenario FILE is enough/,
    );
    expect(await lock('--mutant', 'no-noop')).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: --mutant: there are no mutants here\n.*knownBugs/);
    expect(await run('--system', 'raft')).toBe(2);
    expect(sandbox.stderr).toMatch(/^error: --system takes the path of a TypeScript or JavaScript module/);
  });
});

const HEAD = `import { always, defineSystem } from 'lockstep';
const idle = { timers: [], start: () => ({}), step: (state: object) => state };
const holds = always('all is well', () => true);
`;

describe('an invalid module gives a one-sentence error with its position', () => {
  it.each<[string, string]>([
    ['export const lock = 1;', 'my.ts: it has no default export: write export default defineSystem('],
    ['export default { nodes: {} };', 'my.ts: its default export is not a system: '],
    [
      'export default defineSystem({ nodes: { a: idle } properties: [] });',
      'my.ts:4:50: Expected "}" but found',
    ],
    [
      'const none: string[] = [];\n  none[0].trim();',
      'my.ts:5:11: it throws an error when it is loaded: Cannot read',
    ],
    ["import { x } from './gone.ts';\nexport default x;", 'my.ts:4:19: Could not resolve "./gone.ts"'],
    [
      'export default await 1;',
      'my.ts:4:16: a system must load synchronously: it cannot use top-level await',
    ],
    [
      'export default defineSystem({ nodes: { a: { ...idle, step: async () => ({}) } }, properties: [holds] });',
      "my.ts:4:16: defineSystem: step of 'a' returns a Promise instead of a state",
    ],
    [
      "export default defineSystem({ nodes: { a: idle }, properties: [{ name: 'm', properties: [], monitor: () => ({}) }] });",
      "my.ts:4:16: defineSystem: properties[0] ('m') states no property",
    ],
    [
      "export default defineSystem({ nodes: { a: idle }, properties: [always('x', () => { throw new Error('oops'); })] });",
      'my.ts:4:90: it throws an error during a run: oops',
    ],
    [
      "export default defineSystem({ nodes: { a: idle }, properties: [always('x', () => {})] });",
      "my.ts:4:64: it throws an error during a run: always('x', …) must return true, false, { seen: '…' } or null, and returned nothing",
    ],
  ])('for %s', async (code, sentence) => {
    writeFileSync(join(sandbox.directory, 'my.ts'), HEAD + code);
    expect(await run('--system', 'my.ts', '--seed', '1')).toBe(2);
    const [first, ...notes] = sandbox.stderr.trimEnd().split('\n');
    expect(first).toContain(`error: ${sentence}`);
    // A file that defines no system may be the program that the user wanted to test.
    const mayBeProgram = /default export|load synchronously/.test(sentence);
    expect(notes).toEqual(mayBeProgram ? [expect.stringContaining("program('./my.ts')")] : []);
    expect(sandbox.stdout).toBe('');
  });

  it('for a missing file', async () => {
    expect(await run('--system', 'gone.ts', '--json')).toBe(2);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({ error: { kind: 'system', file: 'gone.ts' } });
  });
});

it('a campaign whose requests never arrive is reported as vacuous', async () => {
  const nodes = '{ a: idle, b: { process: idle, autostart: false } }';
  const code = `export default defineSystem({ nodes: ${nodes}, requests: { b: ['hello'] }, faults: ['crash'], properties: [holds] });`;
  writeFileSync(join(sandbox.directory, 'my.ts'), HEAD + code);
  expect(await run('--system', 'my.ts', '--seeds', '1..3', '--jobs', '1')).toBe(4);
  expect(sandbox.stdout.replace(/\s+/g, ' ')).toContain(
    'requests-delivered was never exercised, but is required: A workload request reaches the node that it names.',
  );
  writeFileSync(
    join(sandbox.directory, 'my.ts'),
    (HEAD + code).replace('autostart: false', 'autostart: true'),
  );
  expect(await run('--system', 'my.ts', '--seeds', '1..3', '--jobs', '1')).toBe(0);
  // A scenario without requests is not required to deliver any.
  writeFileSync(join(sandbox.directory, 'quiet.yaml'), 'name: quiet\nsummary: s\nsystem: ./my.ts\n');
  expect(await run('--scenario', 'quiet.yaml', '--seeds', '1..3', '--jobs', '1')).toBe(0);
});

it("errors in the scenario file of a user's system are reported with line and column", async () => {
  mkdirSync(join(sandbox.directory, 'cases'));
  const lines = [
    'name: mine',
    'summary: a restart',
    'system: ../lock.ts',
    'faults:',
    '  - { at: 1s, crash: keper }',
  ];
  writeFileSync(join(sandbox.directory, 'cases/mine.yaml'), `${lines.join('\r\n')}\r\n`);
  expect(await run('--scenario', 'cases/mine.yaml', '--seed', '1')).toBe(2);
  expect(sandbox.stderr).toMatch(
    /^error: cases\/mine\.yaml:5:22: faults\[0\]\.crash: found keper, .* did you mean keeper\?/,
  );
});

it("a scenario file can crash a node after one of the system's own messages", async () => {
  const crash = '  - { at: 0s, crash: client1, for: 1s, afterSend: { message: ask, n: 2 } }';
  const scenario = ['name: mine', 'summary: a crash', 'system: ./lock.ts', 'faults:', crash, 'duration: 10s'];
  writeFileSync(join(sandbox.directory, 'mine.yaml'), `${scenario.join('\n')}\n`);
  expect(await run('--scenario', 'mine.yaml', '--seed', '1', '--verbose')).toBe(0);
  expect(sandbox.stdout).toContain('nodes    1 crash, 1 restart');
});

it('the example system in the documentation has the documented bug', async () => {
  const page = readFileSync(join(ROOT, 'docs/your-code/systems.md'), 'utf8');
  writeFileSync(join(sandbox.directory, 'ring.ts'), block('ring.ts', page));
  const campaign = ['--system', './ring.ts', '--seeds', '1..100', '--jobs', '1', '--no-shrink', '--quiet'];
  expect(await run(...campaign)).toBe(1);
  const scenario = /```yaml\n([^]*?)```/.exec(page)?.[1] ?? '';
  writeFileSync(join(sandbox.directory, 'case.yaml'), scenario);
  expect(await run('--scenario', 'case.yaml', '--seed', '4', '--no-shrink')).toBe(1);
  expect(sandbox.stdout).toContain('VIOLATED  at-most-one-node-holds-the-token');
});
