import { MILLISECOND, SECOND, streams } from '../../../sim/index.ts';
import type { ServiceChoices, SystemInput } from '../../../sim/index.ts';
import { endingWith } from './last-faults.ts';
import { hasTurn } from './turns.ts';

/** The range of an outage's length, in percent of the fault phase. Drivers commonly give up after 10 to 30 s. */
const LENGTH_PERCENT = [35, 65] as const;

/**
 * In some runs, the faults end with a database that is stopped, and refuses connections until its clients have used up
 * their retries. After other faults, it either is back within a second, or does not respond at all.
 */
export function withLongOutage(
  input: SystemInput,
  { calibration, databases, kinds, hasFinalFaults }: ServiceChoices,
): SystemInput {
  const { seed, span } = input;
  if (hasFinalFaults !== true || calibration?.starts !== true || !kinds.includes('kill')) return input;
  const phase = span.chaos - calibration.start;
  const stream = streams(seed).stream('generate/long-outage');
  if (databases.length === 0 || phase < SECOND || !hasTurn('longOutage', seed, stream)) return input;
  const percentOfPhase = (percent: number): number =>
    Math.floor((phase * percent) / 100 / MILLISECOND) * MILLISECOND;
  const length = percentOfPhase(stream.int(...LENGTH_PERCENT));
  // A few requests still follow it.
  const from = span.chaos - percentOfPhase(5) - length;
  const node = stream.pick(databases);
  const signal = stream.pick(['SIGTERM', 'SIGKILL'] as const);
  const fault = { kind: 'crash', node, signal, stays: 'down', for: length } as const;
  return endingWith(input, { from, faults: [{ at: from, fault }] });
}
