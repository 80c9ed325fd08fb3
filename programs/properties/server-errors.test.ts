import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { httpClient, program } from '../runtime/program.ts';
import { runToEnd } from '../runtime/settle.ts';
import { serverErrors } from './server-errors.ts';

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
    'GET http://server/502 returned status 502; 3 responses in this run had a 5xx status; it had logged: Error: the store is gone',
  );
  expect(await remarkOf('/503', '/500')).toBe(
    'GET http://server/503 returned status 503; 2 responses in this run had a 5xx status',
  );
});
