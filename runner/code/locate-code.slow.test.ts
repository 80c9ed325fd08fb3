import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../../cli/testing/sandbox.ts';
import { createBackend } from '../create-backend.ts';

const INVARIANT = "always('nothing is counted', (world) => !(world.state('a')?.count > 0))";

const systemWith = (property: string): string => `import { always, defineSystem } from 'lockstep';
import { handle } from './handler.ts';
const counter = {
  timers: ['expiry'],
  start: () => ({ count: 0, limit: 1 }),
  step(state, input, _now, out) {
    handle(state, input, out);
    return { count: state.count + 1, limit: 1 };
  },
};
export default defineSystem({
  nodes: { a: counter, b: { timers: [], start: () => 0, step: () => 0 } },
  requests: { a: ['add'] },
  faults: [],
  properties: [${property}],
});`;

/** Writes a system whose handler has a statement in its second line. Returns a function that runs a failing command. */
function projectWith(statement: string, property = INVARIANT): (...argv: string[]) => Promise<string> {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  writeFileSync(join(sandbox.directory, 'counter.ts'), systemWith(property));
  writeFileSync(
    join(sandbox.directory, 'handler.ts'),
    `export function handle(state, input, out) {\n${statement};\n}`,
  );
  return async (...argv) => {
    expect(await sandbox.run(createBackend(sandbox.host()), ...argv), sandbox.stderr).toBe(1);
    return sandbox.stdout;
  };
}

const RUN = ['--system', './counter.ts', '--seed', '1', '--no-shrink'];

it.each([
  ["out.send(1, { kind: 'ping' })", 'sends ping'],
  ['out.save(1)', 'saves'],
  ["out.note({ kind: 'counted' })", 'logs counted'],
  ['out.respond(input.id, 1)', 'responds'],
  ['out.setTimer(0, 5, 5)', 'sets timer expiry'],
  ['if (state.limit > 1) out.save(1)', 'reads state.limit'],
  ['out.save(structuredClone(state))', 'saves'],
  ["throw new Error('no')", 'throws'],
])("a report names the line and the function of a user's state machine: %s", async (statement, action) => {
  expect(await projectWith(statement)(...RUN)).toContain(`  a  handler.ts:2  handle() ${action}\n`);
});

it('the shrunk run of a campaign and its replay name the line too', async () => {
  const run = projectWith('out.save(1)');
  expect(await run('--system', './counter.ts', '--seeds', '1..1', '--jobs', '1')).toContain(
    'handler.ts:2  handle() saves',
  );
  expect(await run('replay', 'reports/out/counter-1/shrunk/trace.jsonl')).toContain(
    'handler.ts:2  handle() saves',
  );
});

it("a report shows where a user's state machine has dropped the request of a missed deadline", async () => {
  const deadline = `{
    name: 'answered',
    properties: [{ id: 'answered', sentence: 'Requests get a response.', requirements: [], kind: 'eventually' }],
    monitor(view, report) {
      let wait;
      return {
        onRequest(_node, request) {
          wait ??= { request, since: view.now };
          report.wakeAt(wait.since + 1000);
        },
        onWake: () => report.violate('answered', { node: 0, message: 'late', expected: 'a response', seen: 'none', ...wait }),
      };
    },
  }`;
  const run = projectWith('if (state.limit > 1) out.respond(input.id, 1)', deadline);
  const report = await run(...RUN);
  expect(report).toMatch(
    /Where the add request to a at \S+ ended\n.* a +add request: sends nothing\n +counter\.ts:\d+ /,
  );
  expect(report).toMatch(/rarely earlier\n.* a +handler\.ts:2 {2}handle\(\) reads state\.limit\n/);
});
