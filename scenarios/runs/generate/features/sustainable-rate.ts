import type { Range } from '../../../../sim/format/yaml/quantity.ts';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import type { FeatureName } from '../../../input/file/scenario-keywords.ts';
import type { Scenario } from '../../../input/file/scenario.ts';

/** The requests per second that ten clients can work off between the outages of a default run. */
const USUAL = 3.5;

/** The features under which they manage less. */
const LOWER: Readonly<Partial<Record<FeatureName, number>>> = {
  fallingLeaders: 2,
  backPressure: 1,
  fewSessions: 0.2,
};

/** The rate behind health checks without a timeout of their own, which mark the leader down on the default network. */
const UNSERVED = 0.1;

/**
 * Returns the range of a run's rate, lowered to what its clients can sustain. Each sends one request at a time, so a
 * higher rate only fills their queues with requests that expire unsent.
 */
export function sustainableRate({ workload, balancer }: Scenario, features: readonly FeatureName[]): Range {
  const isUnserved = workload?.through === 'balancer' && balancer?.timeout === undefined;
  const requests = Math.min(isUnserved ? UNSERVED : USUAL, ...features.map((name) => LOWER[name] ?? USUAL));
  // A burst has four requests on average.
  const most = requests / (1 + 3 * (workload?.bursts ?? 0));
  const [min, max] = workload?.rate ?? [DEFAULTS.rate, DEFAULTS.rate];
  return [Math.min(min, most), Math.min(max, most)];
}
