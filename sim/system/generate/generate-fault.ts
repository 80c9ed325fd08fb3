import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultKey } from '../../faults/descriptor/fault-key.ts';
import { FAULTS, stoppedNode } from '../../faults/fault-table.ts';
import { drawFault } from '../../faults/field-values.ts';
import type { FieldDraws } from '../../faults/field-values.ts';
import type { Fault, LinkRef, NodeRef, FaultTrigger } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import { durationForPrograms, triggerForPrograms, signalForPrograms } from './program-faults.ts';
import type { ProgramProfile } from '../../runs/input/calibration.ts';

/** The nodes that a generated fault can target. */
export interface FaultTargets {
  readonly nodes: readonly string[];
  /** The nodes that are members of the cluster. */
  readonly members: readonly string[];
  /** The nodes of the group `client`. */
  readonly clients: readonly string[];
  /** Whether only `clientCrash` can take clients down. */
  readonly sparesClients?: boolean;
  /** The observed behaviour of the nodes' ordinary programs, or null if they run none. */
  readonly programs: ProgramProfile | null;
}

/** The maximum drift of a generated fault, in parts per million. */
const MAX_DRIFT = 500;

/** Draws a fault of the given kind. Returns null if the system has too few nodes for it. */
export function generateFault(kind: FaultOption, targets: FaultTargets, stream: Stream): Fault | null {
  const { nodes, clients } = targets;
  // Startup faults have their own generator.
  if (kind === 'startup') return null;
  if (kind === 'clientCrash')
    return clients.length === 0
      ? null
      : faultOf('crash', { ...targets, nodes: clients, members: [] }, stream);
  const fault = faultOf(kind, targets, stream);
  if (fault === null || targets.sparesClients !== true) return fault;
  if (!('node' in fault) || stoppedNode(fault) === null || !clients.includes(fault.node)) return fault;
  // Redirect the fault to another node. This consumes no draw, so the later faults are unchanged.
  const others = nodes.filter((node) => !clients.includes(node));
  const node = others[clients.indexOf(fault.node) % others.length];
  return node === undefined ? null : { ...fault, node };
}

function faultOf(kind: FaultKey, { nodes, members, programs }: FaultTargets, stream: Stream): Fault | null {
  // Prefer members: they are under test, and are often outnumbered by clients.
  const node = stream.pick(members.length > 0 && stream.chance(0.5) ? members : nodes);
  const duration =
    programs !== null && stream.chance(0.5) ? durationForPrograms(stream, programs) : drawDuration(stream);
  const draws: FieldDraws = {
    node: () => node,
    link: () => (nodes.length < 2 ? null : drawLink(stream, nodes)),
    target: () => drawTarget(stream, nodes),
    targetOrAll: () => stream.pick(['all', node]),
    groups: () => (nodes.length < 2 ? null : drawGroups(stream, nodes)),
    duration: () => duration,
    period: () => drawDuration(stream),
    latency: () => [0, drawDuration(stream)],
    share: () => stream.int(1, 20) / 20,
    ppm: () => stream.pick([-MAX_DRIFT, MAX_DRIFT, stream.int(-MAX_DRIFT, MAX_DRIFT)]),
    flag: () => stream.chance(0.25) || undefined,
    trigger: () =>
      programs === null ? drawTrigger(stream) : triggerForPrograms(stream, node, programs).when,
  };
  // A deployment is drawn as a whole.
  if (FAULTS[kind].scope === 'versions') return null;
  if (kind === 'crash' && programs !== null) return crashOfProgram(stream, node, programs, duration);
  if (kind === 'kill')
    return programs === null
      ? drawFault('crash', draws)
      : { kind: 'crash', node, signal: 'SIGKILL', ...triggerForPrograms(stream, node, programs) };
  if (kind === 'isolate') {
    if (members.length < 1 || nodes.length < 2) return null;
    return { kind, node: stream.pick(members), ...(stream.chance(0.5) && { clients: true }), for: duration };
  }
  if (kind === 'flap') {
    // Existing seeds draw the periods before the target.
    const [up, down] = [drawDuration(stream), drawDuration(stream)];
    return { kind, target: drawTarget(stream, nodes), up, down, for: duration };
  }
  return drawFault(kind, draws);
}

/**
 * Limits a latency fault so that everything it delays has arrived by the end of the chaos phase, which is
 * `left` microseconds away. On a FIFO link, one slow message delays all later ones, and liveness properties
 * would otherwise miss their deadlines in the recovery.
 */
export function overInTime(fault: Fault, left: Micros): Fault {
  if (!('latency' in fault)) return fault;
  const slowest = Math.min(fault.latency[1], Math.floor(left / 2));
  return { ...fault, latency: [0, slowest], for: Math.min(fault.for ?? left, left - slowest) };
}

/** Draws a crash of a program: either a power loss, or a signal to its process. */
function crashOfProgram(stream: Stream, node: string, programs: ProgramProfile, duration: Micros): Fault {
  const signal = signalForPrograms(stream);
  const trigger = triggerForPrograms(stream, node, programs);
  return signal === undefined
    ? { kind: 'crash', node, ...trigger, for: duration }
    : { kind: 'crash', node, signal, ...trigger };
}

/**
 * Draws a duration from 10 ms to 30 s. Each order of magnitude is equally likely, because the protocol's
 * timescales are unknown.
 */
function drawDuration(stream: Stream): Micros {
  return stream.pick([10, 100, 1000]) * stream.int(1, 30) * MILLISECOND;
}

/** Draws a fault's trigger. Most faults have none; the others wait for a save or a send. */
function drawTrigger(stream: Stream): FaultTrigger | undefined {
  if (stream.chance(0.75)) return undefined;
  return { on: stream.pick(['save', 'saved', 'send'] as const), n: stream.int(1, 5) };
}

/** Draws a partition of all nodes into two groups. */
function drawGroups(stream: Stream, nodes: readonly string[]): readonly (readonly NodeRef[])[] {
  const order = stream.shuffle(nodes);
  const at = stream.int(1, nodes.length - 1);
  return [order.slice(0, at), order.slice(at)];
}

/** Draws a link between two different nodes. */
function drawLink(stream: Stream, nodes: readonly string[]): LinkRef {
  const [from = '', to = ''] = stream.shuffle(nodes);
  return { from, to };
}

function drawTarget(stream: Stream, nodes: readonly string[]): NodeRef | LinkRef {
  return nodes.length < 2 || stream.chance(0.5) ? stream.pick(nodes) : drawLink(stream, nodes);
}
