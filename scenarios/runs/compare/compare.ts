import { generateRun } from '../generate/generate-run.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { prepare } from '../../system/prepare.ts';
import { createWorld, isShare, summarise } from '../../../sim/index.ts';
import type { Sliced, Summary } from '../../../sim/index.ts';
import type { DetectionVariant } from './detection-variants.ts';

/** The convergence time and the accuracy of controller lists with one failure-detection variant. */
export interface VariantResult {
  readonly name: string;
  /** The convergence times of all runs in milliseconds, or null if no status changed. */
  readonly convergence: Summary | null;
  /** The number of convergence times above the bound of requirement S1.6. */
  readonly late: number;
  readonly right: number;
  readonly observed: number;
}

const BOUND_MS = 3_000;

/** The only property that the compared runs check, so that no other violation ends them early. */
const MEASURED = ['converges-in-3s'] as const;

/**
 * The number of simulator events after which the comparison yields to its caller. They take about a tenth of
 * a second.
 */
const SLICE_EVENTS = 8_192;

/**
 * Runs a scenario with each variant and the given seeds, and reports the convergence and accuracy of the
 * controller lists. It yields between slices, so that the caller can do other work.
 */
export function* compareInSlices(
  scenario: Scenario,
  seeds: readonly number[],
  variants: readonly DetectionVariant[],
  onRun: () => void,
): Sliced<readonly VariantResult[]> {
  const compared: VariantResult[] = [];
  for (const variant of variants) {
    const convergenceTimes: number[] = [];
    let right = 0;
    let observed = 0;
    for (const seed of seeds) {
      const generated = generateRun(scenario, seed);
      const { controller } = generated;
      if (controller === undefined) throw new Error(`${scenario.name} simulates no controllers`);
      const world = createWorld(prepare({ ...generated, controller: variant.apply(controller) }, MEASURED));
      for (let events = 1; world.step(); events += 1) if (events % SLICE_EVENTS === 0) yield;
      // Push the values one by one, because a run can have more observations than a call can take arguments.
      for (const value of world.observations().get('statusConvergenceMs') ?? []) convergenceTimes.push(value);
      const accuracy = world.result().measures['statusAccuracy'];
      if (accuracy !== undefined && isShare(accuracy)) {
        right += accuracy.right;
        observed += accuracy.n;
      }
      onRun();
    }
    const late = convergenceTimes.filter((value) => value > BOUND_MS).length;
    compared.push({ name: variant.name, convergence: summarise(convergenceTimes), late, right, observed });
  }
  return compared;
}
