import { MILLISECOND, streams } from '../../../../sim/index.ts';
import type { Micros, MicrosRange, ServiceChoices, SystemInput } from '../../../../sim/index.ts';
import { LINUX_ACK_DELAY } from '../../os/tcp/delayed-ack.ts';
import type { Kernel } from '../kernel.ts';

/** One in this many runs has these latencies. Numeric seeds take turns, so that a short range has such a run. */
const ONE_RUN_IN = 3;

/** On average, this at most doubles the time of a request, for which the calibrated load leaves room. */
const STATEMENT_LATENCY: MicrosRange = [0, 5 * MILLISECOND];

const HANDLER_LATENCY: MicrosRange = [0, 50 * MILLISECOND];

/** The share of a program's handlers that are slow, in a run that has slow ones. */
const SLOW_HANDLER_SHARE = 1 / 32;

/** Gives some runs of a service slow statements and slow handlers, which widen the windows of races. */
export function withLatencies(
  input: SystemInput,
  { calibration, databases, general }: ServiceChoices,
): SystemInput {
  const { seed, profile } = input;
  const turn = Number.isSafeInteger(Number(seed))
    ? Number(seed)
    : streams(seed).stream('generate/latencies').int(1, ONE_RUN_IN);
  if (calibration === null || turn % ONE_RUN_IN !== 0) return input;
  return {
    ...input,
    profile: {
      ...profile,
      ...(databases.length > 0 && { statementLatency: STATEMENT_LATENCY }),
      // A slow handler delays the whole program, so a system that excludes pauses has none.
      ...(general.includes('pause') && { handlerLatency: HANDLER_LATENCY }),
    },
  };
}

/** Gives a service the delayed acknowledgements of Linux, which decide whether a client notices a power loss. */
export function withAckDelay(input: SystemInput, { calibration, general }: ServiceChoices): SystemInput {
  if (calibration === null || !general.includes('crash')) return input;
  return { ...input, profile: { ...input.profile, ackDelay: LINUX_ACK_DELAY } };
}

/** Draws the time that an SQL server takes for a statement, besides its usual response time. */
export function statementMicros({ out, random }: Kernel): Micros {
  const latency = out.profile?.statementLatency;
  return latency === undefined ? 0 : random.int(...latency);
}

/** Draws the time for which a program is busy with a call, or with data that it has received. */
export function handlerMicros({ out, random }: Kernel): Micros {
  const latency = out.profile?.handlerLatency;
  const isSlow = latency !== undefined && out.isRecovering?.() === false && random.chance(SLOW_HANDLER_SHARE);
  return isSlow ? random.int(...latency) : 0;
}
