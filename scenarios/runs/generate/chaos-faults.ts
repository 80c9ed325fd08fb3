import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, Stream, Streams } from '../../../sim/index.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';
import type { ChaosKind } from '../../input/file/scenario-keywords.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { generateFollowUps, operationsAmong, isOperation } from './follow-up-faults.ts';
import { generateMissedRemovals, generateMissedPromotions } from './missed-changes.ts';
import { drawMultiple, pickWeighted } from './random-values.ts';
import { generateFault } from './single-fault.ts';
import type { FaultContext } from './fault-context.ts';
import { generateJoinTrial } from './join-trial.ts';
import type { RunFaultKinds } from './fault-kinds.ts';
import { generateLoss, generateOperation } from './membership-actions.ts';
import type { RemovalBudget } from './membership-actions.ts';
import { generateAmbush, generateFigureEight } from './fault-sequences.ts';
import { generateSituationActions } from './situations.ts';
import type { Situation } from './situations.ts';

/**
 * Draws a swarm's range for the time between faults, from rare to constant. `end` is the end of the chaos
 * phase, so that even a short run gets several faults.
 */
export function swarmEvery(streams: Streams, scale: Micros, end: Micros): Range {
  const stream = streams.stream('draw/every');
  const pace = pickWeighted(stream, [
    ['calm', 1],
    ['brisk', 5],
    ['wild', 2],
  ]);
  const [low, high] = pace === 'calm' ? [4, 20] : pace === 'brisk' ? [1, 6] : [0.2, 2];
  // Cap the range, so that slow clusters still get faults and fast ones are not overwhelmed.
  const longest = Math.round(
    pace === 'calm' ? Math.min(40 * SECOND, end / 6) : Math.min(15 * SECOND, end / 20),
  );
  const shortest = Math.min(Math.round(longest / 5), Math.max(300 * MILLISECOND, Math.round(scale * low)));
  return [shortest, Math.max(shortest * 2, Math.min(longest, Math.round(scale * high)))];
}

/**
 * Draws the actions of the chaos phase, unsorted. Each kind has its own independent sequence in time, so that
 * adding or removing a kind does not shift the others.
 */
export function generateChaos(
  context: FaultContext,
  kinds: RunFaultKinds,
  every: Range,
  situation: Situation,
): ScenarioAction[] {
  // Some seeds have no faults at all.
  const actions = kinds.present.length === 0 ? [] : generateSituationActions(context, situation);
  const allowance: RemovalBudget = { leaders: context.leadersExpendable };
  for (const [kind, weight] of kinds.present) {
    const stream = context.streams.stream(`draw/plan/${kind}`);
    const stretch = kinds.total / weight;
    for (let at = drawMultiple(stream, every[1] * stretch, 0, 1); at < context.end;) {
      actions.push(...generateKind(context, kind, at, stream, kinds, allowance));
      at += drawMultiple(stream, stretch, every[0], every[1]);
    }
  }
  const followUps = generateFollowUps(context, actions, kinds, allowance);
  return [
    ...actions,
    ...followUps,
    ...generateMissedRemovals(context, actions, kinds),
    ...generateMissedPromotions(context, actions, kinds),
  ];
}

function generateKind(
  context: FaultContext,
  kind: ChaosKind,
  at: Micros,
  stream: Stream,
  kinds: RunFaultKinds,
  allowance: RemovalBudget,
): readonly ScenarioAction[] {
  if (isOperation(kind)) return generateOperation(context, kind, at, stream, allowance);
  if (kind === 'diskWipe' || kind === 'diskCorrupt') return generateLoss(context, kind, at, stream);
  if (kind === 'figure8') return generateFigureEight(context, at, stream);
  if (kind === 'ambush') return generateAmbush(context, operationsAmong(kinds), at, stream, allowance);
  if (kind === 'burst') return generateBurst(context, at, stream, kinds, allowance);
  if (kind === 'joinTrial') return generateJoinTrial(context, at, stream);
  return generateFault(context, kind, at, stream);
}

/** Generates several faults in quick succession, from the kinds that occur in the run. */
function generateBurst(
  context: FaultContext,
  at: Micros,
  stream: Stream,
  kinds: RunFaultKinds,
  allowance: RemovalBudget,
): readonly ScenarioAction[] {
  const others = kinds.present.filter(([kind]) => kind !== 'burst');
  if (others.length === 0) return [];
  const actions: ScenarioAction[] = [];
  const count = stream.int(2, 5);
  let time = at;
  for (let i = 0; i < count; i++) {
    actions.push(...generateKind(context, stream.weighted(others), time, stream, kinds, allowance));
    time += drawMultiple(stream, context.scale, 0, 0.3);
  }
  return actions;
}
