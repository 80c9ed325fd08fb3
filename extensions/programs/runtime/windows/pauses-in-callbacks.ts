import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { Micros, ServiceChoices, Stream, SystemInput, TimedFault } from '../../../../sim/index.ts';

/** One in this many runs has these pauses. Numeric seeds take turns, so that a short range has such a run. */
const ONE_RUN_IN = 4;
const MAX_PAUSES = 24;
/** The share of the fault phase that the pauses may take together. */
const MAX_SHARE = 1 / 3;
/** The longest timer delay that a pause outlasts. */
const MAX_DELAY = 5 * SECOND;
/** The furthest reading that a pause waits for. A callback with more readings has a loop, which repeats its lines. */
const MAX_READS = 32;

/**
 * Gives some runs pauses that begin between two clock reads of one callback, as garbage collections and throttled
 * containers do. Most come late, because a later restart would repair a scheduler that they have stopped.
 */
export function withPausesInCallbacks(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { clockRereads = new Map<string, number>(), calibration, general, kinds, delays = [] } = choices;
  const { seed, span, plan } = input;
  const start = calibration?.start ?? 0;
  const phase = span.chaos - start;
  if (clockRereads.size === 0 || calibration?.starts === false || phase < SECOND) return input;
  const stream = streams(seed).stream('generate/pauses-in-callbacks');
  const turn = Number.isSafeInteger(Number(seed)) ? Number(seed) : stream.int(1, ONE_RUN_IN);
  if (general.length + kinds.length > 0 && (turn + 1) % ONE_RUN_IN !== 0) return input;

  const pauses: TimedFault[] = [];
  for (let [tries, left] = [0, phase * MAX_SHARE]; tries < MAX_PAUSES; tries += 1) {
    const [node, reads] = stream.pick([...clockRereads]);
    const length = drawLength(stream, delays);
    if (length > left) continue;
    left -= length;
    const latest = Math.floor((phase - length) / MILLISECOND) - 1;
    const at = start + Math.max(stream.int(0, latest), stream.int(0, latest)) * MILLISECOND;
    const when = { on: 'clock', n: stream.int(1, Math.min(reads, MAX_READS)) } as const;
    pauses.push({ at, fault: { kind: 'pause', node, for: length, when } });
  }
  return { ...input, plan: { ...plan, faults: [...plan.faults, ...pauses].sort((a, b) => a.at - b.at) } };
}

/** Draws the length of a garbage collection, or one that outlasts a timer of the programs, or else a second. */
function drawLength(stream: Stream, delays: readonly Micros[]): Micros {
  if (stream.chance(0.4)) return stream.pick([1, 10]) * stream.int(1, 10) * MILLISECOND;
  const delay = stream.pick([SECOND, ...delays.filter((each) => each <= MAX_DELAY)]);
  return Math.ceil((delay * stream.int(105, 150)) / 100 / MILLISECOND) * MILLISECOND;
}
