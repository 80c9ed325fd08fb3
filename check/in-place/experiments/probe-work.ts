import { PRIORITY } from '../../../experiments/plan/plan-probes.ts';
import { routesOf } from '../../shard.ts';
import type { Work } from '../budget/budget.ts';
import type { Changes } from '../budget/changes.ts';
import { probeCost } from '../budget/costs.ts';
import type { PlannedWork } from './probe-agenda.ts';

/** The difference in priority that puts all probes whose routes run changed code before the others. */
const CHANGE_PRIORITY = 1000;

/** Whether a route of a probe counts as changed. Without `--since`, all do. */
export function isChanged({ probe }: PlannedWork, changes: Changes | null): boolean {
  return routesOf(probe).some((route) => changes?.affects(route) ?? true);
}

/** Ranks a probe for the budget. `isRaced` says whether its route has had its first race. */
export function workOf(item: PlannedWork, changes: Changes | null, isRaced: boolean): Work {
  const { after, probe, priority } = item;
  const cost = probeCost(probe, after.survey.calls);
  if (!isChanged(item, changes)) return { cost, tier: 'optional', priority: priority - CHANGE_PRIORITY };
  const isEssential = priority >= PRIORITY.oneCommit;
  // If all routes count as changed, those that are seen to run a change still come first.
  if (
    changes !== null &&
    changes.unattributed.size > 0 &&
    routesOf(probe).some((route) => changes.runsChange(route))
  )
    return { cost, tier: isEssential ? 'first' : 'essential', priority: priority + CHANGE_PRIORITY };
  const isFirst = priority >= PRIORITY.againstItself && !isRaced;
  return { cost, tier: isFirst ? 'first' : isEssential ? 'essential' : 'optional', priority };
}
