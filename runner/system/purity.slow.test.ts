import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { noInterrupt } from '../../cli/testing/no-interrupt.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import { RepeatCheck } from '../campaign/workers/repeat-check.ts';
import { createBackend } from '../create-backend.ts';

let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

const run = (...argv: string[]): Promise<number> => sandbox.run(createBackend(sandbox.host()), ...argv);

const HEAD = `import { always, defineSystem } from 'lockstep';
const holds = always('all is well', () => true);
`;

/** A system whose only node gets a request and handles a timer. `step` is the code that it then runs. */
function working(step: string, before = ''): void {
  const node = `{
  timers: ['work'],
  start: (_self, _disk, _incarnation, _now, out) => { out.setTimer(0, 1_000_000, 2_000_000); return { list: [] }; },
  step(state, input, _now, out) {
    ${step}
    return state;
  },
}`;
  const code = `${HEAD}${before}\nexport default defineSystem({ nodes: { a: ${node} }, faults: [], properties: [holds] });`;
  writeFileSync(join(sandbox.directory, 'my.ts'), code);
}

const ONE_RUN = ['--seed', '1'];
const CAMPAIGN = ['--seeds', '1..9', '--jobs', '1'];

describe.each([[ONE_RUN], [CAMPAIGN]])(
  'the command with the options %j names the source location of an impure process',
  (argv) => {
    it.each([
      ['Math.random()', 'Math.random'],
      ['Date.now()', 'Date.now'],
      ['new Date()', 'new Date'],
      ['Date()', 'Date'],
      ['performance.now()', 'performance.now'],
      ['crypto.randomUUID()', 'crypto.randomUUID'],
      ['setTimeout(() => {}, 1)', 'setTimeout'],
    ])('that calls %s, whatever it does with the result', async (call, name) => {
      working(call);
      expect(await run('--system', 'my.ts', ...argv)).toBe(3);
      expect(sandbox.stderr).toMatch(/^error: my\.ts:8:\d+: a calls /);
      expect(sandbox.stderr).toContain(
        `a calls ${name} when it handles its timer work: only the seed may determine`,
      );
    });

    it('that changes a value in place', async () => {
      working('state.list.push(1);');
      expect(await run('--system', 'my.ts', ...argv)).toBe(2);
      expect(sandbox.stderr).toMatch(
        /^error: my\.ts:8:16: a changes a value in place when it handles its timer work/,
      );
    });
  },
);

/** Runs the command that the last error has suggested. */
function runAsAdvised(): Promise<number> {
  const [, options = ''] = /Run it again with: .*?(--seed.*)/.exec(sandbox.stderr) ?? [];
  return run(...options.split(' '));
}

it('the command that a campaign suggests for data outside a state shows the mistake too', async () => {
  working('if (input.kind === "timer" && (times += 1) > 1) out.send(0, times);', 'let times = 0;');
  expect(await run('--system', 'my.ts', '--seeds', '3..9')).toBe(3);
  expect(await runAsAdvised()).toBe(3);
});

it.each([1, 2])(
  'a campaign with %i jobs detects data that a process keeps outside its state',
  async (size) => {
    working('if (input.kind === "timer" && (times += 1) > 1) out.send(0, times);', 'let times = 0;');
    const scenarioOf = async (): Promise<OpenScenario> => {
      const bench = await createBackend(sandbox.host()).backendFor('./my.ts', null);
      return bench.open('./my.ts', { nodes: null, durationMicros: null, config: null, properties: null });
    };
    const own = await scenarioOf();
    // Another thread loads the module for itself.
    const others = size === 1 ? own : await scenarioOf();
    const { result, observations } = await others.prepare(1, true).run(noInterrupt);
    const made = { seed: 1, result, observations, faults: 0, skipped: 0, realMs: 1 };
    const check = new RepeatCheck(own, [], sandbox.host());
    const pool = { size, runs: () => Promise.reject(new Error('this thread makes the run itself')) };
    await expect(check.take(made, pool)).rejects.toThrow('seed 1 of my gave a different result');
  },
);

it.each(['out.save(state.list);', 'out.send(0, state.list);'])(
  'a run that no campaign repeats refuses a change of the value in %s',
  async (effect) => {
    working(`if (input.kind === 'timer') { ${effect} state.list.push(1); }`);
    const backend = await createBackend(sandbox.host()).backendFor('./my.ts', null);
    const scenario = backend.open('./my.ts', {
      nodes: null,
      durationMicros: null,
      config: null,
      properties: null,
    });
    const hash = scenario
      .prepare(1, true)
      .run(noInterrupt)
      .then(({ result }) => result.hash);
    await expect(hash).rejects.toMatchObject({
      message: expect.stringContaining(
        'a changes a value in place when it handles its timer work',
      ) as unknown,
      position: { file: './my.ts', line: 8 },
    });
  },
);

it.each([[ONE_RUN], [CAMPAIGN]])(
  'the command with the options %j names the stack frames of an error that a process throws',
  async (argv) => {
    working('nameOf(undefined);', 'function nameOf(node) { return node.name; }');
    expect(await run('--system', 'my.ts', ...argv, '--no-shrink', '--verbose')).toBe(1);
    const said = sandbox.stdout.replace(/\s+/g, ' ');
    expect(said).toContain('it threw at nameOf (my.ts:3:37), called by step (my.ts:8:5)');
    expect(said).toContain("found Cannot read properties of undefined (reading 'name')");
  },
);

it('names a source file with a space and a letter outside ASCII by its path', async () => {
  writeFileSync(join(sandbox.directory, 'grüße 1.ts'), 'export const greet = () => Math.random();');
  working('greet();', "import { greet } from './grüße 1.ts';");
  expect(await run('--system', 'my.ts', ...ONE_RUN)).toBe(3);
  expect(sandbox.stderr).toMatch(/^error: \S*grüße 1\.ts:1:/);
});

it('a campaign detects data that a property keeps between runs', async () => {
  const remembers = `
const seen = new Set();
const once = {
  name: 'once',
  properties: [{ id: 'once', sentence: 'Each time comes once.', requirements: [], kind: 'always' }],
  monitor: (view, report) => ({
    onStart() {
      report.exercise('once');
      if (seen.size >= 3) report.violate('once', { node: 0, message: 'again', expected: 'one', seen: 'two' });
      seen.add(seen.size);
    },
  }),
};`;
  working('', remembers);
  const file = join(sandbox.directory, 'my.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replace('[holds]', '[holds, once]'));
  expect(await run('--system', 'my.ts', '--seeds', '1..9', '--jobs', '1')).toBe(3);
  expect(sandbox.stderr).toMatch(
    /^error: seed \d of my gave a different result .*: first violated \(once: again\) .*; then passed/,
  );
  expect(sandbox.stderr).toContain('a property or a process keeps data in a module-level variable');
  expect(await runAsAdvised()).toBe(3);
});

it('a campaign detects data that a property keeps between runs of programs', async () => {
  writeFileSync(join(sandbox.directory, 'idle.js'), 'setInterval(() => {}, 1000);');
  const code = `import { always, defineSystem, program } from 'lockstep';
let latest = 0;
const goesOn = always('time goes on', ({ now }) => {
  const before = latest;
  latest = now;
  return now >= before;
});
export default defineSystem({ nodes: { a: program('./idle.js') }, faults: [], properties: [goesOn] });`;
  writeFileSync(join(sandbox.directory, 'my.ts'), code);
  expect(await run('--system', 'my.ts', '--seeds', '1..9', '--jobs', '1')).toBe(3);
  expect(sandbox.stderr).toContain('gave a different result');
  expect(sandbox.stderr).toContain('Usually a property keeps data in a module-level variable');
  expect(sandbox.stderr).toContain('only the first run differed');
});

it('explains that a property must not change a state', async () => {
  const sorts = `always('sorted', (world) => world.state('a')?.list.sort().length !== 3)`;
  working('', `const sorted = ${sorts};`);
  const file = join(sandbox.directory, 'my.ts');
  writeFileSync(
    file,
    readFileSync(file, 'utf8')
      .replace('{ list: [] }', '{ list: [2, 1] }')
      .replace('[holds]', '[holds, sorted]'),
  );
  expect(await run('--system', 'my.ts', ...ONE_RUN)).toBe(2);
  expect(sandbox.stderr).toMatch(/^error: my\.ts:3:\d+: .*\(states are immutable: change a copy\)/);
});
