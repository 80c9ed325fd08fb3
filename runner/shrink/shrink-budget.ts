import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { ShrinkEffort } from '../backend/shrink-search.ts';

/** What shrinking one failure may spend. Shrinking ends at the limit that it reaches first; at least one is finite. */
export interface ShrinkBudget {
  /** The limit on simulated work, in events. It gives the same result on every machine. */
  readonly events: number;
  /** The number of events that the start of each run counts as. */
  readonly eventsPerRun: number;
  /** The limit on wall-clock time, in milliseconds. */
  readonly ms: number;
}

/** Each default takes about a minute of one core, for a typical system of its kind. */
const OF_PROCESSES: ShrinkBudget = { events: 7_000_000, eventsPerRun: 300, ms: Infinity };

/** One event of a program can take any time, so a generous time limit backs up the work budget. */
const OF_PROGRAMS: ShrinkBudget = { events: 1_500_000, eventsPerRun: 300, ms: 300_000 };

/** The work of a real database server does not show in the number of events. */
const DATABASE_MS = 60_000;

/** Returns the budget for a failure of this system. A time limit from the user replaces the default. */
export function shrinkBudget({ system }: Pick<PreparedRun, 'system'>, shrinkMs: number | null): ShrinkBudget {
  const ms = shrinkMs ?? (system.kind === 'programs' && system.hasDatabase ? DATABASE_MS : null);
  if (ms !== null) return { events: Infinity, eventsPerRun: 0, ms };
  return system.kind === 'programs' ? OF_PROGRAMS : OF_PROCESSES;
}

/** Returns the fraction of the budget's simulated work that is spent. */
export function workShare(budget: ShrinkBudget, { runs, events }: ShrinkEffort): number {
  return (events + runs * budget.eventsPerRun) / budget.events;
}
