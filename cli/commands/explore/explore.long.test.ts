import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import { searchDocumentSchema } from '../../../reports/testing/search-schema.ts';
import { createBackend } from '../../../runner/create-backend.ts';
import { manual } from '../../../dev/documents/testing/readme.ts';
import { Sandbox } from '../../testing/sandbox.ts';

const PAGE = manual.get('docs/your-code/explore.md') ?? '';
const REGISTER = /```ts\n([^]*?)```/.exec(PAGE)?.[1] ?? '';
const FIXED = REGISTER.replace(
  'out.save(value);',
  `${/`(if \(value <=.*?)`/.exec(PAGE)?.[1] ?? ''} out.save(value);`,
);
const STEPS = /```yaml\n([^]*?)```/.exec(PAGE)?.[1] ?? '';
const FOUND = 'reports/out/register-explored';

let sandbox: Sandbox;

const write = (name: string, text: string): void => writeFileSync(join(sandbox.directory, name), text);
const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);
const explore = (...argv: string[]): Promise<number> => run('explore', '--system', './register.ts', ...argv);

beforeEach(() => {
  sandbox = new Sandbox();
  write('register.ts', REGISTER);
});
afterEach(() => {
  sandbox.remove();
});

describe('a violation that explore finds', () => {
  it('gets the same files as a failed seed, which run, replay and shrink to the same failure', async () => {
    expect(await explore('--json')).toBe(1);
    const { counterexample, run: found } = searchDocumentSchema.parse(JSON.parse(sandbox.stdout));
    const file = counterexample?.scenario ?? '';
    expect(counterexample).toMatchObject({
      shortest: true,
      steps: { length: 5 },
      scenario: `${FOUND}/scenario.yaml`,
    });
    const { hash, violation, files } = runDocumentSchema.parse(found);
    expect(existsSync(join(sandbox.directory, files.page ?? ''))).toBe(true);
    for (const argv of [
      ['replay', files.trace ?? ''],
      ['--scenario', file],
    ]) {
      expect(await run(...argv, '--json')).toBe(1);
      expect(JSON.parse(sandbox.stdout)).toMatchObject({ hash, violation });
    }
    expect(await run('--scenario', file, '--shrink-for', '10s', '--json')).toBe(1);
    const shrunk = readFileSync(
      join(sandbox.directory, runDocumentSchema.parse(JSON.parse(sandbox.stdout)).shrunk?.scenario ?? ''),
      'utf8',
    );
    expect(await run('why', files.trace ?? '')).toBe(2);
    expect(sandbox.stderr).toEqual(expect.stringContaining('steps of this run are fixed'));
    expect(shrunk.match(/^ {2}- /gm)).toHaveLength(5);
  });

  it('shows every step', async () => {
    await explore();
    expect(sandbox.stdout).toMatch(
      /^VIOLATED {2}the-backup-has-every-confirmed-value {2}register, in 5 steps/,
    );
    expect(sandbox.stdout.match(/(?<=^ {2})\d(?= {2})/gm)?.join('')).toBe('12345');
    expect(sandbox.stdout).toContain('the shortest within the bounds');
  });
});

describe('the steps in a scenario file', () => {
  it('are run as they are written, and those that cannot happen are named', async () => {
    write('steps.yaml', STEPS);
    expect(await run('--scenario', './steps.yaml', '--no-shrink')).toBe(1);
    write('steps.yaml', STEPS.replace('deliver: copied', 'deliver: copeid'));
    expect(await run('--scenario', './steps.yaml')).toBe(0);
    expect(sandbox.stdout).toContain('these steps could not happen: 4');
  });

  it.each([
    ['to: backup, sent: 2', 'to: bakup, sent: 2', /steps\.yaml:7:.*bakup/],
    ['steps:', 'duration: 1s\nsteps:', /duration together with steps/],
    ['request: increment', 'reqest: increment', /unknown step reqest/],
  ])('are rejected with exit code 2 if "%s" is replaced by "%s"', async (right, wrong, message) => {
    write('steps.yaml', STEPS.replace(right, wrong));
    expect(await run('--scenario', './steps.yaml')).toBe(2);
    expect(sandbox.stderr).toMatch(message);
  });
});

describe('explore without a violation', () => {
  beforeEach(() => {
    write('register.ts', FIXED);
  });

  it('reports that the search is complete, or the depth that it reached', async () => {
    expect(await explore('--quiet')).toBe(0);
    expect(sandbox.stdout).toMatch(
      /^COMPLETE {2}register: \d+ states, nothing found with at most 2 requests, 1 crash\n$/,
    );
    expect(await explore('--depth', '3', '--quiet')).toBe(0);
    expect(sandbox.stdout).toBe('INCOMPLETE  register: nothing found up to depth 3\n');
    expect(await explore('--requests', 'any', '--for', '30ms')).toBe(0);
    expect(sandbox.stdout).toMatch(/nothing found up to depth \d+\n {2}stopped +the time limit was reached/);
  });

  it('says that a two-phase commit never reached a commit, and which bounds cut the search', async () => {
    const example = fileURLToPath(new URL('../../../examples/two-phase-commit.ts', import.meta.url));
    write(
      'commit.ts',
      readFileSync(example, 'utf8').replace('({ impatient: true })', '({ impatient: false })'),
    );
    const search = (timers: string, ...argv: string[]): Promise<number> =>
      run('explore', '--system', './commit.ts', '--crashes', '0', '--timers', timers, ...argv);
    sandbox.tickMs = 0;
    expect(await search('give-up=1')).toBe(0);
    expect(sandbox.stdout).toMatch(/^COMPLETE .* with at most 0 crashes, 0 begin timers\n/);
    expect(sandbox.stdout).toMatch(/unreached +states that only seeds reach: .*committed/);
    expect(await search('begin=1', '--duplicates', '0', '--json')).toBe(0);
    expect(searchDocumentSchema.parse(JSON.parse(sandbox.stdout))).toMatchObject({
      verdict: 'complete',
      boundsReached: ['crashes', 'duplicates', 'timers.begin', 'timers.give-up', 'timers.outcome-missing'],
      reached: { labels: ['collecting votes', 'committed', 'prepared'], timers: ['begin'] },
      neverReached: {
        labels: ['aborted'],
        messages: ['ask-outcome'],
        timers: ['give-up', 'outcome-missing'],
      },
    });
  });

  it('reports how far it got on Ctrl-C', async () => {
    let yields = 0;
    sandbox.onYield = () => void ((yields += 1) === 10 && sandbox.pressCtrlC());
    expect(await explore('--requests', 'any', '--json')).toBe(130);
    const { ending, depth } = searchDocumentSchema.parse(JSON.parse(sandbox.stdout));
    expect(ending).toBe('interrupted');
    expect(depth).toBeGreaterThan(0);
  });

  it('fails with a seed that fails beyond the bounds', async () => {
    write('register.ts', FIXED.replace('>= most', '< 2'));
    expect(await explore('--requests', '1')).toBe(1);
    expect(sandbox.stdout).toMatch(
      /^VIOLATED +the-backup-has[^]*by a seed[^]*seed +\d+ violates it[^]*--system \.\/register\.ts/,
    );
  });

  it('fails if an invariant had nothing to check', async () => {
    write('register.ts', FIXED.replace('properties: [', "properties: [always('never met', () => null),"));
    expect(await explore()).toBe(4);
    expect(sandbox.stdout).toContain('nothing to check in any state: never-met');
  });

  it('searches the built-in Raft core, whose members are symmetric', async () => {
    expect(
      await run('explore', '--scenario', 'raft', '--depth', '8', '--strategy', 'breadth', '--json'),
    ).toBe(0);
    expect(JSON.parse(sandbox.stdout)).toMatchObject({
      verdict: 'incomplete',
      readsClocks: true,
      depth: 8,
      alike: [['member1', 'member2', 'member3']],
    });
  });
});

describe('explore rejects', () => {
  it.each([
    [['--timers', 'tick=1'], "there is no timer 'tick'; the nodes have none"],
    [['--crashes', 'many'], 'or any'],
    [['--properties', 'requests-delivered'], '--properties names none'],
    [['--memory', '1kB'], 'from 256MB to 16GB'],
    [['--strategy', 'depth'], 'breadth'],
  ])('the options %j', async (argv, message) => {
    expect(await explore(...argv)).toBe(2);
    expect(sandbox.stderr).toContain(message);
  });

  it.each([
    [
      'out.save(value);',
      'out.save(value + Math.floor(Math.random()));',
      3,
      /register\.ts:\d+:\d+: Math\.random is called/,
    ],
    [
      'return { ...state, value };',
      'state.value = value; return state;',
      2,
      /register\.ts:\d+:\d+: .*changes a value in place/,
    ],
    ["world.state('backup')", "world.state('bakup')", 2, /register\.ts:\d+:\d+: .*there is no node 'bakup'/],
    [
      'requests: {',
      'explore: { within: (state) => state.term <= 3 }, requests: {',
      2,
      /within is false for the first state of primary/,
    ],
    ['requests: {', 'explore: { within() {} }, requests: {', 2, /within must return true or false/],
    ['import { always,', 'import { httpClient, always,', 2, /runs programs/],
  ])('a system in whose source "%s" is replaced by "%s"', async (right, wrong, code, message) => {
    const nodes = wrong.includes('httpClient') ? 'nodes: { user: httpClient(),' : 'nodes: {';
    write('register.ts', FIXED.replace(right, wrong).replace('nodes: {', nodes));
    expect(await explore()).toBe(code);
    expect(sandbox.stderr).toMatch(message);
  });

  it('a violation that depends on data which the search left in a module variable', async () => {
    const counting = FIXED.replace('const replica:', 'let steps = 0;\nconst replica:');
    write(
      'register.ts',
      counting.replace(
        "if (input.kind === 'request') {",
        'if ((steps += 1) > 5) return { value: 0, confirmed: 1 };\n$&',
      ),
    );
    expect(await explore('--strategy', 'breadth')).toBe(3);
    expect(sandbox.stderr).toContain('a module-level variable');
  });

  it.each([['explore'], ['--seed=1']])(
    'a misspelt known bug of the Raft core, with a suggestion, when invoked with %s',
    async (word) => {
      expect(await run(word, '--system', 'lockstep:raft', '--mutant', 'no-nop')).toBe(2);
      expect(sandbox.stderr).toContain('did you mean no-noop?');
    },
  );

  it('a scenario of the controllers', async () => {
    expect(await run('explore', '--scenario', 'chaos')).toBe(2);
    expect(sandbox.stderr).toContain('raft-snapshots');
  });
});
