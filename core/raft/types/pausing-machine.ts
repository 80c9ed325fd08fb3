import type { LogIndex } from './log-index.ts';
import type { Entry } from './log.ts';
import type { Applied, Machine, MachineTypes } from './machine.ts';

/** A log entry with a command. */
export type CommandEntry<M extends MachineTypes> = Extract<Entry<M>, { kind: 'command' }>;

/** A state machine that can postpone a command. */
export interface PausingMachine<M extends MachineTypes> extends Machine<M> {
  /**
   * Takes the place of `apply`. If it returns null, the entry and those after it stay unapplied until the member's host
   * fires the apply timer. The member still stores entries and votes.
   */
  applyOrPause(state: M['State'], entry: CommandEntry<M>, index: LogIndex): Applied<M> | null;
}

/** Applies the command of an entry, or returns null if the machine postpones it. */
export function tryToApply<M extends MachineTypes>(
  machine: Machine<M> & Partial<PausingMachine<M>>,
  state: M['State'],
  entry: CommandEntry<M>,
  index: LogIndex,
): Applied<M> | null {
  if (machine.applyOrPause === undefined) return machine.apply(state, entry.command);
  return machine.applyOrPause(state, entry, index);
}
