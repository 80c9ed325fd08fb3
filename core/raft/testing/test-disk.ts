import type { NodeId } from '../../process/process.ts';
import { makeDurable } from '../state/constructors.ts';
import { initialDurable } from '../state/initial-durable.ts';
import { appendEntries } from '../state/log-view.ts';
import type { Member } from '../types/configuration.ts';
import type { Durable, Entry, Term } from '../types/log.ts';
import { NO_VOTE } from '../types/sentinels.ts';
import { wordListMachine } from './test-machine.ts';
import type { WordList } from './test-machine.ts';

/**
 * Returns the incarnation that a test node adopts at its nth start: 100 + id at the first, and 100 more at
 * each later one.
 */
export function incarnationOf(id: NodeId, start = 1): number {
  return start * 100 + id;
}

/** Returns the first incarnation of a node as a voting member. */
export function voter(id: NodeId): Member {
  return { id, incarnation: incarnationOf(id), suffrage: 'voter' };
}

/** Returns the persistent state of an initial member whose log has one command entry for each of `terms`. */
export function preparedDisk(
  members: readonly Member[],
  id: NodeId,
  terms: readonly Term[],
  seen: Term | undefined,
): Durable<WordList> {
  const blank = initialDurable(members, incarnationOf(id), wordListMachine);
  const entries = terms.map((term, at): Entry<WordList> => {
    return { kind: 'command', term, session: 0, sequence: 1, command: `w${String(at + 2)}` };
  });
  return makeDurable({
    incarnation: blank.incarnation,
    term: seen ?? terms.at(-1) ?? blank.term,
    vote: NO_VOTE,
    log: appendEntries(blank.log, entries, 0),
    snapshot: blank.snapshot,
    removed: false,
  });
}
