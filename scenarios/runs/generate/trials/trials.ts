import { ACTOR, PEER, SECOND } from '../../../../sim/index.ts';
import type { AwaitedState, Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import type { OperatorAction } from '../../../nodes/raft-cluster/operator-action.ts';
import type { FeatureContext } from '../features/feature.ts';
import { FORMATION_FAULTS_END } from '../features/formation.ts';
import { delayMessages } from '../features/late-messages.ts';
import { mayShrinkFreely } from '../features/operator-sessions.ts';
import { joinOf } from '../join-trial.ts';
import { drawMultiple } from '../random-values.ts';
import { DISTURBANCES, roundTrip } from './disturbances.ts';
import type { Disturbance, Reaction } from './disturbances.ts';
import { CHECKED_STEPS, NEW_MEMBER_STEPS, PROTOCOLS } from './protocols.ts';
import type { Step } from './protocols.ts';

type Weights = readonly (readonly [disturbance: Disturbance, weight: number])[];

const FAULTS: Weights = [
  ['crash', 5],
  ['isolate', 3],
  ['pause', 2],
  ['cut', 2],
  ['delay', 4],
];
const OF_MEMBERS: Weights = [...FAULTS, ['request', 5]];
const OF_JOINS: Weights = [...OF_MEMBERS, ['wipe', 3], ['apiDown', 1]];

/** The steps of a join at which a node learns of the new member, each with that node. */
const NEW_MEMBERSHIP_SEEN = [
  ['addition-proposed', ACTOR],
  ['addition-committed', '@follower'],
  ['join-bound', ACTOR],
] as const;

/** The max duration of a trial's fault. It outlasts the documented threshold of the leaderless warning. */
const LONGEST_FAULT: Micros = 25 * SECOND;

/** The share of the runs in which one of the last joins meets an `init`. */
const INIT_SHARE = 0.6;

/** The time for the trials that end the others, which is enough for two joins. */
const LAST_TRIALS: Micros = 7 * SECOND;

/** The share of the runs in which joins and transfers continue among the random faults. */
const CONTINUING_SHARE = 0.4;

/** A period in which a trial waits for its step. */
interface Period {
  readonly at: Micros;
  readonly within: Micros;
}

/**
 * Generates _trials_: each waits for one step of a protocol, and then disturbs it. Meanwhile, an operator keeps replacing
 * a member and transferring the leadership, so that these protocols run all the time. No other fault is drawn for
 * `ownTime`, because these protocols need a leader. In some runs, the trials then continue among the random faults.
 */
export function generateTrials(
  context: FeatureContext,
  ownTime: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const end = stream.chance(CONTINUING_SHARE) ? context.end : ownTime;
  // A protocol that is always disturbed would leave the others no leader, so each seed has its own emphasis.
  const periods = (until: Micros, ...seconds: readonly number[]): readonly Period[] =>
    periodsOf(until, stream.pick(seconds) * SECOND, stream);
  // A step that an earlier trial has prevented often comes with the next attempt.
  const trial = (
    steps: readonly Step[],
    weights: Weights,
    { at, within }: Period,
  ): readonly ScenarioAction[] =>
    generateTrial(context, steps, weights, { at, within: 3 * within }, LONGEST_FAULT, stream);
  // Joins reach their last steps only if they are left alone until then.
  const isLate = stream.chance(0.3);
  const copies = context.streams.stream('draw/trials/copies');
  return [
    ...periods(end, ...(isLate ? [6] : [3, 4])).flatMap((period) => [
      ...replaceMember(context, period, stream),
      ...redeliverToNewMembership(context, period, copies),
      ...(stream.chance(0.2) ? trial(PROTOCOLS.removal, OF_MEMBERS, period) : []),
      ...trial(isLate ? NEW_MEMBER_STEPS : PROTOCOLS.join, OF_JOINS, period),
    ]),
    ...generateLastTrials(context, ownTime, stream),
    ...generateMissedChange(context, ownTime),
    ...periods(end, 5, 12, 30).flatMap((period) => [
      transfer(period, stream),
      ...(stream.chance(0.25) ? delayFirstMessages(context, period, stream) : []),
      ...trial(PROTOCOLS.transfer, OF_MEMBERS, { ...period, within: Math.ceil(period.within / 3) }),
    ]),
    ...periods(context.end, 20, 60).flatMap((period) => trial(PROTOCOLS.election, OF_MEMBERS, period)),
    ...periods(context.end, 10, 25).flatMap((period) => trial(PROTOCOLS.snapshot, OF_MEMBERS, period)),
    ...periods(context.end, 8, 20).flatMap((period) => trial(PROTOCOLS.other, OF_MEMBERS, period)),
  ];
}

/**
 * Generates the trials that come at the end of `ownTime`, because they take a node away for long: a joining node creates
 * a cluster of its own, or a participant is cut off until it must warn.
 */
function generateLastTrials(
  context: FeatureContext,
  ownTime: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const period = { at: Math.max(0, ownTime - LAST_TRIALS), within: 2 * LAST_TRIALS };
  const trial = (steps: readonly Step[], disturbance: Disturbance): readonly ScenarioAction[] =>
    generateTrial(context, steps, [[disturbance, 1]], period, LONGEST_FAULT, stream);
  const { removal, snapshot } = PROTOCOLS;
  return [
    ...(stream.chance(INIT_SHARE) ? trial(CHECKED_STEPS, 'init') : []),
    ...(stream.chance(0.6) ? trial([...NEW_MEMBER_STEPS, ...removal, ...snapshot], 'strand') : []),
    ...(stream.chance(0.5)
      ? [transfer({ ...period, at: ownTime }, stream), ...trial(PROTOCOLS.transfer, 'strand')]
      : []),
  ];
}

/** Generates a trial in which a voter misses the first changes of the membership. The others need a majority without it. */
function generateMissedChange(context: FeatureContext, ownTime: Micros): readonly ScenarioAction[] {
  const stream = context.streams.stream('draw/trials/missed');
  if (context.voters.length < 3 || ownTime === 0 || !stream.chance(0.3)) return [];
  return generateTrial(
    context,
    PROTOCOLS.removal,
    [['miss', 1]],
    { at: 0, within: ownTime },
    LONGEST_FAULT,
    stream,
  );
}

/** Generates the trials of the bootstrap with which a run begins. Their faults end before the episodes. */
export function generateBootstrapTrials(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const longest = FORMATION_FAULTS_END / 4;
  return Array.from({ length: stream.int(1, 4) }, () =>
    generateTrial(context, PROTOCOLS.bootstrap, FAULTS, { at: 0, within: 3 * longest }, longest, stream),
  )
    .flat()
    .filter((action) => !('fault' in action && 'when' in action.fault));
}

function generateTrial(
  context: FeatureContext,
  steps: readonly Step[],
  weights: Weights,
  { at, within }: Period,
  longest: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const step = stream.pick(steps);
  const reactions: readonly Reaction[] = DISTURBANCES[stream.weighted(weights)]({
    context,
    step,
    stream,
    longest,
  });
  // The message is then on its way, has just arrived, or has been answered.
  const lag = stream.chance(0.7) ? 0 : drawMultiple(stream, roundTrip(context), 0, 1);
  return reactions.map(({ delay = 0, ...what }) => ({
    at,
    after: awaited(step.state, within, lag + delay),
    ...what,
  }));
}

/** Divides the time into periods of about `length`. */
function periodsOf(end: Micros, length: Micros, stream: Stream): readonly Period[] {
  const periods: Period[] = [];
  for (let at = drawMultiple(stream, length, 0, 0.3); at < end;) {
    const within = drawMultiple(stream, length, 0.7, 1.3);
    periods.push({ at, within });
    at += within;
  }
  return periods;
}

/** Generates the removal of a member, the wipe of its disk, and its join. A blank node also asks to join by itself. */
function replaceMember(
  context: FeatureContext,
  { at, within }: Period,
  stream: Stream,
): readonly ScenarioAction[] {
  const trip = roundTrip(context);
  const node = memberToReplace(context, stream);
  const spare = stream.pick(context.spares.length > 0 ? context.spares : context.voters);
  const serving = (delay?: Micros): AwaitedState => awaited('leader-serving', within, delay);
  const join = (joiner: NodeRef): OperatorAction => ({ via: '@leader', ...joinOf(context, joiner, stream) });
  const wipe = { kind: 'diskWipe', node: '@removed', for: stream.int(1, trip) } as const;
  // These also complete an earlier replacement that has been interrupted.
  const addition: readonly ScenarioAction[] = [
    { at, fault: wipe },
    { at, fault: { kind: 'start', node: spare } },
    { at, after: serving(trip), operator: join(spare) },
  ];
  if (node === null) return addition;
  const wiped = stream.int(1, trip);
  const removed = (delay: Micros): AwaitedState => awaited('removal-committed', within + 2 * trip, delay);
  return [
    ...addition,
    { at, after: serving(), operator: { kind: 'remove', node, via: '@leader' } },
    // Sometimes the operator forgets the wipe, and the join must be refused.
    ...(stream.chance(0.85) ? [{ at, after: removed(wiped), fault: wipe }] : []),
    { at, after: removed(wiped + wipe.for + stream.int(1, trip)), operator: join(PEER) },
  ];
}

/**
 * Delivers the last messages of a replaced member to those who have just added its successor, and the last messages for
 * it to that successor. No delay is that exact, and the outage in between loses most delayed messages.
 */
function redeliverToNewMembership(
  context: FeatureContext,
  { at, within }: Period,
  stream: Stream,
): readonly ScenarioAction[] {
  return NEW_MEMBERSHIP_SEEN.filter(() => stream.chance(0.3)).map(([state, node]) => ({
    at,
    after: awaited(state, within, drawMultiple(stream, roundTrip(context), 0, 0.5)),
    fault: { kind: 'redeliver', node, messages: 'last' },
  }));
}

function memberToReplace(context: FeatureContext, stream: Stream): NodeRef | null {
  if (mayShrinkFreely(context) && context.voters.length > 2 && stream.chance(0.25))
    return stream.pick(['@leader', '@follower']);
  return context.dismissible.length === 0 ? null : stream.pick(context.dismissible);
}

function transfer({ at, within }: Period, stream: Stream): ScenarioAction {
  const via = stream.pick(['@leader', '@follower']);
  const operator = { kind: 'transfer', via, ...(stream.chance(0.6) && { to: '@follower' }) } as const;
  return { at, after: awaited('leader-serving', within), operator };
}

/** Delays what the leader sends as it receives the request of a period. No earlier step announces these messages. */
function delayFirstMessages(
  context: FeatureContext,
  { at, within }: Period,
  stream: Stream,
): readonly ScenarioAction[] {
  const after = awaited('leader-serving', within);
  return delayMessages(ACTOR, at, roundTrip(context), 8 * SECOND, stream).map((action) => ({
    ...action,
    after,
  }));
}

function awaited(state: string, within: Micros, delay: Micros = 0): AwaitedState {
  return { state, ...(delay > 0 && { delay }), within };
}
