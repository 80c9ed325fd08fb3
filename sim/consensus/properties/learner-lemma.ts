import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { PropertyFamily } from '../../checks/property/property.ts';
import { formatConfiguration } from '../members/configuration.ts';
import { memberWatch } from '../members/member-watch.ts';
import type { ClusterOf } from '../members/observed-cluster.ts';
import { ClusterHistory } from '../story/cluster-history.ts';
import { lemma } from './lemma.ts';

const LEARNERS_NEVER_CAMPAIGN = lemma(
  'learners-never-campaign',
  'A learner that has never been a voter starts no election.',
);

/** Checks that learners stay out of elections. A demoted voter may campaign until its demotion commits (dissertation, 4.2.2). */
export function learnerLemma(clusterOf: ClusterOf): PropertyFamily<ProcessTypes> {
  const { id } = LEARNERS_NEVER_CAMPAIGN;
  return {
    name: id,
    properties: [LEARNERS_NEVER_CAMPAIGN],
    monitor(view, report) {
      const cluster = clusterOf(view);
      const history = new ClusterHistory(cluster);
      // A cluster need not have learners.
      report.nothingToCheck?.(id);
      const watch = memberWatch(view, cluster.reader, (node, before, after) => {
        if ((after?.role !== 'candidate' && after?.role !== 'leader') || before?.role === after.role) return;
        const learners = after.configuration?.learners ?? [];
        if (learners.length > 0) report.exercise(id);
        if (!learners.includes(node) || cluster.membership.hasBeenVoter(node)) return;
        report.violate(id, {
          node,
          message: `${view.name(node)} starts an election, although it is a learner.`,
          expected: 'only voters as candidates',
          seen: `a ${after.role} whose own configuration has the ${formatConfiguration(after.configuration, (each) => view.name(each))}`,
          clues: history.explain(),
        });
      });
      return { parts: [cluster, history, watch] };
    },
  };
}
