import type { Fault, Micros, NodeRef, Stream } from '../../sim/index.ts';
import type { ScenarioAction } from '../file/scenario.ts';
import type { Operation } from './aftermath-faults.ts';
import { times, wordFrom } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';
import { generateOperation } from './membership-actions.ts';
import type { Allowance } from './membership-actions.ts';

/**
 * Strikes down one leader after the other while the earlier ones come back with what only they know: the course of
 * figure 8 of the Raft paper. Clients still reach those who are cut off.
 */
export function generateFigureEight(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const actions: ScenarioAction[] = [];
  const rounds = stream.int(2, 4);
  let time = at;
  for (let round = 0; round < rounds; round++) {
    actions.push({ at: time, fault: strike(context, stream) });
    time += times(stream, context.scale, 0.6, 1.6);
  }
  return actions;
}

function strike(context: FaultContext, stream: Stream): Fault {
  const node = '@leader';
  const time = times(stream, context.scale, 0.5, 3.5);
  const how = wordFrom(stream, [
    ['isolate', 5],
    ['crash', 2],
    ['crash-in-replication', 3],
  ]);
  switch (how) {
    case 'isolate':
      return { kind: 'isolate', node, for: time };
    case 'crash':
      return { kind: 'crash', node, for: time };
    case 'crash-in-replication':
      return { kind: 'crash', node, when: { on: 'send', n: stream.int(1, 9), message: 'append' }, for: time };
  }
}

/**
 * Faults on successive leaders: every member is to be hit when it has sent so many entries or heartbeats, and only a
 * leader sends any. So one leader after the other fails with entries that all, some or no others have. Meanwhile
 * operators ask the leader for changes, if they ask for any in this run.
 */
export function generateAmbush(
  context: FaultContext,
  operations: readonly (readonly [kind: Operation, weight: number])[],
  at: Micros,
  stream: Stream,
  allowance: Allowance,
): readonly ScenarioAction[] {
  const members = [...context.voters, ...context.spares];
  const actions = members.map((node): ScenarioAction => {
    return { at, fault: generateTrap(context, node, members.length - 1, stream) };
  });
  if (operations.length === 0) return actions;
  for (let left = stream.int(0, 4); left > 0; left--) {
    const asked = at + times(stream, context.scale, 0, 2);
    actions.push(...generateChange(context, stream.weighted(operations), asked, stream, allowance));
  }
  return actions;
}

/** Often before any node has received the first entry; else among the answers to it, or a little later. */
function generateTrap(context: FaultContext, node: NodeRef, peers: number, stream: Stream): Fault {
  const n = stream.chance(0.4) ? 1 : stream.int(1, Math.max(2, 4 * peers));
  const when = { on: 'send', n, message: 'append' } as const;
  const kind = wordFrom(stream, [
    ['isolate', 3],
    ['crash', 1],
  ]);
  return { kind, node, when, for: faultDuration(context, stream) };
}

/** Where no disk is lost a demotion puts nothing at risk, and any member may be demoted: there is always a way back. */
function generateChange(
  context: FaultContext,
  kind: Operation,
  at: Micros,
  stream: Stream,
  allowance: Allowance,
): readonly ScenarioAction[] {
  if (kind !== 'demote' || context.losable.length > 0)
    return generateOperation(context, kind, at, stream, allowance);
  return [{ at, operator: { kind, node: stream.pick(context.voters) } }];
}
