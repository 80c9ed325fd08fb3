import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { httpClient, program } from '../../runtime/program.ts';
import { runSystem } from '../../runtime/run-system.ts';

/** A client is killed after it has sent its whole request, and its FIN overtakes the request. */
it('reads a request completely even if the connection closes together with it', async () => {
  const system = defineSystem({
    nodes: { server: program('../../testing/reads-body.ts'), ann: httpClient() },
    requests: { ann: [{ url: 'http://server/', method: 'POST', body: 'all of it' }] },
    duration: SECOND,
    generate: (random) => ({
      network: { latency: [1000, 50_000] as const, loss: 0, duplicate: 0, order: 'any' as const },
      faults: Array.from({ length: 10 }, (_, at) => ({
        at: at * 100_000 + random.int(0, 99) * 1000,
        fault: { kind: 'crash' as const, node: 'ann', signal: 'SIGKILL' as const },
      })),
    }),
    properties: [always('true', () => true)],
  });
  for (let seed = 1; seed <= 40; seed += 1)
    expect((await runSystem(system, seed)).violation?.message ?? null).toBe(null);
});
