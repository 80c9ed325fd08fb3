import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { createBackend } from '../runner/create-backend.ts';
import { loadSystem } from '../runner/system/load-system.ts';
import { gate } from './gate.ts';
import { directoryOf } from './run/counterexample-files.ts';
import { runGate } from './system/system-gate.ts';
import { counterSystem } from './testing/counter-system.ts';

const LOCATION = { file: 'gates/same-warnings.slow.test.ts', test: 'warnings' };
const NO_OVERRIDES = { replay: null, seed: null, runs: null, shard: null };

const SYSTEM = `import { SECOND, always, defineSystem, httpClient, program } from 'lockstep';
export default defineSystem({
  nodes: { app: program('./server.mjs', { restart: '1s' }), ann: httpClient() },
  requests: { ann: [{ url: 'http://app:8080/' }] },
  faults: [],
  duration: 15 * SECOND,
  properties: [always('it holds', ({ now }) => now >= 0)],
  defaultProperties: false,
});`;

afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directoryOf(LOCATION), { recursive: true, force: true });
});

/** Returns what a gate prints when it passes. */
async function printedBy(run: () => unknown): Promise<string> {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  log.mockClear();
  await run();
  return log.mock.calls.join('\n');
}

/** Returns the lines of a summary that have the label `warnings`. */
function warningsIn(summary: string): string | undefined {
  return /^ {2}warnings {3}.*(\n {13}.*)*/m.exec(summary)?.[0];
}

it.each([
  [
    'dies without a fault',
    `if (served === 10) setTimeout(() => { throw new Error('no basket'); });`,
    'no basket',
  ],
  ['fails a third of its requests', 'if (served % 3 === 0) response.statusCode = 500;', '500'],
])(
  "a gate and its shard print the command's warnings about a server that %s",
  async (_name, mistake, sign) => {
    const sandbox = new Sandbox();
    onTestFinished(() => sandbox.remove());
    const server = `import { createServer } from 'node:http';
let served = 0;
createServer((_request, response) => { served += 1; ${mistake} response.end('ok'); }).listen(8080);`;
    writeFileSync(join(sandbox.directory, 'server.mjs'), server);
    writeFileSync(join(sandbox.directory, 'system.ts'), SYSTEM);
    await sandbox.run(
      createBackend(sandbox.host()),
      '--system',
      './system.ts',
      '--seeds',
      '1..2',
      '--jobs',
      '1',
    );
    const { system } = await loadSystem('./system.ts', sandbox.directory);
    const options = { runs: 2, requireComplete: true };

    const printed = {
      system: await printedBy(() => runGate(system, options, NO_OVERRIDES, LOCATION)),
      shard: await printedBy(() =>
        runGate(system, options, { ...NO_OVERRIDES, shard: { number: 1, of: 1 } }, LOCATION),
      ),
    };

    const expected = warningsIn(sandbox.stdout);
    expect(expected).toContain(sign);
    expect(Object.entries(printed).map(([form, text]) => [form, warningsIn(text)])).toEqual(
      Object.keys(printed).map((form) => [form, expected]),
    );
  },
);

it('a pass prints one line with the runs, faults and checks that the runs had', async () => {
  let summary = { runs: 0, exercised: {} };
  const crash = { at: 1, fault: { kind: 'crash', node: 'counter', for: 1 } } as const;
  const spec = (seed: number) => {
    const input = counterSystem.generate(seed);
    return counterSystem.build({ ...input, plan: { ...input.plan, faults: [crash] } });
  };

  const text = await printedBy(() => (summary = gate({ of: fc.nat(), spec, runs: 3 })));

  const own = Object.entries<number>(summary.exercised).filter(
    ([id]) => !['no-crash', 'no-storm'].includes(id),
  );
  const checks = own.reduce((sum, [, times]) => sum + times, 0).toLocaleString('en');
  expect(text).toMatch(new RegExp(`^PASSED {2}a pass prints [^\\n]*: 3 runs, 3 faults, ${checks} checks$`));
});

it('a budget that ends a gate before its runs leaves it incomplete, with both numbers', async () => {
  const options = { runs: 1_000_000, budget: '1ms', requireComplete: true };
  expect(await runGate(counterSystem, options, NO_OVERRIDES, LOCATION)).toMatch(
    /^INCOMPLETE[^]*its budget left time for \d+ runs? of\s+1,000,000/,
  );
});
