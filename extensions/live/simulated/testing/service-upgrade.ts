import { MILLISECOND, SECOND } from 'lockstep';
import { CLIENT } from './deployment.ts';
import { FORMED } from './plan.ts';
import type { Plan } from './plan.ts';

/** The time between the upgrades of two members, and the writes in it, which are enough for a snapshot. */
const STEP = 7 * SECOND;
const WRITES = 20;

/** A rolling deployment of a service whose new version writes commands that the old one refuses. */
export function serviceUpgrade(plan: Plan): void {
  const { random } = plan;
  const order = random.shuffle(plan.hosts);
  for (const [position, host] of order.entries()) {
    const at = FORMED + position * STEP;
    plan.call(at, host, 'upgradeService');
    for (let left = WRITES; left > 0; left -= 1)
      plan.call(plan.time(at, at + STEP), CLIENT, 'write', plan.host());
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
