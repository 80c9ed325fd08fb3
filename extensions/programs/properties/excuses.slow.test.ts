import { expect, it } from 'vitest';
import { SEARCH_LIMIT, SECOND, always, defineSystem } from '../../../sim/index.ts';
import type { Fault, SequentialModel } from '../../../sim/index.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { httpClient } from '../runtime/program.ts';
import { observedRun, programWith } from '../testing/observed-run.ts';
import { linearizable } from './linearizable.ts';
import { ANN } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';
import { DECLARED_EXIT, FAILED_START } from './exit-judge.ts';

const properties = [always('anything goes', () => true)];
const timed = (...faults: readonly Fault[]) => faults.map((fault) => ({ at: 5 * SECOND, fault }));

/** A program that throws each error at one of its starts, and then keeps running. */
function throwing(...errors: readonly string[]) {
  const app = programWith(
    `import fs from 'node:fs';
    fs.appendFileSync('starts', '.');
    const error = ${JSON.stringify(errors)}[fs.readFileSync('starts').length - 1];
    setInterval(() => { if (error) throw new Error(error); }, 2000);`,
    { restart: '1s', tolerate: ['disk full'] },
  );
  return observedRun(defineSystem({ nodes: { app }, faults: [], duration: 10 * SECOND, properties }));
}

testExcuse(DECLARED_EXIT, {
  alone: () => throwing('disk full'),
  withBug: () => throwing('disk full', 'a nil map'),
});

/** A server that exits if its database is down at its start. `handler` runs for each request, and `onError` in place of the exit. */
function restartedBeforeItsDatabase(handler: string, onError = 'throw error') {
  const db = programWith(
    `(await import('node:net')).createServer((socket) => socket.on('error', () => {})).listen(7000);`,
  );
  const app = programWith(
    `const http = await import('node:http');
    await new Promise((done) => setTimeout(done, 200));
    (await import('node:net')).connect(7000, 'db', function () {
      this.destroy();
      http.createServer((_, response) => { ${handler}; response.end(); }).listen(80);
    }).on('error', (error) => { ${onError}; });`,
  );
  const body = { url: 'http://app/' };
  const system = defineSystem({
    nodes: { db, app, ann: httpClient() },
    requests: { ann: [body] },
    duration: 30 * SECOND,
    properties,
  });
  return observedRun(system, {
    faults: timed(
      { kind: 'crash', node: 'db', for: 5 * SECOND },
      { kind: 'crash', node: 'app', for: SECOND },
    ),
    requests: [25].map((at) => ({ at: at * SECOND, node: 'ann', body })),
  });
}

testExcuse(FAILED_START, {
  alone: () => restartedBeforeItsDatabase(''),
  withBug: () => restartedBeforeItsDatabase('null.length'),
});

it('a programming error fails a run even in a start after a fault', async () => {
  expect((await restartedBeforeItsDatabase('', 'error.cause.code')).violation?.property).toBe('no-crash');
});

/** Lists of numbers, each under its own key. The order of appends matters, so overlapping ones are expensive to search. */
const lists: SequentialModel<string, { key: string; item?: number }, string | null> = {
  initial: '',
  partition: ({ key }) => key,
  step: (state, { item }, output) =>
    item === undefined ? (output === state ? state : undefined) : `${state} ${item}`,
};

function withHardHistory(): MockWorld {
  const world = new MockWorld(linearizable(lists));
  const items = Array.from({ length: 14 }, (_, item) => item);
  for (const item of items) world.note(ANN, { kind: 'operation', id: item, input: { key: 'a', item } });
  for (const item of items) world.note(ANN, { kind: 'operation-ok', id: item, output: null });
  return read(world, 'a', ` ${items.toReversed().join(' ')} 99`);
}

function read(world: MockWorld, key: string, output: string): MockWorld {
  return world.note(
    ANN,
    { kind: 'operation', id: 20, input: { key } },
    { kind: 'operation-ok', id: 20, output },
  );
}

testExcuse(SEARCH_LIMIT, {
  alone: () => withHardHistory().end(),
  withBug: () => read(withHardHistory(), 'b', 'never written').end(),
});
