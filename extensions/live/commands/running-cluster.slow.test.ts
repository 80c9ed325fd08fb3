import { afterEach, expect, it, vi } from 'vitest';
import { availablePorts } from '../../../extensions/live/cluster/available-ports.ts';
import { writeClusterFiles } from '../../../extensions/live/cluster/cluster-files.ts';
import { RunningController } from '../../../extensions/live/index.ts';
import { WebClient } from '../../../extensions/live/testing/web-client.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { readLiveConfig } from './read-live-config.ts';

const settings = ['electionTimeout: 2s', 'heartbeatTimeout: 2s', 'leaderLeaseTimeout: 2s'];

interface Member {
  readonly id: string;
  readonly isVoter: boolean;
  readonly isLeader: boolean;
}

const sandbox = new Sandbox();
const running = new Map<string, RunningController>();
afterEach(async () => {
  await Promise.all([...running.values()].map((controller) => controller.stop()));
  sandbox.remove();
});

const soon = (check: () => Promise<void>): Promise<void> =>
  vi.waitFor(check, { timeout: 60_000, interval: 20 });

it('a running cluster lets members join and leave, and its leader hands over before it stops', async () => {
  const ports = await availablePorts(new Array<number>(8).fill(0));
  const controllers = [1, 2, 3, 4].map((number) => {
    const [webPort = 0, peerPort = 0] = ports.slice(2 * number - 2);
    return { id: `ctrl${number}`, webPort, peerPort };
  });
  await writeClusterFiles(sandbox.directory, { controllers, settings });
  const client = new WebClient(sandbox.directory);
  const start = async (id: string, bootstrapExpect: number): Promise<void> => {
    const place = readLiveConfig(`${id}.yml`, sandbox.host());
    const discovery = { ...place.discovery, bootstrapExpect };
    running.set(id, await RunningController.start({ ...place, discovery }, () => {}));
  };
  const portOf = (id: string): number => controllers.find((each) => each.id === id)?.webPort ?? 0;
  const members = async (asked: string): Promise<readonly Member[]> => {
    const answer = await client.send(portOf(asked), '/members');
    return ((answer?.json ?? {}) as { data?: readonly Member[] }).data ?? [];
  };
  const leader = async (asked: string): Promise<string | undefined> =>
    (await members(asked)).find(({ isLeader }) => isLeader)?.id;

  for (const id of ['ctrl1', 'ctrl2', 'ctrl3']) await start(id, 3);
  await soon(async () => {
    expect(await leader('ctrl1')).toBeDefined();
  });
  await start('ctrl4', 0);
  await soon(async () => {
    expect((await members('ctrl4')).filter(({ isVoter }) => isVoter)).toHaveLength(4);
  });

  const first = (await leader('ctrl4')) ?? '';
  await running.get(first)?.handOver();
  // Without a handover, the others would take at least 2 s to detect that it is gone.
  expect(await leader(first)).not.toBe(first);
  // The old leader forwards its clients' requests to the new one.
  await soon(async () => {
    expect(await client.send(portOf(first), '/store/7', { method: 'PUT', body: '5' })).toMatchObject({
      status: 200,
    });
    expect(await client.send(portOf(first), '/store/7')).toMatchObject({ json: { data: { value: 5 } } });
  });
  await running.get(first)?.stop();
  running.delete(first);

  const other = first === 'ctrl1' ? 'ctrl2' : 'ctrl1';
  expect(await client.send(portOf(other), `/members/${first}`, { method: 'DELETE' })).toMatchObject({
    status: 200,
  });
  // For a moment it may be listed as connected, but no longer as a member.
  expect((await members(other)).filter(({ isVoter }) => isVoter).map(({ id }) => id)).not.toContain(first);
});
