import { limitOf } from '../../../../core/controller/index.ts';
import type { ControllerState } from '../../../../core/controller/index.ts';
import { allSent, controllerRule, sentTo } from './step.ts';
import type { ControllerStep, Rule } from './step.ts';

type Entry = ControllerState['membership']['gossip']['entries'][number];
type GossipUpdate = Entry['update'];

const MESSAGES = ['gossip-ping', 'gossip-ack', 'gossip-ping-request'] as const;
const requirements = ['S0.1', 'S0.2'];

/** The step rules about probes, suspicion and gossip updates (SWIM: Das, Gupta and Motivala, 2002). */
export const GOSSIP_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'suspects-get-time',
    subject: 'discovery',
    sentence:
      'A controller declares a node dead only after it has been a suspect for the whole suspicion timeout, and forgets a node only if it is not a seed and has been dead for the configured time.',
    requirements,
    on: [...MESSAGES, 'gossip timer'],
    when: ({ was, is }) => was.membership.gossip.entries !== is.membership.gossip.entries,
    check(step) {
      const { cause, now, was, is } = step;
      for (const { update, since } of is.membership.gossip.entries) {
        const held = entryIn(was, update.node);
        if (since !== (held?.update.standing === update.standing ? held.since : now))
          return `records the wrong time since which ${step.name(update.node)} has been ${update.standing}`;
      }
      if (cause !== 'gossip timer') return null;
      const { gossip, discovery } = was.fixed.settings;
      const { entries } = was.membership.gossip;
      const timeout = gossip.suspicionIntervals * String(entries.length + 1).length * gossip.probeInterval;
      for (const {
        update: { node, standing },
        since,
      } of entries) {
        const next = entryIn(is, node)?.update.standing;
        if (next === 'dead' && standing !== 'dead' && (standing === 'alive' || now - since < timeout))
          return `declares ${step.name(node)} dead after ${now - since} µs as ${standing}`;
        if (
          next === undefined &&
          (standing !== 'dead' || now - since < gossip.forgetAfter || discovery.seeds.includes(node))
        )
          return `forgets ${step.name(node)} after ${now - since} µs as ${standing}`;
      }
      return null;
    },
    expected: 'the whole time in its settings, counted from the change of state',
  }),
  controllerRule({
    id: 'suspects-only-the-silent',
    subject: 'discovery',
    sentence:
      'A controller suspects a node exactly when a probe has had no response, either directly or through other nodes; only a response to that particular probe counts.',
    requirements,
    on: ['gossip-ack', 'gossip timer'],
    when: ({ was }) => was.membership.gossip.probe !== null,
    check(step) {
      const { message, was, is } = step;
      const { probe, entries } = was.membership.gossip;
      if (probe === null) return null;
      if (message !== undefined) {
        const isAcknowledged = probe.acked || (message.relay === null && message.sequence === probe.sequence);
        if (is.membership.gossip.probe?.acked === isAcknowledged) return null;
        return isAcknowledged
          ? 'overlooks the response to its probe'
          : 'mistakes another response for the response to its probe';
      }
      let others = 0;
      for (const {
        update: { node, standing },
      } of entries) {
        if (standing !== 'alive') continue;
        if (node !== probe.target) others += 1;
        const isSilent = node === probe.target && probe.indirect && !probe.acked;
        if (isSilent === (entryIn(is, node)?.update.standing === 'suspect')) continue;
        return isSilent
          ? `does not suspect ${step.name(node)} after a failed probe`
          : `suspects ${step.name(node)} without a failed probe`;
      }
      if (probe.acked || probe.indirect) return null;
      const due = Math.min(others, was.fixed.settings.gossip.indirectProbes);
      const requests = allSent(step, 'gossip-ping-request').filter(
        ({ to, message: { target } }) => target === probe.target && to !== target,
      );
      return requests.length === due
        ? null
        : `asks ${requests.length} others instead of ${due} to probe ${step.name(probe.target)}`;
    },
    expected: 'suspicion after a direct and an indirect probe have failed, and only then',
  }),
  controllerRule({
    id: 'the-dead-are-probed',
    subject: 'discovery',
    sentence:
      'While a controller considers a node dead, every fifth probe goes to a node that is dead or unknown to it.',
    requirements,
    on: ['gossip timer'],
    when({ was, is }) {
      const { sequence, entries } = is.membership.gossip;
      return (
        sequence !== was.membership.gossip.sequence &&
        sequence % 5 === 0 &&
        entries.some(({ update }) => update.standing === 'dead')
      );
    },
    check({ is }) {
      const standing = entryIn(is, is.membership.gossip.probe?.target ?? -1)?.update.standing ?? 'dead';
      return standing === 'dead' ? null : 'does not probe the nodes that it considers dead';
    },
    expected: 'a probe that can find a lost node again',
  }),
  controllerRule({
    id: 'newer-rumours-win',
    subject: 'discovery',
    sentence:
      'Of two gossip updates about a node, a controller keeps the newer one, or the one with the worse state if they are equally new. It refutes a wrong update about itself.',
    requirements,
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
  controllerRule({
    id: 'probes-are-passed-on',
    subject: 'discovery',
    sentence:
      "A controller responds to a probe, probes a node on another's request, and passes the response back, each under the number of the original probe.",
    requirements,
    on: MESSAGES,
    when: ({ message }) => message.kind !== 'gossip-ack' || message.relay !== null,
    check(step) {
      const { from, message } = step;
      if (message.kind === 'gossip-ping-request') {
        const relay = sentTo(step, message.target, 'gossip-ping')?.relay;
        return relay?.node === from && relay.sequence === message.sequence
          ? null
          : `does not probe ${step.name(message.target)} for ${step.name(from)}`;
      }
      const { relay, sequence } = message;
      if (message.kind === 'gossip-ping') {
        const ack = sentTo(step, from, 'gossip-ack');
        return ack?.sequence === sequence && ack.relay?.node === relay?.node
          ? null
          : `does not respond to the probe of ${step.name(from)}`;
      }
      const passed = sentTo(step, relay?.node ?? -1, 'gossip-ack');
      return passed?.relay === null && passed.sequence === relay?.sequence
        ? null
        : `does not pass the response of ${step.name(from)} back`;
    },
    expected: 'the next message of the probe',
  }),
];

function entryIn({ membership }: ControllerState, node: number): Entry | undefined {
  for (const entry of membership.gossip.entries) if (entry.update.node === node) return entry;
  return undefined;
}

const STATES_BY_SEVERITY = ['alive', 'suspect', 'dead'];

function isNewer(a: GossipUpdate, b: GossipUpdate): boolean {
  if (a.refutation !== b.refutation) return a.refutation > b.refutation;
  if (a.standing === b.standing) return a.incarnation > b.incarnation;
  return STATES_BY_SEVERITY.indexOf(a.standing) > STATES_BY_SEVERITY.indexOf(b.standing);
}
