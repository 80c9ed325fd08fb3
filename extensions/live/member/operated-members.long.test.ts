import { expect, it } from 'vitest';
import { program, simulate } from 'lockstep';
import { issueCertificate } from '../certificates/issue-certificate.ts';
import type { Authority, IssuedCertificate } from '../certificates/issue-certificate.ts';
import type { Seen } from './testing/operated-member.ts';

type World = Parameters<Parameters<typeof simulate>[1]>[0];

const NAMES = ['a', 'b', 'c'];

/** Simulated runs begin in 2026. */
const dates = { from: new Date('2000-01-01'), to: new Date('2190-01-01') };
const authorityOf = (name: string): Authority => ({ name, ...issueCertificate({ name, ...dates }) });
const authority = authorityOf('first');

function certificateOf(name: string, by: Authority): IssuedCertificate {
  return issueCertificate({ name, subjects: [`spiffe://simulation/member/${name}`], ...dates }, by);
}

const seenAt = (world: World, name: string): Seen => world.state(name) as Seen;

/** Starts three members, and waits until they have applied the command `first`. */
async function found(world: World): Promise<void> {
  for (const name of NAMES) {
    const { cert, key } = certificateOf(name, authority);
    const files = { 'own.pem': cert, 'own.key': key, 'ca.pem': authority.cert };
    const state = ({ seen }: { seen: () => Seen }): Seen => seen();
    await world.start(name, program('./testing/operated-member.ts', { files, state }));
    await world.call(name, 'start');
  }
  await world.call('a', 'propose', 'first');
  await world.sleep('5s');
}

async function losePower(world: World, name: string): Promise<void> {
  await world.crash(name);
  await world.restart(name);
}

it.each([1, 2, 3, 4, 5, 6])(
  "a cluster recovered from one member survives power losses and the return of the old cluster's partitioned majority (seed %i)",
  async (seed) => {
    await simulate(seed, async (world) => {
      await found(world);
      await world.partition('a', ['b', 'c']);
      await losePower(world, 'a');
      // The power fails at a different point in each attempt except the last.
      for (const time of ['1ms', '3ms', '10ms', '30ms', '100ms', '10s'] as const) {
        await world.call('a', 'recover');
        await world.sleep(time);
        await losePower(world, 'a');
      }
      await world.call('a', 'start');
      await world.call('a', 'propose', 'new');
      await world.call('b', 'propose', 'old');

      await world.heal();
      await world.until(() => ['b', 'c'].every((name) => seenAt(world, name).failure !== null));
      await world.partition('a', ['b', 'c']);
      for (const name of ['b', 'c']) {
        await losePower(world, name);
        await world.call(name, 'start');
        expect(seenAt(world, name).failure).toMatch(/the recovery of a at .* has replaced/);
        await world.call(name, 'moveFolder');
        await world.call(name, 'start');
      }
      await world.heal();
      await world.until(() => NAMES.every((name) => seenAt(world, name).voters.length === 3));
      await world.sleep('1s');
      for (const name of NAMES) await losePower(world, name);
      for (const name of ['b', 'c']) await world.call(name, 'start');
      expect(await world.call('b', 'read')).toEqual(['first', 'new']);
      await world.call('a', 'start');
      expect(await world.call('a', 'read')).toEqual(['first', 'new']);
    });
  },
);

it.each([1, 2])(
  'the CA can be rotated while the members run, without causing an election (seed %i)',
  async (seed) => {
    await simulate(seed, async (world) => {
      await found(world);
      const leaders = NAMES.map((name) => seenAt(world, name).leaders);
      const next = authorityOf('second');
      const write = async (name: string, file: string, text: string): Promise<void> => {
        await world.call(name, 'write', file, text);
        await world.sleep('3s');
        await world.call(name, 'propose', file);
      };
      for (const name of NAMES) await write(name, 'ca.pem', authority.cert + next.cert);
      for (const name of NAMES) {
        const { cert, key } = certificateOf(name, next);
        await write(name, 'own.pem', cert);
        await write(name, 'own.key', key);
      }
      for (const name of NAMES) await write(name, 'ca.pem', next.cert);
      expect(NAMES.map((name) => seenAt(world, name).leaders)).toEqual(leaders);
      expect(world.logs('a').join()).toMatch(
        /stay in use: own.pem and own.key are not a matching certificate and key/,
      );

      // This member trusts only the new CA, and the others have not been restarted.
      await losePower(world, 'c');
      await world.call('c', 'start');
      expect(await world.call('c', 'read')).toHaveLength(13);
    });
  },
);

it('a member whose CA is no longer trusted loses its connections', async () => {
  await simulate(1, async (world) => {
    await found(world);
    const next = authorityOf('second');
    for (const name of NAMES) await world.call(name, 'write', 'ca.pem', authority.cert + next.cert);
    await world.sleep('3s');
    for (const name of ['a', 'b']) {
      const { cert, key } = certificateOf(name, next);
      for (const [file, text] of Object.entries({ 'own.pem': cert, 'own.key': key, 'ca.pem': next.cert }))
        await world.call(name, 'write', file, text);
    }
    await world.sleep('15s');
    expect(seenAt(world, 'c').leaders.at(-1)).toBeNull();
    expect(await world.call('a', 'read')).toEqual(['first']);
  });
});

it('the metrics stop counting a partitioned peer within three seconds', async () => {
  await simulate(1, async (world) => {
    await found(world);
    expect(await world.call('a', 'metrics')).toMatchObject({ peers: 2, hasLeader: true });
    await world.isolate('a');
    await world.sleep('2900ms');
    expect(await world.call('a', 'metrics')).toMatchObject({ peers: 0, hasLeader: false });
    expect(await world.call('b', 'metrics')).toMatchObject({ peers: 1 });
  });
});
