import { MILLISECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { FaultKey } from '../../faults/descriptor/fault-key.ts';
import { FAULTS, stoppedNode } from '../../faults/fault-table.ts';
import { drawFault } from '../../faults/field-values.ts';
import type { FieldDraws } from '../../faults/field-values.ts';
import type { Fault, LinkRef, NodeRef, StrikePoint } from '../../plan/fault-plan.ts';
import type { Stream } from '../../random/stream.ts';
import type { FaultOption } from '../../input/drawn-faults.ts';
import { durationForPrograms, momentForPrograms, signalForPrograms } from './program-faults.ts';
import type { ProgramHabits } from '../../input/calibration.ts';

/** The nodes that a fault may hit. */
export interface FaultTargets {
  readonly nodes: readonly string[];
  /** Those of them that are members of the cluster. */
  readonly members: readonly string[];
  /** Those of the group `client`. */
  readonly clients: readonly string[];
  /** Whether only `clientCrash` takes them down. */
  readonly sparesClients?: boolean;
  /** What is known of the ordinary programs that the nodes run; null if they run none. */
  readonly programs: ProgramHabits | null;
}

/** The greatest error of a clock in parts per million. */
const MAX_DRIFT = 500;

/** A fault of a kind, drawn from a stream; null if it makes no sense among so few nodes. */
export function generateFault(kind: FaultOption, targets: FaultTargets, stream: Stream): Fault | null {
  const { nodes, clients } = targets;
  // Faults before a service is ready have a generator of their own.
  if (kind === 'startup') return null;
  if (kind === 'clientCrash')
    return clients.length === 0
      ? null
      : faultOf('crash', { ...targets, nodes: clients, members: [] }, stream);
  const fault = faultOf(kind, targets, stream);
  if (fault === null || targets.sparesClients !== true) return fault;
  if (!('node' in fault) || stoppedNode(fault) === null || !clients.includes(fault.node)) return fault;
  // It hits another node instead. That takes no draw, so the faults that follow stay what they are.
  const others = nodes.filter((node) => !clients.includes(node));
  const node = others[clients.indexOf(fault.node) % others.length];
  return node === undefined ? null : { ...fault, node };
}

function faultOf(kind: FaultKey, { nodes, members, programs }: FaultTargets, stream: Stream): Fault | null {
  // The cluster is often smaller than the crowd of its clients, and it is what is to be tested.
  const node = stream.pick(members.length > 0 && stream.chance(0.5) ? members : nodes);
  const lasts =
    programs !== null && stream.chance(0.5) ? durationForPrograms(stream, programs) : durationFrom(stream);
  const draws: FieldDraws = {
    node: () => node,
    link: () => (nodes.length < 2 ? null : linkFrom(stream, nodes)),
    target: () => targetFrom(stream, nodes),
    targetOrAll: () => stream.pick(['all', node]),
    groups: () => (nodes.length < 2 ? null : groupsFrom(stream, nodes)),
    duration: () => lasts,
    period: () => durationFrom(stream),
    latency: () => [0, durationFrom(stream)],
    share: () => stream.int(1, 20) / 20,
    ppm: () => stream.pick([-MAX_DRIFT, MAX_DRIFT, stream.int(-MAX_DRIFT, MAX_DRIFT)]),
    flag: () => stream.chance(0.25) || undefined,
    trigger: () => (programs === null ? triggerFrom(stream) : momentForPrograms(stream, node, programs).when),
  };
  // A deployment is drawn as a whole.
  if (FAULTS[kind].scope === 'versions') return null;
  if (kind === 'crash' && programs !== null) return crashOfProgram(stream, node, programs, lasts);
  if (kind === 'kill')
    return programs === null
      ? drawFault('crash', draws)
      : { kind: 'crash', node, signal: 'SIGKILL', ...momentForPrograms(stream, node, programs) };
  if (kind === 'isolate') {
    if (members.length < 1 || nodes.length < 2) return null;
    return { kind, node: stream.pick(members), ...(stream.chance(0.5) && { clients: true }), for: lasts };
  }
  if (kind === 'flap') {
    // Existing seeds draw the periods before the target.
    const [up, down] = [durationFrom(stream), durationFrom(stream)];
    return { kind, target: targetFrom(stream, nodes), up, down, for: lasts };
  }
  return drawFault(kind, draws);
}

/**
 * The fault, such that all it has slowed down has arrived when the faults are over. On a link that keeps order, a message that is
 * under way for long holds up all that is sent after it, and what must come true in the recovery would come too late.
 */
export function overInTime(fault: Fault, left: Micros): Fault {
  if (!('latency' in fault)) return fault;
  const slowest = Math.min(fault.latency[1], Math.floor(left / 2));
  return { ...fault, latency: [0, slowest], for: Math.min(fault.for ?? left, left - slowest) };
}

/** The machine loses power, or only the process ends. */
function crashOfProgram(stream: Stream, node: string, programs: ProgramHabits, lasts: Micros): Fault {
  const signal = signalForPrograms(stream);
  const moment = momentForPrograms(stream, node, programs);
  return signal === undefined
    ? { kind: 'crash', node, ...moment, for: lasts }
    : { kind: 'crash', node, signal, ...moment };
}

/** From 10 ms to 30 s, short ones as often as long ones: which of them matters to the protocol is not known here. */
function durationFrom(stream: Stream): Micros {
  return stream.pick([10, 100, 1000]) * stream.int(1, 30) * MILLISECOND;
}

/** At once most of the time, else in the middle of a save or of its messages. */
function triggerFrom(stream: Stream): StrikePoint | undefined {
  if (stream.chance(0.75)) return undefined;
  return { on: stream.pick(['save', 'saved', 'send'] as const), n: stream.int(1, 5) };
}

/** Two groups that hold all nodes between them. */
function groupsFrom(stream: Stream, nodes: readonly string[]): readonly (readonly NodeRef[])[] {
  const order = stream.shuffle(nodes);
  const at = stream.int(1, nodes.length - 1);
  return [order.slice(0, at), order.slice(at)];
}

/** A link between two different nodes. */
function linkFrom(stream: Stream, nodes: readonly string[]): LinkRef {
  const [from = '', to = ''] = stream.shuffle(nodes);
  return { from, to };
}

function targetFrom(stream: Stream, nodes: readonly string[]): NodeRef | LinkRef {
  return nodes.length < 2 || stream.chance(0.5) ? stream.pick(nodes) : linkFrom(stream, nodes);
}
