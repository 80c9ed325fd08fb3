import { program, simulate } from 'lockstep';
import { expect, it } from 'vitest';
import { AUTHORITY, CERTIFICATES } from '../simulated/testing/certificates.generated.ts';

type World = Parameters<Parameters<typeof simulate>[1]>[0];

interface Listed {
  readonly id: string;
  readonly isLeader: boolean;
  readonly online?: boolean;
  readonly isConnected?: boolean;
}

interface Printed {
  readonly eventType: string;
  readonly timestamp: string;
  readonly peers?: readonly { readonly id: string }[];
}

const NAMES = ['ctrl1', 'ctrl2', 'ctrl3'];
const TWO_YEARS = 730;

/** Returns the ids of the listed controllers for which a field is true. */
async function listed(world: World, at: string, path: string, field: keyof Listed): Promise<string[]> {
  const { data } = (await world.call(at, 'get', path)) as { data: readonly Listed[] };
  return data.flatMap((each) => (each[field] === true ? each.id : [])).sort();
}

const online = (world: World, at: string): Promise<string[]> => listed(world, at, '/controllers', 'online');
const events = async (world: World, at: string): Promise<Printed[]> =>
  (await world.call(at, 'events')) as Printed[];

/** Bootstraps a cluster of three controllers. */
async function found(world: World): Promise<{ leader: string; follower: string; other: string }> {
  for (const name of NAMES) {
    const { cert = '', key = '' } = CERTIFICATES[name] ?? {};
    const files = { 'own.pem': cert, 'own.key': key, 'ca.pem': AUTHORITY };
    await world.start(name, program('./testing/scripted-controller.ts', { files }));
    await world.call(name, 'start');
  }
  await world.sleep('20s');
  expect(await online(world, 'ctrl1')).toEqual(NAMES);
  const [leader = ''] = await listed(world, 'ctrl1', '/controllers', 'isLeader');
  expect(NAMES).toContain(leader);
  const [follower = '', other = ''] = NAMES.filter((name) => name !== leader);
  return { leader, follower, other };
}

it('the cluster events during a bootstrap report each peer as connected exactly once', () =>
  simulate(1, async (world) => {
    await found(world);
    for (const name of NAMES) {
      const reported = (await events(world, name))
        .filter(({ eventType }) => eventType.startsWith('peer.'))
        .map(({ eventType, peers }) => `${eventType} ${peers?.[0]?.id ?? ''}`);
      const others = NAMES.filter((each) => each !== name);
      expect(reported.sort()).toEqual(others.map((each) => `peer.connected ${each}`));
    }
  }));

it('a dead leader is no longer listed as leader or counted as a peer after three seconds', () =>
  simulate(1, async (world) => {
    const { leader, follower, other } = await found(world);
    expect(await world.call(follower, 'metrics')).toMatchObject({ peers: 2, hasLeader: true });
    expect(JSON.stringify(await world.call(follower, 'get', '/store/1'))).toContain(leader);
    await world.isolate(leader);
    await world.crash(leader);
    await world.sleep('2700ms');
    for (const name of [follower, other]) {
      expect(await world.call(name, 'metrics')).toMatchObject({ peers: 1, hasLeader: false });
      expect(await listed(world, name, '/members', 'isLeader')).toEqual([]);
      expect(await listed(world, name, '/controllers', 'isLeader')).toEqual([]);
      expect(JSON.stringify(await world.call(name, 'get', '/store/1'))).not.toContain(leader);
    }
  }));

it.each([
  [TWO_YEARS, 'while it runs'],
  [-TWO_YEARS, 'while it runs'],
  [TWO_YEARS, 'across a restart'],
  [-TWO_YEARS, 'across a restart'],
  [-TWO_YEARS, 'across a restart without the file of its clock'],
] as const)(
  'a controller still detects dead members after its wall clock has jumped by %i days %s',
  async (days, when) => {
    await simulate(1, async (world) => {
      const { leader, follower, other } = await found(world);
      const restarts = when !== 'while it runs';
      if (restarts) {
        await world.crash(follower);
        await world.restart(follower);
      }
      if (when.endsWith('its clock')) await world.call(follower, 'loseClock');
      await world.call(follower, 'shiftTimeOfDay', days);
      if (restarts) await world.call(follower, 'start');
      await world.sleep('5s');
      expect(await online(world, follower)).toEqual(NAMES);

      for (const name of [leader, other]) await world.crash(name);
      await world.sleep('2700ms');
      expect(await online(world, follower)).toEqual([follower]);
      expect(await listed(world, follower, '/members', 'isConnected')).toEqual([follower]);
      const last = (await events(world, follower)).findLast(
        ({ eventType }) => eventType === 'peer.disconnected',
      );
      // Simulated runs begin on 1 January 2026.
      expect(last?.timestamp.slice(0, 4)).toBe(days > 0 ? '2028' : '2024');
    });
  },
);

it('a controller lists the period in which it was cut off from its leader', () =>
  simulate(1, async (world) => {
    const { follower } = await found(world);
    const episodes = async () =>
      ((await world.call(follower, 'get', '/leaderless')) as { data: object[] }).data;
    const { length: before } = await episodes();
    await world.isolate(follower);
    await world.sleep('80s');
    await world.heal();
    await world.sleep('40s');
    expect((await episodes()).slice(before)).toEqual([
      {
        start: expect.stringMatching(/^2026-01-01T12:00:2\dZ$/) as string,
        duration: expect.stringMatching(/^1m\d+\.\d+s$/) as string,
        level: 'warning',
      },
    ]);
  }));
