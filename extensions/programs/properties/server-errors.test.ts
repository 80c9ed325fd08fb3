import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { httpClient, program } from '../runtime/program.ts';
import { runToEnd } from '../runtime/settle.ts';
import { serverErrors } from './server-errors.ts';
import { ANN, BOB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

it('responses with a status of 500 or more are reported as needing attention', async () => {
  const server = program('../testing/failing-server.ts');
  const system = defineSystem({
    nodes: { server, ann: httpClient() },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const remarkOf = async (...paths: readonly string[]): Promise<string | undefined> => {
    const requests = paths.map((path, at) => ({
      at: (at + 1) * 1_000_000,
      node: 'ann',
      body: { url: `http://server${path}` },
    }));
    const errors = serverErrors();
    const spec = system.build({ ...system.generate(1), plan: { faults: [], requests } });
    const world = createWorld({ ...spec, watch: errors.watches });
    await runToEnd(world);
    return errors.findings(world.result()).findings?.[0]?.text;
  };
  expect(await remarkOf('/200', '/404')).toBeUndefined();
  expect(await remarkOf('/200', '/500')).toBe('GET http://server/500 returned status 500');
  expect(await remarkOf('/502')).toBe(
    'GET http://server/502 returned status 502; it had logged: Error: the store is gone',
  );
  expect(await remarkOf('/404', '/500')).toBe('GET http://server/500 returned status 500');
  expect(await remarkOf('/500', '/502', '/503')).toBe(
    'GET http://server/502 returned status 502; 3 unexplained responses in this run had a 5xx status; it had logged: Error: the store is gone',
  );
  expect(await remarkOf('/503', '/500')).toBe(
    'GET http://server/500 returned status 500; 2 unexplained responses in this run had a 5xx status',
  );
});

it('a mistake in the setup explains later server errors, with its cause and a hint', () => {
  const world = new MockWorld(serverErrors());
  const text =
    '  at f\nfetch { failed at once {\n  note: [cause]: no\n  [cause]: ECONNREFUSED 127.0.0.1:81 {\n}';
  world.note(
    BOB,
    { kind: 'log', level: 'error', text },
    { kind: 'log', level: 'warn', text: 'other' },
    { kind: 'other', level: 'error' },
  );
  world.request(BOB, {}, ANN)({ status: 500 });
  for (const status of [500, 501]) world.exchange(BOB, {}, { status, method: 'GET', url: '/?http://ann' });
  expect(world.findings().findings).toMatchObject([
    {
      text: 'GET /?http://ann returned status 500; 2 unexplained responses in this run had a 5xx status; it had logged: fetch { failed at once, caused by ECONNREFUSED 127.0.0.1:81',
      remedy: expect.stringContaining('http://NAME:81') as unknown,
    },
  ]);
});
