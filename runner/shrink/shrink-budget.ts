import type { RunSize } from '../../reports/index.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { ShrinkEffort } from '../backend/shrink-search.ts';

/** What shrinking one failure may spend. Shrinking ends at the limit that it reaches first; at least one is finite. */
export interface ShrinkBudget {
  /** The limit on simulated work, in events. It gives the same result on every machine. */
  readonly events: number;
  /** The number of events that the start of each run counts as. */
  readonly eventsPerRun: number;
  /** The events that may be spent without removing a fault or a request, for each fault that is left. */
  readonly eventsPerFault: number;
  /** The limit on wall-clock time, in milliseconds. */
  readonly ms: number;
}

/** Each default takes about a minute of one core, for a typical system of its kind. */
const OF_PROCESSES: ShrinkBudget = {
  events: 7_000_000,
  eventsPerRun: 300,
  eventsPerFault: 200_000,
  ms: Infinity,
};

/** One event of a program can take any time, so a generous time limit backs up the work budget. */
const OF_PROGRAMS: ShrinkBudget = { ...OF_PROCESSES, events: 1_500_000, ms: 300_000 };

/** The work of a real database server does not show in the number of events. */
const DATABASE_MS = 60_000;

/** Returns the budget for a failure of this system. A time limit from the user replaces the default. */
export function shrinkBudget({ system }: Pick<PreparedRun, 'system'>, shrinkMs: number | null): ShrinkBudget {
  const ms = shrinkMs ?? (system.kind === 'programs' && system.hasDatabase ? DATABASE_MS : null);
  if (ms !== null) return { events: Infinity, eventsPerRun: 0, eventsPerFault: Infinity, ms };
  return system.kind === 'programs' ? OF_PROGRAMS : OF_PROCESSES;
}

/** A run with fewer faults gets the patience for this many, which lets a search simplify its times and settings. */
const MIN_FAULTS = 5;

/** Returns a function that says, after each candidate, whether a search has removed nothing for too long. */
export function watchForStall(
  budget: ShrinkBudget,
): (smallest: Pick<RunSize, 'faults' | 'requests'>, effort: ShrinkEffort) => boolean {
  let [fewest, since] = [{ faults: Infinity, requests: Infinity }, 0];
  return ({ faults, requests }, effort) => {
    const work = workOf(budget, effort);
    if (faults < fewest.faults || (faults === fewest.faults && requests < fewest.requests))
      [fewest, since] = [{ faults, requests }, work];
    return work - since >= budget.eventsPerFault * Math.max(MIN_FAULTS, faults);
  };
}

/** Returns the fraction of the budget's simulated work that is spent. */
export function workShare(budget: ShrinkBudget, effort: ShrinkEffort): number {
  return workOf(budget, effort) / budget.events;
}

function workOf(budget: ShrinkBudget, { runs, events }: ShrinkEffort): number {
  return events + runs * budget.eventsPerRun;
}
