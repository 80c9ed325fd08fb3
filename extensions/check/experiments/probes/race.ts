import { NOT_FOUND, TOO_MANY_REQUESTS, isSuccess } from '../flow/step.ts';
import { isNamed } from '../lab/actor.ts';
import type { ActorName, Call } from '../lab/actor.ts';
import { InconclusiveExperiment } from '../lab/lab-error.ts';
import type { Outcome } from '../lab/experiment.ts';
import type { CheckFinding, Schedule } from '../verdict/finding.ts';
import { endsBadly, evaluateRace } from '../verdict/evaluate-race.ts';
import type { SerialOutcomes } from '../verdict/race-finding.ts';
import { conflicts, footprintOf, isCommit } from './footprint.ts';
import type { Footprint } from './footprint.ts';
import { routeNameOf, skipAsFailingAlone, skipAsUnrepeatable } from './probe.ts';
import type { ProbeEnd } from './probe.ts';
import { RateLimited } from './probe-run.ts';
import type { ProbeRun } from './probe-run.ts';
import { refusalOf } from './refusal.ts';

interface Interleaved extends Outcome {
  /** Whether the service itself has kept the second request from starting. */
  readonly wasSerialized: boolean;
}

const FAILS_IN_SEQUENCE =
  'a request in sequence crashes the service or gets no response, so races cannot be judged';

const otherThan = (name: ActorName): ActorName => (name === 'A' ? 'B' : 'A');

/**
 * Runs two requests in each interleaving with one pause that can matter, and compares the outcomes with the
 * serial orders.
 *
 * A difference may be only a generated value, so a suspicious outcome is evaluated again after each step that
 * learns such values. The serial orders are repeated first, once for the whole probe, and then the
 * interleaving. A finding is reported only if both runs of the interleaving give the same id.
 */
export async function probeRace(run: ProbeRun): Promise<ProbeEnd> {
  const isSelf = run.probe.subjects[1] === undefined;
  const A = await run.sendAlone('A');
  if (!isSuccess(A.statuses.A)) return skipAsFailingAlone(run.subject('A'), A.statuses.A);
  const B = isSelf ? swapActors(A) : await run.sendAlone('B').catch(unlessRateLimited);
  // The data of A may have used up a quota of B. Any other limit shows in the probes of B's own route.
  if (B === null) return { ...skipAsFailingAlone(run.subject('B'), TOO_MANY_REQUESTS), isInapplicable: true };
  if (!isSuccess(B.statuses.B))
    return {
      ...skipAsFailingAlone(run.subject('B'), B.statuses.B),
      isInapplicable: true,
      ...(B.statuses.B === NOT_FOUND &&
        callsOf(B, 'B').length === 0 && { lacksRoute: await run.isUnrouted('B', B) }),
    };
  const AB = await run.sequence('A', 'B');
  if (run.probe.needsCompetition === true && !dependsOnA(B, AB))
    return { skipped: null, isInapplicable: true };
  let serial: SerialOutcomes = { A, B, AB, BA: isSelf ? swapActors(AB) : await run.sequence('B', 'A') };

  if (!isSuccess(AB.statuses.A) || !isSuccess(serial.BA.statuses.B))
    return skipAsUnrepeatable(run.subject('A'), run.instability);
  if (run.probe.part === 'sequential')
    return { skipped: null, isInapplicable: true, competed: competedIn(run, serial) };

  const gap = [AB, serial.BA].some(endsBadly) && { gap: FAILS_IN_SEQUENCE };
  let hasLearned = false;
  let needsTwoInstances = false;
  const inconclusive = new Map<Schedule, string>();
  const { part, hasRest } = run.partOf(schedulesOf(run, serial, isSelf));
  for (const schedule of part) {
    const attempt = (): Promise<Interleaved | null> =>
      run
        .withinRateLimit(
          { schedule },
          () => interleave(run, schedule),
          (each) => each,
        )
        .catch((error: unknown) => {
          if (!(error instanceof InconclusiveExperiment)) throw error;
          inconclusive.set(schedule, error.message);
          return null;
        });
    const evaluate = (outcome: Outcome): CheckFinding | undefined =>
      run.evaluate((evidence) => [evaluateRace(evidence, { outcome, serial, schedule })])[0];
    const outcome = await attempt();
    if (outcome === null) continue;
    needsTwoInstances ||= outcome.wasSerialized;
    if (!hasLearned && evaluate(outcome) !== undefined) {
      hasLearned = true;
      for (const order of isSelf ? (['AB'] as const) : (['AB', 'BA'] as const)) {
        const again = await run.repeatUntilStable(serial[order], order === 'AB' ? ['A', 'B'] : ['B', 'A']);
        if (again === null) return skipAsUnrepeatable(run.subject('A'), run.instability);
        serial = { ...serial, [order]: again, ...(isSelf && { BA: swapActors(again) }) };
      }
    }
    const candidate = evaluate(outcome);
    if (candidate === undefined || run.dismisses(candidate)) continue;
    // A request that succeeded alone may write values that neither sequential order has shown to be
    // generated.
    for (const name of (['A', 'B'] as const).filter((each) => !isSuccess(outcome.statuses[otherThan(each)])))
      serial = { ...serial, [name]: (await run.repeatUntilStable(serial[name], [name])) ?? serial[name] };
    const again = await run.repeat(outcome, attempt, (each) => each ?? undefined, true);
    if (again === null) continue;
    run.learn(outcome, again);
    const [finding] = await run.evaluateFully((evidence) => [
      evaluateRace(evidence, { outcome: again, serial, schedule }),
    ]);
    if (finding !== undefined && finding.id === evaluate(outcome)?.id && !run.report(finding)) break;
  }
  const [skipped = null] = inconclusive.size === part.length ? inconclusive.values() : [];
  return { skipped, ...gap, needsTwoInstances, hasRest, competed: competedIn(run, serial) };
}

const callsOf = ({ calls }: Outcome, name: ActorName): readonly Call[] =>
  calls.filter(({ by }) => by === name);

/** Whether `B` may have another status after `A` than alone, or read something else before its last write. */
function dependsOnA(alone: Outcome, afterA: Outcome): boolean {
  const [first, second] = [callsOf(alone, 'B'), callsOf(afterA, 'B')];
  const lastWrite = first.findLastIndex(({ writes }) => writes.length > 0);
  const differs = (call: Call): boolean =>
    call.server === 'sqlite' || second.find((each) => isNamed(each, call))?.result !== call.result;
  return (
    alone.statuses.B !== afterA.statuses.B ||
    first.some((call, at) => at < lastWrite && call.reads.length > 0 && differs(call))
  );
}

/** Both requests succeed alone, so a refusal of the second in a sequence is due to the first. */
function competedIn(run: ProbeRun, { AB, BA }: SerialOutcomes): NonNullable<ProbeEnd['competed']> {
  return (['A', 'B'] as const).flatMap((name) => {
    const order = name === 'A' ? BA : AB;
    const refusal = refusalOf(order.statuses[name] ?? 0, callsOf(order, name));
    return refusal === undefined ? [] : { route: routeNameOf(run.subject(name)), key: refusal.key };
  });
}

function unlessRateLimited(error: unknown): null {
  if (error instanceof RateLimited) return null;
  throw error;
}

function schedulesOf(run: ProbeRun, serial: SerialOutcomes, isSelf: boolean): readonly Schedule[] {
  const footprint = (name: ActorName): Footprint =>
    footprintOf(
      [serial[name], serial.AB, serial.BA].flatMap(({ calls }) => calls.filter(({ by }) => by === name)),
      serial[name].changes,
    );
  const pauses = (isSelf ? (['A'] as const) : (['A', 'B'] as const))
    .flatMap((first) =>
      pausesIn(serial[first].calls, footprint(otherThan(first))).map(({ shape, occurrence }, rank) => ({
        rank,
        schedule: { first, pauseAfter: { shape, occurrence } },
      })),
    )
    .sort((a, b) => a.rank - b.rank);
  const all: Schedule[] = [...pauses.map(({ schedule }) => schedule), { first: 'A', pauseAfter: null }];
  const { first: trigger } = run.probe;
  if (trigger === undefined || !('schedule' in trigger)) return all;
  const { first, pauseAfter } = trigger.schedule;
  const isFirst = (each: Schedule): boolean =>
    each.first === first &&
    (each.pauseAfter === null ? pauseAfter === null : isNamed(each.pauseAfter, pauseAfter));
  return [...all.filter(isFirst), ...all.filter((each) => !isFirst(each))];
}

/**
 * Selects the calls after which a request is paused: those that conflict with the other request, and commits.
 * Pauses right before a write come first, because everything that the request has read is then stale.
 */
function pausesIn(calls: readonly Call[], other: Footprint): readonly Call[] {
  const matters = (call: Call): boolean => conflicts(call, other).length > 0 || isCommit(call);
  const pauses = calls.flatMap((call, at) => {
    const later = calls.slice(at + 1);
    const [next] = later;
    // On a shared connection, the other request can only get in between if it catches up before the read.
    const precedesSharedRead = next?.server === 'redis' && conflicts(next, other).length > 0;
    if (next === undefined || !(matters(call) || precedesSharedRead)) return [];
    return [{ call, precedesWrite: (later.find(matters)?.writes.length ?? 0) > 0 }];
  });
  return pauses.sort((a, b) => Number(b.precedesWrite) - Number(a.precedesWrite)).map(({ call }) => call);
}

/**
 * Runs `first` up to its pause, the other request as far as it gets, `first` again, and then both to their
 * end. If `pauseAfter` is null, both are sent at once.
 */
export async function interleave(run: ProbeRun, { first, pauseAfter }: Schedule): Promise<Interleaved> {
  const experiment = await run.begin(`${run.subject('A').route} and ${run.subject('B').route} concurrently`);
  const paused = run.send(experiment, first);
  if (pauseAfter === null) {
    run.send(experiment, otherThan(first));
    return { ...(await experiment.outcome()), wasSerialized: false };
  }
  paused.pauseAfter = pauseAfter;
  await experiment.advance(paused);
  const other = run.send(experiment, otherThan(first));
  const end = await experiment.advance(other);
  const wasSerialized = end === 'blocked in the service' || (end === 'finished' && other.calls.length === 0);
  other.isPaused = true;
  run.lab.traffic.resume(paused);
  await experiment.advance(paused);
  return { ...(await experiment.outcome()), wasSerialized };
}

/** Returns the outcome with the roles of A and B swapped. */
function swapActors(outcome: Outcome): Outcome {
  const swap = <T>({ A, B }: Partial<Record<ActorName, T>>): Partial<Record<ActorName, T>> => ({
    ...(B !== undefined && { A: B }),
    ...(A !== undefined && { B: A }),
  });
  return {
    ...outcome,
    statuses: swap(outcome.statuses),
    bodies: swap(outcome.bodies),
    calls: outcome.calls.map((call) => ({ ...call, by: otherThan(call.by) })),
  };
}
