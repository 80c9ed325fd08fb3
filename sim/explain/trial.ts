import type { Branch } from '../branch/branched-run.ts';
import type { Micros } from '../clock/micros.ts';
import type { SystemInput } from '../input/system-input.ts';
import type { ClientWait } from '../results/client-wait.ts';

/** A run that is to be made. */
export interface Trial {
  readonly input: SystemInput;
  /** Where it goes another way. Null: it is the run itself. */
  readonly branch: Branch | null;
}

/** How it came out. */
export interface TrialOutcome {
  readonly waits: readonly ClientWait[];
  /** When it was over, or left. */
  readonly end: Micros;
  /** What was found where the faults of its plan strike, by time; empty: nobody has looked. */
  readonly strikes: ReadonlyMap<Micros, Strike>;
}

/** The moment before something of the plan happens. */
export interface Strike {
  /** The number of the last event before it. */
  readonly after: number;
  /** By name of a node: the symbol that stood for it alone then. */
  readonly roles: ReadonlyMap<string, string>;
}
