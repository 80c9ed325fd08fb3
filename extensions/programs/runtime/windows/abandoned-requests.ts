import { MILLISECOND, SECOND, streams } from '../../../../sim/index.ts';
import type { ServiceChoices, SystemInput, TimedFault, TimedRequest } from '../../../../sim/index.ts';
import { formatTarget, isFetch } from '../requests/requests.ts';
import { endingWith } from './last-faults.ts';
import { hasTurn } from './turns.ts';

/** How often one kind of request is abandoned. It exceeds the 10 connections that most pools have. */
const TIMES = 16;
/** The max number of kinds of request that one run abandons. */
const MAX_KINDS = 3;
/** The share of the fault phase, at its end, in which requests are abandoned. */
const LAST_SHARE = 0.25;

/** In some runs, the faults end with clients that abandon many HTTP requests while their handlers run. */
export function withAbandonedRequests(input: SystemInput, choices: ServiceChoices): SystemInput {
  const { calibration, kinds, general, repeatable } = choices;
  const { seed, plan, span } = input;
  if (calibration?.starts !== true || !kinds.includes('abandon') || span.chaos - calibration.start < SECOND)
    return input;
  const stream = streams(seed).stream('generate/abandon');
  if (!hasTurn('abandon', seed, stream) && general.length + kinds.length > 1) return input;
  const length = Math.floor((span.chaos - calibration.start) * LAST_SHARE);
  const from = span.chaos - length;
  const planned = plan.requests.filter(({ at, body }) => at < span.chaos && isFetch(body));

  // The writes of a ready-made workload are unique, so of its requests only the reads can be sent again.
  const candidates = [
    ...repeatable.filter(({ body }) => isFetch(body)),
    ...planned.filter(({ body }) => formatTarget(body)?.startsWith('GET ')),
  ];
  const byKind = new Map(
    stream.shuffle(candidates).map(({ node, body }) => [formatTarget(body), { node, body }]),
  );
  const repeated = [...byKind.values()]
    .slice(0, MAX_KINDS)
    .flatMap((request) => Array.from({ length: TIMES }, () => request));
  const interval = Math.max(2 * calibration.serviceTime, Math.floor(length / (repeated.length + 1)));
  const added = repeated
    .map((request, position): TimedRequest => ({ ...request, at: from + position * interval }))
    .filter(({ at }) => at < span.chaos);

  const faults = [...added, ...planned.filter(({ at }) => at >= from).slice(0, TIMES)].map(
    ({ at, node }): TimedFault => {
      const longest = stream.pick([0, 0, 5 * MILLISECOND, calibration.serviceTime]);
      return { at: at + 100 + stream.int(0, longest), fault: { kind: 'abandon', node } };
    },
  );
  if (faults.length === 0) return input;
  return endingWith(input, { from, faults: faults.filter(({ at }) => at < span.chaos), requests: added });
}
