import { effectOf, isInstant, stoppedNode } from '../../sim/index.ts';
import type { Fault, LinkCondition, Micros, NodeRef, TraceEvent } from '../../sim/index.ts';
import { firingOf } from './fired-faults.ts';
import { effectsOf, lostBy, nodeOf, senderOf } from './trace-fields.ts';

/** A fault of the plan that took effect, with the period in which it was active. */
export interface InjectedFault {
  /** The position of the fault's event in the list of events. */
  readonly at: number;
  readonly fault: Fault;
  readonly from: Micros;
  readonly until: Micros;
}

/** The faults that took effect, oldest first. */
export function injectedFaults(events: readonly TraceEvent[]): readonly InjectedFault[] {
  return events.flatMap((event, at) => {
    if (event.e !== 'fault' || effectsOf(event).some((effect) => 'skipped' in effect)) return [];
    const fault = event['fault'] as Fault;
    // A pause that waits for a reading of the clock may begin much later, or never.
    const from = fault.kind === 'pause' && fault.when !== undefined ? firingOf(event, events)?.at : event.t;
    if (from === undefined) return [];
    const lasting = isInstant(fault) ? 0 : 'for' in fault ? (fault.for ?? Infinity) : Infinity;
    return [{ at, fault, from, until: from + lasting }];
  });
}

/** A message that never arrived. A trace has its content only if it was lost when it was sent. */
interface LostMessage {
  readonly from: string;
  readonly message?: unknown;
}

/**
 * Returns the messages that each fault's event has made disappear. Of overlapping faults, the latest counts. It omits
 * armed faults, whose period is not known, and those after which the list has a gap.
 */
export function messagesLostTo(
  events: readonly TraceEvent[],
): ReadonlyMap<TraceEvent, readonly LostMessage[]> {
  const offset = (events.at(-1)?.n ?? 0) - events.length + 1;
  const faults = injectedFaults(events).map((each) => ({ ...each, lost: [] as LostMessage[] }));
  for (const [at, event] of events.entries()) {
    const [node, from] = [nodeOf(event) ?? '', event.e === 'drop' ? senderOf(event) : null];
    const sent = lostBy(event).map(({ send, message, fate }) => ({
      from: node,
      to: String(send),
      message,
      fate,
    }));
    for (const each of from === null ? sent : [{ from, to: node, fate: event['why'] }]) {
      const isCause = ({ at: position, fault, until }: InjectedFault): boolean => {
        if (position > at || until < event.t) return false;
        const { cut, loss } = conditionOf(fault, each.from, each.to);
        return each.fate === 'down'
          ? stops(fault, node)
          : each.fate === 'cut'
            ? cut === true
            : loss !== undefined;
      };
      faults.findLast(isCause)?.lost.push(each);
    }
  }
  const known = faults.filter(({ at, fault }) => events[at]?.n === at + offset && !('when' in fault));
  return new Map(known.map(({ at, lost }) => [events[at] as TraceEvent, lost]));
}

/** Whether the fault stops a node. */
export function stops(fault: Fault, node: NodeRef): boolean {
  return stoppedNode(fault) === node;
}

/** Whether a message from one node to another can arrive late because of the fault. */
export function delays(fault: Fault, from: NodeRef, to: NodeRef): boolean {
  const { clogged, latency } = conditionOf(fault, from, to);
  return pauses(fault, to) || clogged === true || latency !== undefined;
}

/** Whether the fault can block all messages from one node to another while it lasts. */
export function silences(fault: Fault, from: NodeRef, to: NodeRef): boolean {
  const { cut, loss } = conditionOf(fault, from, to);
  if (cut === true || loss !== undefined) return true;
  return pauses(fault, from) || stops(fault, from) || delays(fault, from, to);
}

function pauses(fault: Fault, node: NodeRef): boolean {
  const effect = effectOf(fault);
  return effect.kind === 'pause' && effect.node === node;
}

/**
 * Returns the condition that a fault imposes on a link. A trace does not record which nodes are members, so
 * both ends count as members.
 */
function conditionOf(fault: Fault, from: NodeRef, to: NodeRef): LinkCondition {
  const effect = effectOf(fault);
  if (effect.kind !== 'links' || from === to) return {};
  const links = effect.links([from, to].map((name) => ({ name, member: true })));
  return links.some((link) => link.from === from && link.to === to) ? effect.condition : {};
}
