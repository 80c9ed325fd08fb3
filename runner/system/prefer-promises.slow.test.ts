import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

/** Returns a counter whose rule fails at its first request, and whose promise fails at this count. */
const systemWith = (
  limit: number,
  tier = 'guarantee',
): string => `import { always, defineSystem } from 'lockstep';
const rule = always('rule', (world) => (world.state('a') ?? 0) < 1);
const promise = always('promise', (world) => (world.state('a') ?? 0) < ${limit});
const inTier = (family, tier) => ({ ...family, properties: family.properties.map((info) => ({ ...info, tier })) });
export default defineSystem({
  nodes: { a: { timers: [], start: () => 0, step: (count) => count + 1 } },
  requests: { a: ['add'] },
  faults: [],
  properties: [inTier(rule, 'conformance'), inTier(promise, '${tier}')],
});`;

it.each([
  ['promise', 'it breaks later', 2, []],
  ['rule', 'no promise breaks', Infinity, []],
  ['promise', 'the user has selected both', 2, ['--properties', 'rule,promise']],
  ['rule', 'the user has selected only that', 2, ['--properties', 'rule']],
])('a seed, a campaign and a replay report the %s if %s', async (property, _when, limit, options) => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeFileSync(join(sandbox.directory, 'counter.ts'), systemWith(limit));
  const system = ['--system', './counter.ts', '--no-shrink', ...options];
  const replay = ['replay', 'reports/out/counter-1/trace.jsonl'];
  for (const argv of [
    [...system, '--seed', '1', '--trace'],
    replay,
    [...system, '--seeds', '1..1'],
    replay,
  ]) {
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv, '--json')).toBe(1);
    expect(sandbox.stdout).toContain(`"violation":{"property":"${property}"`);
  }
});

/** Runs the command on a counter, and returns its screen as one line. */
async function screenOf(source: string, ...argv: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeFileSync(join(sandbox.directory, 'counter.ts'), source);
  const code = await sandbox.run(
    createBackend(sandbox.host()),
    '--system',
    './counter.ts',
    '--no-shrink',
    ...argv,
  );
  expect(code, sandbox.stderr).toBe(1);
  return sandbox.stdout.replaceAll(/\s+/g, ' ');
}

it('the screen of a promise names the rule that failed first', async () => {
  expect(await screenOf(systemWith(2), '--seed', '1')).toContain(
    'The conformance rule rule failed first, at 0:',
  );
});

it('a rule does not hide a lemma', async () => {
  expect(await screenOf(systemWith(2, 'lemma'), '--seed', '1')).toMatch(/^VIOLATED promise /);
});

it('--until-failure runs 20 further seeds after a rule, and says that they violate nothing else', async () => {
  const screen = await screenOf(systemWith(Infinity), '--until-failure', '--jobs', '1');

  expect(screen).toContain('21 runs (seeds 1..21)');
  expect(screen).toContain('the checked promises and lemmas have held in all 21 seeds');
});

it('--until-failure stops at a rule, and claims nothing else, if only rules are checked', async () => {
  const screen = await screenOf(systemWith(2), '--until-failure', '--jobs', '1', '--properties', 'rule');

  expect(screen).toContain('1 run (seeds 1..1)');
  expect(screen).not.toContain('only conformance');
});

it('a campaign shows the promise that a later seed violates, and not the rule of the first', async () => {
  const rare = systemWith(Infinity).replace(
    /\(world\) => [^\n]* < Infinity/,
    "(world) => world.state('a') !== 1 || world.now % 5_000 !== 0",
  );

  const screen = await screenOf(rare, '--until-failure', '--jobs', '1');

  expect(screen).toMatch(/virtual time promise seed (?!1 )/);
  expect(screen).not.toContain('only conformance');
});
