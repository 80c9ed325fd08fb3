import { expect, it } from 'vitest';
import { always, createWorld, defineSystem } from '../../../sim/index.ts';
import { loadPrograms } from './load-programs.ts';
import { program } from './program.ts';
import { runToEnd } from './settle.ts';

it("closes a server's idle connections in the same order in every run", async () => {
  const system = defineSystem({
    nodes: {
      server: program('../testing/graceful-server.ts'),
      client: program('../testing/keep-alive-client.ts'),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    duration: 5_000_000,
  });
  await loadPrograms(system);
  const input = system.generate(1);
  const end = { kind: 'crash', node: 'server', signal: 'SIGTERM' } as const;
  const plan = { requests: [], faults: [2, 3, 4].map((second) => ({ at: second * 1_000_000, fault: end })) };
  const hashes = new Set<string>();
  for (let time = 0; time < 5; time += 1) {
    const world = createWorld(system.build({ ...input, plan }));
    await runToEnd(world);
    hashes.add(world.result().hash);
  }
  expect(hashes.size).toBe(1);
});
