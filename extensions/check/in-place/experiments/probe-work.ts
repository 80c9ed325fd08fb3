import { PRIORITY } from '../../experiments/plan/plan-probes.ts';
import { routesOf } from '../../shard.ts';
import type { Work } from '../budget/budget.ts';
import type { Changes } from '../budget/changes.ts';
import { probeCost } from '../budget/costs.ts';
import type { PlannedWork } from './probe-agenda.ts';

/** The difference in priority that puts all probes whose routes run changed code before the others. */
const CHANGE_PRIORITY = 1000;

/** Ranks a probe for the budget. `isRaced` says whether its route has had its first race. */
export function workOf(item: PlannedWork, changes: Changes | null, isRaced: boolean): Work {
  const { after, probe, priority } = item;
  const cost = probeCost(probe, after.survey.calls);
  const isEssential = priority >= PRIORITY.oneCommit;
  if (routesOf(probe).some((route) => changes?.runsChange(route) === true))
    return { cost, tier: isEssential ? 'first' : 'essential', priority: priority + CHANGE_PRIORITY };
  // The tier `first` may use the whole budget, and the tests may not have reached a changed route yet.
  const isFirst = priority >= PRIORITY.againstItself && !isRaced && changes?.hasSourceFiles !== true;
  return { cost, tier: isFirst ? 'first' : isEssential ? 'essential' : 'optional', priority };
}
