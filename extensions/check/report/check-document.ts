import { excusedFindings } from '../check-report.ts';
import { checkResult, checkVerdict } from '../check-verdict.ts';
import type { CheckReport, ConfirmedFinding, ProvenFinding, ReportedFinding } from '../check-report.ts';
import { routeNameOf } from '../experiments/probes/probe.ts';
import { mechanismOf } from './finding-lines.ts';

/** Builds the document of `check --json`. It omits the headers of requests, because they hold credentials. */
export function checkDocument(report: CheckReport): object {
  const { system, source, requests, experiments, probes, checkedRoutes, unchecked, backgroundTables } =
    report;
  const acceptable = [...new Set(checkVerdict(report).undecided.flatMap(({ id }) => id ?? []))];
  const excused = excusedFindings(report);
  return {
    schema: 1,
    command: 'check',
    verdict: checkResult(report),
    complete: checkVerdict(report).isComplete,
    system,
    source,
    requests,
    experiments,
    probes,
    ...(report.shard !== null && { shard: report.shard }),
    ...(report.testRun !== undefined && { testRun: report.testRun }),
    ...(report.cutShort !== undefined && { cutShort: report.cutShort }),
    ...(report.filesNotRun !== undefined && { filesNotRun: report.filesNotRun }),
    ...(report.stalls !== undefined && { stalls: report.stalls }),
    ...(report.warnings !== undefined && { warnings: report.warnings }),
    ...(report.changes !== undefined && { changes: report.changes }),
    findings: report.findings.map(findingDocument),
    minor: report.minor.map(findingDocument),
    accepted: report.accepted,
    ...(excused.length > 0 && { excused }),
    covered: report.covered,
    ...(acceptable.length > 0 && { acceptable }),
    ...(report.unusedEntries?.[0] !== undefined && { unusedEntries: report.unusedEntries }),
    unproven: report.unproven,
    checkedRoutes,
    unchecked,
    ...(report.untestedRoutes !== undefined && { untestedRoutes: report.untestedRoutes }),
    ...(report.missingHosts?.[0] !== undefined && { missingHosts: report.missingHosts }),
    backgroundTables,
    notes: [...(report.omissions ?? []).map(({ text }) => text), ...report.notes],
    partlyChecked: report.partlyChecked,
    ...(report.possibleLimits?.[0] !== undefined && { possibleLimits: report.possibleLimits }),
    ...(report.uninterruptedRoutes?.[0] !== undefined && { uninterruptedRoutes: report.uninterruptedRoutes }),
    ...(report.unracedPairs?.[0] !== undefined && { unracedPairs: report.unracedPairs }),
    uncompared: report.uncompared,
    logTables: report.logTables,
    realMs: Math.round(report.realMs),
  };
}

function findingDocument(finding: ReportedFinding | ProvenFinding | ConfirmedFinding): object {
  const { id, alias, kind, title, subjects, expected, seen, calls } = finding;
  return {
    id,
    ...(alias !== undefined && { alias }),
    kind,
    title,
    cause: mechanismOf(finding),
    ...('origin' in finding && { causeIds: finding.causeIds, location: finding.origin.location }),
    expected,
    seen,
    requests: subjects.map(({ route, declaredRoute, request: { method, path, body } }) => ({
      route: routeNameOf({ route, declaredRoute }),
      method,
      path,
      body: Buffer.from(body, 'latin1').toString(),
    })),
    calls: calls.map(({ by, connection, transaction, text, source, isApproximate, handler, remark }) => ({
      by,
      connection,
      transaction,
      text,
      source,
      ...(isApproximate && { isApproximate }),
      ...(handler !== null && { handler }),
      remark,
    })),
    ...('files' in finding && { files: finding.files }),
    ...('repeat' in finding && { repeat: finding.repeat }),
  };
}
