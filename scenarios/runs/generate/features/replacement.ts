import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { AwaitedState, Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import type { FeatureContext, Opening } from './feature.ts';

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

/**
 * Replaces a member by a blank node with the same name, while one voter receives nothing. The voter's own messages arrive,
 * so its pre-votes keep addressing an incarnation that is gone. This is an opening, because other faults would defeat
 * most attempts.
 */
export const OUTDATED_VOTER: Opening = {
  length: 24 * SECOND,
  actions({ voters, end }, stream) {
    const voter = stream.pick(voters);
    const others = voters.filter((each) => each !== voter);
    const node = stream.pick(others);
    const removed = (delay: Micros): AwaitedState => ({ state: 'removal-committed', within: end, delay });
    return [
      { at: 0, fault: { kind: 'partition', groups: [[voter], others], oneWay: true, for: end - 2 * SECOND } },
      {
        at: 0,
        after: { state: 'leader-serving', within: end / 2 },
        operator: { kind: 'remove', node, via: '@leader' },
      },
      {
        at: 0,
        after: removed(SECOND),
        fault: { kind: 'diskWipe', node: '@removed', for: 100 * MILLISECOND },
      },
      { at: 0, after: removed(2 * SECOND), operator: { kind: 'join', node } },
      // Members ignore pre-votes while they have a leader.
      { at: end / 2, fault: { kind: 'crash', node: '@leader', for: end / 2 - 2 * SECOND } },
    ];
  },
};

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
