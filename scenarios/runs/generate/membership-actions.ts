import { MILLISECOND } from '../../../sim/index.ts';
import type { Fault, Micros, NodeRef, Stream } from '../../../sim/index.ts';
import type { OperatorKind, ScenarioAction } from '../../input/file/scenario.ts';
import { drawMultiple, pickWeighted } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';

/** The number of times that a leader may still be removed or demoted in this plan. */
export interface RemovalBudget {
  leaders: number;
}

/**
 * Generates an operator's action of the given kind, with the actions that must precede it. The list is empty
 * if no node qualifies.
 */
export function generateOperation(
  context: FaultContext,
  kind: Exclude<OperatorKind, 'init' | 'apiDown'>,
  at: Micros,
  stream: Stream,
  allowance: RemovalBudget,
): readonly ScenarioAction[] {
  switch (kind) {
    case 'join': {
      const candidates = [...context.spares, ...context.expendable];
      if (candidates.length === 0) return [];
      const node = stream.pick(candidates);
      const as = stream.chance(0.3) ? ({ as: 'learner' } as const) : {};
      // A removed node can return only with a blank disk. Sometimes the operator forgets the wipe, and the
      // join is refused.
      const wiped = stream.chance(0.85) ? generateWipes(at, stream) : [];
      const started = wiped.reduce((latest, { at: from, fault }) => Math.max(latest, from + fault.for), at);
      // A blank node needs some time to start before it can join. Starting a running node has no effect.
      const ready = started + drawMultiple(stream, 200 * MILLISECOND, 1, 5);
      return [
        ...wiped,
        { at: started, fault: { kind: 'start', node } },
        { at: ready, operator: { kind, node, ...as } },
      ];
    }
    case 'remove':
    case 'demote': {
      const node = memberToRemove(context, stream, allowance);
      if (node === null) return [];
      const request: ScenarioAction = { at, operator: { kind, node } };
      return kind === 'remove' && stream.chance(0.4)
        ? [request, generateRestartOfRemoved(context, at, stream)]
        : [request];
    }
    case 'promote': {
      const named = [...context.spares, ...context.expendable];
      const node = named.length === 0 || stream.chance(0.6) ? '@learner' : stream.pick(named);
      return [{ at, operator: { kind, node } }];
    }
    case 'transfer': {
      const to = pickWeighted(stream, [
        ['anyone', 4],
        ['follower', 3],
        ['named', 2],
      ]);
      if (to === 'anyone') return [{ at, operator: { kind } }];
      return [{ at, operator: { kind, to: to === 'follower' ? '@follower' : stream.pick(context.voters) } }];
    }
  }
}

/** Generates wipes of removed nodes, whether or not these know of their removal. */
function generateWipes(at: Micros, stream: Stream): readonly TimedWipe[] {
  return Array.from({ length: stream.int(1, 2) }, (_, i) => ({
    at: at + i,
    fault: { kind: 'diskWipe', node: '@removed', for: drawMultiple(stream, 200 * MILLISECOND, 0, 5) },
  }));
}

interface TimedWipe {
  readonly at: Micros;
  readonly fault: Extract<Fault, { kind: 'diskWipe' }>;
}

/**
 * Generates a restart of a removed node, possibly just as it learns of its removal, which it must not forget.
 */
function generateRestartOfRemoved(context: FaultContext, at: Micros, stream: Stream): ScenarioAction {
  const crashAt = at + drawMultiple(stream, context.scale, 0.05, 3);
  return { at: crashAt, fault: { kind: 'crash', node: '@removed', for: faultDuration(context, stream) } };
}

function memberToRemove(context: FaultContext, stream: Stream, allowance: RemovalBudget): NodeRef | null {
  if (allowance.leaders > 0 && stream.chance(0.4)) {
    allowance.leaders -= 1;
    return '@leader';
  }
  // Removing the leader removes an unknown voter, so keep as many named voters in reserve.
  const named = context.expendable.slice(context.leadersExpendable);
  const candidates = [...context.dismissible, ...named];
  return candidates.length === 0 ? null : stream.pick(candidates);
}

/** Generates a disk loss and the operator's repair: the node is removed, and joins again as a new member. */
export function generateLoss(
  context: FaultContext,
  kind: 'diskWipe' | 'diskCorrupt',
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  if (context.losable.length === 0) return [];
  const node = stream.pick(context.losable);
  const down = faultDuration(context, stream);
  const removed = at + drawMultiple(stream, down, 0.2, 1.5);
  const joined = Math.max(at + down, removed) + drawMultiple(stream, context.scale, 0.2, 3);
  return [
    { at, fault: { kind, node, for: down } },
    { at: removed, operator: { kind: 'remove', node } },
    { at: joined, operator: { kind: 'join', node } },
    // Retry, because the first request may have failed. The retry has no effect if it succeeded.
    { at: joined + 5 * context.scale, operator: { kind: 'join', node } },
  ];
}
