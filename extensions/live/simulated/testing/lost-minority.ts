import { MILLISECOND, SECOND } from 'lockstep';
import type { Micros } from 'lockstep';
import { CLIENT } from './deployment.ts';
import { FORMED, LONG_FAULT_END } from './plan.ts';
import type { Plan } from './plan.ts';

/* The theme in which one machine stays down, and the other two must serve after whatever else happens to them. */

/** The time within which they must, after the last event. */
const SERVICE_SECONDS = 15;

/** The time between two events. */
const STEP = 6 * SECOND;

/** Something ordinary that happens to one of the two running machines. */
type Event = (plan: Plan, at: Micros, host: string, other: string) => void;

const restart: Event = (plan, at, node) => {
  const how = plan.random.pick([{}, { signal: 'SIGKILL' }, { signal: 'SIGTERM' }] as const);
  plan.inject(at, { kind: 'crash', node, ...how, for: plan.random.int(1, 3000) * MILLISECOND });
};

const EVENTS: readonly Event[] = [
  restart,
  (plan, at, ...hosts) => hosts.forEach((host) => restart(plan, at, host, host)),
  (plan, at, host) => plan.call(at, CLIENT, 'transferTo', host),
  (plan, at, node) => plan.inject(at, { kind: 'isolate', node, for: plan.random.int(1, 4) * SECOND }),
];

/** The first member runs the next version, also without saying so. The other may have to lead, and is suspended until the end if a new command succeeds. */
const upgrade: Event = (plan, at, host, other) => {
  plan.call(at - 3 * SECOND, host, 'upgradeService', plan.random.chance(0.7));
  plan.call(at + SECOND, CLIENT, 'transferTo', plan.random.pick([host, other, other]));
  plan.call(at + 2 * SECOND, CLIENT, 'write', host, plan.random.pick(['invalid', 'invalid', 'new-put']));
  plan.call(at + 3 * SECOND, CLIENT, 'write', other, 'new-put');
  plan.call(LONG_FAULT_END - 2 * SECOND, CLIENT, 'upgradeEach');
};

/** Lets no command fail around an event, a single one that is in flight during it, or many. */
function addFailures(plan: Plan, at: Micros, hosts: readonly string[]): void {
  const { random } = plan;
  const rate = plan.role === 'member' ? random.pick(['never', 'once', 'once', 'often']) : 'never';
  if (rate === 'once') {
    const offset = random.pick([-5, -20, -60, -150, 100]) * MILLISECOND;
    plan.call(at + offset, random.pick(hosts), 'keepFailing', 1);
  }
  if (rate === 'often') for (const host of hosts) plan.call(at - 500 * MILLISECOND, host, 'keepFailing', 600);
}

/** One machine goes down until the faults end, in half of the runs as the leader. */
export function lostMinority(plan: Plan): void {
  const { random } = plan;
  const [lost = '', ...others] = random.shuffle(plan.hosts);
  let at = FORMED + 2 * SECOND;
  plan.call(FORMED, CLIENT, 'transferTo', random.pick([lost, random.pick(others)]));
  addFailures(plan, at, plan.hosts);
  plan.inject(at, { kind: 'crash', node: lost, for: LONG_FAULT_END - at });
  for (let left = random.int(0, 2); left > 0; left -= 1) {
    const [host = '', other = ''] = random.shuffle(others);
    at += STEP;
    random.pick(plan.role === 'member' ? [...EVENTS, upgrade, upgrade] : EVENTS)(plan, at, host, other);
    addFailures(plan, at, others);
  }
  plan.expectService(at + 4 * SECOND, SERVICE_SECONDS);
}
