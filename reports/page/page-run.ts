import type { RunResult } from '../../sim/index.ts';
import { COMMAND } from '../command-name.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { FailureContext } from '../failure/failure-timeline.ts';
import type { RunReport } from '../run/run-report.ts';
import { totalsOf } from '../campaign/run-totals.ts';
import { formatActivity, formatDrawnFeatures, formatDurations } from '../text/totals.ts';
import { checklistEntries } from '../checklist/checklist-entries.ts';
import { crossOf } from '../checklist/checklist.ts';
import { formatInjected, formatPhases } from '../checklist/injected.ts';
import { runChecklist, runInjected } from '../checklist/run-checklist.ts';
import { runClientLines } from '../terminal/client-lines.ts';
import { unwrapped } from '../terminal/columns.ts';
import { responseLines } from '../terminal/response-lines.ts';
import { formatSize } from '../terminal/run-tables.ts';
import { mostUsefulFirst } from '../terminal/attention-summary.ts';
import { replayOf } from '../terminal/failure-summary.ts';
import { exemptionsOf, formatExemptionEvent } from '../text/exemption-texts.ts';
import { formatVersions } from '../text/versions.ts';
import { violationTexts } from '../text/violation-texts.ts';
import { cluesOf } from './page-evidence.ts';
import type { PageRun, PageStep, PageViolation } from './page-data.ts';
import { scenarioTitle } from '../text/scenario-title.ts';
import { runVerdict } from '../verdict/run-verdict.ts';
import { formatBlocking, withoutClaimed } from '../verdict/verdict-texts.ts';

/** The parts of a run's report that its HTML report needs. A replay can supply them without a full report. */
export interface PagedRun extends Pick<
  RunReport,
  | 'scenario'
  | 'substitute'
  | 'seed'
  | 'plan'
  | 'properties'
  | 'files'
  | 'rerun'
  | 'mutant'
  | 'replay'
  | 'findings'
  | 'account'
  | 'service'
  | 'attempts'
  | 'programs'
  | 'latency'
  | 'counts'
  | 'features'
  | 'isRoutine'
  | 'nodes'
  | 'clientNodes'
  | 'nodeNoun'
  | 'clients'
  | 'initialMembers'
> {
  readonly result: Pick<
    RunResult,
    'verdict' | 'hash' | 'virtualMicros' | 'violation' | 'properties' | 'waitingFor' | 'measures'
  > &
    Partial<Pick<RunResult, 'counts' | 'neverStarted'>>;
}

/** Builds the metadata of a run for its HTML report. `context` explains the violation, if there was one. */
export function pageRunOf(
  report: PagedRun,
  context: Pick<FailureContext, 'chain'> | null,
  role: PageRun['role'],
): PageRun {
  const { seed, result, plan, files, rerun, mutant } = report;
  const replay = report.replay ?? replayOf(files.trace, mutant) ?? null;
  const { counts } = result;
  const chain = context?.chain ?? [];
  const clients = runClientLines(report).map((parts) => parts.join('; '));
  const totals = totalsOf(report);
  const features = formatDrawnFeatures(totals.features);
  const happened = [formatActivity(totals.activity) ?? [], formatDurations(totals.activity, result.measures)]
    .flat()
    .join('; ');
  const { summary = [], facts: ownFacts = {} } = report.account?.() ?? {};
  const injected = counts && runInjected({ ...report, result: { ...result, counts } });
  const facts = {
    nodes: formatSize(report),
    time: (injected && formatPhases(injected)) ?? '',
    responses: unwrapped(responseLines(result.measures)).join('; '),
    ...Object.fromEntries(Object.entries(ownFacts).map(([label, lines]) => [label, lines.flat().join('; ')])),
  };
  // The page also has room for the kinds of finding that a system leaves out of its summary.
  const others = (report.findings ?? []).filter(({ kind }) => !summary.some((each) => each.kind === kind));
  const verdict = runVerdict(report);
  const findings: readonly NonNullable<PageRun['findings']>[number][] = [
    ...formatBlocking(verdict).map((text) => ({ text })),
    ...withoutClaimed([...summary, ...mostUsefulFirst(others)], verdict),
  ];
  const exemptions = exemptionsOf(result.properties).map((each) => ({
    text: formatExemptionEvent(each),
    atMicros: Math.round(each.atMs * 1000),
  }));
  return {
    role,
    scenario: scenarioTitle(report),
    seed,
    verdict: verdict.outcome,
    hash: result.hash,
    virtualMicros: result.virtualMicros,
    faultCount: plan.faults.length,
    requestCount: plan.requests.length,
    violation: violationOf(report, chain),
    steps: chain.map(pageStepOf),
    checklist: checklistEntries(runChecklist(report)),
    ...(injected && { injected: formatInjected(injected, Infinity) }),
    facts: Object.fromEntries(Object.entries(facts).filter(([, text]) => text !== '')),
    ...(features !== null && { features }),
    ...(happened !== '' && { happened }),
    ...(clients.length > 0 && { clients }),
    ...(findings.length > 0 && {
      findings: findings.map(({ text, reason, remedy: hint, atMicros }) => ({
        text,
        ...(reason !== undefined && { reason }),
        ...(hint !== undefined && { remedy: hint }),
        ...(atMicros !== undefined && { atMicros }),
      })),
    }),
    ...(exemptions.length > 0 && { exemptions }),
    measureDescriptions: Object.fromEntries(
      report.properties
        .flatMap(({ measureDescriptions = {} }) => Object.entries(measureDescriptions))
        .filter(([measure]) => measure in result.measures),
    ),
    rerun,
    replay,
    ...(replay?.startsWith(`${COMMAND} replay `) === true && { debug: `${replay} --break` }),
  };
}

function pageStepOf({ n, at, node, isDeadline, words, changes = [] }: ChainStep): PageStep {
  return { event: n, at, node, isFault: node === null && isDeadline !== true, words, changes };
}

function violationOf({ result, properties }: PagedRun, chain: readonly ChainStep[]): PageViolation | null {
  const { violation, waitingFor } = result;
  if (violation === null) return null;
  const { property, node, others, remedy: hint } = violation;
  const versions = formatVersions(violation);
  const { title } = crossOf(violation, properties);
  return {
    property,
    ...(title !== property && { headline: title }),
    sentence: properties.find(({ id }) => id === property)?.sentence ?? '',
    ...violationTexts(violation),
    ...(versions !== null && { versions }),
    nodes: [...new Set(node === null ? others : [node, ...others])],
    event: chain.find(({ isDeadline }) => isDeadline)?.n ?? violation.event,
    waitingFor,
    ...(hint !== undefined && { remedy: hint }),
    evidence: cluesOf(violation, chain),
  };
}
