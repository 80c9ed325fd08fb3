import { findingsObserver } from '../../../../sim/runs/results/observers.ts';
import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import { UNENDED_OUTAGE } from '../../../../sim/index.ts';
import type { Finding, ProcessTypes, RunObserver, WorldView } from '../../../../sim/index.ts';
import { ANSWERS_IN_THE_END } from '../responses.ts';
import {
  formatOperation,
  hasResponse,
  isPending,
  kindOf,
  trackOperations,
} from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { DEFAULT_TIMEOUT } from '../ready-made/timing.ts';
import { isServed } from '../responses.ts';
import { hasSilenceInRecovery } from '../silent-connections.ts';
import { unfinishedWork } from './expiries.ts';

/** The number of requests in a row that must have failed. */
const MIN_FAILURES = 3;

/**
 * Reports an outage that lasts to the end of a run without `answersInTheEnd`. It only observes: a repeated request
 * could violate the system's own properties.
 */
export function unendedOutage(): RunObserver<ProcessTypes> {
  let finding: Finding | undefined;
  /** For each kind of request that has been served, the requests since the last served one. */
  const unserved = new Map<string, Operation[]>();
  return findingsObserver((view) => ({
    ...trackOperations(view, (operation) => {
      const kind = kindOf(operation.request);
      unserved.get(kind)?.push(operation);
      return () => void (isServed(operation.response) === true && unserved.set(kind, []));
    }),
    onEnd() {
      [finding] = [...unserved.values()].flatMap((operations) => outageOf(view, operations) ?? []);
    },
    found: ({ properties }) =>
      finding === undefined || properties.some(({ id }) => id === ANSWERS_IN_THE_END) ? [] : [finding],
  }));
}

function outageOf(view: WorldView<ProcessTypes>, operations: readonly Operation[]): Finding | null {
  const { now, recoveryFrom } = view;
  const failed = operations.filter((each) => !hasResponse(each) || isServed(each.response) === false);
  const hangs = (operation: Operation): boolean =>
    now - recoveryFrom >= DEFAULT_TIMEOUT && isPending(view, operation);
  const [first] = failed;
  const last = failed.findLast((each) => each.requestedAt >= recoveryFrom || hangs(each));
  if (first === undefined || last === undefined || failed.length < MIN_FAILURES || hasSilenceInRecovery(view))
    return null;
  const work = unfinishedWork(view);
  const text = `an outage of ${durationOfMicros(now - first.requestedAt)} lasted to the end of the run: ${formatOperation(last)}`;
  return {
    kind: UNENDED_OUTAGE,
    text: work === null ? text : `${text}; it may end after ${work}`,
    remedy: 'Add the property answersInTheEnd() to wait, and to fail if it never ends.',
  };
}
