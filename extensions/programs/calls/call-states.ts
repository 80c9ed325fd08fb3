import type { ProcessTypes, WorldView } from '../../../sim/index.ts';
import { PEER } from '../../../sim/primitives/plan/awaited-state.ts';
import type { Participants, StateDefinition } from '../../../sim/world/spec/state-definition.ts';
import { programOf } from '../runtime/program-states.ts';
import { callLogIn, callLogOf, completedBy } from './call-log.ts';
import { haveSameResult } from './call.ts';
import type { Call } from './call.ts';

/** The prefix of the states in which a call has found or changed something. The beginning of its pattern follows. */
export const RESULT = 'result of ';

/** The prefix of the states in which a program's call has a result, and its last result was that of the named call. */
export const NEXT_RESULT = 'result after ';

/** The prefix of the states in which a call gets the result of another one, whose program is paused or still awaits it. */
export const SAME_RESULT = 'same result of ';

/**
 * Returns the state of this name, such as `result of select id from jobs`, or undefined if it is about no call. Its actor
 * is the server, and its peer the program that has made the call.
 */
export function callState(name: string): StateDefinition<ProcessTypes> | undefined {
  const prefix = [RESULT, NEXT_RESULT, SAME_RESULT].find((each) => name.startsWith(each));
  if (prefix === undefined) return undefined;
  const start = name.slice(prefix.length).toLowerCase();
  const matches = ({ hasResult, pattern }: Call): boolean => hasResult && pattern.startsWith(start);
  if (prefix === NEXT_RESULT)
    return {
      kind: 'step',
      label: `${PEER} is sent the next result after that of "${start}"`,
      reachedBy: (_before, after) => followerIn(after, matches)?.client ?? null,
    };
  return prefix === RESULT
    ? {
        kind: 'step',
        label: `${PEER} is sent the result of "${start}"`,
        reachedBy: (_before, after) => completedBy(after).find(matches)?.client ?? null,
      }
    : {
        kind: 'condition',
        label: `${PEER} is sent the same result`,
        holds: (view) => takeoverIn(view, matches),
      };
}

function followerIn(state: unknown, matches: (call: Call) => boolean): Call | undefined {
  const kernel = programOf(state)?.kernel;
  return completedBy(state).find((call) => {
    const results = kernel === undefined ? [] : callLogOf(kernel).resultsOf(call.client);
    const previous = results[results.indexOf(call) - 1];
    return previous !== undefined && matches(previous);
  });
}

function takeoverIn(view: WorldView<ProcessTypes>, matches: (call: Call) => boolean): Participants | null {
  const log = callLogIn(view);
  const completed = log?.completedIn(view.events).filter(matches) ?? [];
  if (log === undefined || completed.length === 0) return null;
  const paused = Array.from({ length: view.nodeCount }, (_, node) => node).filter((node) =>
    view.isPaused(node),
  );
  const stalled = [...log.held, ...paused.flatMap((node) => log.resultsOf(node).findLast(matches) ?? [])];
  const found = completed.find(
    (call) =>
      !view.isPaused(call.client) &&
      stalled.some((other) => other !== call && matches(other) && haveSameResult(other, call)),
  );
  return found === undefined ? null : { actor: found.server, peer: found.client };
}
