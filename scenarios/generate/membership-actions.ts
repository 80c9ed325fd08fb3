import { MILLISECOND } from '../../sim/index.ts';
import type { Fault, Micros, NodeRef, Stream } from '../../sim/index.ts';
import type { OperatorKind, ScenarioAction } from '../file/scenario.ts';
import { times, wordFrom } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';

/** How often a leader may still be removed or demoted in this plan. */
export interface Allowance {
  leaders: number;
}

/** Generates an operator's action of a kind, with what must go before it; none if no node qualifies. */
export function generateOperation(
  context: FaultContext,
  kind: Exclude<OperatorKind, 'init' | 'apiDown'>,
  at: Micros,
  stream: Stream,
  allowance: Allowance,
): readonly ScenarioAction[] {
  switch (kind) {
    case 'join': {
      const candidates = [...context.spares, ...context.expendable];
      if (candidates.length === 0) return [];
      const node = stream.pick(candidates);
      const as = stream.chance(0.3) ? ({ as: 'learner' } as const) : {};
      // Who was removed can come back only blank. Now and then the operator forgets it, and is refused.
      const wiped = stream.chance(0.85) ? generateWipes(at, stream) : [];
      const started = wiped.reduce((latest, { at: from, fault }) => Math.max(latest, from + fault.for), at);
      // A blank node needs a moment to start before it can be asked to join; starting one that runs does nothing.
      const ready = started + times(stream, 200 * MILLISECOND, 1, 5);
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
      const asked: ScenarioAction = { at, operator: { kind, node } };
      return kind === 'remove' && stream.chance(0.4)
        ? [asked, generateRestartOfRemoved(context, at, stream)]
        : [asked];
    }
    case 'promote': {
      const named = [...context.spares, ...context.expendable];
      const node = named.length === 0 || stream.chance(0.6) ? '@learner' : stream.pick(named);
      return [{ at, operator: { kind, node } }];
    }
    case 'transfer': {
      const to = wordFrom(stream, [
        ['anyone', 4],
        ['follower', 3],
        ['named', 2],
      ]);
      if (to === 'anyone') return [{ at, operator: { kind } }];
      return [{ at, operator: { kind, to: to === 'follower' ? '@follower' : stream.pick(context.voters) } }];
    }
  }
}

/** The operator wipes removed nodes, one after the other, whether or not they know of their removal. */
function generateWipes(at: Micros, stream: Stream): readonly TimedWipe[] {
  return Array.from({ length: stream.int(1, 2) }, (_, i) => ({
    at: at + i,
    fault: { kind: 'diskWipe', node: '@removed', for: times(stream, 200 * MILLISECOND, 0, 5) },
  }));
}

interface TimedWipe {
  readonly at: Micros;
  readonly fault: Extract<Fault, { kind: 'diskWipe' }>;
}

/** A removed node restarts, perhaps just as it learns of its removal: it must not forget that. */
function generateRestartOfRemoved(context: FaultContext, at: Micros, stream: Stream): ScenarioAction {
  const struck = at + times(stream, context.scale, 0.05, 3);
  return { at: struck, fault: { kind: 'crash', node: '@removed', for: faultDuration(context, stream) } };
}

function memberToRemove(context: FaultContext, stream: Stream, allowance: Allowance): NodeRef | null {
  if (allowance.leaders > 0 && stream.chance(0.4)) {
    allowance.leaders -= 1;
    return '@leader';
  }
  // Removing the leader takes an unknown voter: keep as many of the named ones in reserve.
  const named = context.expendable.slice(context.leadersExpendable);
  const candidates = [...context.dismissible, ...named];
  return candidates.length === 0 ? null : stream.pick(candidates);
}

/** A lost disk and what an operator does about it: the node is removed and joins anew, as another member. */
export function generateLoss(
  context: FaultContext,
  kind: 'diskWipe' | 'diskCorrupt',
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  if (context.losable.length === 0) return [];
  const node = stream.pick(context.losable);
  const down = faultDuration(context, stream);
  const removed = at + times(stream, down, 0.2, 1.5);
  const joined = Math.max(at + down, removed) + times(stream, context.scale, 0.2, 3);
  return [
    { at, fault: { kind, node, for: down } },
    { at: removed, operator: { kind: 'remove', node } },
    { at: joined, operator: { kind: 'join', node } },
    // The first call may have come to nothing; the second changes nothing if it did not.
    { at: joined + 5 * context.scale, operator: { kind: 'join', node } },
  ];
}
