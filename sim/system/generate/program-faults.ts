import { MILLISECOND, SECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { Fault, StrikePoint, TimedFault } from '../../plan/fault-plan.ts';
import type { Stream } from '../../random/stream.ts';
import type { ProgramHabits } from '../../input/calibration.ts';

const MAX_DURATION = 30 * SECOND;

/** How long a fault lasts: often a little shorter or longer than a program waits, for each shows other bugs. */
export function durationForPrograms(stream: Stream, { delays }: ProgramHabits): Micros {
  if (delays.length > 0 && stream.chance(0.5)) {
    const percent = stream.chance(0.5) ? stream.int(30, 95) : stream.int(105, 300);
    const lasts = Math.round((stream.pick(delays) * percent) / 100 / MILLISECOND) * MILLISECOND;
    return Math.min(MAX_DURATION, Math.max(MILLISECOND, lasts));
  }
  return stream.int(10, 80) * 100 * MILLISECOND;
}

/**
 * When a fault strikes a program: at once, right after it has told others something or has changed a file, or between a write
 * and its sync. Programs are most likely wrong about what they have already told others.
 */
export function momentForPrograms(
  stream: Stream,
  node: string,
  { syncing, changing = [], silent = [] }: ProgramHabits,
): { readonly when?: StrikePoint } {
  if (syncing.includes(node) && stream.chance(0.3))
    return { when: { on: stream.pick(['save', 'save', 'saved'] as const), n: stream.int(1, 5) } };
  if (changing.includes(node) && stream.chance(0.4))
    return { when: { on: 'save', of: 'change', n: stream.int(1, 8) } };
  if (stream.chance(0.4) || silent.includes(node)) return {};
  // Acknowledgements are sent, too, but tell nobody anything.
  return { when: { on: 'send', n: stream.int(1, 10), message: 'data' } };
}

/** A program is also ended by a signal, which it may handle, and its machine starts it again. */
export function signalForPrograms(stream: Stream): (Fault & { readonly kind: 'crash' })['signal'] {
  return stream.chance(0.25) ? stream.pick(['SIGTERM', 'SIGKILL'] as const) : undefined;
}

/** One node whose callbacks come late all the time, as on a machine that has too much to do. */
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
