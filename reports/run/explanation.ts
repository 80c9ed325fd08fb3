import type { Cause, Disturbance, Fault, Micros } from '../../sim/index.ts';
import type { Seed } from '../seed.ts';

/** The causes of clients' waits in a run, as determined by rerunning it with parts of its plan removed. */
export interface Explanation {
  readonly scenario: string;
  /** The name of the scenario that ran in place of the requested one, if any. */
  readonly substitute?: string;
  readonly seed: Seed;
  /**
   * The longest waits of clients without any fault. Null if nothing could have disturbed them, or if time ran
   * out before they were measured.
   */
  readonly usual: { readonly start: Micros; readonly outage: Micros; readonly answer: Micros } | null;
  /**
   * The waits that were longer than without faults, and any long outage that needs no fault, the longest
   * first.
   */
  readonly waits: readonly ExplainedWait[];
  /** The waits whose causes were not found within the time limit. */
  readonly open: readonly OpenWait[];
  /** The number of runs that the search made. `realMs` is their wall-clock time. */
  readonly runs: number;
  readonly realMs: number;
  /** Why the search stopped: it finished, time ran out, or the user pressed Ctrl-C. */
  readonly ending: 'complete' | 'time' | 'interrupted';
}

/** A period in which clients waited, without an explanation. */
export interface OpenWait extends Omit<Disturbance, 'clients'> {
  /** The names of the clients that waited. */
  readonly clients: readonly string[];
}

/** A period in which clients waited, with its causes. */
export interface ExplainedWait extends OpenWait, Pick<Cause, 'because' | 'since' | 'again' | 'left'> {
  readonly parts: readonly ExplainedPart[];
  readonly remedies: readonly Pick<Cause['remedies'][number], 'setting' | 'value' | 'isTime' | 'isDefault'>[];
}

/** A fault or an operator request that contributed to a wait. */
export interface ExplainedPart {
  readonly at: Micros;
  /** The index of the fault or request in the plan. */
  readonly position: number;
  readonly fault?: Fault;
  readonly request?: unknown;
  /**
   * The role that each targeted node had at the time, by node name. Present if the role matters rather than
   * the name.
   */
  readonly roles?: Readonly<Record<string, string>>;
  /** The description of the fault or request. */
  readonly words: string;
}
