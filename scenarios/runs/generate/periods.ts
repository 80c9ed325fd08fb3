import { SECOND } from '../../../sim/index.ts';
import type { Micros, Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { MAX_DURATION } from '../../input/file/plan-size.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { Episodes } from './episodes.ts';
import { intIn } from './random-values.ts';

/** The division of a run's chaos phase: the episodes come first, then the trials, and then the random faults. */
export interface Periods {
  readonly trialsFrom: Micros;
  readonly randomFrom: Micros;
  /** The end of the chaos phase. */
  readonly end: Micros;
}

/** Draws the periods of a run. If `duration` is given, the trials get at most half of what the episodes leave. */
export function generatePeriods(
  scenario: Scenario,
  streams: Streams,
  { quietUntil, minDuration }: Episodes,
  duration: Micros | undefined,
): Periods {
  const { trialsFor, randomFor } = scenario.chaos ?? {};
  const stated = duration ?? Math.max(generateDuration(scenario, streams), minDuration);
  if (trialsFor === undefined && randomFor === undefined)
    return { trialsFrom: quietUntil, randomFrom: quietUntil, end: stated };
  const stream = streams.stream('draw/periods');
  const trials = intIn(stream, trialsFor ?? [0, 0]);
  const random = intIn(stream, randomFor ?? [0, 0]);
  const trialsFrom = Math.min(quietUntil, MAX_DURATION);
  if (duration !== undefined) {
    const half = Math.max(0, Math.floor((duration - trialsFrom) / 2));
    return { trialsFrom, randomFrom: trialsFrom + Math.min(trials, half), end: duration };
  }
  const randomFrom = trialsFrom + trials;
  return {
    trialsFrom,
    randomFrom,
    end: Math.max(stated, Math.ceil((randomFrom + random) / SECOND) * SECOND),
  };
}

/** The number of steps between the ends of the range in which a run's duration is drawn. */
const MILLION = 1_000_000;

/**
 * Draws the duration of the chaos phase. Within a range, each doubling of the length is half as likely as the
 * previous one, so that a campaign spends as much time on short runs as on long ones. Most bugs appear early,
 * but some only late.
 */
function generateDuration({ duration }: Scenario, streams: Streams): Micros {
  const [shortest, longest] = duration ?? [DEFAULTS.duration, DEFAULTS.duration];
  if (shortest === longest) return shortest;
  const share = streams.stream('draw/duration').int(0, MILLION) / MILLION;
  const length = 1 / (share / shortest + (1 - share) / longest);
  return Math.min(longest, Math.max(shortest, Math.round(length / SECOND) * SECOND));
}
