import { formatDuration } from '../../primitives/clock/duration.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import { withoutFaultSteps } from '../../consensus/acceptance/steps.ts';
import { limitsService } from '../../consensus/plans/aimed-requests.ts';
import { recoveryNeededBy } from '../../runs/input/workload.ts';
import { doubt, unitHint, warning } from '../../checks/property/obligations.ts';
import { allAudits, auditOf } from '../../runs/results/audit.ts';
import type { Audit } from '../../runs/results/audit.ts';
import { SLOW_RECOVERY } from '../../runs/results/finding.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import { DEFAULT_RECOVERY } from '../definition/normal-definition.ts';
import type { SystemTemplate } from '../definition/system-definition.ts';
import { durationNeededBy } from '../../runs/input/pacing-timers.ts';
import type { AuditedRun, WithAudit } from './audited-run.ts';
import { awaitedKindAudit } from './awaited-kind-audit.ts';
import { effectAudit } from './effect-audit.ts';
import { faultAudit } from './fault-audit.ts';
import { consensusAudit, propertyAudit } from './property-audit.ts';
import { requestAudit } from './request-audit.ts';
import { serviceAudit } from './service-audit.ts';

/** The audit of what an option asks for, or the reason why it needs none of its own. */
type OptionObligation = ((run: AuditedRun) => Audit) | { readonly noneBecause: string };

const ONLY_IN_REPORTS = { noneBecause: 'It changes only reports.' };
const ONLY_IN_COMMANDS = {
  noneBecause: 'Runs do not use it, and the command that does rejects a wrong value.',
};
const IN_EVERY_RUN = { noneBecause: 'It applies to every run.' };
const A_LIMIT = { noneBecause: 'It only limits the faults, which have their own obligations.' };

/** What each option obliges the runs to do. A new option does not compile until it has an entry. */
const OBLIGATIONS: { readonly [K in keyof Required<SystemTemplate>]: OptionObligation } = {
  nodes: (run) => (run.system.programs.length > 0 ? programAudit(run) : timerAudit(run)),
  properties: propertyAudit,
  defaultProperties: IN_EVERY_RUN,
  accept: { noneBecause: 'Each run reports which of them it had, and a campaign names those that none had.' },
  consensus: (run) => allAudits([consensusAudit(run), run.system.cluster?.responseAudit() ?? auditOf([])]),
  headlines: ONLY_IN_REPORTS,
  requests: requestAudit,
  deployment: { noneBecause: 'The property deployment-completes is required.' },
  faults: (run) => allAudits([faultAudit(run), effectAudit(run)]),
  network: IN_EVERY_RUN,
  diskModel: IN_EVERY_RUN,
  atMost: A_LIMIT,
  isRecovering: A_LIMIT,
  explore: ONLY_IN_COMMANDS,
  duration: durationAudit,
  recovery: recoveryAudit,
  generate: IN_EVERY_RUN,
  simplify: ONLY_IN_COMMANDS,
  messageKinds: awaitedKindAudit,
  words: ONLY_IN_REPORTS,
  settings: IN_EVERY_RUN,
  isServed: serviceAudit,
  responses: { noneBecause: 'It only waives what the audit of isServed demands.' },
  objectives: objectiveAudit,
  findings: IN_EVERY_RUN,
  scenarios: ONLY_IN_COMMANDS,
  knownBugs: ONLY_IN_COMMANDS,
};

/** Returns the audit of all options of a definition in one run. */
export function definitionAudit(run: AuditedRun): Audit {
  const audits = entriesAsWritten(OBLIGATIONS).flatMap(([, each]) =>
    typeof each === 'function' ? [each(run)] : [],
  );
  return allAudits([auditOf(run.scope.doubts ?? []), unitAudit(run), ...audits]);
}

function programAudit(run: AuditedRun): Audit {
  const programs: readonly (object & Partial<WithAudit>)[] = run.system.programs;
  return programs.find(({ audit }) => audit !== undefined)?.audit?.(run) ?? auditOf([]);
}

/** The seeds' networks are slower than this, so a protocol whose timers are all shorter has probably mistaken the unit. */
const MIN_LONGEST_TIMER = 10 * MILLISECOND;

function timerAudit({ definition }: AuditedRun): Audit {
  if (definition.network.latency !== undefined) return auditOf([]);
  let longest = 0;
  return {
    watches: [() => ({ onTimerSet: (_node, _timer, _min, max) => void (longest = Math.max(longest, max)) })],
    results() {
      // 0 and 1 are the usual ways to ask for no delay.
      if (longest <= 1) return [];
      const reason = `is only ${formatDuration(longest)}, which is less than most messages take`;
      const isMet = longest >= MIN_LONGEST_TIMER;
      return [{ id: 'the longest timer', isMet, reason, remedy: unitHint(longest), isWarning: true }];
    },
  };
}

/** Names the numbers that were probably meant in another unit. */
function unitAudit({ definition, system, input }: AuditedRun): Audit {
  // A scenario can state another duration.
  const hasOwnDuration = input.span.chaos - (input.calibration?.start ?? 0) === definition.duration;
  return auditOf(
    definition.bareDurations.flatMap(({ option, micros }) => {
      const text = micros < MILLISECOND ? `${micros} µs` : formatDuration(micros);
      const isDuration = option === 'duration';
      if (isDuration && !hasOwnDuration) return [];
      // Most faults of programs need a second, but a state machine can do much in less.
      return isDuration && (micros < MILLISECOND || system.programs.length > 0)
        ? [doubt('the system', `because its option ${option} is only ${text}`, unitHint(micros))]
        : [warning(`the option ${option}`, `is only ${text}`, unitHint(micros))];
    }),
  );
}

/** From this duration on, the faults and requests of state machines hardly overlap any more. */
const SPARSE_DURATION = 5 * MINUTE;

/** A run must be long enough for rounds at the pace of some timeout, and need not be much longer. */
function durationAudit({ definition, system, input: { span }, scope, timers }: AuditedRun): Audit {
  if (!scope.generatesFaults) return auditOf([]);
  const [timeout] = timers()
    .filter(({ isTimeout }) => isTimeout)
    .toSorted((a, b) => durationNeededBy(a) - durationNeededBy(b));
  const needed = timeout === undefined ? 0 : Math.ceil(durationNeededBy(timeout) / SECOND) * SECOND;
  if (timeout !== undefined && durationNeededBy(timeout) > span.chaos) {
    const times = `${formatDuration(timeout.delay[1])}, which is too long for ${formatDuration(span.chaos)} of faults`;
    const remedy = `For several timeouts in a row, give the system duration: '${formatDuration(needed)}'.`;
    return auditOf([warning(`the timer ${timeout.name}`, `takes up to ${times}`, remedy)]);
  }
  const isPlain =
    system.programs.length === 0 && system.cluster === null && definition.generate === undefined;
  if (!isPlain || span.chaos < Math.max(SPARSE_DURATION, 2 * needed)) return auditOf([]);
  const reason = 'has no more faults and requests than one of a minute, so they overlap less often';
  return auditOf([warning('a longer run of state machines', reason, 'To test more, run more seeds.')]);
}

/** A recovery that is too short for the ready-made properties is raised, and is then no limit. */
function recoveryAudit({ definition: { recovery }, system, input }: AuditedRun): Audit {
  const needed = recoveryNeededBy(system.properties);
  const isRaised = recovery !== 'auto' && recovery < needed && input.span.recovery === needed;
  if (!isRaised || recovery === DEFAULT_RECOVERY) return auditOf([]);
  const id = 'the option recovery';
  const remedy = `Give it at least '${formatDuration(needed)}', or give the properties recoversWithin.`;
  const reason = `sets no limit, because the final checks need more than ${formatDuration(recovery)}`;
  return {
    results: (_result, findings) => [
      findings.some(({ kind }) => kind === SLOW_RECOVERY)
        ? doubt(id, `which ${reason}, and a run took longer to recover`, remedy)
        : warning(id, reason, remedy),
    ],
  };
}

/** Objectives are required properties. What remains is that they remove steps from a cluster's acceptance phase. */
function objectiveAudit({ input, scope }: AuditedRun): Audit {
  const kept = withoutFaultSteps(input).acceptanceSteps ?? [];
  const dropped = (input.acceptanceSteps ?? []).filter((step) => !kept.includes(step));
  if (dropped.length === 0 || !limitsService(input.objectives)) return auditOf([]);
  const cause = 'because it would miss the objectives on requests';
  const remedy = 'Run it without those objectives too.';
  return auditOf(
    dropped.map((step) =>
      scope.generatesFaults
        ? warning(`the acceptance step ${step}`, `is left out, ${cause}`, remedy)
        : doubt(`the acceptance step ${step}`, `which is left out, ${cause}`, remedy),
    ),
  );
}
