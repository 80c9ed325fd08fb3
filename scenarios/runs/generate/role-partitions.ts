import { SECOND } from '../../../sim/index.ts';
import type { Micros, NodeRef, Stream } from '../../../sim/index.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';

/** Every pair of roles that two members can have. */
const PAIRS: readonly (readonly [NodeRef, NodeRef])[] = [
  ['@leader', '@follower'],
  ['@leader', '@learner'],
  ['@follower', '@follower'],
  ['@follower', '@learner'],
  ['@learner', '@learner'],
];

/** The share of the runs that have the episode, which makes a run longer. */
const SHARE = 0.7;

/** The time for a change of suffrage. */
const CHANGE: Micros = 1.2 * SECOND;

/** A partial partition shows in the lists only after the documented 3 s without a change. */
const LENGTH: Micros = 3.6 * SECOND;

/**
 * Generates the episode in which two members lose each other, in one direction or both, while all other links work. The
 * learners among them are demoted for that time.
 */
export function separateRoles(stream: Stream): {
  readonly actions: readonly ScenarioAction[];
  readonly length: Micros;
} {
  if (!stream.chance(SHARE)) return { actions: [], length: 0 };
  const roles = stream.shuffle(stream.pick(PAIRS));
  const learners = roles.filter((role) => role === '@learner');
  const at = learners.length * CHANGE;
  const groups = roles.map((role) => [role]);
  const actions: readonly ScenarioAction[] = [
    ...learners.map(
      (_, index) =>
        ({ at: index * CHANGE, operator: { kind: 'demote', node: '@follower', via: '@leader' } }) as const,
    ),
    { at, fault: { kind: 'partition', groups, ...(stream.chance(0.3) && { oneWay: true }), for: LENGTH } },
    ...learners.map(
      (node, index) =>
        ({ at: at + LENGTH + index * CHANGE, operator: { kind: 'promote', node, via: '@leader' } }) as const,
    ),
  ];
  return { actions, length: 2 * at + LENGTH };
}
