import { ACTOR, MILLISECOND, PEER, SECOND } from '../../../../sim/index.ts';
import type { Fault, Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { OperatorAction } from '../../../nodes/raft-cluster/operator-action.ts';
import { FOREIGN } from '../../../nodes/raft-cluster/outsiders.ts';
import type { FeatureContext } from '../features/feature.ts';
import { mayShrinkFreely } from '../features/operator-sessions.ts';
import { joinOf } from '../join-trial.ts';
import { drawMultiple, pickWeighted } from '../random-values.ts';
import type { Step } from './protocols.ts';

/** One fault or request of a disturbance, with its time after the step. */
export type Reaction = { readonly delay?: Micros } & (
  | { readonly fault: Fault }
  | { readonly operator: OperatorAction }
);

/** What a disturbance is drawn from. */
export interface Setting {
  readonly context: FeatureContext;
  readonly step: Step;
  readonly stream: Stream;
  /** The max duration of a fault. */
  readonly longest: Micros;
}

/** The things that can happen at a step of a protocol. */
export const DISTURBANCES = {
  crash(setting) {
    const { stream } = setting;
    // Most steps make their receiver save something.
    const when = stream.chance(0.25) && ({ on: stream.pick(['save', 'saved'] as const), n: 1 } as const);
    return [
      { fault: { kind: 'crash', node: victim(setting), ...(when && { when }), for: duration(setting) } },
    ];
  },
  pause: (setting) => [{ fault: { kind: 'pause', node: victim(setting), for: duration(setting) } }],
  isolate: (setting) => [{ fault: { kind: 'isolate', node: victim(setting), for: duration(setting) } }],
  /** A participant is isolated until it must log the leaderless warning. */
  strand: (setting) => [{ fault: { kind: 'isolate', node: victim(setting), for: warningTime(setting) } }],
  /** A node that takes no part misses what follows, and returns with its outdated state just as the leader fails. */
  miss({ context, stream }) {
    const away = drawMultiple(stream, roundTrip(context), 12, 25);
    return [
      { fault: { kind: 'isolate', node: '@follower', for: away } },
      {
        delay: away,
        fault: { kind: 'crash', node: '@leader', for: drawMultiple(stream, context.scale, 0.5, 1) },
      },
    ];
  },
  cut: (setting) => [{ fault: { kind: 'cut', link: anyDirection(setting), for: duration(setting) } }],
  /** The next messages between the participants are overtaken by their retries, or by a whole new attempt. */
  delay(setting) {
    const { context, stream, longest } = setting;
    const target = stream.chance(0.25) ? setting.step.subject : anyDirection(setting);
    const late = Math.min(longest, stream.pick([SECOND, 3 * SECOND, 8 * SECOND]));
    const period = drawMultiple(stream, roundTrip(context), 0.6, 1.5);
    const slow = { fault: { kind: 'slow', target, latency: [late / 4, late], for: period } } as const;
    return stream.chance(0.5)
      ? [slow]
      : [slow, { fault: { kind: 'duplicate', target, rate: 1, for: period } }];
  },
  wipe: (setting) => [{ fault: { kind: 'diskWipe', node: '@newcomer', for: shortTime(setting) } }],
  apiDown: (setting) => [
    { operator: { kind: 'apiDown', node: setting.step.subject, for: duration(setting) } },
  ],
  /** The subject gets cluster data of its own. A node that has found a cluster refuses `init`, so most start afresh. */
  init({ step, stream }) {
    const init = { delay: 2 * MILLISECOND, operator: { kind: 'init', node: step.subject } } as const;
    return stream.chance(0.25)
      ? [init]
      : [{ fault: { kind: 'diskWipe', node: '@newcomer', for: MILLISECOND } }, init];
  },
  request: (setting) => [{ operator: competingRequest(setting) }],
} as const satisfies Readonly<Record<string, (setting: Setting) => readonly Reaction[]>>;

/** The name of a disturbance. */
export type Disturbance = keyof typeof DISTURBANCES;

/** Returns the longest round trip between two members. */
export function roundTrip({ timing }: FeatureContext): Micros {
  return Math.max(MILLISECOND, 2 * timing.latency[1]);
}

/** Draws a participant, or sometimes a node that then misses the rest of the protocol. */
function victim({ step, stream }: Setting): NodeRef {
  return stream.weighted([
    [step.subject, 6],
    [step.other, 3],
    ['@follower', 2],
  ]);
}

/** Draws a link of the participants. Most are those on which the response to a message travels. */
function anyDirection({ step, stream }: Setting): { readonly from: NodeRef; readonly to: NodeRef } {
  const peer = step.subject === PEER || step.other === PEER ? PEER : step.other;
  return stream.chance(0.65) ? { from: peer, to: ACTOR } : { from: ACTOR, to: peer };
}

/** Draws a time that ends before the protocol notices, outlasts an election, or outlasts the warning's threshold. */
function duration(setting: Setting): Micros {
  const { context, stream, longest } = setting;
  const reach = pickWeighted(stream, [
    ['short', 13],
    ['election', 6],
    ['warning', 1],
  ]);
  if (reach === 'election') return Math.min(longest, drawMultiple(stream, context.scale, 0.3, 1.5));
  return reach === 'short' ? shortTime(setting) : warningTime(setting);
}

function warningTime({ context: { timing, controller }, stream, longest }: Setting): Micros {
  // A follower notices within three heartbeat timeouts that its leader is gone.
  const warned = 3 * timing.heartbeatTimeout + controller.leaderless.warnAfter;
  return Math.min(longest, warned + stream.int(SECOND, 3 * SECOND));
}

function shortTime({ context, stream }: Setting): Micros {
  return stream.int(1, stream.pick([MILLISECOND, roundTrip(context), 3 * roundTrip(context)]));
}

function competingRequest({ context, step, stream }: Setting): OperatorAction {
  const { subject } = step;
  const via = stream.pick(['@leader', '@leader', '@follower']);
  const kind = pickWeighted(stream, [
    ['join', 3],
    ['joinOther', 2],
    ['transfer', 3],
    ['remove', 2],
    ['demote', 1],
    ['promote', 1],
  ]);
  switch (kind) {
    case 'join':
      return { via, ...joinOf(context, subject, stream) };
    case 'joinOther':
      return { via, ...joinOf(context, stream.pick([FOREIGN, '@removed', ...context.spares]), stream) };
    case 'transfer':
      return { kind, via, ...(stream.chance(0.6) && { to: stream.pick([subject, '@follower']) }) };
    case 'promote':
      return { kind, node: subject, via };
    case 'remove':
    case 'demote':
      return { kind, node: mayShrinkFreely(context) ? subject : '@newcomer', via };
  }
}
