import type { Branch } from '../branch/branched-run.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import type { TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';

/**
 * A run that the explainer requests as an experiment: an input and, optionally, the point at which it
 * branches off the original run.
 */
export interface Trial {
  readonly input: SystemInput;
  /** The point at which the run branches off, or null if it does not branch. */
  readonly branch: Branch | null;
}

/** The result of a {@link Trial}. */
export interface TrialOutcome {
  readonly waits: readonly ClientWait[];
  /** The time at which the run ended or was stopped. */
  readonly end: Micros;
  /**
   * The state just before each planned fault or operator request, keyed by its time. Empty for a run that
   * branches.
   */
  readonly strikes: ReadonlyMap<Micros, InjectionState>;
  /**
   * The items that have waited for a state, by their index in the plan, with the time and the nodes at which they took
   * place. Empty for a run that branches, and absent if they were not recorded.
   */
  readonly bound?: Readonly<Record<'fault' | 'request', ReadonlyMap<number, TimedFault | TimedRequest>>>;
}

/** The state of a run just before a planned fault or operator request. */
export interface InjectionState {
  /** The number of the last event before the fault or request. */
  readonly after: number;
  /** Maps the name of a node to the symbol of the role that it held at that time. */
  readonly roles: ReadonlyMap<string, string>;
}
