import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BalancedCluster, CONTROLLERS } from '../../extensions/live/testing/balanced-cluster.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { until } from '../../extensions/live/testing/until.ts';

const RELEASED = 'ctrl3';

// The job `last-release` builds that release before it runs this file.
describe('a cluster in which one controller is of the last release without forwarding', () => {
  let cluster: BalancedCluster;
  let written = 0;

  beforeAll(async () => {
    cluster = await BalancedCluster.start({
      settings: ['heartbeatTimeout: 2s', 'electionTimeout: 2s', 'leaderLeaseTimeout: 2s'],
      lines: [],
      checkouts: { [RELEASED]: inRepository('build/release-413a96f4') },
    });
  }, 120_000);
  afterAll(() => cluster.stop());

  /** Makes `leader` lead. Then it writes a new value through each controller, and reads it from the leader. */
  async function writesUnder(leader: string) {
    await until(
      async () => {
        const current = await cluster.leader();
        if (current !== leader) await cluster.handOver(current, leader);
        return current === leader ? current : null;
      },
      () => `${leader} does not lead`,
    );
    await cluster.waitUntilHealthy();
    const results: Record<string, { status: number; isStored: boolean }> = {};
    for (const id of CONTROLLERS) {
      const [writer, reader] = [cluster.connectTo(id, 10_000), cluster.connectTo(leader, 10_000)];
      written += 1;
      const { status } = await writer.send('PUT', '/store/1', String(written));
      const { json } = await reader.send('GET', '/store/1');
      results[id] = { status, isStored: (json as { data: { value: number } }).data.value === written };
      for (const connection of [writer, reader]) connection.close();
    }
    return results;
  }

  const STORED = { status: 200, isStored: true };
  const REFUSED = { status: 503, isStored: false };

  it('forwards no write to a leader of that release, which would halt it', async () => {
    expect(await writesUnder(RELEASED)).toEqual({ ctrl1: REFUSED, ctrl2: REFUSED, ctrl3: STORED });
  });

  it('refuses a write only at the follower of that release', async () => {
    expect(await writesUnder('ctrl1')).toEqual({ ctrl1: STORED, ctrl2: STORED, ctrl3: REFUSED });
  });
});
