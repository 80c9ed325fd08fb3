import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, defineSystem, httpClient } from '../../../exports/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';

/** Responds to each line after the number of milliseconds that the line states. */
const SERVER = `import { createServer } from 'node:net';
  import { createInterface } from 'node:readline';
  createServer((socket) => {
    createInterface({ input: socket }).on('line', (ms) => setTimeout(() => socket.write('.'), Number(ms)));
  }).listen(7);`;

const CLIENT = `import { once } from 'node:events';
  import { connect } from 'node:net';
  let socket;
  export async function ask(line) {
    socket ??= connect(7, 'server');
    socket.write(line + '\\n');
    await once(socket, 'data');
  }`;

/** Returns the outcome of a request whose server loses power, on a connection that has had the `earlier` ones. */
async function outcomeOf(earlier: readonly number[], bytes: number, crashAfterMs: number): Promise<unknown> {
  const system = defineSystem({
    nodes: { server: programWith(SERVER), client: programWith(CLIENT), ann: httpClient() },
    chaos: 5 * SECOND,
    properties: [always('true', () => true)],
  });
  const requests = [...earlier, '500'.padEnd(bytes)].map((line, index) => ({
    at: (index + 1) * SECOND,
    node: 'client',
    body: { call: 'ask', with: [line] },
  }));
  const at = requests.length * SECOND + crashAfterMs * MILLISECOND;
  const faults = [{ at, fault: { kind: 'crash', node: 'server', for: SECOND } } as const];
  return (await observedRun(system, { requests, faults })).responses[earlier.length] ?? 'hangs';
}

const RESET = { error: 'read ECONNRESET' };

it.each([
  ['20 ms after a request', RESET, [1], 10, 20],
  ['80 ms after a request', 'hangs', [1], 10, 80],
  ['after the first request', 'hangs', [], 10, 20],
  ['after a large request', 'hangs', [1], 4000, 20],
  ['if the last response was slow', 'hangs', [1, 100], 10, 20],
  ['if responses have become quick again', RESET, [1, 100, 1], 10, 20],
])("a server's power loss %s gives %j", async (_name, outcome, earlier, bytes, crashAfterMs) => {
  expect(await outcomeOf(earlier, bytes, crashAfterMs)).toEqual(outcome);
});
