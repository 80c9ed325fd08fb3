import type { ReportedEvents, SubsystemStates, ViolationAnalysis } from '../../reports/index.ts';
import { isShrunk } from '../../sim/index.ts';
import type { ProcessTypes, SystemRun, TraceEvent, Violation } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { OutOfTime, orOnTimeout } from '../host/time-limit.ts';
import { neededLosses } from './needed-losses.ts';
import { neededSteps } from './needed-steps.ts';
import { nextChange } from './next-change.ts';
import { witnessesOf } from './witnesses.ts';

/** The enriched events and subsystem states that were recorded during the traced run. */
interface Observed<T extends ProcessTypes> {
  readonly reported: ReportedEvents<T>;
  /** The run's last event, or the entry for its missed deadline. */
  readonly last: TraceEvent | null;
  readonly states?: SubsystemStates | null;
}

/** Analyses a violation by repeating its run. The parts for which `yieldNow` leaves no time stay unknown, and so do all if it is null. */
export async function analyzeViolation<T extends ProcessTypes>(
  run: Pick<SystemRun<T>, 'scenario' | 'spec'>,
  violation: Violation,
  { reported, last, states = null }: Observed<T>,
  yieldNow: YieldNow | null,
): Promise<ViolationAnalysis> {
  let isOver = yieldNow === null;
  const yieldOrExpire: YieldNow = async (position) => {
    await yieldNow?.(position).catch((error: unknown) => {
      isOver ||= error instanceof OutOfTime;
      throw error;
    });
  };
  const found = <Part>(search: (until: YieldNow) => Promise<Part>, instead: Part): Promise<Part> =>
    isOver ? Promise.resolve(instead) : orOnTimeout(() => search(yieldOrExpire), instead);
  const witnesses = await found((until) => witnessesOf(run, violation, until), []);
  const isSmall = isShrunk(run.scenario);
  // Where the state that the property reads is known, its changes select the steps.
  const isSearched = isSmall && states?.subsystem.state === undefined;
  return {
    isShrunk: isSmall,
    witnesses,
    changeOf: (event) => reported.stateChange(event),
    changesRole: (event) => reported.changesRole(event),
    needed: isSearched ? await found((until) => neededSteps(run, violation, witnesses, until), null) : null,
    losses: isSmall ? await found((until) => neededLosses(run, violation, until), []) : [],
    next: await found((until) => nextChange(run, violation, last, until), null),
    states,
  };
}
