import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault, FaultTrigger, TimedFault } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import type { ProgramProfile } from '../../runs/input/calibration.ts';

const MAX_DURATION = 30 * SECOND;

/**
 * Draws the duration of a fault for programs. It is often slightly shorter or longer than one of their
 * timeouts, because each case exposes different bugs.
 */
export function durationForPrograms(stream: Stream, { delays }: ProgramProfile): Micros {
  if (delays.length > 0 && stream.chance(0.5)) {
    const percent = stream.chance(0.5) ? stream.int(30, 95) : stream.int(105, 300);
    const duration = Math.round((stream.pick(delays) * percent) / 100 / MILLISECOND) * MILLISECOND;
    return Math.min(MAX_DURATION, Math.max(MILLISECOND, duration));
  }
  return stream.int(10, 80) * 100 * MILLISECOND;
}

/**
 * Draws the trigger of a fault for a program: none, right after it has sent data or changed a file, or
 * between a write and its sync. Bugs are most likely when a program has already told others about a change.
 */
export function triggerForPrograms(
  stream: Stream,
  node: string,
  { syncing, changing = [], silent = [] }: ProgramProfile,
): { readonly when?: FaultTrigger } {
  if (syncing.includes(node) && stream.chance(0.3))
    return { when: { on: stream.pick(['save', 'save', 'saved'] as const), n: stream.int(1, 5) } };
  if (changing.includes(node) && stream.chance(0.4))
    return { when: { on: 'save', of: 'change', n: stream.int(1, 8) } };
  if (stream.chance(0.4) || silent.includes(node)) return {};
  // Wait for data only, because TCP acknowledgements carry no information.
  return { when: { on: 'send', n: stream.int(1, 10), message: 'data' } };
}

/**
 * Draws the signal that terminates a program, or undefined for a power loss. The program may handle the
 * signal, and is then restarted.
 */
export function signalForPrograms(stream: Stream): (Fault & { readonly kind: 'crash' })['signal'] {
  return stream.chance(0.25) ? stream.pick(['SIGTERM', 'SIGKILL'] as const) : undefined;
}

/** Draws many short pauses of one node, so that its callbacks run late, as on an overloaded machine. */
export function lateCallbacks(
  stream: Stream,
  nodes: readonly string[],
  chaos: Micros,
): readonly TimedFault[] {
  const node = stream.pick(nodes);
  const longest = stream.pick([20, 100, 500]);
  const last = Math.floor(chaos / MILLISECOND) - 1;
  return Array.from({ length: stream.int(10, 40) }, () => ({
    at: stream.int(0, Math.max(0, last)) * MILLISECOND,
    fault: { kind: 'pause', node, for: stream.int(1, longest) * MILLISECOND },
  }));
}
