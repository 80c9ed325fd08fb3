import { UNMET, gap, warning } from '../../checks/property/claim.ts';
import type { Claim } from '../../checks/property/claim.ts';
import { unitHint } from '../../checks/property/obligations.ts';
import { withoutFaultSteps } from '../../consensus/acceptance/steps.ts';
import { limitsService } from '../../consensus/plans/aimed-requests.ts';
import { formatDuration } from '../../primitives/clock/duration.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import { durationNeededBy } from '../../runs/input/pacing-timers.ts';
import { recoveryNeededBy } from '../../runs/input/workload.ts';
import { SLOW_RECOVERY } from '../../runs/results/finding.ts';
import type { RunObserver } from '../../runs/results/system-run.ts';
import { DEFAULT_RECOVERY } from '../definition/normal-definition.ts';
import type { SystemTemplate } from '../definition/system-definition.ts';
import type { Audit, AuditMonitor, AuditedRun, WithAudit } from './audited-run.ts';
import { awaitedKindAudit } from './awaited-kind-audit.ts';
import { effectAudit } from './effect-audit.ts';
import { faultAudit } from './fault-audit.ts';
import { consensusAudit, propertyAudit } from './property-audit.ts';
import { requestAudit } from './request-audit.ts';
import { serviceAudit } from './service-audit.ts';

const ONLY_IN_REPORTS = 'It changes only reports.';
const ONLY_IN_COMMANDS = 'Runs do not use it, and the command that does rejects a wrong value.';
const IN_EVERY_RUN = 'It applies to every run.';
const A_LIMIT = 'It only limits the faults, which have their own audits.';

/** The audits of what each option asks for, or the reason why it needs none. A new option does not compile without an entry. */
const AUDITS: { readonly [K in keyof Required<SystemTemplate>]: readonly Audit[] | string } = {
  nodes: [timerAudit],
  properties: [propertyAudit],
  defaultProperties: IN_EVERY_RUN,
  accept: 'Each run reports which of them it had, and a campaign names those that none had.',
  untested: [untestedAudit],
  consensus: [consensusAudit],
  headlines: ONLY_IN_REPORTS,
  requests: [requestAudit],
  deployment: 'The property deployment-completes is required.',
  faults: [faultAudit, effectAudit],
  network: IN_EVERY_RUN,
  diskModel: IN_EVERY_RUN,
  atMost: A_LIMIT,
  isRecovering: A_LIMIT,
  explore: ONLY_IN_COMMANDS,
  duration: [unitAudit, durationAudit],
  recovery: [recoveryAudit],
  generate: IN_EVERY_RUN,
  simplify: ONLY_IN_COMMANDS,
  messageKinds: [awaitedKindAudit],
  words: ONLY_IN_REPORTS,
  settings: IN_EVERY_RUN,
  isServed: [serviceAudit],
  responses: 'It only waives what the audit of isServed demands.',
  objectives: [objectiveAudit],
  findings: IN_EVERY_RUN,
  scenarios: ONLY_IN_COMMANDS,
  knownBugs: ONLY_IN_COMMANDS,
};

/** Returns the observer that audits all options of a definition in one run, and adds what its properties have claimed. */
export function definitionAudit(run: Omit<AuditedRun, 'view' | 'claim'>): RunObserver<ProcessTypes> {
  const programs: readonly (object & Partial<WithAudit>)[] = run.system.programs;
  const audits = [
    ...(programs.find((each) => each.audits !== undefined)?.audits ?? []),
    ...entriesAsWritten(AUDITS).flatMap(([, each]) => (typeof each === 'string' ? [] : each)),
  ];
  const claims = (run.scope.doubts ?? []).map(({ id, reason, remedy }) => warning(id, reason, remedy));
  const claim = (each: Claim, isMet = false): void => void claims.push(isMet ? { ...each, isMet } : each);
  let parts: readonly AuditMonitor[] = [];
  return {
    watches: [(view) => ({ parts: (parts = audits.flatMap((each) => each({ ...run, view, claim }) ?? [])) })],
    findings(result, earlier = []) {
      for (const each of parts) each.onResult?.(result, earlier);
      return {
        claims: [...(result.monitorObligations ?? []).filter(({ kind }) => kind === UNMET), ...claims],
        ...(programs.length > 0 && { exchanges: parts.flatMap(({ exchanges = [] }) => exchanges) }),
      };
    },
  };
}

function untestedAudit({ definition, claim }: AuditedRun): void {
  for (const each of definition.untested)
    claim(gap(each, 'which the system lists as untested', 'Test it, and remove it from that list.'));
}

/** The seeds' networks are slower than this, so a protocol whose timers are all shorter has probably mistaken the unit. */
const MIN_LONGEST_TIMER = 10 * MILLISECOND;

function timerAudit({ definition, system, claim }: AuditedRun): AuditMonitor | void {
  if (definition.network.latency !== undefined || system.programs.length > 0) return;
  let longest = 0;
  return {
    onTimerSet: (_node, _timer, _min, max) => void (longest = Math.max(longest, max)),
    onResult() {
      // 0 and 1 are the usual ways to ask for no delay.
      if (longest <= 1) return;
      const reason = `is only ${formatDuration(longest)}, which is less than most messages take`;
      claim(warning('the longest timer', reason, unitHint(longest)), longest >= MIN_LONGEST_TIMER);
    },
  };
}

/** Names the numbers that were probably meant in another unit. */
function unitAudit({ definition, system, input, claim }: AuditedRun): void {
  // A scenario can state another duration.
  const hasOwnDuration = input.span.chaos - (input.calibration?.start ?? 0) === definition.duration;
  for (const { option, micros } of definition.bareDurations) {
    const text = micros < MILLISECOND ? `${micros} µs` : formatDuration(micros);
    const isDuration = option === 'duration';
    if (isDuration && !hasOwnDuration) continue;
    // Most faults of programs need a second, but a state machine can do much in less.
    if (isDuration && (micros < MILLISECOND || system.programs.length > 0))
      claim(gap('the system', `because its option ${option} is only ${text}`, unitHint(micros)));
    else claim(warning(`the option ${option}`, `is only ${text}`, unitHint(micros)));
  }
}

/** From this duration on, the faults and requests of state machines hardly overlap any more. */
const SPARSE_DURATION = 5 * MINUTE;

/** A run must be long enough for rounds at the pace of some timeout, and need not be much longer. */
function durationAudit({ definition, system, input: { span }, scope, timers, claim }: AuditedRun): void {
  if (!scope.generatesFaults) return;
  const [timeout] = timers()
    .filter(({ isTimeout }) => isTimeout)
    .toSorted((a, b) => durationNeededBy(a) - durationNeededBy(b));
  const needed = timeout === undefined ? 0 : Math.ceil(durationNeededBy(timeout) / SECOND) * SECOND;
  if (timeout !== undefined && durationNeededBy(timeout) > span.chaos) {
    const times = `${formatDuration(timeout.delay[1])}, which is too long for ${formatDuration(span.chaos)} of faults`;
    const remedy = `For several timeouts in a row, give the system duration: '${formatDuration(needed)}'.`;
    return claim(warning(`the timer ${timeout.name}`, `takes up to ${times}`, remedy));
  }
  const isPlain =
    system.programs.length === 0 && system.cluster === null && definition.generate === undefined;
  if (!isPlain || span.chaos < Math.max(SPARSE_DURATION, 2 * needed)) return;
  const reason = 'has no more faults and requests than one of a minute, so they overlap less often';
  claim(warning('a longer run of state machines', reason, 'To test more, run more seeds.'));
}

/** A recovery that is too short for the ready-made properties is raised, and is then no limit. */
function recoveryAudit({ definition: { recovery }, system, input, claim }: AuditedRun): AuditMonitor | void {
  const needed = recoveryNeededBy(system.properties);
  const isRaised = recovery !== 'auto' && recovery < needed && input.span.recovery === needed;
  if (!isRaised || recovery === DEFAULT_RECOVERY) return;
  const remedy = `Give it at least '${formatDuration(needed)}', or give the properties recoversWithin.`;
  const reason = `sets no limit, because the final checks need more than ${formatDuration(recovery)}`;
  return {
    onResult(_result, findings) {
      if (findings.some(({ kind }) => kind === SLOW_RECOVERY))
        claim(gap('the option recovery', `which ${reason}, and a run took longer to recover`, remedy));
      else claim(warning('the option recovery', reason, remedy));
    },
  };
}

/** Objectives are required properties. What remains is that they remove steps from a cluster's acceptance phase. */
function objectiveAudit({ input, scope, claim }: AuditedRun): void {
  if (!limitsService(input.objectives)) return;
  const kept = withoutFaultSteps(input).acceptanceSteps ?? [];
  const cause = 'because it would miss the objectives on requests';
  const remedy = 'Run it without those objectives too.';
  for (const step of (input.acceptanceSteps ?? []).filter((each) => !kept.includes(each)))
    if (scope.generatesFaults) claim(warning(`the acceptance step ${step}`, `is left out, ${cause}`, remedy));
    else claim(gap(`the acceptance step ${step}`, `which is left out, ${cause}`, remedy));
}
