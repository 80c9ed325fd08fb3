import type { RunFiles } from '../reports/index.ts';
import type { Subject } from './experiment/probes/probe.ts';
import type { CheckFinding } from './experiment/verdict/finding.ts';
import type { CheckShard } from './shard.ts';

/** A route that may change data, and was not checked. */
export interface UncheckedRoute {
  readonly route: string;
  readonly reason: string;
}

/** The reason of a route for which the budget was too short. */
export const OUT_OF_TIME = 'the time ran out';

/** A finding with the requests that it is about. */
export interface ReportedFinding extends CheckFinding {
  readonly subjects: readonly Subject[];
}

/** A finding that has appeared again in a new world. */
export interface ProvenFinding extends ReportedFinding {
  /** `experiment`: the module that reproduces it. */
  readonly files: RunFiles & { readonly experiment: string };
}

/** The result of `lockstep check`. */
export interface CheckReport {
  readonly system: string;
  /** Where the requests come from. */
  readonly source: 'tests' | 'recording' | 'flow' | 'requests';
  readonly requests: number;
  readonly checkedRoutes: readonly string[];
  readonly unchecked: readonly UncheckedRoute[];
  /** The worst first. */
  readonly findings: readonly ProvenFinding[];
  readonly minor: readonly ReportedFinding[];
  /** Ids of findings that the accept file lists. */
  readonly accepted: readonly string[];
  /** Ids of major findings that did not appear again in a new world. */
  readonly unproven: readonly string[];
  readonly acceptFile: string;
  /** Tables that are not compared, because the service changes them while it is idle. */
  readonly backgroundTables: readonly string[];
  /** Further limits of this check, each a sentence. */
  readonly notes: readonly string[];
  readonly experiments: number;
  /** Series of experiments: those that have run, and those for which the time has run out. */
  readonly probes: { readonly done: number; readonly left: number };
  /** Null without `--shard`. */
  readonly shard: (CheckShard & { readonly probesElsewhere: number }) | null;
  readonly isInterrupted: boolean;
  readonly realMs: number;
}

/** The verdict of a check. */
export function verdictOf({
  findings,
  isInterrupted,
  checkedRoutes,
  probes,
  shard,
}: CheckReport): 'violated' | 'interrupted' | 'vacuous' | 'passed' {
  if (findings.length > 0) return 'violated';
  if (isInterrupted) return 'interrupted';
  const isEmptyShard = probes.done + probes.left === 0 && (shard?.probesElsewhere ?? 0) > 0;
  return checkedRoutes.length === 0 && !isEmptyShard ? 'vacuous' : 'passed';
}
