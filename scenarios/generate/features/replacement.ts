import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros, NodeRef, Stream } from '../../../sim/index.ts';
import type { ScenarioAction } from '../../file/scenario.ts';
import type { FeatureContext } from './feature.ts';

/**
 * Generates replacements of a member by a blank node with the same name, while a voter is isolated. The voter
 * returns as the leader crashes. So it enters an election with the old configuration, and sends its requests to an
 * incarnation that is gone.
 */
export function generateMissedReplacement(
  context: FeatureContext,
  stream: Stream,
): readonly ScenarioAction[] {
  const { voters, dismissible, end, scale } = context;
  // The first spare joins in most runs.
  const [node] = dismissible;
  if (node === undefined) return [];
  const start = stream.int(0, Math.floor(end / 3));
  const actions: ScenarioAction[] = [];
  let at = start + SECOND;
  // Other faults defeat many attempts.
  for (let attempt = 0; attempt < 3; attempt++) {
    const blank = restartBlank(node, at, actions, stream);
    actions.push({ at: blank + SECOND, operator: { kind: 'join', node } });
    at = blank + stream.int(4 * SECOND, 6 * SECOND);
  }
  return [
    ...actions,
    { at: start, fault: { kind: 'isolate', node: stream.pick(voters), for: at - start } },
    { at, fault: { kind: 'crash', node: '@leader', for: stream.int(scale, 2 * scale) } },
  ];
}

/** Adds the actions that make a spare blank, whether or not it is a member, and returns the time of its start. */
export function restartBlank(node: NodeRef, at: Micros, actions: ScenarioAction[], stream: Stream): Micros {
  const wiped = at + stream.int(2 * SECOND, 4 * SECOND);
  const down = 100 * MILLISECOND;
  actions.push(
    { at, operator: { kind: 'remove', node } },
    { at: wiped, fault: { kind: 'diskWipe', node: '@removed', for: down } },
    { at: wiped + down, fault: { kind: 'start', node } },
  );
  return wiped + down;
}
