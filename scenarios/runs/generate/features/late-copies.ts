import { ACTOR, SECOND } from '../../../../sim/index.ts';
import type { Micros, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import type { FeatureContext, Opening } from './feature.ts';

/** The changes of a receiver that make its earlier messages obsolete, besides a restart. */
const CHANGES = ['log-compacted', 'log-emptied', 'term-changed'] as const;

/** Redelivers during the first term, in which no later term protects a follower from the first messages. */
export const EARLY_COPIES: Opening = {
  length: 0,
  actions: () => [redeliverAfter('log-emptied', 0, 15 * SECOND)],
};

/**
 * Redelivers the first message of each kind to a member that has just compacted its log, changed its term or restarted.
 * No delay reaches that far: those messages belong to a young cluster, and any cut would have dropped them.
 */
export function generateLateCopies(
  { end, earlier, voters, spares }: FeatureContext,
  stream: Stream,
): readonly ScenarioAction[] {
  const afterChanges = CHANGES.map((state) => redeliverAfter(state, stream.int(0, Math.floor(end / 2)), end));
  const afterRestarts = earlier.flatMap((action): ScenarioAction[] => {
    const crash = 'fault' in action && action.fault.kind === 'crash' ? action.fault : undefined;
    if (crash?.for === undefined || crash.when !== undefined || ![...voters, ...spares].includes(crash.node))
      return [];
    return [
      { at: action.at + crash.for + stream.int(1, SECOND), fault: { kind: 'redeliver', node: crash.node } },
    ];
  });
  return [...afterChanges, ...afterRestarts.slice(0, 1)];
}

function redeliverAfter(state: (typeof CHANGES)[number], at: Micros, within: Micros): ScenarioAction {
  return { at, after: { state, within }, fault: { kind: 'redeliver', node: ACTOR } };
}
