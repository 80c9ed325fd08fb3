import type { TraceEvent } from '../../sim/index.ts';
import { isSame } from './same-thing.ts';
import { nodeOf, usesOf, wholesOf } from './trace-fields.ts';
import type { Use } from './trace-fields.ts';

/** Most steps that are told beside a chain, without the other parts of what they belong to. */
const MAX_CONFLICTS = 16;

/** Most of them that read the same thing before it is changed again: two are enough for a race. */
const MAX_READERS = 2;

/**
 * The steps over which a chain is in conflict with others: the last ones that have changed what it has read or changed, or have read
 * that before a change. Of a transaction, all that matters for this is told, and only what others have done since it began.
 */
export function conflictsOver(
  events: readonly TraceEvent[],
  chain: readonly number[],
  end: number,
): readonly number[] {
  const own = [...new Set([...chain, ...partsWith(events, chain, end)])];
  const told = own.flatMap((at) => [...usesOf(events[at], 'reads'), ...usesOf(events[at], 'changes')]);
  if (told.length === 0) return [];
  const parts = own.filter((at) => wholesIn(events[at]).length > 0);
  const since = parts.reduce((first, at) => Math.min(first, at), parts.length === 0 ? 0 : end);
  const others = usersOf(events, told, { since, end });
  const candidates = [...new Set([...own, ...others, ...partsWith(events, others, end)])];
  const changed = candidates.flatMap((at) => usesOf(events[at], 'changes'));
  return candidates.filter((at) => {
    const event = events[at];
    const isTold = [...usesOf(event, 'reads'), ...usesOf(event, 'changes')].some((use) => has(told, use));
    return (
      isTold &&
      (usesOf(event, 'changes').length > 0 || usesOf(event, 'reads').some((use) => has(changed, use)))
    );
  });
}

/** The last events that have used one of these things. Who looks at it again and again does not take the place of who changes it. */
function usersOf(
  events: readonly TraceEvent[],
  told: readonly Use[],
  { since, end }: { readonly since: number; readonly end: number },
): readonly number[] {
  const users: number[] = [];
  /** What was read before the change that comes next. */
  let read: Use[] = [];
  for (let at = end; at >= since && users.length < MAX_CONFLICTS; at--) {
    const changes = usesOf(events[at], 'changes').filter((use) => has(told, use));
    const reads = usesOf(events[at], 'reads')
      .filter((use) => has(told, use))
      .filter((use) => read.filter((each) => isSame(each, use)).length < MAX_READERS);
    if (changes.length > 0 || reads.length > 0) users.push(at);
    read = [...read.filter((use) => !has(changes, use)), ...reads];
  }
  return users;
}

/** The events of what some have a part of, such as a transaction. */
function partsWith(events: readonly TraceEvent[], some: readonly number[], end: number): readonly number[] {
  const wholes = new Set(some.flatMap((at) => wholesIn(events[at])));
  if (wholes.size === 0) return [];
  return events.flatMap((event, at) =>
    at <= end && wholesIn(event).some((whole) => wholes.has(whole)) ? [at] : [],
  );
}

function wholesIn(event: TraceEvent | undefined): readonly string[] {
  return event === undefined ? [] : wholesOf(event).map((whole) => JSON.stringify([nodeOf(event), whole]));
}

function has(uses: readonly Use[], use: Use): boolean {
  return uses.some((each) => isSame(each, use));
}
