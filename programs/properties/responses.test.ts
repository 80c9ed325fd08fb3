import { expect, it } from 'vitest';
import { always, defineSystem } from '../../sim/index.ts';
import { httpClient, program } from '../runtime/program.ts';
import { runSystem } from '../runtime/run-system.ts';
import { programWith } from '../testing/observed-run.ts';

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
