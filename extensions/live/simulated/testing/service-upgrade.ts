import { MILLISECOND, SECOND } from 'lockstep';
import { CLIENT } from './deployment.ts';
import { FORMED } from './plan.ts';
import type { Plan } from './plan.ts';

/** The time between the upgrades of two members, and the writes in it, which are enough for a snapshot. */
const STEP = 7 * SECOND;
const WRITES = 20;

/** A rolling deployment of a service whose new version writes commands that the old one refuses. */
export function rollingUpgrade(plan: Plan): void {
  const { random } = plan;
  const order = random.shuffle(plan.hosts);
  for (const [position, host] of order.entries()) {
    const at = FORMED + position * STEP;
    plan.call(at, host, 'upgradeService');
    for (let left = WRITES; left > 0; left -= 1)
      plan.call(plan.time(at, at + STEP), CLIENT, 'write', plan.host());
    // The outcome of these depends on the versions of the member and of its leader.
    for (let left = 3; left > 0; left -= 1)
      plan.call(plan.time(at - SECOND, at + STEP), CLIENT, 'write', plan.host(), 'new-put');
    if (random.chance(0.5)) plan.call(plan.time(at, at + STEP), CLIENT, 'transferTo', plan.host());
    if (random.chance(0.3))
      plan.inject(at + 3 * SECOND, {
        kind: 'crash',
        node: plan.host(),
        for: random.int(1, 2000) * MILLISECOND,
      });
  }
  // The audit reads the leader's state, and that of the last member has met the most commands of the new version.
  plan.call(plan.end - 2 * SECOND, CLIENT, 'transferTo', order.at(-1));
}

/** All members are killed and upgraded right after a command of the new version has failed. */
export function abruptUpgrade(plan: Plan): void {
  const at = plan.time(FORMED + 5 * SECOND, FORMED + 10 * SECOND);
  for (let left = plan.random.int(0, WRITES); left > 0; left -= 1)
    plan.call(plan.time(at - SECOND, at + SECOND), CLIENT, 'write', plan.host());
  plan.call(at, CLIENT, 'writeAndUpgrade', plan.host());
  for (const host of plan.hosts) plan.call(at + 8 * SECOND, host, 'upgradeService');
}

/** One member is upgraded without a higher `machineVersion`, and is asked to lead. Then the deployment is corrected. */
export function undeclaredUpgrade(plan: Plan): void {
  const [first = '', leader = ''] = plan.random.shuffle(plan.hosts);
  plan.call(FORMED, first, 'upgradeService', false);
  plan.call(FORMED + 4 * SECOND, CLIENT, 'transferTo', leader);
  for (let left = WRITES; left > 0; left -= 1)
    plan.call(
      plan.time(FORMED + STEP, FORMED + 10 * SECOND),
      CLIENT,
      'write',
      plan.host(),
      ...(left % 4 === 0 ? ['new-put'] : []),
    );
  plan.call(FORMED + 11 * SECOND, CLIENT, 'transferTo', first);
  plan.call(FORMED + 12 * SECOND, CLIENT, 'readBack');
  for (const [position, host] of plan.hosts.entries())
    plan.call(FORMED + (14 + 3 * position) * SECOND, host, 'upgradeService');
  plan.call(plan.end - SECOND, CLIENT, 'transferTo', first);
}

/** The only upgraded member, which has no `machineVersion`, goes down right after it has acknowledged a new command. */
export function lostUpgrade(plan: Plan): void {
  const first = plan.host();
  plan.call(FORMED, first, 'upgradeService', false);
  plan.call(FORMED + 5 * SECOND, CLIENT, 'transferTo', first);
  plan.call(FORMED + 6 * SECOND, first, 'goDownAfterNewCommand');
  plan.call(FORMED + 7 * SECOND, CLIENT, 'write', first, 'new-put');
  for (const [position, host] of plan.hosts.entries())
    plan.call(FORMED + (18 + 3 * position) * SECOND, host, 'upgradeService');
}

/** The leader runs commands that reach nobody else. After its return, it is asked to lead again. */
export function isolatedLeader(plan: Plan): void {
  const leader = plan.host();
  const at = FORMED + 3 * SECOND;
  plan.call(FORMED, CLIENT, 'transferTo', leader);
  plan.call(at - SECOND, CLIENT, 'write', leader);
  const groups = [[leader], plan.hosts.filter((host) => host !== leader)];
  plan.inject(at, { kind: 'partition', groups, for: plan.random.pick([5, 15]) * SECOND });
  for (let left = 3; left > 0; left -= 1)
    plan.call(plan.time(at, at + 500 * MILLISECOND), CLIENT, 'write', leader);
  plan.call(plan.end - 2 * SECOND, CLIENT, 'transferTo', leader);
}
