import { expect, it, onTestFinished, vi } from 'vitest';
import { BalancedCluster, CONTROLLERS } from '../../extensions/live/testing/balanced-cluster.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';

// The job `last-release` builds that release before it runs this file.
it('a cluster keeps serving its data while it is upgraded from the last release and rolled back, one controller at a time', async () => {
  const released = inRepository('build/last-release');
  const checkouts = Object.fromEntries(CONTROLLERS.map((id) => [id, released]));
  const cluster = await BalancedCluster.start({ settings: [], lines: [], checkouts });
  onTestFinished(() => cluster.stop());
  const served = (id: string, method: string, key: number, body?: string) =>
    vi.waitFor(
      async () => {
        const connection = cluster.connectTo(id, 10_000);
        const { status, json } = await connection.send(method, `/store/${key}`, body);
        connection.close();
        expect(status).toBe(200);
        return json;
      },
      { timeout: 60_000, interval: 200 },
    );

  let written = 0;
  for (const checkout of [inRepository('.'), released]) {
    for (const id of CONTROLLERS) {
      await cluster.kill(id);
      checkouts[id] = checkout;
      cluster.run(id);
      await cluster.waitUntilHealthy();
      // Each version leads the other, and serves from the folder that the other has written.
      await cluster.handOver(await cluster.leader(), id);
      for (const writer of CONTROLLERS) await served(writer, 'PUT', ++written, String(written));
      for (let key = 1; key <= written; key += 1)
        expect(await served(id, 'GET', key)).toMatchObject({ data: { value: key } });
    }
  }
});
