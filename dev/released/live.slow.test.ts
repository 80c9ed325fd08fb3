import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { createIdentities, restoreMember, startMember } from 'lockstep/raft';
import type { RecoverySettings } from 'lockstep/raft';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readLiveConfig } from '../../extensions/live/commands/read-live-config.ts';
import { createBackend } from '../../runner/create-backend.ts';
import type { Sandbox } from '../../cli/testing/sandbox.ts';
import { RunningController, availablePorts, writeClusterFiles } from '../../extensions/live/index.ts';
import { WebClient } from '../../extensions/live/testing/web-client.ts';
import * as removing from './63c6cb2c/project/removing-stores.ts';
import { streamingStore } from './ac490a1c/project/streaming-store.ts';
import { store } from './project/store.ts';
import { releasedProject, releasedText } from './testing/released-project.ts';
import { MEMBERS } from './testing/stored-files.ts';

const running: { stop(): Promise<unknown> }[] = [];
let sandbox: Sandbox;
beforeEach(() => {
  sandbox = releasedProject();
});
afterEach(async () => {
  await Promise.all(running.splice(0).map((each) => each.stop()));
  sandbox.remove();
});

const file = (name: string): string => join(sandbox.directory, name);

const NAMES = ['a', 'b', 'c'];

/** The settings of three members whose folders are in `folder`. */
async function membersIn(folder: string): Promise<Required<RecoverySettings>[]> {
  const ports = await availablePorts(NAMES.map(() => 0));
  await createIdentities(file('keys'), NAMES);
  return NAMES.map((name) => ({
    folder: file(`${folder}/${name}`),
    identity: { cert: file(`keys/${name}.pem`), key: file(`keys/${name}.key`), ca: file('keys/ca.pem') },
    members: Object.fromEntries(NAMES.map((each, at) => [each, `localhost:${String(ports[at])}`])),
  }));
}

/** Starts a member, checks that it holds exactly the keys 1 to `keys`, and returns its voters. */
async function expectKeys(
  settings: Required<RecoverySettings>,
  machine: string,
  keys: number,
): Promise<readonly string[]> {
  const member = await (machine === 'plain'
    ? startMember({ ...settings, machine: store })
    : startMember({ ...settings, machine: streamingStore }));
  running.push(member);
  for (let key = 1; key <= keys; key += 1) expect(await member.read(`key ${key}`)).toBe('é'.repeat(key));
  expect(await member.read(`key ${keys + 1}`)).toBeNull();
  return member.voters.toSorted();
}

it.each(MEMBERS)('members start from $folder (version $version) with all of their data', async (stored) => {
  const members = await membersIn(stored.folder);
  const voters = await Promise.all(members.map((each) => expectKeys(each, stored.machine, stored.keys)));
  expect(voters).toEqual([NAMES, NAMES, NAMES]);
});

it.each([
  { version: 1, commit: '180d21c3', machine: 'plain' },
  { version: 2, commit: '2052be90', machine: 'streaming' },
  { version: 2, commit: 'ac490a1c', machine: 'streaming' },
  { version: 2, commit: 'e56089d0', machine: 'streaming' },
  { version: 2, commit: '543b9a78', machine: 'streaming' },
  { version: 2, commit: 'de7332eb', machine: 'streaming' },
  { version: 2, commit: '63c6cb2c', machine: 'streaming' },
])('the backup of $commit (version $version) is restored with all of its data', async (stored) => {
  const [settings] = (await membersIn('restored')) as [Required<RecoverySettings>];
  await restoreMember(settings, file(`stored/members/${stored.commit}/members.backup`), () => true);
  expect(await expectKeys(settings, stored.machine, 7)).toEqual(['a']);
});

/** Starts version 2 of the service, in which the commands that have failed would remove the keys 1 to 7. */
async function expectFailuresFinal(
  settings: Required<RecoverySettings>,
  machine: string,
  upgrade: { readonly machineVersion?: number },
) {
  const member = await (machine === 'plain'
    ? startMember({ ...settings, ...upgrade, machine: removing.plainStore(2) })
    : startMember({ ...settings, ...upgrade, machine: removing.streamingStore(2) }));
  running.push(member);
  for (let key = 1; key <= 7; key += 1) expect(await member.read(`key ${key}`)).toBe('é'.repeat(key));
  return member;
}

it.each([
  { machine: 'plain', upgrade: {} },
  { machine: 'plain', upgrade: { machineVersion: 1 } },
  { machine: 'streaming', upgrade: { machineVersion: 1 } },
])(
  'failed commands in the folders of a $machine machine stay without effect after the upgrade $upgrade',
  async ({ machine, upgrade }) => {
    const settings = await membersIn(`stored/members/63c6cb2c-failed-${machine}`);
    const [a] = await Promise.all(settings.map((each) => expectFailuresFinal(each, machine, upgrade)));
    await a?.propose({ key: 'key 7' });
    expect(await a?.read('key 7')).toBeNull();
  },
);

it.each(['plain', 'streaming'])(
  'failed commands stay without effect in a restored %s machine',
  async (machine) => {
    const [settings] = (await membersIn('restored')) as [Required<RecoverySettings>];
    await restoreMember(
      settings,
      file(`stored/members/63c6cb2c-failed-${machine}/members.backup`),
      () => true,
    );
    expect((await expectFailuresFinal(settings, machine, { machineVersion: 1 })).voters).toEqual(['a']);
  },
);

/** Starts three controllers from stored folders, and reads one of the keys 1 to 3 through each. */
async function expectStoredKeys(folder: string, controllers: readonly { id: string; webPort: number }[]) {
  cpSync(file(folder), sandbox.directory, { recursive: true });
  for (const { id } of controllers)
    running.push(await RunningController.start(readLiveConfig(`${id}.yml`, sandbox.host()), () => {}));

  const client = new WebClient(sandbox.directory);
  const readThroughEach = () =>
    Promise.all(controllers.map(({ webPort }, at) => client.send(webPort, `/store/${at + 1}`)));
  await expect
    .poll(readThroughEach, { timeout: 60_000, interval: 200 })
    .toMatchObject([11, 22, 33].map((value) => ({ json: { data: { value } } })));
}

it('controllers start at other addresses from folders that hold their old ones', async () => {
  const ports = await availablePorts([0, 0, 0, 0, 0, 0]);
  const controllers = [0, 1, 2].map((at) => {
    return { id: `ctrl${at + 1}`, peerPort: ports[2 * at] ?? 0, webPort: ports[2 * at + 1] ?? 0 };
  });
  await writeClusterFiles(sandbox.directory, { controllers });
  await expectStoredKeys('stored/controllers-63c6cb2c', controllers);
});

it('controllers that were joined with init and add find each other from their stored folders', async () => {
  // The folders hold the members' addresses, so the ports are those of the stored configuration files.
  const controllers = [1, 2, 3].map((n) => ({ id: `ctrl${n}`, peerPort: 26_260 + n, webPort: 26_280 + n }));
  await writeClusterFiles(sandbox.directory, { controllers });
  await expectStoredKeys('stored/added-controllers', controllers);
});

it('controllers restart from their stored folders with all of their data', async () => {
  const ids = ['ctrl1', 'ctrl2', 'ctrl3'];
  const ports = await availablePorts(ids.flatMap(() => [0, 0]));
  const controllers = ids.map((id, at) => {
    return { id, peerPort: ports[2 * at] ?? 0, webPort: ports[2 * at + 1] ?? 0 };
  });
  const settings = ['electionTimeout: 1s', 'heartbeatTimeout: 1s', 'leaderLeaseTimeout: 1s'];
  await writeClusterFiles(sandbox.directory, { controllers, settings });
  cpSync(file('stored/controllers'), sandbox.directory, { recursive: true });
  for (const id of ids)
    running.push(await RunningController.start(readLiveConfig(`${id}.yml`, sandbox.host()), () => {}));

  const client = new WebClient(sandbox.directory);
  // On a busy machine, the leader can change between two requests.
  const request = (...args: [path: string, options?: { method: string; body: string }]) =>
    vi.waitFor(
      async () => {
        for (const { webPort } of controllers) {
          const response = await client.send(webPort, ...args);
          if (response?.status === 200)
            return response.json as { readonly data: { readonly value: unknown } };
        }
        throw new Error('no leader yet');
      },
      { timeout: 60_000, interval: 50 },
    );
  const valueOf = async (key: number): Promise<unknown> => (await request(`/store/${key}`)).data.value;
  // The session's first write was applied: it is not applied again.
  await request('/store/8?session=3&sequence=1', { method: 'PUT', body: '1' });
  expect(await Promise.all([1, 2, 3, 4, 5, 6, 7, 8, 9].map(valueOf))).toEqual([
    11,
    22,
    33,
    44,
    55,
    66,
    77,
    88,
    null,
  ]);

  const asked = (...words: string[]): Promise<number> =>
    sandbox.run(createBackend(sandbox.host()), 'ctl', ...words, '--config', 'ctrl1.yml', '--json');
  expect(await asked('list')).toBe(0);
  const { data } = JSON.parse(sandbox.stdout) as { readonly data: readonly object[] };
  expect(data).toMatchObject(ids.map((id) => ({ id, isVoter: true })));
  const fields = Object.keys(
    (JSON.parse(releasedText('documents/ctl-list.json')) as { data: [object] }).data[0],
  );
  expect(Object.keys(data[0] ?? {})).toEqual(expect.arrayContaining(fields));
  for (const change of ['transfer-leadership', 'demote ctrl3', 'promote ctrl3', 'remove ctrl3'])
    expect(await asked(...change.split(' ')), change + sandbox.stdout).toBe(0);
});
