import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { createBackend } from '../runner/create-backend.ts';
import { loadSystem } from '../runner/system/load-system.ts';
import { SECOND } from '../sim/index.ts';
import { gate } from './gate.ts';
import { runGate } from './system/system-gate.ts';
import type { DefinedSystem, FaultPlan } from '../sim/index.ts';

/** The outcome that each mistake must have with any seed. An earlier outcome takes precedence. */
const MISTAKES: Record<string, string | undefined> = {
  wrongCode: 'violated',
  idleInvariant: 'vacuous',
  unreachableState: 'vacuous',
  triggerNeverComes: 'incomplete',
  forbiddenFault: 'incomplete',
};

const WARNING = 'the counter is slow';

const systems = fc.record({
  nodes: fc.integer({ min: 1, max: 3 }),
  seed: fc.integer({ min: 1, max: 999 }),
  crashAt: fc.integer({ min: 1, max: 3 }),
  mistakes: fc.subarray(Object.keys(MISTAKES), { maxLength: 2 }),
});

function filesOf({ nodes, crashAt, mistakes }: { nodes: number; crashAt: number; mistakes: string[] }) {
  const when = (mistake: string, text: string) => (mistakes.includes(mistake) ? text : '');
  const module = `import { always, defineSystem, sometimes } from 'lockstep';
const counter = { timers: [], start: () => 0, step: (count) => count + ${when('wrongCode', '-')}1 };
export default defineSystem({
  nodes: { ${['a', 'b', 'c']
    .slice(0, nodes)
    .map((name) => `${name}: counter`)
    .join(', ')} },
  requests: { a: ['add'] },
  responses: 'none',
  ${when('forbiddenFault', 'atMost: { down: 0 },')}
  findings: () => ({ found: () => [{ kind: 'slow', subjects: [], text: '${WARNING}' }] }),
  properties: [
    always('not negative', (world) => (world.state('a') ?? 0) >= 0),
    ${when('idleInvariant', "always('idle', () => null),")}
    ${when('unreachableState', "sometimes('huge', (world) => world.state('a') > 1e6),")}
  ],
});`;
  const scenario = `name: counter
summary: a crash
system: ./counter.ts
duration: 5s
recovery: 1s
faults: [{ at: ${crashAt}s, crash: a, for: 1us ${when('triggerNeverComes', ', afterSend: { n: 1 }')} }]
requests: [{ at: 4s, node: a, body: add }]`;
  const trigger = mistakes.includes('triggerNeverComes') && { when: { on: 'send', n: 1 } };
  const faults = [{ at: crashAt * SECOND, fault: { kind: 'crash', node: 'a', for: 1, ...trigger } }];
  return { module, scenario, plan: { faults, requests: [{ at: 4 * SECOND, node: 'a', body: 'add' }] } };
}

function outcomeOfGate(message: string | null) {
  if (message === null) return 'passed';
  if (message.includes('VIOLATED')) return 'violated';
  if (message.includes('never exercised')) return 'vacuous';
  return message.includes('INCOMPLETE') ? 'incomplete' : message;
}

/** Returns the outcome by each command and format, the text of each command, and the exit codes. */
async function commandOutcomes(sandbox: Sandbox, seed: number) {
  const [outcomes, texts, codes] = [{}, {}, new Set()];
  const run = (...argv: string[]) => sandbox.run(createBackend(sandbox.host()), ...argv);
  async function judge(name: string, ...argv: string[]) {
    await run(...argv);
    texts[name] = sandbox.stdout;
    codes.add(await run(...argv, '--require-complete', '--json', '--junit', 'junit.xml'));
    outcomes[`${name} as JSON`] = (JSON.parse(sandbox.stdout) as { verdict: string }).verdict;
    const junit = readFileSync(join(sandbox.directory, 'junit.xml'), 'utf8');
    outcomes[`${name} as JUnit`] = /<(?:failure|error)[^>]* type="(\w+)"/.exec(junit)?.[1] ?? 'passed';
  }
  const scenario = ['--scenario', './counter.yaml', '--no-shrink'];
  const seeds = [...scenario, '--seeds', `${seed}..${seed + 1}`];
  await judge('--seed', ...scenario, '--seed', String(seed), '--trace');
  await judge('replay', 'replay', `reports/out/counter-${seed}/trace.jsonl`);
  await judge('--seeds', ...seeds);
  for (const shard of ['1/2', '2/2']) await run(...seeds, '--shard', shard, '--out', 'shards');
  await judge('merge', 'merge', 'shards');
  return { outcomes, texts, codes: [...codes] };
}

async function gateOutcomes({ directory }: Sandbox, seed: number, plan: FaultPlan) {
  const { system } = await loadSystem('./counter.ts', directory);
  const options = { seed, runs: 2, requireComplete: true, shrinkFor: '1ms' };
  const overrides = { replay: null, seed: null, runs: null, shard: null };
  const location = { file: 'gates/same-verdict.long.test.ts', test: 'one verdict' };
  const byName = (subject: DefinedSystem | string, more = {}) =>
    runGate(subject, { ...options, ...more }, overrides, location);
  function bySpec() {
    try {
      const spec = (drawn: number) => system.build({ ...system.generate(drawn), plan });
      gate({ ...options, of: fc.nat(), spec, exercise: system.properties.map(({ id }) => id) });
      return null;
    } catch (error) {
      return String(error);
    }
  }
  const gates = {
    'a gate': () => byName(join(directory, 'counter.yaml')),
    'a gate with one run': () => byName(join(directory, 'counter.yaml'), { runs: 1 }),
    'a gate with drawn faults': () => byName(system, { of: fc.constant({ plan }) }),
    'a gate with a spec': bySpec,
  };
  const [outcomes, texts] = [{}, {}];
  const log = vi.spyOn(console, 'log').mockReturnValue();
  for (const [name, run] of Object.entries(gates)) {
    log.mockClear();
    const message = await run();
    outcomes[name] = outcomeOfGate(message);
    texts[name] = message ?? log.mock.calls.join('\n');
  }
  return { outcomes, texts };
}

it('every command, gate and format gives a system the outcome of its mistakes, and its warnings', async () => {
  onTestFinished(() => vi.restoreAllMocks());
  const seen = new Set();
  const property = fc.property(systems, async (drawn) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const { module, scenario, plan } = filesOf(drawn);
    writeFileSync(join(sandbox.directory, 'counter.ts'), module);
    writeFileSync(join(sandbox.directory, 'counter.yaml'), scenario);
    const expected = MISTAKES[drawn.mistakes[0] ?? ''] ?? 'passed';
    seen.add(drawn.mistakes[0]);

    const { outcomes, texts, codes } = await commandOutcomes(sandbox, drawn.seed);
    const gates = await gateOutcomes(sandbox, drawn.seed, plan);
    const all = { ...outcomes, ...gates.outcomes };

    // One run that lacks a required situation is only incomplete.
    const expectedOf = (name: string) =>
      expected === 'vacuous' && /^(?:--seed|replay) /.test(name) ? 'incomplete' : expected;
    expect(Object.entries(all).filter(([name, outcome]) => outcome !== expectedOf(name))).toEqual([]);
    expect(codes).toEqual([{ passed: 0, violated: 1 }[expected] ?? 4]);
    // The report of a violation has room only for that.
    if (expected === 'violated') return;
    const printed = Object.entries<string>({ ...texts, ...gates.texts });
    expect(printed.filter(([, text]) => !text.includes(WARNING))).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 16, endOnFailure: true });
  expect(seen).toEqual(new Set([undefined, ...Object.keys(MISTAKES)]));
});
