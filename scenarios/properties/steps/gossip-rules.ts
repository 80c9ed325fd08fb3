import type { ControllerState } from '../../../core/controller/index.ts';
import { allSent, controllerRule, sentTo } from './step.ts';
import type { ControllerStep, Rule } from './step.ts';

type Entry = ControllerState['membership']['gossip']['entries'][number];
type Rumour = Entry['update'];

const MESSAGES = ['gossip-ping', 'gossip-ack', 'gossip-ping-request'] as const;
const requirements = ['S0.1', 'S0.2'];

/** Probes, suspicion and rumours (SWIM: Das, Gupta, Motivala, 2002). */
export const GOSSIP_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'suspects-get-time',
    sentence:
      'A controller declares a node dead only after it has been a suspect for the whole suspicion timeout, and forgets only a node that is no seed and has been dead for forgetAfter.',
    requirements,
    on: [...MESSAGES, 'gossip timer'],
    when: ({ was, is }) => was.membership.gossip.entries !== is.membership.gossip.entries,
    wrong(step) {
      const { cause, now, was, is } = step;
      for (const { update, since } of is.membership.gossip.entries) {
        const held = entryIn(was, update.node);
        if (since !== (held?.update.standing === update.standing ? held.since : now))
          return `misdates since when ${step.name(update.node)} is ${update.standing}`;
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
    expected: 'the whole time in its settings, from the change of standing',
  }),
  controllerRule({
    id: 'suspects-only-the-silent',
    sentence:
      'A controller suspects a node exactly when a probe has had no response, neither directly nor through the others that it has asked; only the response to that very probe counts.',
    requirements,
    on: ['gossip-ack', 'gossip timer'],
    when: ({ was }) => was.membership.gossip.probe !== null,
    wrong(step) {
      const { message, was, is } = step;
      const { probe, entries } = was.membership.gossip;
      if (probe === null) return null;
      if (message !== undefined) {
        const isAnswered = probe.acked || (message.relay === null && message.sequence === probe.sequence);
        if (is.membership.gossip.probe?.acked === isAnswered) return null;
        return isAnswered
          ? 'overlooks the response to its probe'
          : 'mistakes another response for that to its probe';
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
      const asked = allSent(step, 'gossip-ping-request').filter(
        ({ to, message: { target } }) => target === probe.target && to !== target,
      );
      return asked.length === due
        ? null
        : `asks ${asked.length} others instead of ${due} to probe ${step.name(probe.target)}`;
    },
    expected: 'suspicion after a direct and an indirect probe have failed, and only then',
  }),
  controllerRule({
    id: 'the-dead-are-probed',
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
    wrong({ is }) {
      const standing = entryIn(is, is.membership.gossip.probe?.target ?? -1)?.update.standing ?? 'dead';
      return standing === 'dead' ? null : 'leaves the dead out of its probes';
    },
    expected: 'a probe that can find a lost node again',
  }),
  controllerRule({
    id: 'newer-rumours-win',
    sentence:
      'Of two rumours about a node a controller keeps the newer, and of equally new ones the worse; it outbids a wrong rumour about itself.',
    requirements,
    on: MESSAGES,
    wrong(step) {
      const { node, message, was, is } = step;
      const { own } = is.membership.gossip;
      if (own.refutation < was.membership.gossip.own.refutation)
        return 'goes back to an older rumour about itself';
      for (const rumour of message.rumours) {
        if (rumour.node === node) {
          if (own.standing !== 'alive' || isNewer(rumour, own))
            return 'does not refute a rumour about itself';
          continue;
        }
        const held = entryIn(was, rumour.node)?.update;
        const isTaken = held === undefined ? rumour.standing !== 'dead' : isNewer(rumour, held);
        if (entryIn(is, rumour.node)?.update !== (isTaken ? rumour : held))
          return `${isTaken ? 'ignores a newer' : 'believes an outdated'} rumour about ${step.name(rumour.node)}`;
      }
      return null;
    },
    expected: 'the newest rumour about each node',
  }),
  controllerRule({
    id: 'probes-are-passed-on',
    sentence:
      "A controller responds to a probe, probes a node on another's request, and passes the response back, each under the number of the original probe.",
    requirements,
    on: MESSAGES,
    when: ({ message }) => message.kind !== 'gossip-ack' || message.relay !== null,
    wrong(step) {
      const { from, message } = step;
      if (message.kind === 'gossip-ping-request') {
        const relay = sentTo(step, message.target, 'gossip-ping')?.relay;
        return relay?.node === from && relay.sequence === message.sequence
          ? null
          : `does not probe ${step.name(message.target)} for ${step.name(from)}`;
      }
      const { relay, sequence } = message;
      if (message.kind === 'gossip-ping') {
        const answer = sentTo(step, from, 'gossip-ack');
        return answer?.sequence === sequence && answer.relay?.node === relay?.node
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

const STANDINGS = ['alive', 'suspect', 'dead'];

function isNewer(a: Rumour, b: Rumour): boolean {
  if (a.refutation !== b.refutation) return a.refutation > b.refutation;
  if (a.standing === b.standing) return a.incarnation > b.incarnation;
  return STANDINGS.indexOf(a.standing) > STANDINGS.indexOf(b.standing);
}
