import { SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import { drawMultiple } from '../random-values.ts';
import type { FeatureContext } from './feature.ts';

/**
 * Generates an outage of a minority that outlasts one of the controllers' own timeouts. The other faults last about
 * as long as an election, which is much shorter.
 */
export function generateLongOutage(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const { join, leaderless, preference, operate } = context.controller;
  const timeouts = [
    join.timeout,
    join.bindTimeout,
    join.reservationTime,
    operate.timeout,
    leaderless.criticalAfter,
    preference.preferredLeaderDelay,
  ];
  const length = drawMultiple(stream, stream.pick(timeouts), 1, 2.5) + context.scale;
  return takeAway(drawMinority(context, stream), anyStart(context, length, stream), length, stream);
}

/** Generates an outage of a majority that lasts until the others warn, and sometimes until their state is critical. */
export function generateQuorumLoss(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const { warnAfter, criticalAfter } = context.controller.leaderless;
  // A follower notices within three heartbeat timeouts that its leader is gone.
  const length = 3 * context.timing.heartbeatTimeout + stream.int(warnAfter, criticalAfter + 5 * SECOND);
  const nodes = stream.shuffle([...context.voters, ...context.spares]);
  const majority = nodes.slice(Math.ceil(context.voters.length / 2) - 1);
  return takeAway(majority, anyStart(context, length, stream), length, stream);
}

/**
 * Generates the isolation of the last voter, which is preferred as the leader, until it has warned. The episode that
 * isolates the leader finds none if it coincides with a handover, so this is a second chance for the warning.
 */
export function generatePreferredOutage(
  { voters, timing, controller }: FeatureContext,
  stream: Stream,
): readonly ScenarioAction[] {
  const length =
    3 * timing.heartbeatTimeout + controller.leaderless.warnAfter + stream.int(SECOND, 3 * SECOND);
  return voters.slice(-1).map((node) => ({ at: 0, fault: { kind: 'isolate', node, for: length } }));
}

/**
 * Generates one outage of a minority after another, each long enough for evictions. Before each, the removed nodes
 * are wiped, as an orchestrator would replace them, and get time to join again.
 */
export function generateEvictions(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const { after } = context.controller.eviction;
  const actions: ScenarioAction[] = [];
  for (let at = stream.int(0, context.scale); after !== null && at < context.end;) {
    for (const [order] of context.voters.entries())
      actions.push({ at: at + order, fault: { kind: 'diskWipe', node: '@removed', for: SECOND / 2 } });
    const start = at + stream.int(4 * SECOND, 10 * SECOND);
    const length = drawMultiple(stream, after, 1, 2) + context.scale;
    actions.push(...takeAway(drawMinority(context, stream), start, length, stream));
    at = start + length + stream.int(SECOND, 4 * SECOND);
  }
  return actions;
}

/** Draws a minority of the likely members, usually the largest. The first spare joins in most runs. */
function drawMinority({ voters, spares }: FeatureContext, stream: Stream): readonly NodeRef[] {
  const nodes = stream.shuffle([...voters, ...spares.slice(0, 1)]);
  const largest = Math.max(1, Math.floor((nodes.length - 1) / 2));
  return nodes.slice(0, stream.chance(0.8) ? largest : stream.int(1, largest));
}

function anyStart({ end }: FeatureContext, length: Micros, stream: Stream): Micros {
  return stream.int(0, Math.max(0, end - length));
}

/** Generates faults that begin at once, or within a few seconds. */
function takeAway(
  nodes: readonly NodeRef[],
  start: Micros,
  length: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const spread = stream.pick([0, 3 * SECOND]);
  return nodes.map((node) => {
    const kind = stream.pick(['crash', 'isolate', 'isolate', 'pause'] as const);
    return { at: start + stream.int(0, spread), fault: { kind, node, for: length } };
  });
}
