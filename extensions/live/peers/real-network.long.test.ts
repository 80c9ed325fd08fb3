import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { TestContext } from 'vitest';
import { BalancedCluster, CONTROLLERS } from '../testing/balanced-cluster.ts';
import { allOnlineAfter } from '../testing/list-watch.ts';
import { PrivateNetwork } from '../testing/private-network.ts';

/*
 * Real controllers on Linux's TCP, each in a network namespace. The simulated campaign checks the 3 s, which depend on the
 * load of the machine here. These tests print the times, and require that the lists become right without TCP's help.
 */

const WATCH_MS = 8_000;

async function separatedCluster(test: TestContext) {
  const network = PrivateNetwork.create(CONTROLLERS);
  // This needs root, and a kernel with network namespaces.
  if (typeof network === 'string') return test.skip(network);
  test.onTestFinished(() => network.remove());
  const cluster = await BalancedCluster.start({ settings: [], lines: [], network });
  test.onTestFinished(() => cluster.stop());
  await allOnlineAfter(cluster, 3_000);
  return { network, cluster };
}

it.concurrent.for([
  [5, 8, 17, 47, 120],
  [6, 10, 22, 55, 100],
  [7, 12, 28, 62, 85],
  [9, 14, 35, 40, 75],
])('all lists are right after isolations of %i, %i, %i, %i and %i s', async (durations, test) => {
  const { network, cluster } = await separatedCluster(test);
  const times: number[] = [];
  for (const [round, seconds] of durations.entries()) {
    const leader = await cluster.leader();
    const node = round % 2 === 0 ? leader : (CONTROLLERS.find((id) => id !== leader) ?? '');
    network.isolate(node);
    await sleep(1000 * seconds);
    network.rejoin(node);
    times.push(await allOnlineAfter(cluster, WATCH_MS));
  }
  console.log(`right ${times.join(', ')} ms after isolations of ${durations.join(', ')} s`);
  expect(times).not.toContain(Infinity);
});

it.concurrent('a healthy cluster opens no connection, and replaces each of ten silent ones', async (test) => {
  const { network, cluster } = await separatedCluster(test);
  const seen = new Set<string>();
  /** Records the connections, each from both of its ends, and returns how many there have been. */
  const count = () => {
    for (const id of CONTROLLERS)
      for (const { localPort, peerPort } of network.connectionsOf(id))
        seen.add([localPort, peerPort].toSorted().join());
    return seen.size;
  };
  const atStart = count();
  await sleep(30_000);
  const whenIdle = count();
  const end = performance.now() + 20_000;
  let writes = 0;
  const write = async (id: string) => {
    const client = cluster.connectTo(id, 10_000);
    while (performance.now() < end)
      if ((await client.send('PUT', '/store/1', '1')).status === 200) writes += 1;
    client.close();
  };
  await Promise.all([...CONTROLLERS, ...CONTROLLERS, ...CONTROLLERS].map(write));
  const underLoad = count();

  const times: number[] = [];
  for (let round = 0; round < 10; round += 1) {
    const leader = await cluster.leader();
    const before = network.connectionsOf(leader);
    await sleep(2_000);
    // The connection that carries the leader's messages to a follower is the busiest one.
    const [busiest] = network
      .connectionsOf(leader)
      .map((each) => {
        const earlier = before.find(
          ({ localPort, peerPort }) => localPort === each.localPort && peerPort === each.peerPort,
        );
        return { ...each, bytesSent: each.bytesSent - (earlier?.bytesSent ?? 0) };
      })
      .toSorted((a, b) => b.bytesSent - a.bytesSent);
    network.silence(leader, busiest);
    times.push(await allOnlineAfter(cluster, WATCH_MS));
  }
  console.log(
    `${atStart} connections, ${whenIdle} when idle, ${underLoad} after ${writes} writes, ${count()} in the end`,
  );
  console.log(`right ${times.join(', ')} ms after connections have gone silent`);
  expect({ whenIdle, underLoad }).toEqual({ whenIdle: atStart, underLoad: atStart });
  expect(count()).toBeGreaterThan(underLoad);
  expect(times).not.toContain(Infinity);
});
