import { effectOf, endsConnection, stoppedNode } from '../../sim/index.ts';
import type { Fault, LinkCondition, Micros, NodeRef, TraceEvent } from '../../sim/index.ts';
import { effectsOf } from './trace-fields.ts';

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
    const lasting = endsConnection(fault) ? 0 : 'for' in fault ? (fault.for ?? Infinity) : Infinity;
    return [{ at, fault, from: event.t, until: event.t + lasting }];
  });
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
