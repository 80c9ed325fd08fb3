import type { TraceEvent } from '../../sim/index.ts';
import { isSameResource } from './same-resource.ts';
import { nodeOf, usesOf, groupsOf } from './trace-fields.ts';
import type { ResourceUse } from './trace-fields.ts';

/**
 * The maximum number of conflicting steps that are added to a chain, not counting the other steps of their
 * transactions.
 */
const MAX_CONFLICTS = 16;

/** The maximum number of reads of one resource between two writes. Two readers are enough to show a race. */
const MAX_READERS = 2;

/**
 * Returns the positions of the steps that conflict with a chain: the latest writes to resources that the
 * chain reads or writes, and the reads before those writes. For a transaction, the result has all its
 * relevant steps, and only the steps of others since it began.
 */
export function conflictingSteps(
  events: readonly TraceEvent[],
  chain: readonly number[],
  end: number,
): readonly number[] {
  const own = [...new Set([...chain, ...eventsInSameGroups(events, chain, end)])];
  const chainUses = own.flatMap((at) => [...usesOf(events[at], 'reads'), ...usesOf(events[at], 'changes')]);
  if (chainUses.length === 0) return [];
  const parts = own.filter((at) => groupKeysOf(events[at]).length > 0);
  const since = parts.reduce((first, at) => Math.min(first, at), parts.length === 0 ? 0 : end);
  const others = usersOf(events, chainUses, { since, end });
  const candidates = [...new Set([...own, ...others, ...eventsInSameGroups(events, others, end)])];
  const changed = candidates.flatMap((at) => usesOf(events[at], 'changes'));
  return candidates.filter((at) => {
    const event = events[at];
    const isUsedByChain = [...usesOf(event, 'reads'), ...usesOf(event, 'changes')].some((use) =>
      has(chainUses, use),
    );
    return (
      isUsedByChain &&
      (usesOf(event, 'changes').length > 0 || usesOf(event, 'reads').some((use) => has(changed, use)))
    );
  });
}

/**
 * Returns the positions of the latest events that used one of the resources. Reads are limited, so that a
 * polling reader does not displace a writer.
 */
function usersOf(
  events: readonly TraceEvent[],
  chainUses: readonly ResourceUse[],
  { since, end }: { readonly since: number; readonly end: number },
): readonly number[] {
  const users: number[] = [];
  /**
   * The reads that the backward scan has collected since it last passed a write to their resource. They are
   * counted against `MAX_READERS`.
   */
  let read: ResourceUse[] = [];
  for (let at = end; at >= since && users.length < MAX_CONFLICTS; at--) {
    const changes = usesOf(events[at], 'changes').filter((use) => has(chainUses, use));
    const reads = usesOf(events[at], 'reads')
      .filter((use) => has(chainUses, use))
      .filter((use) => read.filter((each) => isSameResource(each, use)).length < MAX_READERS);
    if (changes.length > 0 || reads.length > 0) users.push(at);
    read = [...read.filter((use) => !has(changes, use)), ...reads];
  }
  return users;
}

/** Returns the positions of all events in the same groups, such as transactions, as the given events. */
function eventsInSameGroups(
  events: readonly TraceEvent[],
  some: readonly number[],
  end: number,
): readonly number[] {
  const wholes = new Set(some.flatMap((at) => groupKeysOf(events[at])));
  if (wholes.size === 0) return [];
  return events.flatMap((event, at) =>
    at <= end && groupKeysOf(event).some((whole) => wholes.has(whole)) ? [at] : [],
  );
}

function groupKeysOf(event: TraceEvent | undefined): readonly string[] {
  return event === undefined ? [] : groupsOf(event).map((whole) => JSON.stringify([nodeOf(event), whole]));
}

function has(uses: readonly ResourceUse[], use: ResourceUse): boolean {
  return uses.some((each) => isSameResource(each, use));
}
