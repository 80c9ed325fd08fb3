import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, always, defineSystem, httpClient } from '../../../../exports/index.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { TimerQueue } from '../../runtime/timer-queue.ts';
import { Connection } from './connection.ts';
import { LINUX_ACK_DELAY } from './delayed-ack.ts';
import type { Segment } from './segment.ts';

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
    duration: 5 * SECOND,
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

it('only the last part of a small response acknowledges the request', () => {
  const sent: Segment[] = [];
  const server = new Connection(
    {
      now: 0,
      ackDelay: LINUX_ACK_DELAY,
      after: (delay, callback) => new TimerQueue().add(delay, callback),
      send: (_to, segment) => void sent.push(segment),
      random: () => 0, // splits every write into single bytes
      isOwn: () => false,
      settleLater() {},
      forget() {},
    },
    { id: 'c', side: 'server', peer: 0, port: 7, sender: 40_000 },
  );
  server.handleSegment({
    kind: 'data',
    connection: 'c',
    to: 'server',
    received: 0,
    room: 99,
    at: 0,
    data: 'ping',
  });
  server.write('yes');
  expect(sent).toMatchObject([{ received: 0 }, { received: 0 }, { received: 4 }]);
});
