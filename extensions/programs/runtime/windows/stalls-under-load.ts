import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { Micros, ServiceChoices, SystemInput, TimedFault, TimedRequest } from '../../../../sim/index.ts';
import { burstSize, repeatableRequests } from './bursts.ts';
import { endingWith } from './last-faults.ts';
import { hasTurn } from './turns.ts';

const MAX_STALLS = 3;
/** The share of the fault phase, at its end, that has the stalls. */
const LAST_SHARE = 0.4;
/** The time after which an HTTP client gives up by default. It is a timeout even if the servers have none. */
const CLIENT_TIMEOUT = 5 * SECOND;

/**
 * In some runs, the faults end with bursts of requests that each meet a pause of about one timeout. Callers then give up
 * while they wait in the queue of a pool or a lock, some of them just as their turn comes.
 */
export function withStallsUnderLoad(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { calibration, databases, servers, delays = [], hasOverload } = choices;
  const { seed, span } = input;
  const phase = span.chaos - (calibration?.start ?? 0);
  if (hasOverload !== true || calibration?.starts === false) return input;
  const stream = streams(seed).stream('generate/stalls');
  if (servers.length === 0 || !hasTurn('stalls', seed, stream)) return input;
  const candidates = repeatableRequests(input, choices);
  if (candidates.length === 0) return input;

  const from = span.chaos - wholeMilliseconds(phase * LAST_SHARE);
  const size = burstSize(choices);
  const faults: TimedFault[] = [];
  const requests: TimedRequest[] = [];
  for (let at = from + MILLISECOND; faults.length < MAX_STALLS;) {
    const timeouts = [...delays, CLIENT_TIMEOUT].filter((delay) => at + 1.5 * delay < span.chaos);
    if (timeouts.length === 0) break;
    // The first pause outlasts every timeout that there is time for.
    const isFirst = faults.length === 0;
    const timeout = isFirst ? Math.max(...timeouts) : stream.pick(timeouts);
    const length = wholeMilliseconds((timeout * stream.int(isFirst ? 105 : 95, 120)) / 100);
    const request = { ...stream.pick(candidates), at };
    requests.push(...Array.from({ length: size }, () => request));
    // A database stalls before the burst takes its connections, and a program when the callers already wait in it.
    const node = stream.pick(databases.length > 0 ? databases : servers);
    const offset = databases.length > 0 ? -MILLISECOND : stream.int(1, 10) * MILLISECOND;
    faults.push({ at: at + offset, fault: { kind: 'pause', node, for: length } });
    at += length + stream.int(20, 2000) * MILLISECOND;
  }
  return faults.length === 0 ? input : endingWith(input, { from, faults, requests });
}

function wholeMilliseconds(time: Micros): Micros {
  return Math.floor(time / MILLISECOND) * MILLISECOND;
}
