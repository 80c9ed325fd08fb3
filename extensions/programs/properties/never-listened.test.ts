import { expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { httpClient, program } from '../runtime/program.ts';
import { runToEnd } from '../runtime/settle.ts';
import { programObserver } from './program-observer.ts';

/** Sends a request to each URL, and violates a property at the given time. */
async function runOf(urls: readonly string[], failsAt = Infinity) {
  const system = defineSystem({
    nodes: {
      stuck: program('./testing/stuck-start.ts'),
      server: program('../testing/failing-server.ts'),
      ann: httpClient(),
    },
    properties: [always('it is early', ({ now }) => now < failsAt)],
  });
  await loadPrograms(system);
  const requests = urls.map((url) => ({ at: SECOND, node: 'ann', body: { url } }));
  const span = { chaos: 10 * SECOND, recovery: 0 };
  const spec = system.build({ ...system.generate(1), plan: { faults: [], requests }, span });
  const observer = programObserver();
  const world = createWorld({ ...spec, watch: observer.watches });
  await runToEnd(world);
  const { findings = [] } = observer.findings(world.result());
  const texts = findings.filter(({ kind }) => kind === 'never-listened').map(({ text }) => text);
  return { texts, violation: world.result().violation };
}

it('the last output of a program that refuses every connection is quoted', async () => {
  const { texts } = await runOf(['http://stuck/', 'http://server:81/']);
  expect(texts.toSorted()).toEqual([
    'server refused every connection, and printed nothing',
    'stuck refused every connection; its last output: "the database cannot be reached"',
  ]);
});

it('a program is not reported if it has accepted a connection, or no client has tried to connect', async () => {
  expect((await runOf(['http://server:81/', 'http://server/200'])).texts).toEqual([]);
});

it('a violation includes the last output of a program that never listened as a clue', async () => {
  const { violation } = await runOf(['http://stuck/'], 2 * SECOND);
  expect(violation?.clues).toContainEqual({
    label: 'last log',
    lines: ['stuck: the database cannot be reached'],
  });
});
