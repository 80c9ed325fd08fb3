import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BalancedCluster, CONTROLLERS } from '../../../extensions/live/testing/balanced-cluster.ts';
import { measureFailover, measureFailovers } from '../../../extensions/live/testing/failover.ts';
import type { Failover } from '../../../extensions/live/testing/failover.ts';
import { PrivateNetwork } from '../../../extensions/live/testing/private-network.ts';
import type { StoreEvent } from '../../../extensions/live/testing/recorded-client.ts';
import { RecordedLoad } from '../../../extensions/live/testing/recorded-load.ts';
import { checkLinearizability, compareAndSetRegister } from '../../../sim/index.ts';
import { until } from '../testing/until.ts';

/** Followers detect a failed leader after 0.5 to 1.5 s. */
const settings = ['electionTimeout: 500ms', 'heartbeatTimeout: 500ms', 'leaderLeaseTimeout: 500ms'];

/** HAProxy marks a server down within 0.8 s, and passes nothing on to it after that. */
const lines = [
  'option redispatch 1',
  'default-server inter 200ms fall 2 rise 1 on-marked-down shutdown-sessions',
];

/**
 * The bounds on how soon clients are served after a new leader is elected: one that holds even on a busy
 * machine, and the usual one. A client itself waits 30 s for a response.
 */
const FOLLOWED_MS = 5_000;
const USUALLY_MS = 1_500;

const KILLS = 10;

let cluster: BalancedCluster;
let load: RecordedLoad;

/** How long clients behind HAProxy were not served although another controller led. */
function followedAfter({ from, to, leadsAfter, servedAfter }: Failover): number {
  expect(to).not.toBe(from);
  const late = Math.max(...servedAfter.values()) - leadsAfter;
  expect(late).toBeLessThan(FOLLOWED_MS);
  return late;
}

const verdictOf = (history: readonly StoreEvent[]): string =>
  checkLinearizability(compareAndSetRegister, history).verdict;

/** No acknowledged write is lost, and none is read after a later one. */
async function expectLinearizable(): Promise<void> {
  const { history } = load;
  await until(
    () => history.find((event) => event.kind === 'ok' && event.output === true) ?? null,
    () => 'no client has swapped a value',
  );
  await load.stop();
  expect(checkLinearizability(compareAndSetRegister, history)).toMatchObject({ verdict: 'linearizable' });
  // Every retried request eventually gets a response.
  const repeated = history.filter(({ process }) => / [12]$/.test(String(process)));
  expect(new Set(repeated.map(({ kind }) => kind))).toEqual(new Set(['invoke', 'ok']));
  // The check detects a single wrong response.
  const last = history.length - 1;
  const wrong = history.map((event, at) => (at === last ? { ...event, output: 1 } : event));
  expect(verdictOf(wrong as readonly StoreEvent[])).toBe('not-linearizable');
}

describe('clients of HAProxy with the documented configuration, in tcp and in http mode, lose nothing (S3.3, S3.4)', () => {
  beforeAll(async () => {
    cluster = await BalancedCluster.start({ settings, lines });
  });
  afterAll(() => cluster.stop());

  it('when the leader is killed, ten times', async () => {
    load = new RecordedLoad(cluster, [1, 2, 3]);
    const falls = await measureFailovers(cluster, load, 'kill', KILLS);
    const late = falls.map(followedAfter).toSorted((a, b) => a - b);
    expect(late[KILLS / 2]).toBeLessThan(USUALLY_MS);
    await expectLinearizable();
  });

  it('when the leader is paused for a while, and reads arrive as it resumes', async () => {
    load = new RecordedLoad(cluster, [4, 5, 6]);
    const fall = await measureFailover(cluster, load, (leader) => {
      cluster.pause(leader);
    });
    followedAfter(fall);
    for (let reader = 0; reader < 5; reader += 1) load.readFrom(fall.from);
    await sleep(100);
    cluster.resume(fall.from);
    await cluster.waitUntilHealthy();
    await expectLinearizable();
  });
});

it('clients of HAProxy lose nothing when the leader is cut off from the others (S3.3, S3.4)', async (test) => {
  const network = PrivateNetwork.create(CONTROLLERS);
  // This needs root, and a kernel with network namespaces.
  if (typeof network === 'string') return test.skip(network);
  test.onTestFinished(() => {
    network.remove();
  });
  const separated = await BalancedCluster.start({ settings, lines, network });
  // Comes before the other.
  test.onTestFinished(() => separated.stop());
  load = new RecordedLoad(separated, [1, 2, 3]);
  const fall = await measureFailover(separated, load, (leader) => {
    network.isolate(leader);
    // HAProxy and clients still reach it.
    load.readFrom(leader);
  });
  followedAfter(fall);
  network.rejoin(fall.from);
  await separated.waitUntilHealthy();
  await expectLinearizable();
});
