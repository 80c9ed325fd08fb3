import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';
import type { TimedFault } from '../../primitives/plan/fault-plan.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';

/**
 * Returns the distinct times of a plan in ascending order: the start of the run, the start and end of each
 * fault, each request, and the end of the chaos phase.
 */
function momentsOf({ plan, span }: SystemInput): Micros[] {
  const times = [
    ...plan.faults.flatMap((timed) => [timed.at, timed.at + (durationOf(timed) ?? 0)]),
    ...plan.requests.map(({ at }) => at),
  ];
  return [...new Set([0, ...times.filter((time) => time < span.chaos), span.chaos])].toSorted(
    (a, b) => a - b,
  );
}

/** Returns the time from a fault's planned time to its end, which is unknown if it waits for a state. */
function durationOf({ after, fault }: TimedFault): Micros | undefined {
  return after === undefined && 'for' in fault ? fault.for : undefined;
}

/** Returns the intervals between consecutive times of a plan. Each is at least 1 µs. */
export function intervalsOf(input: SystemInput): Micros[] {
  const moments = momentsOf(input);
  return moments.slice(1).map((moment, index) => moment - (moments[index] ?? missing('moment')));
}

/**
 * Returns the input with its {@link intervalsOf} replaced. The order of all times is preserved, so the same
 * faults overlap as before. Items after the chaos phase keep their distance from its end.
 */
export function withIntervals<I extends SystemInput>(input: I, intervals: readonly Micros[]): I {
  const { plan, span } = input;
  const movedTo = new Map<Micros, Micros>();
  let chaos = 0;
  for (const [index, moment] of momentsOf(input).entries()) {
    if (index > 0) chaos += Math.max(1, Math.round(intervals[index - 1] ?? 0));
    movedTo.set(moment, chaos);
  }
  const moved = (time: Micros): Micros => movedTo.get(time) ?? time - span.chaos + chaos;
  const faults = plan.faults.map((timed) => {
    const { at, fault } = timed;
    const duration = durationOf(timed);
    const ending = duration === undefined ? {} : { for: moved(at + duration) - moved(at) };
    return { ...timed, at: moved(at), fault: { ...fault, ...ending } };
  });
  const requests = plan.requests.map((request) => ({ ...request, at: moved(request.at) }));
  return { ...input, plan: { ...plan, faults, requests }, span: { ...span, chaos } };
}

/** Returns the input with another seed, and with each interval scaled randomly by up to ± `percent`. */
export function retimed<I extends SystemInput>(input: I, seed: number | string, percent: number): I {
  const random = streams(seed).stream(`retime/${percent}`);
  const intervals = intervalsOf(input).map(
    (interval) => interval + (interval * percent * random.int(-1000, 1000)) / 100_000,
  );
  return { ...withIntervals(input, intervals), seed };
}

/**
 * Returns the input with its last phase `factor` times as long, so that a failure may occur later than
 * before.
 */
export function prolonged<I extends SystemInput>(input: I, factor: number): I {
  const { span } = input;
  const phase = span.recovery === 0 ? 'chaos' : 'recovery';
  return { ...input, span: { ...span, [phase]: roundDuration(factor * span[phase]) } };
}

/** Rounds a duration to two significant digits. */
export function roundDuration(micros: number): Micros {
  let unit = 1;
  while (micros >= 100 * unit) unit *= 10;
  return Math.round(micros / unit) * unit;
}
