import { endsConnection } from '../../sim/index.ts';
import type { Fault, LinkRef, Micros, NodeRef, TraceEvent } from '../../sim/index.ts';
import { effectsOf } from './trace-fields.ts';

/** A fault of the plan that struck. */
export interface InjectedFault {
  /** Position in the list of events. */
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

/** The faults after which a node has to be started again. */
const STOPPING: ReadonlySet<Fault['kind']> = new Set(['crash', 'diskWipe', 'diskCorrupt', 'diskFull']);

/** Whether the fault stops a node. */
export function stops(fault: Fault, node: NodeRef): boolean {
  return STOPPING.has(fault.kind) && 'node' in fault && fault.node === node;
}

/** Whether a message from one node to another can arrive late because of the fault. */
export function delays(fault: Fault, from: NodeRef, to: NodeRef): boolean {
  if (fault.kind === 'pause') return fault.node === to;
  if (fault.kind === 'clog') return isLink(fault.link, from, to);
  return fault.kind === 'slow' && touches(fault.target, from, to);
}

/** Whether the fault can keep the messages of one node from another altogether, as long as it lasts. */
export function silences(fault: Fault, from: NodeRef, to: NodeRef): boolean {
  if (fault.kind === 'isolate' && fault.only !== undefined) return false;
  if (fault.kind === 'isolate' || fault.kind === 'pause') return fault.node === from || fault.node === to;
  if (fault.kind === 'partition') return separates(fault, from, to);
  if (fault.kind === 'cut') return isLink(fault.link, from, to);
  if (fault.kind === 'flap' || fault.kind === 'lossy') return touches(fault.target, from, to);
  return stops(fault, from) || delays(fault, from, to);
}

function separates(
  { groups, oneWay }: Extract<Fault, { readonly kind: 'partition' }>,
  from: NodeRef,
  to: NodeRef,
): boolean {
  const [sender, receiver] = [from, to].map((node) => groups.findIndex((group) => group.includes(node)));
  if (sender === -1 || receiver === -1 || sender === receiver) return false;
  return oneWay !== true || sender !== 0;
}

function isLink(link: LinkRef, from: NodeRef, to: NodeRef): boolean {
  return link.from === from && link.to === to;
}

function touches(target: NodeRef | LinkRef, from: NodeRef, to: NodeRef): boolean {
  return typeof target === 'string' ? target === from || target === to : isLink(target, from, to);
}
