import { mistakesOf } from '../../sim/format/yaml/problem.ts';
import type { FileDiagnostic } from '../../sim/index.ts';
import type { ParsedConfiguration } from './parse-configuration.ts';

type ParsedFile = Extract<ParsedConfiguration, { ok: true }>;

const START = { line: 1, column: 1 };

/**
 * Returns the findings about a controller's file, for `check-config` or for runs. The two differ only for an excerpt,
 * which no controller starts with, but which is an ordinary way to give settings to a run.
 */
export function fileFindings(parsed: ParsedFile, use: 'check' | 'run'): readonly FileDiagnostic[] {
  const { ignored, differences, faults, noEffect, start, isExcerpt } = parsed;
  const assumesRest = isExcerpt && use === 'run';
  const missing = assumesRest ? [] : start.reasons.map((message) => ({ ...START, message }));
  const defects = [
    ...(noEffect === null ? [] : [noEffect]),
    ...missing,
    ...unreachableAddress(parsed),
    ...mistakesOf(faults),
  ];
  const assumptions = [
    ...(assumesRest
      ? ['OpenZiti does not start with this file alone, so the runs take it for an excerpt of a complete one']
      : []),
    ...(start.outcome === 'alone'
      ? ['the file has db, but no cluster; Lockstep simulates a member of a cluster all the same']
      : []),
  ];
  return [
    ...defects.map((defect) => ({ ...defect, incomplete: true as const })),
    ...assumptions.map((message) => ({ ...START, message })),
    ...ignored,
    ...differences,
  ];
}

/** Reports an advertised address that stands for all interfaces, as that of a listener usually does. */
function unreachableAddress({ server, configuration }: ParsedFile): readonly FileDiagnostic[] {
  if (!/^\w+:(?:0\.0\.0\.0|\[::\]):/.test(server.address ?? configuration.address ?? '')) return [];
  const message =
    'advertiseAddress stands for all interfaces, so no other machine reaches this controller: state its host name';
  return [{ ...START, message }];
}

/** Returns the findings about a controller's file behind a balancer that requests the health check for leaders. */
export function findingsBehindBalancer({
  server: { web },
  isExcerpt,
}: ParsedFile): readonly FileDiagnostic[] {
  if ((isExcerpt && web.length === 0) || web.some(({ apis }) => apis.includes('health-checks'))) return [];
  const message = 'no listener in `web` has the binding `health-checks`, so a real balancer finds no leader';
  return [{ ...START, message, incomplete: true }];
}
