import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { NO_RESPONSE, isIdempotent, isSuccess } from '../flow/step.ts';
import { isNamed } from '../lab/actor.ts';
import type { Call, CallFault } from '../lab/actor.ts';
import type { Outcome } from '../lab/experiment.ts';
import { evaluateInterruption, evaluateRepetition } from '../verdict/evaluate-interruption.ts';
import type { Interrupted } from '../verdict/evaluate-interruption.ts';
import type { Evidence } from '../verdict/evidence.ts';
import { isCommit } from './footprint.ts';
import type { ProbeRun } from './probe-run.ts';
import { skipAsFailingAlone, skipAsUnrepeatable } from './probe.ts';
import type { ProbeEnd } from './probe.ts';

/**
 * How often a connection is broken in a row to reveal a leak. That is one more than the usual size of a
 * connection pool.
 */
const LEAK_TIMES = 11;
/**
 * The time that a service gets to reconnect, or to complete its work in the background, before a finding is
 * confirmed.
 */
const RECOVERY_TIME = 10 * SECOND;

interface PlannedFault {
  readonly fault: CallFault;
  readonly times: number;
  /** Whether its connection is checked out for a transaction. */
  readonly isInTransaction: boolean;
  /** Whether the fault is injected between two commits, or at the start of the first transaction. */
  readonly isPromising: boolean;
}

const lastOutcomeOf = ({ outcome, retried }: Interrupted): Outcome => retried ?? outcome;

/** Breaks the connection at each call of a request, or kills the service after each commit, and then retries the request. */
export async function probeInterruption(run: ProbeRun): Promise<ProbeEnd> {
  const subject = run.subject('A');
  const alone = await run.sendAlone('A');
  if (!isSuccess(alone.statuses.A)) return skipAsFailingAlone(subject, alone.statuses.A);
  const once = await run.repeatUntilStable(alone, ['A']);
  const twice =
    once === null ? null : await run.repeatUntilStable(await run.sequence('A', 'B'), ['A', 'B'], true);
  if (once === null || twice === null) return skipAsUnrepeatable(subject, run.instability);
  const undisturbed = { once, twice };
  if (run.probe.kind === 'break' && run.probe.part !== 'rest' && isIdempotent(subject.request))
    for (const finding of await run.evaluateFully((evidence) => [evaluateRepetition(evidence, undisturbed)]))
      if (!run.report(finding)) return { skipped: null };
  const verdictOn = (interrupted: Interrupted) => (evidence: Evidence) =>
    evaluateInterruption(evidence, interrupted, undisturbed);

  let knowsStart = false;
  let gap: string | undefined;
  const { part, hasRest } = run.partOf(faultsOf(run, once.calls));
  for (const planned of part) {
    // A restart is slow, and a service that crashes when a transaction loses its connection does so at each of its statements.
    if (run.hasNewCrash && planned.isInTransaction && run.probe.first === undefined) {
      gap = 'its transactions were not interrupted, because the service has a crash to fix or accept first';
      continue;
    }
    // A request that hangs after one fault hangs after many, which says nothing about a leak.
    if (planned.times > 1 && run.hasHung) continue;
    const trigger = { fault: planned.fault, ...(planned.times > 1 && { times: planned.times }) };
    const attempt = (aftermath?: Micros): Promise<Interrupted | null> =>
      run.withinRateLimit(trigger, () => interrupt(run, planned, aftermath), lastOutcomeOf);
    const seen = await attempt();
    if (seen === null) continue;
    const candidates = run.evaluate(verdictOn(seen)).filter((candidate) => !run.dismisses(candidate));
    if (candidates.length === 0) continue;
    if (seen.outcome.wasRestarted && !knowsStart && candidates.some(({ kind }) => kind === 'half-done')) {
      knowsStart = true;
      run.ignored.push(...(await tablesWrittenAtStart(run)));
    }
    const again = await run.repeat(
      lastOutcomeOf(seen),
      () => attempt(RECOVERY_TIME),
      (each) => (each === null ? undefined : lastOutcomeOf(each)),
      true,
    );
    if (again === null) continue;
    run.learn(seen.outcome, again.outcome);
    if (seen.retried !== null && again.retried !== null) run.learn(seen.retried, again.retried);
    const findings = await run.evaluateFully(verdictOn(again));
    const ids = run.evaluate(verdictOn(seen)).map(({ id }) => id);
    for (const finding of findings)
      if (ids.includes(finding.id) && !run.report(finding)) return { skipped: null };
  }
  const calls = once.calls.map(({ server, writes, isUnbreakable = false }) => ({
    server,
    isWrite: writes.length > 0,
    isUnbreakable,
  }));
  return { skipped: null, hasRest, calls, ...(gap !== undefined && { gap }) };
}

function faultsOf({ probe }: ProbeRun, calls: readonly Call[]): readonly PlannedFault[] {
  const firstOpen = calls.findIndex(({ isInTransaction }) => isInTransaction);
  const all = calls.flatMap((call, at): PlannedFault[] => {
    const isInTransaction = call.isInTransaction || call.ends !== undefined;
    const plan = (kind: CallFault['kind'], times = 1): PlannedFault => ({
      fault: { kind, at: { shape: call.shape, occurrence: call.occurrence } },
      times,
      isInTransaction: isInTransaction && kind !== 'kill-after',
      isPromising:
        times === 1 &&
        (at === firstOpen ||
          (kind === 'break-before' && isCommit(call) && calls.slice(0, at).some(isCommit))),
    });
    if (probe.kind === 'kill')
      return isCommit(call) && calls.slice(at + 1).some(isCommit) ? [plan('kill-after')] : [];
    if (call.server === 'sqlite' || call.isUnbreakable === true) return [];
    const mayLeak = at === 0 || (firstOpen >= 0 && (at === firstOpen || at === firstOpen + 1));
    return [
      plan('break-before'),
      ...(isCommit(call) ? [plan('break-after')] : []),
      ...(mayLeak ? [plan('break-before', LEAK_TIMES)] : []),
    ];
  });
  all.sort((a, b) => Number(b.isPromising) - Number(a.isPromising));
  const { first } = probe;
  const isFirst = ({ fault, times }: PlannedFault): boolean =>
    first !== undefined &&
    'fault' in first &&
    first.fault.kind === fault.kind &&
    isNamed(fault.at, first.fault.at) &&
    times === (first.times ?? 1);
  return [...all.filter(isFirst), ...all.filter((each) => !isFirst(each))];
}

/** Injects a fault into a request, and retries the request if it fails. */
export async function interrupt(
  run: ProbeRun,
  { fault, times }: Pick<PlannedFault, 'fault' | 'times'>,
  aftermath?: Micros,
): Promise<Interrupted> {
  const title = `${run.subject('A').route} with ${fault.kind === 'kill-after' ? 'a kill' : 'a broken connection'}`;
  // Restart first, so that connections which earlier faults have leaked do not count.
  if (times > 1 && aftermath !== undefined) await run.lab.restart();
  const experiment = await run.begin(title);
  for (let round = 1; ; round += 1) {
    const actor = run.send(experiment, 'A');
    actor.fault = fault;
    if (round === times) break;
    await experiment.finish();
    if (actor.status === NO_RESPONSE || isSuccess(actor.status ?? 0) || run.lab.isDown) break;
  }
  const outcome = await experiment.outcome(aftermath);
  if (isSuccess(outcome.statuses.A)) return { fault, times, outcome, retried: null };
  // A restart has ended the sessions in the service's memory.
  await run.lab.sessions.open(run.requests);
  run.lab.note('retries the request');
  run.send(experiment, 'B');
  return { fault, times, outcome, retried: await experiment.outcome() };
}

async function tablesWrittenAtStart(run: ProbeRun): Promise<readonly string[]> {
  const experiment = await run.begin('a restart without a request');
  await run.lab.restart();
  return (await experiment.outcome()).changes.map(({ table }) => table);
}
