import type { PropertyResult, RunResult, Watch } from '../../sim/index.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { contextOf } from '../prepare.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { hasArticlesSettings } from '../properties/status-convergence/status-convergence.ts';
import { WORKING_LOSS } from '../properties/bounds.ts';
import type { MeasureBound, OperatorView } from './operator-view.ts';
import { OperatorWatch } from './operator-watch.ts';

/** A watch of a run as its operators would see it. */
interface Watching {
  /** To be given to the run. */
  readonly watch: Watch<ClusterTypes>;
  /** What was seen, once the run is over; null if it never began. */
  seen(result: RunResult): OperatorView | null;
}

/** Watches a run that was generated like this. */
export function operatorWatch(generated: GeneratedRun): Watching {
  let made: OperatorWatch | null = null;
  return {
    watch: (view, report) => {
      made = new OperatorWatch(contextOf(generated), view, report);
      return made;
    },
    seen: (result) => made?.seen(measureBounds(generated, result.properties)) ?? null,
  };
}

/** The bound of requirement S1.6, and how far behind its threshold a leaderless warning may come. Milliseconds. */
const CONVERGED = 3_000;
const WARNED = 1_000;

/** With loss; without any, every single observation has to be right (S1.6). */
const ACCURATE = 0.999;

/**
 * What was promised of the measures of a run: a bound counts where the property that stands for it was checked and
 * exercised in this run; elsewhere its measure is reported only.
 */
export function measureBounds(
  generated: GeneratedRun,
  results: readonly PropertyResult[],
): readonly MeasureBound[] {
  const tested = (id: string): boolean =>
    results.some((result) => result.id === id && result.status !== 'not-exercised');
  const when = (id: string, bound: number): number | null => (tested(id) ? bound : null);
  const { loss } = generated.profile.network;
  const articles = generated.controller !== undefined && hasArticlesSettings(generated.controller);
  const accurate = articles && loss <= WORKING_LOSS ? ACCURATE : null;
  // With other settings, a missing bound must not look like one that holds.
  const why = articles || generated.controller === undefined ? {} : { why: "not the articles' settings" };
  return [
    { measure: 'statusConvergenceMs', bound: when('converges-in-3s', CONVERGED), ...why },
    {
      measure: 'statusAccuracy',
      bound: loss === 0 ? when('converges-in-3s', 1) : accurate,
      ...why,
    },
    { measure: 'failoverMs', bound: null },
    { measure: 'longestClientWaitMs', bound: null },
    { measure: 'loadBalancerFailoverMs', bound: null },
    { measure: 'leaderlessWarningDelayMs', bound: when('warns-when-leaderless', WARNED) },
    { measure: 'joinMs', bound: null },
    { measure: 'foundedMs', bound: null },
  ];
}
