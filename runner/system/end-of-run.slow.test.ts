import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { writeTree } from '../../platform/testing/temporary-project.ts';
import { campaignDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { SystemInput } from '../../sim/index.ts';
import { createBackend } from '../create-backend.ts';
import { inputOf, scenarioOf } from './scenario-input.ts';
import { parseSystemScenario, printSystemScenario } from './system-scenario.ts';
import type { SystemScenario } from './system-scenario.ts';

/** Runs the command on a system with one program. `parts` are more options of the system. */
async function command(app: string, parts: string, ...argv: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeTree(sandbox.directory, {
    'app.mjs': app,
    'system.mjs': `import { answersInTheEnd, defineSystem, httpClient, program } from 'lockstep';
      const app = program('./app.mjs');
      export default defineSystem({ nodes: { app }, faults: [], duration: 1e6, ${parts} });`,
  });
  const code = await sandbox.run(createBackend(sandbox.host()), '--system', './system.mjs', ...argv);
  return { code, output: sandbox.stdout, directory: sandbox.directory };
}

it.each([
  ['--seed', '1', runDocumentSchema, { undecided: expect.stringContaining('a timer of 2 h') as string }],
  ['--seeds', '1..2', campaignDocumentSchema, { undecidedRuns: 2 }],
])(
  'with %s, an undecided property is named under the heading and in JSON',
  async (option, seeds, schema, field) => {
    const given = [
      `let n = 0;
      const serve = (_, response) => setTimeout(() => response.end(), (n += 1) % 3 === 0 ? 7_200_000 : 0);
      (await import('node:http')).createServer(serve).listen(80);`,
      "nodes: { app, ann: httpClient() }, requests: { ann: [{ url: 'http://app/' }] }, properties: [answersInTheEnd()]",
      option,
      seeds,
    ] as const;
    const { code, output } = await command(...given);
    // No run of the campaign decides the property.
    expect(code).toBe(option === '--seed' ? 0 : 4);
    expect(output).toMatch(/^(?:INCOMPLETE|VACUOUS).*\n +\w+ +answers-in-the-end/);
    expect(output).toMatch(/\n +undecided +answers-in-the-end/);
    expect((await command(...given, '--require-complete')).code).toBe(4);
    const { properties } = schema.parse(JSON.parse((await command(...given, '--json')).output));
    expect(properties.find(({ id }) => id === 'answers-in-the-end')).toMatchObject({
      status: 'not-exercised',
      ...field,
    });
  },
);

it('a shrunk failure keeps its clues and its wait', async () => {
  const hangs = 'export const ask = () => new Promise(() => {});';
  const { code, output, directory } = await command(
    hangs,
    "properties: [answersInTheEnd({ ask: 'ask' })]",
    '--seeds',
    '1..1',
  );
  expect(code).toBe(1);
  expect(output).toMatch(/seed 1, shrunk[^]*waits for +nothing that can end/);
  expect(readFileSync(join(directory, 'reports/out/system-1/scenario.yaml'), 'utf8')).toContain(
    'maxRecovery: 1h',
  );
});

it('a scenario file has the timing of programs only if it states it', () => {
  const system = defineSystem({
    nodes: { app: { timers: [], start: () => 0, step: () => 0 } },
    faults: [],
    properties: [always('true', () => true)],
  });
  const plain = system.generate(1);
  const when = { on: 'send', n: 2, phase: 'statement', statement: 'update "items" set a = ?: #' } as const;
  const timed: SystemInput = {
    seed: 1,
    profile: {
      ...plain.profile,
      statementLatency: [0, 5000],
      handlerLatency: [7, 7],
      ackDelay: 40_000,
      maxOpenCalls: 2,
    },
    span: { ...plain.span, maxRecovery: 90 * SECOND },
    plan: {
      requests: [],
      faults: [{ at: SECOND, fault: { kind: 'crash', node: 'app', signal: 'SIGKILL', when } }],
    },
  };
  for (const input of [plain, timed]) {
    const text = printSystemScenario(
      scenarioOf({ name: 'it', summary: 'it', system: './it.js' }, input),
      system,
    );
    const read = parseSystemScenario('it.yaml', text, { system, properties: [] });
    expect(inputOf(read as SystemScenario, 1, system)).toEqual(input);
  }
});
