import { expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import type { TimedFault } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { httpClient, program } from '../runtime/program.ts';
import { runToEnd } from '../runtime/settle.ts';
import { programWith } from '../testing/observed-run.ts';
import { unansweredRequests } from './unanswered-requests.ts';

it('requests without a response are reported, unless a fault may have affected them', async () => {
  const system = defineSystem({
    nodes: { server: program('../testing/failing-server.ts'), ann: httpClient() },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
  });
  await loadPrograms(system);
  const remarkOf = async (faults: readonly TimedFault[], ...paths: readonly string[]): Promise<unknown> => {
    const requests = paths.map((path, at) => ({
      at: (at * 30 + 1) * SECOND,
      node: 'ann',
      body: { url: `http://server${path}` },
    }));
    const unanswered = unansweredRequests();
    const spec = system.build({ ...system.generate(1), plan: { faults, requests } });
    const world = createWorld({ ...spec, watch: unanswered.watches });
    await runToEnd(world);
    return unanswered.findings(world.result()).findings?.[0]?.text;
  };
  const cut = { at: 0, fault: { kind: 'isolate', node: 'server', clients: true, for: 20 * SECOND } } as const;
  expect(await remarkOf([], '/200', '/200')).toBeUndefined();
  expect(await remarkOf([cut], '/never', '/200', '/{id}')).toBeUndefined();
  // The third request is sent after the faults have ended.
  expect(await remarkOf([cut], '/200', '/200', '/never')).toBe(
    '1 of 1 request got no response while no fault was active, most often GET http://server/never',
  );
  expect(await remarkOf([], '/200', '/never', '/never')).toBe(
    '2 of 3 requests got no response while no fault was active, most often GET http://server/never',
  );
});

it.each([
  ['listens late', 'setTimeout(() => server.listen(80), 1500)', undefined],
  ['listens after all of them', 'setTimeout(() => server.listen(80), 15_000)', undefined],
  ['never listens', 'setInterval(() => {}, 1000)', 2],
  [
    'stops listening',
    "server.listen(80).on('request', () => server.close()); setInterval(() => {}, 1000)",
    1,
  ],
])(
  'counts the refused requests of a server that %s unless they precede its start',
  async (_, code, times) => {
    const server = programWith(`import { createServer } from 'node:http';
const server = createServer((request, response) => response.setHeader('connection', 'close').end()); ${code}`);
    const system = defineSystem({
      nodes: { server, ann: httpClient() },
      defaultProperties: false,
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    });
    await loadPrograms(system);
    const requests = [1, 2].map((at) => ({ at: at * SECOND, node: 'ann', body: { url: 'http://server/' } }));
    const unanswered = unansweredRequests();
    const spec = system.build({ ...system.generate(1), plan: { faults: [], requests } });
    const world = createWorld({ ...spec, watch: unanswered.watches });
    await runToEnd(world);
    expect(unanswered.findings(world.result()).findings?.[0]?.times).toBe(times);
  },
);
