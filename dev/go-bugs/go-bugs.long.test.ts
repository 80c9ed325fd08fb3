import { runSystem } from 'lockstep';
import { expect, it } from 'vitest';
import oneMember from '../../examples/etcd/one-member.ts';
import kills from '../../examples/nats/kills.ts';
import outagesSynced from '../../examples/nats/outages-synced.ts';
import outages from '../../examples/nats/outages.ts';
import oldOneMember from './etcd-3.5.0/one-member.ts';
import oldNats from './nats-2.10.20/system.ts';

/** The rows of the table in README.md. */
const BUGS = [
  ['etcd 18089', oldOneMember, oneMember, 2, /a watch skips no event/],
  ['etcd 15220', oldOneMember, oneMember, 4, /notification follows all earlier events/],
  ['etcd 20221', oldOneMember, oneMember, 5, /notification is not older than the watch/],
  ['NATS 6888', oldNats, kills, 15, /stream not found/],
  ['NATS 7564', outages, outagesSynced, 5, /are lost/],
] as const;

it.each(BUGS)(
  'a seed finds %s, and passes with the fix',
  { timeout: 1_200_000 },
  async (_, faulty, fixed, seed, message) => {
    expect((await runSystem(faulty, seed)).violation?.message).toMatch(message);
    expect((await runSystem(fixed, seed)).violation).toBeNull();
  },
);
