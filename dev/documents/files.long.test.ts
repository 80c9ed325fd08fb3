import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { createBackend } from '../../runner/create-backend.ts';
import { block } from './testing/readme.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

const sandbox = new Sandbox();
afterAll(() => {
  sandbox.remove();
});
const run = (...argv: string[]): Promise<number | null> =>
  sandbox.run(createBackend(sandbox.host()), ...argv);

/**
 * Returns the one-line report and the scenario of the shrunk failure of a system with the page's counter, and
 * checks that it replays.
 */
async function failureOf(name: string, system: string): Promise<{ report: string; scenario: string }> {
  writeFileSync(join(sandbox.directory, 'counter.ts'), block('counter.ts'));
  writeFileSync(join(sandbox.directory, `${name}.ts`), system);
  const argv = [
    '--system',
    `./${name}.ts`,
    '--seeds',
    '1..12',
    '--duration',
    '10s',
    '--jobs',
    '1',
    '--out',
    name,
  ];
  expect(await run(...argv), sandbox.stderr).toBe(1);
  const report = sandbox.stdout.replace(/\s+/g, ' ');
  const files = readdirSync(join(sandbox.directory, name), { recursive: true, encoding: 'utf8' });
  const folder = join(name, files.find((file) => file.endsWith('shrunk')) ?? '');
  expect(await run('replay', join(folder, 'trace.jsonl')), sandbox.stderr).toBe(1);
  return { report, scenario: readFileSync(join(sandbox.directory, folder, '../scenario.yaml'), 'utf8') };
}

it('finds the race between two programs, and reports the operations of both', async () => {
  const { report } = await failureOf('race', block('two-counters.ts'));
  for (const node of ['ann', 'bob'])
    expect(report).toMatch(new RegExp(` ${node} calls next\\(\\); reads /count`));
  expect(report).toMatch(/\(just before the change by (?:ann|bob)\)/);
});

it("finds that a kill between two file operations leaves one program's file empty", async () => {
  const alone = block('two-counters.ts')
    .replace(', bob: counter', '')
    .replace(", bob: [{ call: 'next' }]", '')
    .replace('faults: []', "faults: ['kill']")
    .replace('map(({ response }) => response.result)', 'flatMap(({ response }) => response.result ?? [])');
  const { report, scenario } = await failureOf('kill', alone);
  expect(report).toContain('empties /count; is killed by SIGKILL');
  expect(scenario).toMatch(/signal: SIGKILL, afterChange: \d/);
});
