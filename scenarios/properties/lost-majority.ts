import { moment } from '../../sim/primitives/clock/duration.ts';
import type { PropertyFamily } from '../../sim/index.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import { Availability } from './availability/availability.ts';
import type { Period } from './availability/availability.ts';
import type { ClusterContext } from './cluster.ts';

/** Makes a missed objective name the last period without a majority, in which no setting could have served clients. */
export function withLostMajority(
  objectives: PropertyFamily<ClusterTypes>,
  context: ClusterContext,
): PropertyFamily<ClusterTypes> {
  return {
    ...objectives,
    monitor(view, report, selected) {
      const availability = Availability.of(context, view);
      const monitor = objectives.monitor(
        view,
        {
          ...report,
          violate: (id, detail) =>
            report.violate(id, { ...detail, seen: detail.seen + describeLastOutage(availability.periods) }),
        },
        selected,
      );
      return { ...monitor, parts: [availability, ...(monitor.parts ?? [])] };
    },
  };
}

/** Returns a clause about the last loss of the majority, or an empty text if there was none. */
function describeLastOutage(periods: readonly Period[]): string {
  const lost = periods.findLast(({ majority, from }) => majority === 'broken' && from > 0);
  if (lost === undefined) return '';
  const end = lost.until === Infinity ? 'on' : `to ${moment(lost.until)}`;
  return `; no majority of the voters was up and connected from ${moment(lost.from)} ${end}`;
}
