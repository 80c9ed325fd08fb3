import { startMember } from '../../member/start-member.ts';
import { listMachine } from './list-machine.ts';

/**
 * This member's local state, the greatest list length acknowledged to it, and the number of items that it has
 * restored since it started.
 */
export const seen = { own: [] as readonly string[], acknowledged: 0, fetched: 0 };

let isStarted = false;
const member = await startMember({
  machine: listMachine(() => {
    if (isStarted) seen.fetched += 1;
  }),
  folder: '/data',
  identity: { cert: 'own.pem', key: 'own.key', ca: 'ca.pem' },
  members: { a: 'a:7001', b: 'b:7001', c: 'c:7001' },
  listen: '0.0.0.0:7001',
  timeout: 600_000,
  raft: { snapshotThreshold: 4, trailingLogs: 1 },
});
isStarted = true;
member.watch(null, (own) => {
  seen.own = own;
});

/** Proposes two texts that are unique to this call. */
export async function write(): Promise<void> {
  const call = String(Math.random());
  for (let count = 1; count <= 2; count += 1) {
    const length = await member.propose(`${call}/${count} ${'x'.repeat(40)}`).catch(() => 0);
    seen.acknowledged = Math.max(seen.acknowledged, length);
  }
}
