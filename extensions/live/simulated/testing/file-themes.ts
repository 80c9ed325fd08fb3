import { MILLISECOND, SECOND } from 'lockstep';
import { CLIENT } from './deployment.ts';
import type { FileChange } from './machine/file-changes.ts';
import { FORMED } from './plan.ts';
import type { Plan, Traits } from './plan.ts';

/* The themes in which a running member's files change. They have no other faults, so their outcome is certain. */

const CHANGES: readonly FileChange[] = [
  'deleted-folder',
  'moved-folder',
  'deleted-state',
  'emptied-state',
  'replaced-state',
];

/** Enough writes for several snapshots, after which the leader no longer has the commands that a follower lacks. */
const WRITES = 60;

/** A member's folder or files are deleted, moved or replaced while it runs. */
export function lostFiles(plan: Plan, { streams }: Traits): void {
  const { random } = plan;
  const host = plan.host();
  const at = plan.time(FORMED + 3 * SECOND, FORMED + 10 * SECOND);
  plan.call(FORMED, CLIENT, 'transferTo', random.pick([host, host, plan.host()]));
  // Some changes meet a save in progress.
  if (random.chance(0.5)) plan.call(at - random.int(0, 100 * MILLISECOND), CLIENT, 'burst', host, 10);
  const change = streams && random.chance(0.3) ? 'deleted-machine' : random.pick(CHANGES);
  plan.call(at, host, 'changeFiles', change);
  // A write is saved in the state file. The files of the machine are checked once a second.
  plan.call(
    at + (change === 'deleted-machine' ? SECOND : 0) + MILLISECOND,
    CLIENT,
    'expectNoAcknowledgement',
    host,
  );
}

/** A follower that has been away needs a snapshot, and that of the leader is damaged. */
export function damagedSnapshot(plan: Plan): void {
  const [leader = '', follower = ''] = plan.random.shuffle(plan.hosts);
  const from = FORMED + 3 * SECOND;
  plan.call(FORMED, CLIENT, 'transferTo', leader);
  plan.inject(from, { kind: 'crash', node: follower, for: plan.end - from });
  for (let count = 0; count < WRITES; count += 1)
    plan.call(from + count * 250 * MILLISECOND, CLIENT, 'write', leader);
  plan.call(plan.end - SECOND, leader, 'damageSnapshots');
}
