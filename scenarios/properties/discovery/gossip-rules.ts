import { limitOf } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { controllerRule } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

type Entry = ControllerState['membership']['gossip']['entries'][number];
type GossipUpdate = Entry['update'];

const MESSAGES = ['gossip-ping', 'gossip-ack', 'gossip-ping-request'] as const;

/** The step rules about suspicion and gossip updates (SWIM: Das, Gupta and Motivala, 2002). */
export const GOSSIP_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'suspects-get-time',
    subject: 'discovery',
    sentence:
      'Unless another node reports the death, a controller declares a node dead only after it has suspected it for at least `suspicionIntervals` probe intervals.',
    requirements: ['S0.1', 'S0.2'],
    on: [...MESSAGES, 'gossip timer'],
    when: ({ was, is }) => was.membership.gossip.entries !== is.membership.gossip.entries,
    check(step) {
      const { cause, now, was, is } = step;
      const { suspicionIntervals, probeInterval } = was.fixed.settings.gossip;
      for (const { update, since } of is.membership.gossip.entries) {
        if (update.standing === 'alive') continue;
        const held = entryIn(was, update.node);
        if (held?.update.standing === update.standing) continue;
        if (update.standing === 'suspect' && since < now)
          return `dates its new suspicion of ${step.name(update.node)} ${now - since} µs back`;
        const suspected = held?.update.standing === 'suspect' ? now - held.since : 0;
        if (
          update.standing === 'dead' &&
          cause === 'gossip timer' &&
          suspected < suspicionIntervals * probeInterval
        )
          return `declares ${step.name(update.node)} dead after ${suspected} µs of suspicion`;
      }
      return null;
    },
    expected: 'the suspicion timeout, counted from the start of the suspicion',
  }),
  controllerRule({
    id: 'newer-rumours-win',
    subject: 'discovery',
    sentence:
      'Of two gossip updates about a node, a controller keeps the newer one, or the one with the worse state if they are equally new. It refutes a wrong update about itself.',
    requirements: ['S0.1', 'S0.2'],
    on: MESSAGES,
    check(step) {
      const { node, message, was, is } = step;
      const { own } = is.membership.gossip;
      if (own.refutation < was.membership.gossip.own.refutation)
        return 'goes back to an older gossip update about itself';
      const isFull = is.membership.gossip.entries.length >= limitOf('gossipEntries', is.fixed.settings);
      const hasAdded = is.membership.gossip.entries.some(
        ({ update }) => entryIn(was, update.node) === undefined,
      );
      const keepsDeadNode = (): boolean =>
        is.membership.gossip.entries.some(
          ({ update }) =>
            update.standing === 'dead' &&
            entryIn(was, update.node)?.update === update &&
            !is.fixed.settings.discovery.seeds.includes(update.node),
        );
      for (const update of message.rumours) {
        if (update.node === node) {
          if (own.standing !== 'alive' || isNewer(update, own))
            return 'does not refute a gossip update about itself';
          continue;
        }
        const held = entryIn(was, update.node)?.update;
        // A full table takes a new node only in place of a dead one, which it then forgets.
        const mayBeMissing =
          (held === undefined ? !keepsDeadNode() : held.standing === 'dead') || update.standing === 'dead';
        if (isFull && mayBeMissing && entryIn(is, update.node) === undefined) continue;
        // A node that has had to make room is new again, so even an older update about it counts.
        if (isFull && held?.standing === 'dead' && hasAdded && entryIn(is, update.node)?.update === update)
          continue;
        const isTaken = held === undefined ? update.standing !== 'dead' : isNewer(update, held);
        if (entryIn(is, update.node)?.update !== (isTaken ? update : held))
          return `${isTaken ? 'ignores a newer' : 'believes an outdated'} gossip update about ${step.name(update.node)}`;
      }
      return null;
    },
    expected: 'the newest gossip update about each node',
  }),
];

function entryIn({ membership }: ControllerState, node: number): Entry | undefined {
  return membership.gossip.entries.find(({ update }) => update.node === node);
}

/** Returns the gossip update that a controller holds about a node, if any. */
export function updateAbout(node: number, state: ControllerState | undefined): GossipUpdate | undefined {
  return state && entryIn(state, node)?.update;
}

const STATES_BY_SEVERITY = ['alive', 'suspect', 'dead'];

function isNewer(a: GossipUpdate, b: GossipUpdate): boolean {
  if (a.refutation !== b.refutation) return a.refutation > b.refutation;
  if (a.standing === b.standing) return a.incarnation > b.incarnation;
  return STATES_BY_SEVERITY.indexOf(a.standing) > STATES_BY_SEVERITY.indexOf(b.standing);
}
