import type { Member } from '../types/configuration.ts';
import type { Durable } from '../types/log.ts';
import type { Machine, MachineTypes } from '../types/machine.ts';
import { NO_VOTE } from '../types/sentinels.ts';
import { makeDurable } from './constructors.ts';
import { emptyLog } from './log-view.ts';

/**
 * Returns the initial persistent state of a member of a new cluster. It differs between members only in
 * `incarnation`. The configuration is stored in a snapshot at index 1 and term 1, so a member that joins
 * later receives it with the snapshot.
 */
export function initialDurable<M extends MachineTypes>(
  members: readonly Member[],
  incarnation: number,
  machine: Machine<M>,
): Durable<M> {
  const sorted = members.toSorted((a, b) => a.id - b.id);
  const snapshot = {
    index: 1,
    term: 1,
    configuration: { index: 1, members: sorted, removed: [] },
    machine: machine.initial,
    sessions: [],
  };
  return makeDurable({
    incarnation,
    term: 1,
    vote: NO_VOTE,
    log: emptyLog<M>(1, 1),
    snapshot,
    removed: false,
  });
}
