import { formatCount } from '../../reports/index.ts';
import { claimsOf, resultOf, verdictOf } from '../../reports/verdict/verdict.ts';
import type { Outcome, Verdict } from '../../reports/verdict/verdict.ts';
import { gapId } from '../../sim/checks/property/claim.ts';
import type { Claim } from '../../sim/index.ts';
import { plainTableName } from '../programs/api/calls.ts';
import { nodeFor } from '../programs/api/simulation.ts';
import {
  LEFT_BY_STALL,
  ORIGINALS,
  OUT_OF_EXPERIMENTS,
  OUT_OF_TIME,
  doubtfulFindings,
  entriesOfGap,
  entriesOfRoutes,
  gapsOf,
  unproven,
  wideEntries,
} from './check-report.ts';
import type { CheckReport, UncheckedRoute } from './check-report.ts';
import { NOT_CHECKED } from './experiments/lab/gap.ts';
import { shownId } from './experiments/verdict/finding.ts';

/** The option that raises the budget for which a reason stands. */
const BUDGET_OPTIONS = new Map([
  [OUT_OF_TIME, '--for'],
  [OUT_OF_EXPERIMENTS, '--experiments'],
]);

const lacksBudget = ({ reason }: UncheckedRoute): boolean => BUDGET_OPTIONS.has(reason);

/**
 * The verdict of a check. It is complete if every route that changes data was checked, every planned combination has
 * run, and every finding is proven.
 */
export function checkVerdict(report: CheckReport): Verdict {
  const { findings, checkedRoutes, probes, shard, accept = [] } = report;
  const isEmptyShard = probes.done + probes.skipped + probes.left === 0 && (shard?.probesElsewhere ?? 0) > 0;
  const damage = report.hasChangedOriginal === true ? [ORIGINALS] : [];
  const claims = [
    ...claimsOf('failure', [...findings.map(({ id }) => id), ...damage]),
    ...claimsOf('untested', checkedRoutes.length === 0 && !isEmptyShard ? [whyVacuous(report)] : []),
    ...gapClaims(report),
  ];
  return verdictOf(claims, { accept, isCutShort: report.isInterrupted });
}

/** The verdict of a check as scripts get it. */
export function checkResult(report: CheckReport): Outcome {
  return resultOf(checkVerdict(report), report.requiresComplete);
}

/** Returns the entries of the accept file that have matched nothing. A failure that is hard to reproduce need not appear. */
export function unusedEntries(report: CheckReport): readonly string[] {
  const { accept = [], usedEntries = [], probes, shard, cutShort, isInterrupted } = report;
  if (probes.left > 0 || shard !== null || cutShort !== undefined || isInterrupted) return [];
  const used = [...usedEntries, ...checkVerdict(report).accepted.map(({ id }) => id)];
  return accept.filter((entry) => !used.includes(entry) && !entry.startsWith('unproven '));
}

function whyVacuous({ unchecked, cutShort }: CheckReport): string {
  if (cutShort !== undefined) return 'the tests did not run to their end';
  if (unchecked.length === 0) return 'no request changes data';
  const { reason } = unchecked.find(lacksBudget) ?? {};
  return reason === undefined
    ? 'no route that changes data could be checked'
    : `${reason} before any route was checked: raise ${BUDGET_OPTIONS.get(reason)}`;
}

/** Returns all that leaves a check incomplete. A gap of some routes has their names as its text, and a `reason`. */
function gapClaims(report: CheckReport): readonly Claim[] {
  const { accept = [], acceptFile, cutShort, filesNotRun = [], partlyChecked } = report;
  /** Of the entries that would accept a gap, its id is the one that does, or else the first. */
  const gap = (kind: string, text: string, entries: readonly string[] = []): Claim => {
    const id = entries.find((each) => accept.includes(each)) ?? entries[0];
    return { kind, severity: 'gap', text, ...(id !== undefined && { id }) };
  };
  const ofRoutes = (
    suffix: string,
    routes: readonly UncheckedRoute[] = [],
    entriesOf = entriesOfGap,
  ): Claim[] =>
    routes.map((each) => ({
      ...gap(NOT_CHECKED, each.route + suffix, entriesOf(each)),
      reason: each.reason,
    }));
  const ofAnyReason = ({ route }: UncheckedRoute): readonly string[] => entriesOfRoutes(route);
  const files = filesNotRun.length === 0 ? [] : [`these test files did not run: ${filesNotRun.join(', ')}`];
  const again = `it did not appear again in a ${report.source === 'in-place' ? 'second run' : 'new world'}`;
  return [
    ...(cutShort === undefined ? [] : [cutShort, ...files].map((text) => gap('cut short', text))),
    ...lostRows(report).map((name) => {
      const text = `a request reports success although its row in ${name} is lost. If nothing relies on that table, list it under ignore in ${acceptFile}`;
      return gap('undecided', text, [gapId(`the lost rows of ${name}`)]);
    }),
    ...doubtfulFindings(report).map((finding) => {
      const cause = finding.cause ?? 'a minor finding that clients would notice';
      return gap('undecided', `${shownId(finding)}: ${cause} (--verbose)`, [shownId(finding)]);
    }),
    ...wideEntries(report).map(({ entry, causeIds }) => {
      const text = `the entry '${entry}' would also accept a new crash with that error. Replace it in ${acceptFile} with: ${causeIds.join('; ')}`;
      return gap('undecided', text);
    }),
    ...report.unproven.map((id) =>
      unproven(id, `${id}: ${report.isInterrupted ? 'no time was left to prove it' : again}`),
    ),
    ...(report.untestedRoutes ?? []).map((route) =>
      gap(cutShort === undefined ? 'no test' : 'not reached', route, entriesOfRoutes(route)),
    ),
    ...ofRoutes('', report.unchecked),
    ...ofRoutes(
      ' (in part)',
      partlyChecked.filter((each) => !lacksBudget(each)),
    ),
    ...ofRoutes(' (if it has a limit)', report.possibleLimits, ofAnyReason),
    ...ofRoutes(' (some faults)', report.uninterruptedRoutes, ofAnyReason),
    ...(report.unracedPairs ?? []).map(({ routes, reason }) => ({
      ...gap(NOT_CHECKED, routes.join(' against '), entriesOfRoutes(...routes)),
      reason,
    })),
    ...leftOverBudget(report).map((text) => gap(NOT_CHECKED, text)),
    ...(report.mayHaveChangedOriginal === true
      ? [gap(NOT_CHECKED, 'whatever has reached an original database (see the warning)')]
      : []),
    ...(report.omissions ?? []),
    ...(report.missingHosts ?? []).map((missing) => {
      const text = `${missing.host}:${missing.port} is called, but not simulated; add it to the nodes in ${report.system}:`;
      return {
        ...gap('missing host', text, [gapId(`the calls of ${missing.host}`)]),
        remedy: `${nodeFor(missing)},`,
      };
    }),
  ];
}

/** One sentence stands for all combinations for which the budget was too short. */
function leftOverBudget(report: CheckReport): readonly string[] {
  const { probes, partlyChecked } = report;
  const isLeft = probes.left > 0 && !gapsOf(report).some(({ reason }) => reason === LEFT_BY_STALL);
  if (!isLeft && !partlyChecked.some(lacksBudget)) return [];
  const option = BUDGET_OPTIONS.get(gapsOf(report).find(lacksBudget)?.reason ?? OUT_OF_TIME);
  return [`${formatCount(probes.left, 'combination')}, the least promising: raise ${option}`];
}

/**
 * The tables that were taken for logs, and in which a request has lost a row although it reported success. Another program
 * may rely on such a table, as on an outbox, and only the user knows.
 */
function lostRows({ minor, logTables }: CheckReport): readonly string[] {
  const lost = minor
    .map((finding) => (finding.ifRead?.finding ?? finding).defect)
    .flatMap(({ mechanism, tables }) => (mechanism.startsWith('ignored-') ? tables : []));
  return logTables.filter((table) => lost.some((each) => plainTableName(each) === plainTableName(table)));
}
