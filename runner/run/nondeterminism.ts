import { OUT_OF_MEMORY } from '../../sim/index.ts';
import type { RunResult } from '../../sim/index.ts';

/** Whether two executions have the same events, outcomes of calls and verdict, or both ran out of memory. */
export function isSameRun(first: RunResult, second: RunResult): boolean {
  if ([first, second].every(({ violation }) => violation?.cause === OUT_OF_MEMORY)) return true;
  return hasSameEvents(first, second) && first.outcomeHash === second.outcomeHash;
}

/** Describes how two executions of the same run differed. `what` names the run, such as `seed 4 of ring`. */
export function differenceOf(what: string, first: RunResult, second: RunResult): string {
  const summarized = ({ verdict, events, hash, violation }: RunResult): string => {
    // A violation that does not recur leaves no report.
    const what = violation === null ? '' : ` (${violation.property}: ${violation.message.split('\n', 1)[0]})`;
    return `${verdict}${what} after ${events} events, hash ${hash}`;
  };
  const opening = `${what} gave a different result when it was run again`;
  if (hasSameEvents(first, second))
    return `${opening}: its events were the same, but a request or call of the plan had another outcome`;
  return `${opening}: first ${summarized(first)}; then ${summarized(second)}`;
}

function hasSameEvents(first: RunResult, second: RunResult): boolean {
  return first.hash === second.hash && first.events === second.events && first.verdict === second.verdict;
}
