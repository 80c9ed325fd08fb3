import { expect, it } from 'vitest';
import { always, defineSystem } from '../../../sim/index.ts';
import { httpClient, program } from '../runtime/program.ts';
import { runSystem } from '../runtime/run-system.ts';
import { programWith } from '../testing/observed-run.ts';
import { isServed, responseKind, responseProperties } from './responses.ts';
import { ANN, BOB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

it('responses are counted by their status or error code', async () => {
  const host = (name: string): object => ({ url: `http://${name}` });
  const { measures } = await runSystem(
    defineSystem({
      nodes: { server: program('../testing/failing-server.ts'), ann: httpClient() },
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
      requests: {
        ann: [
          host('server/200'),
          host('server/404'),
          host('servr'),
          { ...host('server/never'), timeout: 100 },
          host('server/{id}'),
        ],
      },
      faults: [],
    }),
    1,
  );
  const kinds = ['answers with 200', 'answers with 404', 'answers with ENOTFOUND', 'answers with no answer'];
  expect(Object.keys(measures).sort()).toEqual([...kinds, 'answers with not made']);
  expect(measures['answers with 404']?.n).toBeGreaterThan(1);
});

it('a terminated client is distinguished from errors of the service', async () => {
  const system = defineSystem({
    nodes: { server: program('../testing/failing-server.ts'), ann: httpClient() },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    requests: { ann: [{ url: 'http://server/200' }] },
    generate: () => ({ faults: [{ at: 1000, fault: { kind: 'crash', node: 'ann', signal: 'SIGKILL' } }] }),
  });
  expect((await runSystem(system, 1)).measures).toHaveProperty(['answers with an ended client']);
});

it.each([
  ['async () => false', ['answers with false']],
  ['() => (calls += 1) % 2 === 0 && 0', ['answers with a result', 'answers with false']],
])(
  "the run's summary counts the result false separately from other results of the function %s",
  async (source, kinds) => {
    const system = defineSystem({
      nodes: { app: programWith(`let calls = 0; export const ask = ${source};`) },
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
      requests: { app: [{ call: 'ask' }] },
      faults: [],
    });
    expect(Object.keys((await runSystem(system, 1)).measures).sort()).toEqual(kinds);
  },
);

it.each([
  [null, 'a value', true],
  [1, 'a value', true],
  [{ status: 499 }, '499', true],
  [{ status: 500 }, '500', false],
  [{ error: 'other side closed' }, 'a closed connection', false],
  [{ error: 'EOF in HEADER' }, 'an error', false],
  [{ error: "no answer has had 'id' yet" }, 'not made', null],
])('the response %j counts as %s', (response, kind, served) => {
  expect(responseKind(response)).toEqual(kind);
  expect(isServed(response)).toEqual(served);
});

it.each<[field: string, request: object, response: unknown, exercised: number[], origin?: number]>([
  ['id', { url: '/' }, { body: { id: 1 } }, [1, 1]],
  ['id', { url: '/' }, { body: { id: 1 } }, [0, 0], ANN],
  ['id', { url: '/', as: 'order' }, { body: { id: 1 } }, [1, 1]],
  ['bob.order', { url: '/', as: 'order' }, { body: 'text' }, [1, 1]],
  ['bob.0', { url: '/', as: 'order' }, { body: 'text' }, [1, 0]],
  ['id', { call: 'f' }, { body: { id: 1 } }, [1, 0]],
  ['id', { url: '/' }, { error: 'e' }, [0, 0]],
  ['id', { url: '/' }, null, [1, 0]],
  ['id', { url: '/' }, 1, [1, 0]],
])(
  "only the workload's responses count, and provide {%s} for %j with %j",
  (field, request, response, expected, origin) => {
    const families = responseProperties([null, { url: `/{${field}}` }]);
    expect(
      families.map((family) => new MockWorld(family).request(BOB, request, origin)(response).exercised),
    ).toEqual(expected);
  },
);
