import { MILLISECOND, SECOND } from 'lockstep';
import type { Micros } from 'lockstep';
import { CLIENT } from './deployment.ts';
import { FORMED, LONG_FAULT_END } from './plan.ts';
import type { Plan } from './plan.ts';

/* The theme in which one machine stays down, and the other two must serve after whatever else happens to them. */

/** The time within which they must, after the last event. */
const SERVICE_SECONDS = 15;

/** The time between two events. */
const STEP = 7 * SECOND;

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
  plan.call(at - 6 * SECOND, host, 'upgradeService', plan.random.chance(0.7), false);
  plan.call(at - SECOND, CLIENT, 'transferTo', plan.random.pick([host, other, other]));
  for (const each of [host, other])
    if (plan.random.chance(0.5))
      plan.call(at + plan.random.int(1, 3) * SECOND, CLIENT, 'write', each, 'new-put');
  plan.call(LONG_FAULT_END - 2 * SECOND, CLIENT, 'upgradeEach');
};

/** One machine goes down until the faults end, in half of the runs as the leader. No command fails, or many, or one during the last event. */
export function lostMinority(plan: Plan): void {
  const { random } = plan;
  const [lost = '', ...others] = random.shuffle(plan.hosts);
  const isMember = plan.role === 'member';
  const rate = isMember ? random.pick(['never', 'once', 'once', 'often']) : 'never';
  let at = FORMED + 2 * SECOND;
  let proposer = random.pick(plan.hosts);
  const failOften = (): void => {
    if (rate === 'often') for (const host of plan.hosts) plan.call(at - SECOND / 2, host, 'keepFailing', 600);
  };
  plan.call(FORMED, CLIENT, 'transferTo', random.pick([lost, random.pick(others)]));
  plan.inject(at, { kind: 'crash', node: lost, for: LONG_FAULT_END - at });
  failOften();
  for (let left = random.pick([0, 1, 1, 2]); left > 0; left -= 1) {
    const [host = '', other = ''] = random.shuffle(others);
    const event = isMember && random.chance(0.4) ? upgrade : random.pick(EVENTS);
    at += STEP;
    event(plan, at, host, other);
    failOften();
    proposer = event === upgrade ? host : other;
  }
  if (rate === 'once')
    plan.call(at + random.pick([-60, -20, -5, 100]) * MILLISECOND, proposer, 'keepFailing', 1);
  plan.choosesFailures = true;
  plan.expectService(at + 3 * SECOND, SERVICE_SECONDS);
}
