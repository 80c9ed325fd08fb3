import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import { nodesOfAction } from '../../../input/file/scenario.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import { faultTarget } from '../fault-context.ts';
import { drawMultiple } from '../random-values.ts';
import type { FeatureContext } from './feature.ts';

/**
 * Generates short periods whose messages arrive many seconds late, and some of them twice, when terms, members
 * and requests have changed. The periods are too short to break the link. They lie at random times, during
 * operators' requests, and in the elections that follow faults of the leader.
 */
export function generateLateMessages(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const actions: ScenarioAction[] = [];
  for (let at = stream.int(0, 4 * SECOND); at < context.end; at += stream.int(1, 10 * SECOND))
    actions.push(...delay(faultTarget(context, stream), at, stream));
  for (const action of context.earlier) {
    if (!stream.chance(0.4)) continue;
    if ('operator' in action) {
      const target = stream.pick(['@leader', ...nodesOfAction(action.operator)]);
      actions.push(...delay(target, action.at + stream.int(0, 2 * SECOND), stream));
    } else if ('node' in action.fault && action.fault.node === '@leader') {
      const at = action.at + drawMultiple(stream, context.timing.heartbeatTimeout, 1, 3);
      actions.push(...delay(stream.pick(context.voters), at, stream));
    }
  }
  return actions;
}

function delay(target: NodeRef, at: Micros, stream: Stream): readonly ScenarioAction[] {
  const longest = stream.pick([3 * SECOND, 8 * SECOND, 20 * SECOND]);
  return delayMessages(target, at, stream.int(100 * MILLISECOND, 700 * MILLISECOND), longest, stream);
}

/** Delays a node's messages of a period by up to `longest`, and often duplicates them too. */
export function delayMessages(
  target: NodeRef,
  at: Micros,
  length: Micros,
  longest: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const slow = { at, fault: { kind: 'slow', target, latency: [0, longest], for: length } } as const;
  return stream.chance(0.6)
    ? [slow, { at, fault: { kind: 'duplicate', target, rate: 1, for: length } }]
    : [slow];
}
