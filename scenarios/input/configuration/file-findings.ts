import { mistakesOf } from '../../../sim/format/yaml/problem.ts';
import type { FileDiagnostic } from '../../../sim/index.ts';
import type { ParsedConfiguration } from './parse-configuration.ts';
import { HEADLINES } from '../../properties/headlines.ts';

type ParsedFile = Extract<ParsedConfiguration, { ok: true }>;

/** The properties behind the lines of a summary. */
const NEED_CLUSTER = [...HEADLINES.map(({ property }) => property), 'accepts-work', 'writes-are-prompt'];

const START = { line: 1, column: 1 };

/**
 * Returns the findings about a controller's file, for `check-config` or for runs. No controller starts with an
 * excerpt, but it is an ordinary way to give settings to a run. A single controller's file is sound, but no run has one.
 */
export function fileFindings(parsed: ParsedFile, use: 'check' | 'run'): readonly FileDiagnostic[] {
  const { ignored, differences, faults, noEffect, start, isExcerpt, unchecked, unknownSettings } = parsed;
  const assumesRest = isExcerpt && use === 'run';
  const missing = assumesRest ? [] : start.reasons.map((message) => ({ ...START, message }));
  const defects = [
    ...(noEffect === null ? [] : [noEffect]),
    ...missing,
    ...unknownSettings,
    ...unreachableAddress(parsed),
    ...mistakesOf(faults),
  ];
  const assumptions = [
    ...(assumesRest
      ? ['OpenZiti does not start with this file alone, so the runs take it for an excerpt of a complete one']
      : []),
    ...(unchecked.length > 0 ? [`these sections and keys were not checked: ${unchecked.join(', ')}`] : []),
  ];
  return [
    ...defects.map((defect) => ({ ...defect, incomplete: true as const })),
    ...(use === 'run' ? suppliedBySimulation(parsed) : []),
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

/** Reports what every run has although the file rules it out. The properties that need it get no tick. */
function suppliedBySimulation({ start, server: { web }, isExcerpt }: ParsedFile): readonly FileDiagnostic[] {
  if (start.outcome === 'alone') {
    const message = 'the file has db, but no cluster, so a real controller with it forms no cluster';
    return [{ ...START, message, incomplete: true, rulesOut: NEED_CLUSTER }];
  }
  if ((isExcerpt && web.length === 0) || web.some(({ apis }) => apis.includes('health-checks'))) return [];
  const message = 'no listener in `web` has the binding `health-checks`, so a real balancer finds no leader';
  return [{ ...START, message, incomplete: true, rulesOut: ['endpoint-exact'] }];
}
