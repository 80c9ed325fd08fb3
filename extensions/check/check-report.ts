import type { RunFiles } from '../../reports/index.ts';
import type { Subject } from './experiments/probes/probe.ts';
import type { CheckFinding } from './experiments/verdict/finding.ts';
import type { MissingHost } from '../programs/api/simulation.ts';
import type { Cause } from './causes/causes.ts';
import type { CheckShard } from './shard.ts';
import { gapId } from '../../sim/checks/property/claim.ts';
import { defineExcuse } from '../../sim/index.ts';
import type { Claim, ExcusedChecks } from '../../sim/index.ts';

/** The file `check.yaml` lists the cause or the id of the finding under `accept`. */
export const ACCEPTED = defineExcuse({ effect: 'exempt', cause: 'as an accepted finding' });

/** `check` promises nothing for differences that usually do no harm, which `--verbose` lists. */
export const MINOR = defineExcuse({ effect: 'exempt', cause: 'as a minor finding' });

/** A route that may change data, and was not checked. */
export interface UncheckedRoute {
  readonly route: string;
  readonly reason: string;
}

/** Two routes that use the same tables, and were not raced against each other. */
export interface UnracedPair {
  readonly routes: readonly [string, string];
  readonly reason: string;
}

/** The reason given for a route that was not checked within the time limit. */
export const OUT_OF_TIME = 'the time ran out';
/** The reason given for a route whose method promises a change that none of its requests has made. */
export const NEVER_CHANGED = 'none of its requests changed any data';
/** The reason given for a route that has changed data when its request was no longer watched. */
export const WRITES_LATE = 'it writes after its response, later than Lockstep waits';
/** The end of the note about a Redis database that is too large for a copy. */
export const EMPTY_COPY = 'its copy started empty (--disposable uses the original)';
/** Like {@link OUT_OF_TIME}, for a budget in experiments. */
export const OUT_OF_EXPERIMENTS = 'the budget of experiments ran out';
/** The reason given for experiments that the last run of the tests has not reached, although some budget was left. */
export const LEFT_BY_STALL = 'a process stalled before the remaining experiments';

/** Matches the reason given for a route whose tests try only its refusals. */
const ONLY_REFUSED = /^none of its requests succeeded \(4\d\d\)$/;

/** Returns the gap of a failure that cannot be reproduced. */
export function unproven(name: string, text: string): Claim {
  return { kind: 'unproven', id: `unproven ${name}`, severity: 'gap', text };
}

/** The name of the claim that a check leaves the user's own data alone. */
export const ORIGINALS = 'the original databases';

/** A finding with the requests that it is about. */
export interface ReportedFinding extends CheckFinding {
  readonly subjects: readonly Subject[];
}

/** The worst major finding of one id that is not accepted. */
export interface MajorFinding extends ReportedFinding {
  readonly origin: Cause;
  /** The entries of `check.yaml` that accept all of this id's causes. The first is that of `origin`. */
  readonly causeIds: readonly string[];
}

/** A finding that has been reproduced in a fresh simulation. */
export interface ProvenFinding extends MajorFinding {
  /** The files of the reproduction. `experiment` is the module that runs it again. */
  readonly files: RunFiles & { readonly experiment: string };
}

/** A finding in the processes of the tests that has appeared again in a second run. */
export interface ConfirmedFinding extends MajorFinding {
  /** The command that looks for this finding only. */
  readonly repeat: string;
}

/** What `--since` has found. */
export interface ReportedChanges {
  /** The routes whose requests have run a changed file. */
  readonly triedFirst: readonly string[];
  /** The routes that count for the verdict, which are all routes. */
  readonly routes: readonly string[];
  /** The changed files. Each of them may affect any route. */
  readonly unattributed: readonly string[];
  /** One sentence for each of those files. */
  readonly reasons: readonly string[];
}

/** The result of `lockstep check`. */
export interface CheckReport {
  /** The path of the system's module. It is empty for a check in place. */
  readonly system: string;
  /** Where the requests come from. */
  readonly source: 'tests' | 'recording' | 'flow' | 'requests' | 'in-place';
  /** For a check in place: how the tests have ended, unless Lockstep has ended them, and the file with their output. */
  readonly testRun?: { readonly exit: string | null; readonly log: string };
  /** Why the tests have not run to their end, and what to do about it. */
  readonly cutShort?: string | undefined;
  /** If the tests were cut short: the files that have not started, as far as their runner has listed them. */
  readonly filesNotRun?: readonly string[];
  /** One sentence for each process that Lockstep has ended, because it stalled after experiments. */
  readonly stalls?: readonly string[];
  readonly requests: number;
  readonly checkedRoutes: readonly string[];
  readonly unchecked: readonly UncheckedRoute[];
  /** Those of `checkedRoutes` for which some planned experiments have not run. */
  readonly partlyChecked: readonly UncheckedRoute[];
  /** The routes that lack a test for a refusal, which may or may not be due to a limit. */
  readonly possibleLimits?: readonly UncheckedRoute[];
  /** For a check in place: the routes with some calls that it cannot interrupt. */
  readonly uninterruptedRoutes?: readonly UncheckedRoute[];
  /** For a check in place: the routes that never had their experiments on the same copies. */
  readonly unracedPairs?: readonly UnracedPair[];
  /** The `failure` of each entry of the accept file. Default: none. */
  readonly accept?: readonly string[];
  /** Those of them that have matched a finding, or a reason of a route. */
  readonly usedEntries?: readonly string[];
  /** Those of them that have matched nothing, if the check has tried all that it could. */
  readonly unusedEntries?: readonly string[];
  /** The entries that `--accept` has added. */
  readonly addedEntries?: readonly string[];
  /** The registered routes that may change data, and that no test calls. */
  readonly untestedRoutes?: readonly string[];
  /** In the simulation: the hosts that requests have called, and that no node stands for. */
  readonly missingHosts?: readonly MissingHost[];
  readonly changes?: ReportedChanges;
  /** The major findings that are not accepted, the most severe first. */
  readonly findings: readonly (ProvenFinding | ConfirmedFinding)[];
  readonly minor: readonly ReportedFinding[];
  /** Ids of findings that the accept file covers. */
  readonly accepted: readonly string[];
  /** The causes behind each entry of the accept file that is the id of a finding. */
  readonly covered: readonly { readonly entry: string; readonly causeIds: readonly string[] }[];
  /** The ids of major findings that could not be reproduced. */
  readonly unproven: readonly string[];
  /** The routes of those findings. */
  readonly unprovenRoutes: readonly string[];
  readonly acceptFile: string;
  /** Tables that are not compared, because the service changes them while it is idle. */
  readonly backgroundTables: readonly string[];
  /** The objects that hold data and cannot be compared, such as `materialized view totals`. */
  readonly uncompared: readonly string[];
  /** The tables and columns that the accept file excludes. */
  readonly ignored: readonly string[];
  /** The tables that make findings minor, because they behave like logs. */
  readonly logTables: readonly string[];
  /** Whether the accept file or `--require-complete` makes an incomplete check fail. */
  readonly requiresComplete: boolean;
  /** For a check in place: what has happened to the user's own data, or may have. */
  readonly warnings?: readonly string[];
  /** Whether an original database has changed, or could not be compared. Something may then have bypassed the check. */
  readonly mayHaveChangedOriginal?: boolean;
  /** Whether an original database is known to have changed, which fails the check. */
  readonly hasChangedOriginal?: boolean;
  /** The gaps for which no other field stands. */
  readonly omissions?: readonly Claim[];
  /** Sentences about limits of this check that do not count against it. */
  readonly notes: readonly string[];
  readonly experiments: number;
  /** The numbers of combinations that have run, that could not run in full, and for which the budget was too short. */
  readonly probes: { readonly done: number; readonly skipped: number; readonly left: number };
  /**
   * The shard that this machine has run, and the number of probes left to the others. It is null without
   * `--shard`.
   */
  readonly shard: (CheckShard & { readonly probesElsewhere: number }) | null;
  readonly isInterrupted: boolean;
  readonly realMs: number;
}

/** The routes that were not checked in full. */
export function gapsOf({ unchecked, partlyChecked }: CheckReport): readonly UncheckedRoute[] {
  return [...unchecked, ...partlyChecked];
}

/** Returns the entries that accept a gap which another test of one of these routes would close. The first is the narrowest. */
export function entriesOfRoutes(...routes: readonly string[]): readonly string[] {
  return [...routes, '*'].map((route) => gapId(route));
}

/** Returns the entries that accept why a route was not checked. None accepts a lack of budget, which can hide anything. */
export function entriesOfGap({ route, reason }: UncheckedRoute): readonly string[] {
  if ([OUT_OF_TIME, OUT_OF_EXPERIMENTS, LEFT_BY_STALL].includes(reason)) return [];
  return ONLY_REFUSED.test(reason) ? entriesOfRoutes(route) : [gapId(route, reason)];
}

/** The entries that name a crash only by its error, so that they would also accept the next bug with that error. */
export function wideEntries({ covered }: Pick<CheckReport, 'covered'>): CheckReport['covered'] {
  return covered.filter(({ entry }) => entry.startsWith('crash '));
}

/** The minor findings that only the user can judge. */
export function doubtfulFindings({ minor }: Pick<CheckReport, 'minor'>): readonly ReportedFinding[] {
  return minor.filter(({ isDoubtful }) => isDoubtful === true);
}

/** Counts the findings that do not fail a check. */
export function excusedFindings({
  accepted,
  minor,
}: Pick<CheckReport, 'accepted' | 'minor'>): readonly ExcusedChecks[] {
  return [
    { effect: ACCEPTED.effect, cause: ACCEPTED.cause, checks: accepted.length },
    { effect: MINOR.effect, cause: MINOR.cause, checks: minor.length - doubtfulFindings({ minor }).length },
  ].filter(({ checks }) => checks > 0);
}

/** Returns a report as it is after `--accept` has added the causes of its findings to the accept file. */
export function withFindingsAccepted(report: CheckReport): CheckReport {
  const accepted = [...report.accepted, ...report.findings.map(({ id }) => id)];
  const addedEntries = [...new Set(report.findings.flatMap(({ causeIds }) => causeIds))];
  return { ...report, findings: [], accepted, addedEntries };
}
