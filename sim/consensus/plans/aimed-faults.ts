import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import type { SystemInput } from '../../runs/input/system-input.ts';
import { ACTOR } from '../../primitives/plan/awaited-state.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import { spreadOut, withRequestsToVictims } from './aimed-requests.ts';
import type { ConsensusState } from './states.ts';
import { FOLLOWER } from './symbols.ts';

/** What a system allows and shows. */
export interface AimChoices {
  readonly kinds: readonly FaultOption[];
  readonly members: readonly string[];
  /** The request bodies that the system lists for every member. */
  readonly bodies: readonly unknown[];
  readonly showsCommits: boolean;
}

/** Numeric seeds take turns, so that a short range has each pattern. With null, a run keeps its faults. */
const PATTERNS = [null, deposedLeaders, restartedVoters, null, shortLivedLeaders, deposedLeaders, lateVotes];

/** The share of the runs with a pattern that keep their other faults. These overlap, and so keep the cluster from reaching the states. */
const MIXED_SHARE = 0.2;

/** The most elections that one run of short-lived leaders waits for. */
const MAX_WINDOWS = 30;

/** The part of a run that a pattern fills. */
interface Stage extends AimChoices {
  readonly stream: Stream;
  readonly from: Micros;
  readonly to: Micros;
}

/**
 * Gives most runs one pattern of faults that wait for the states of the protocol. A library's timeouts are unknown, so each
 * pattern tries several time scales.
 */
export function withAimedFaults(input: SystemInput, choices: AimChoices): SystemInput {
  const { seed, plan, span, calibration } = input;
  const stream = streams(seed).stream('generate/consensus/faults');
  const [from, to] = [calibration?.start ?? 0, span.chaos];
  const pattern = Number.isSafeInteger(Number(seed))
    ? PATTERNS.at(Number(seed) % PATTERNS.length)
    : stream.pick(PATTERNS);
  if (pattern === null || pattern === undefined || choices.members.length < 2 || to - from < SECOND)
    return input;
  const aimed = pattern({ ...choices, stream, from, to }).filter(
    ({ at, fault }) => at < to && choices.kinds.includes(fault.kind),
  );
  if (aimed.length === 0) return input;
  const kept = stream.chance(MIXED_SHARE)
    ? plan.faults
    : plan.faults.filter(({ fault }) => isPlannedChange(fault));
  const requests = withRequestsToVictims(stream, spreadOut(plan.requests, from, to), aimed, {
    bodies: choices.bodies,
    chaos: to,
  });
  return {
    ...input,
    plan: { ...plan, faults: [...kept, ...aimed].toSorted((a, b) => a.at - b.at), requests },
  };
}

/** Whether a fault is a node's first start, or a step of a deployment. */
export function isPlannedChange(fault: Fault): boolean {
  return fault.kind === 'start' || (fault.kind === 'restart' && fault.version !== undefined);
}

/** Leaves each leader in a minority, or stalls it, while clients reach both sides. */
function deposedLeaders(stage: Stage): readonly TimedFault[] {
  const { stream, members, showsCommits } = stage;
  const period = periodOf(stage);
  const minority = Math.ceil(members.length / 2) - 1;
  return startsOf(stage, period).map((at) => {
    const length = between(stream, 0.3 * period, 0.9 * period);
    const groups = [[ACTOR, ...followers(minority - 1)], followers(members.length - minority)];
    const fault = stream.weighted<Fault>([
      [{ kind: 'isolate', node: ACTOR, for: length }, 3],
      [{ kind: 'pause', node: ACTOR, for: length }, 1],
      [{ kind: 'partition', groups, for: length }, minority > 1 ? 3 : 0],
    ]);
    // Right after a commit, the followers do not know of it yet.
    return showsCommits && stream.chance(0.3)
      ? waiting(at, 'committed', period / 2, fault)
      : afterServing(at, period, fault);
  });
}

/** Forces elections in which a voter restarts, while a rival hears nothing of the first candidate. */
function restartedVoters(stage: Stage): readonly TimedFault[] {
  const { stream } = stage;
  const period = periodOf(stage);
  return startsOf(stage, period).flatMap((at) => {
    const length = between(stream, period / 4, period / 2);
    const within = 0.75 * period;
    const crash: Fault = { kind: 'crash', node: ACTOR, for: shortTime(stream) };
    return [
      afterServing(at, period, crash),
      waiting(at, 'election-begun', within, {
        kind: 'cut',
        link: { from: ACTOR, to: FOLLOWER },
        for: length,
      }),
      // A program needs some time to save and send its vote.
      waiting(at, 'voted', within, crash, stream.chance(0.5) ? shortTime(stream) : undefined),
      ...(stream.chance(0.7)
        ? [waiting(at, 'elected', within, { kind: 'isolate', node: ACTOR, for: length })]
        : []),
    ];
  });
}

/** Forces elections whose votes reach the candidate only in a later term, while the others go on without it. */
function lateVotes(stage: Stage): readonly TimedFault[] {
  const { stream, members } = stage;
  const period = periodOf(stage);
  const groups = [followers(members.length - 1), [ACTOR]];
  return startsOf(stage, period).flatMap((at) => {
    const length = between(stream, period / 20, period / stream.pick([2, 5]));
    const within = 0.75 * period;
    return [
      afterServing(at, period, { kind: 'crash', node: ACTOR, for: shortTime(stream) }),
      ...members.map((from) =>
        waiting(at, 'election-begun', within, { kind: 'clog', link: { from, to: ACTOR }, for: length }),
      ),
      // The requests for votes must have arrived by then.
      waiting(
        at,
        'election-begun',
        within,
        { kind: 'partition', groups, oneWay: true, for: length },
        between(stream, length / 20, length / 2),
      ),
    ];
  });
}

/**
 * Ends one leader after the other, before or just after it has replicated anything, so that the logs diverge. Each fault waits
 * in a window of its own, because faults that wait together would all hit the same leader.
 */
function shortLivedLeaders(stage: Stage): readonly TimedFault[] {
  const { stream, from, to, showsCommits } = stage;
  const window = between(stream, (to - from) / 200, (to - from) / stream.pick([10, 30, 100]));
  const start = between(stream, from, Math.max(from, to - MAX_WINDOWS * window));
  const crashShare = stream.pick([0, 0.5, 1]);
  const ending = (): Fault => ({
    kind: stream.chance(crashShare) ? 'crash' : 'isolate',
    node: ACTOR,
    for: between(stream, window / 4, 2 * window),
  });
  return Array.from({ length: MAX_WINDOWS }, (_, count) => {
    const at = start + count * window;
    // The series begins again from time to time, in case a leader has survived.
    if (count % 5 === 0) return waiting(at, 'leader-serving', window, ending());
    if (showsCommits && stream.chance(0.25)) return waiting(at, 'committed', window, ending());
    const fault = ending();
    // A crash leaves time for a request.
    return waiting(
      at,
      'elected',
      window,
      fault,
      fault.kind === 'crash' || stream.chance(0.3) ? shortTime(stream) : undefined,
    );
  });
}

function followers(count: number): readonly string[] {
  return Array.from({ length: count }, () => FOLLOWER);
}

function waiting(
  at: Micros,
  state: ConsensusState,
  within: Micros,
  fault: Fault,
  delay?: Micros,
): TimedFault {
  return {
    at,
    after: { state, ...(delay !== undefined && { delay }), within: wholeMilliseconds(within) },
    fault,
  };
}

/**
 * Begins an episode with a fault on the leader, once that has served for a while. If elections outlast the period, every leader
 * would otherwise end at the instant at which the waiting requests reach it.
 */
function afterServing(at: Micros, period: Micros, fault: Fault): TimedFault {
  const quarter = wholeMilliseconds(period / 4);
  return waiting(at - quarter, 'leader-serving', quarter, fault, quarter);
}

/** Draws the time from one episode to the next. */
function periodOf({ stream, from, to }: Stage): Micros {
  return wholeMilliseconds((to - from) / stream.pick([2, 4, 8, 16]));
}

/** Returns the start of each episode. */
function startsOf({ stream, from, to }: Stage, period: Micros): readonly Micros[] {
  const first = from + between(stream, period / 4, period / 2);
  return Array.from({ length: Math.ceil((to - first) / period) }, (_, count) => first + count * period);
}

/** Draws a time from 1 ms to 300 ms, in which each order of magnitude is likely. */
function shortTime(stream: Stream): Micros {
  return stream.int(1, stream.pick([10, 50, 300])) * MILLISECOND;
}

function between(stream: Stream, min: Micros, max: Micros): Micros {
  return wholeMilliseconds(stream.int(Math.floor(min), Math.floor(max)));
}

/** Rounds a time down, but not below 1 ms. */
function wholeMilliseconds(time: Micros): Micros {
  return Math.max(1, Math.floor(time / MILLISECOND)) * MILLISECOND;
}
