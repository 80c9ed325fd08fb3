import { formatList } from '../../../sim/format/text/enumeration.ts';
import type { Finding } from '../../../sim/index.ts';
import { UNUSED_CONFIGURATION } from '../../../sim/runs/results/finding.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { insufficientTimeouts } from '../../properties/bounds.ts';
import type { ClusterContext } from '../../properties/cluster.ts';
import { BALANCER, clientName, memberName } from '../../nodes/raft-cluster/system.ts';
import { withoutRegion } from './check-regions.ts';

/** Returns the findings about a run's regions and working slow links that follow from its settings alone. */
export function distanceFindings(run: GeneratedRun, context: ClusterContext): readonly Finding[] {
  if (run.profile.network.regions === undefined && run.workingLatency === undefined) return [];
  return [...unplacedNodes(run), ...shortTimeouts(context)];
}

/**
 * A node without a region is close to all others, and on no side of a partition. A balancer would thus carry the
 * requests of a region that is cut off. Options and features add nodes too, so the file's reader cannot rule this out.
 */
function unplacedNodes({ profile, voters, spares, clients, through }: GeneratedRun): readonly Finding[] {
  const subjects = withoutRegion(profile, [
    ...Array.from({ length: voters + spares }, (_, index) => memberName(index)),
    ...Array.from({ length: clients }, (_, index) => clientName(index)),
    ...(through === 'balancer' && clients > 0 ? [BALANCER] : []),
  ]);
  if (subjects.length === 0) return [];
  const text = `network.regions omits ${formatList(subjects)}, and a node without a region bypasses all distances and all partitions of regions`;
  return [{ kind: UNUSED_CONFIGURATION, text }];
}

function shortTimeouts(context: ClusterContext): readonly Finding[] {
  const short = insufficientTimeouts(context);
  if (short.length === 0) return [];
  return [
    {
      kind: 'short-timeouts',
      text: `the slowest working link is too slow for ${formatList(short)}`,
      remedy: 'With longer timeouts, the properties that need a stable leader are exercised too.',
    },
  ];
}
