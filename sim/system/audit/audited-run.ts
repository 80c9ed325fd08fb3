import type { SystemInput } from '../../runs/input/system-input.ts';
import type { DefinitionScope } from '../../checks/property/obligations.ts';
import type { Claim, Finding } from '../../checks/property/claim.ts';
import type { Monitor } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { RunResult } from '../../world/spec/run-spec.ts';
import type { Exchange } from '../../runs/results/system-run.ts';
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
  readonly view: WorldView<ProcessTypes>;
  /** Records a claim, or with `isMet` refutes it. */
  readonly claim: (claim: Claim, isMet?: boolean) => void;
}

/** Follows a run for an audit. */
export interface AuditMonitor extends Monitor<ProcessTypes> {
  readonly exchanges?: readonly Exchange[];
  /** Called after the run, however it has ended. `findings` are those of its other observers. */
  onResult?(result: RunResult, findings: readonly Finding[]): void;
}

/** Claims which of the things that a definition asks for have not taken effect in a run. It is called at the run's start. */
export type Audit = (run: AuditedRun) => AuditMonitor | void;

/** A process that audits what only programs know, such as their records, builds and HTTP statuses. */
export interface WithAudit {
  /** Those of one of the system's programs are used, and cover all of them. */
  readonly audits: readonly Audit[];
}
