import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { always, defineSystem } from '../../../sim/index.ts';
import { program } from './program.ts';
import { hintFor } from './hints.ts';
import { runSystem } from './run-system.ts';

it('hints at the option files for a missing file, and at node names for a refused localhost connection', () => {
  const missing = new Error("ENOENT: no such file or directory, open './config.json'");
  expect(hintFor(missing)).toContain("program(…, { files: { 'config.json': '…' } })");
  const cause = new Error('connect ECONNREFUSED 127.0.0.1:9090');
  expect(hintFor(new Error('fetch failed', { cause }))).toContain('http://NAME:9090');
  // A server that is down does not indicate a mistake in the system definition.
  expect(hintFor(new Error('connect ECONNREFUSED 10.0.0.2:9090'))).toBeUndefined();
});

it('hints at a listener or a supervisor for an unhandled error event', () => {
  class Queue extends EventEmitter {}
  const thrownBy = (emitter: EventEmitter, stack: string): unknown => {
    try {
      emitter.emit('error', Object.assign(new Error('read ECONNRESET'), { stack }));
    } catch (error) {
      return error;
    }
    return undefined;
  };
  const ofQueue = hintFor(thrownBy(new Queue(), 'Error: read ECONNRESET\n    at queue.ts:3:1'));
  expect(ofQueue).toMatch(/the event 'error' of a Queue: add on\('error', …\) to it\..*tolerate: /);
  class BoundPool extends EventEmitter {}
  class Client extends EventEmitter {}
  const inPg = 'Error\n    at Client.end (/app/node_modules/pg/lib/client.js:9:1)';
  expect(hintFor(thrownBy(new BoundPool(), inPg))).toContain("add pool.on('error', …) for idle connections");
  expect(hintFor(thrownBy(new Client(), inPg))).toContain("of a Client: add on('error', …) to it.");
  expect(hintFor(new Error('read ECONNRESET'))).toBeUndefined();
});

it('explains the error when a property reads a state that the program does not expose', async () => {
  const remedyOf = async (options: Parameters<typeof program>[1]): Promise<string | undefined> => {
    const system = defineSystem({
      nodes: { server: program('../testing/echo-server.ts', options) },
      properties: [
        always<{ seats?: number }>('there is a seat', (world) => {
          return world.state('server') === undefined || world.state('server')?.seats === 1;
        }),
      ],
    });
    const { violation } = await runSystem(system, 1);
    expect(violation?.property).toBe('there-is-a-seat');
    return violation?.remedy;
  };
  expect(await remedyOf({})).toMatch(/^world\.state\('server'\) is \{\}: .* the option 'state'/);
  expect(await remedyOf({ state: () => ({ seats: 0 }) })).toBeUndefined();
});

it('a violation has no hint about the option state when the property tolerates a program without one', async () => {
  const file = '../testing/echo-server.ts';
  const system = defineSystem({
    nodes: { quiet: program(file), full: program(file, { state: () => ({ seats: 0 }) }) },
    properties: [
      always<{ seats?: number }>('there is a seat', (world) => {
        return world.nodes.every((name) => world.state(name)?.seats !== 0);
      }),
    ],
  });
  const { violation } = await runSystem(system, 1);
  expect(violation?.property).toBe('there-is-a-seat');
  expect(violation?.remedy).toBeUndefined();
});
