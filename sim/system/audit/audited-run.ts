import type { SystemInput } from '../../runs/input/system-input.ts';
import type { DefinitionScope } from '../../checks/property/obligations.ts';
import type { Audit } from '../../runs/results/audit.ts';
import type { ConfiguredSystem } from '../definition/configured-system.ts';
import type { NormalDefinition } from '../definition/normal-definition.ts';
import type { ObservedTimer } from '../../runs/input/pacing-timers.ts';

/** One run, and the definition whose obligations it can meet. */
export interface AuditedRun {
  readonly definition: NormalDefinition;
  /** The definition, evaluated with the run's settings. */
  readonly system: ConfiguredSystem;
  readonly input: SystemInput;
  readonly scope: DefinitionScope;
  /** Whether the system's seeds generate any requests. */
  readonly hasRequests: boolean;
  /** Whether a long outage makes the run longer, instead of being cut to fit it. */
  readonly lengthensOutages: boolean;
  /** Returns the timers from which rounds take their pace. There are none if the system gets no rounds. */
  readonly timers: () => readonly ObservedTimer[];
}

/** A process that audits what only programs know, such as their records, builds and HTTP statuses. */
export interface WithAudit {
  /** It is called for one of the system's programs, and covers all of them. */
  audit(this: void, run: AuditedRun): Audit;
}
