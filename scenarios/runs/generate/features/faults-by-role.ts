import { SECOND } from '../../../../sim/index.ts';
import type { Fault, LinkRef, Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import type { FeatureContext } from './feature.ts';

/** The roles at which other faults aim only by chance. */
const ROLES = ['@follower', '@learner', '@newcomer', '@removed'] as const;

/** A fault that is shorter than the documented 3 s tests no status. */
const LENGTH = [3.5 * SECOND, 9 * SECOND] as const;

/**
 * Breaks the links of a member in each role, in one of the ways that must be equivalent. If the cluster can spare a
 * voter, one is demoted for that time, because few runs have a learner for long.
 */
export function generateFaultsByRole(
  { end, voters }: FeatureContext,
  stream: Stream,
): readonly ScenarioAction[] {
  return ROLES.flatMap((role): ScenarioAction[] => {
    const [at, length] = [stream.int(0, end), stream.int(...LENGTH)];
    const fault = { at, fault: breakLinks(role, length, stream) };
    if (role !== '@learner' || voters.length < 3) return [fault];
    return [
      { at: Math.max(0, at - 3 * SECOND), operator: { kind: 'demote', node: '@follower' } },
      fault,
      { at: at + length, operator: { kind: 'promote', node: '@learner' } },
    ];
  });
}

/** Draws a fault of all links of a node, or of one direction between it and the leader. */
function breakLinks(node: NodeRef, length: Micros, stream: Stream): Fault {
  const link = stream.pick<LinkRef>([
    { from: node, to: '@leader' },
    { from: '@leader', to: node },
  ]);
  return stream.pick<Fault>([
    { kind: 'isolate', node, for: length },
    { kind: 'lossy', target: node, loss: 1, for: length },
    { kind: 'cut', link, for: length },
    { kind: 'lossy', target: link, loss: 1, for: length },
    { kind: 'clog', link, for: length },
  ]);
}
