import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Sandbox } from '../../../../../cli/testing/sandbox.ts';
import { effectsOf } from '../../../../../reports/failure/trace-fields.ts';
import { createBackend } from '../../../../../runner/create-backend.ts';
import { moment } from '../../../../../sim/index.ts';
import type { TraceEvent } from '../../../../../sim/index.ts';

/** Its start does so much that the step is shortened. The term is never synced. */
const MEMBER = `import { existsSync, readFileSync, writeFileSync } from 'node:fs';
let term = existsSync('term') ? Number(readFileSync('term', 'utf8')) : 0;
for (let part = 0; part < 6; part += 1) writeFileSync('part' + part, 'a long text '.repeat(9), { flush: true });
export function nextTerm() {
  writeFileSync('term', String((term += 1)));
  return term;
}`;

const SYSTEM = `import { always, defineSystem, program } from 'lockstep';
const terms = (responses) => responses.flatMap(({ response }) => response.result ?? []);
export default defineSystem({
  nodes: { a: program('./member.mjs') },
  requests: { a: [{ call: 'nextTerm' }] },
  faults: ['crash'],
  defaultProperties: false,
  properties: [always('terms differ', ({ responses }) => new Set(terms(responses)).size === terms(responses).length)],
});`;

const sandbox = new Sandbox();
writeFileSync(join(sandbox.directory, 'member.mjs'), MEMBER);
writeFileSync(join(sandbox.directory, 'system.mjs'), SYSTEM);
afterAll(() => sandbox.remove());

async function outputOf(...argv: string[]): Promise<string> {
  await sandbox.run(createBackend(sandbox.host()), ...argv);
  return sandbox.stdout;
}

/** Returns the times of the starts that a trace has with a loss of data. */
function lossesIn(trace: string): readonly number[] {
  const events = trace
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as TraceEvent);
  const isLoss = ({ note }: Record<string, unknown>): boolean =>
    Reflect.get(Object(note) as object, 'kind') === 'lost';
  return events.filter((event) => effectsOf(event).some(isLoss)).map(({ t }) => t);
}

it('names the last loss of a trace on the screen, in the report and in the story', async () => {
  let runsWithLoss = 0;
  for (const seed of ['1', '2', '3', '4', '5', '6']) {
    const screen = await outputOf('--system', './system.mjs', '--seed', seed, '--no-shrink');
    const folder = join(sandbox.directory, `reports/out/system-${seed}`);
    const loss = lossesIn(readFileSync(join(folder, 'trace.jsonl'), 'utf8')).at(-1);
    // A crash between emptying the file and writing it repeats a term without any loss.
    if (loss === undefined) continue;
    runsWithLoss += 1;
    const report = readFileSync(join(folder, 'report.txt'), 'utf8');
    const story = await outputOf('show', join(folder, 'trace.jsonl'), '--story');

    const step = new RegExp(
      `${moment(loss).slice(0, -7)}\\.\\d+ a (?:(?!\\d:\\d\\d\\.).)*loses unsynced changes`,
    );
    for (const text of [screen, report, story]) expect(text.replaceAll(/\s+/g, ' ')).toMatch(step);
  }
  expect(runsWithLoss).toBeGreaterThanOrEqual(3);
});
