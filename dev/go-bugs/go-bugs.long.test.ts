import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import oneMember from '../../examples/etcd/one-member.ts';
import kills from '../../examples/nats/kills.ts';
import outagesSynced from '../../examples/nats/outages-synced.ts';
import outages from '../../examples/nats/outages.ts';
import oldOneMember from './etcd-3.5.0/one-member.ts';
import oldNats from './nats-2.10.20/system.ts';

/** Any change of the scheduler or of the faults gives the seeds other runs, so none is fixed here. */
const MAX_SEED = 60;

/** The rows of the table in README.md. */
const BUGS = [
  ['etcd 18089', oldOneMember, oneMember, /a watch skips no event/],
  ['etcd 15220', oldOneMember, oneMember, /notification follows all earlier events/],
  ['etcd 20221', oldOneMember, oneMember, /notification is not older than the watch/],
  ['NATS 6888', oldNats, kills, /stream not found/],
  ['NATS 7564', outages, outagesSynced, /are lost/],
] as const;

it.each(BUGS)(
  'a seed finds %s, and passes with the fix',
  { timeout: 1_200_000 },
  async (_, faulty, fixed, message) => {
    const shows = async (seed: number): Promise<boolean> =>
      message.test((await runSystem(faulty, seed)).violation?.message ?? '');
    let seed = 1;
    while (seed <= MAX_SEED && !(await shows(seed))) seed += 1;

    expect(seed).toBeLessThanOrEqual(MAX_SEED);
    expect((await runSystem(fixed, seed)).violation).toBeNull();
  },
);
