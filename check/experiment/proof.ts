import type { DefinedSystem } from '../../sim/index.ts';
import type { Probe } from './probes/probe.ts';
import type { CheckFinding, FindingKind } from './verdict/finding.ts';

/** The second argument of `experiment`, as JSON. Users commit it, so its format has a version. */
export interface ExperimentData {
  readonly version: 1;
  /** The kind of finding that fails the run. */
  readonly finds: FindingKind;
  /** What the clocks show at the start, in milliseconds since 1970. */
  readonly startsAt?: number;
  readonly probe: Probe;
}

/** What the last run of each system from `experiment` has found, with the source lines that its trace lacks. */
export const proofs = new WeakMap<DefinedSystem, CheckFinding | null>();
