import { generateRun } from '../generate/generate-run.ts';
import type { Scenario } from '../file/scenario.ts';
import { prepare } from '../system/prepare.ts';
import { createWorld, isShare, summarise } from '../../sim/index.ts';
import type { Sliced, Summary } from '../../sim/index.ts';
import type { Way } from './ways.ts';

/** How long lists take to follow what is true, and how many were right. */
export interface Compared {
  readonly name: string;
  /** Milliseconds, over all runs; null where nothing changed. */
  readonly convergence: Summary | null;
  /** How many took longer than the bound of requirement S1.6. */
  readonly late: number;
  readonly right: number;
  readonly observed: number;
}

const BOUND_MS = 3_000;

/** Nothing else is checked: what is compared has to be the same runs, to their end. */
const MEASURED = ['converges-in-3s'] as const;

/** So many events are handled at a stretch: a tenth of a second. */
const SLICE_EVENTS = 8_192;

/**
 * Makes the runs of a scenario for these seeds in each way, and says how the lists of controllers did. It works in pieces, for a
 * caller who has other things to do meanwhile.
 */
export function* compareInSlices(
  scenario: Scenario,
  seeds: readonly number[],
  ways: readonly Way[],
  onRun: () => void,
): Sliced<readonly Compared[]> {
  const compared: Compared[] = [];
  for (const way of ways) {
    const followed: number[] = [];
    let right = 0;
    let observed = 0;
    for (const seed of seeds) {
      const generated = generateRun(scenario, seed);
      const { controller } = generated;
      if (controller === undefined) throw new Error(`${scenario.name} simulates no controllers`);
      const world = createWorld(prepare({ ...generated, controller: way.changed(controller) }, MEASURED));
      for (let events = 1; world.step(); events += 1) if (events % SLICE_EVENTS === 0) yield;
      // One by one: a run may have more observations than a call has room for arguments.
      for (const value of world.observations().get('statusConvergenceMs') ?? []) followed.push(value);
      const accuracy = world.result().measures['statusAccuracy'];
      if (accuracy !== undefined && isShare(accuracy)) {
        right += accuracy.right;
        observed += accuracy.n;
      }
      onRun();
    }
    const late = followed.filter((value) => value > BOUND_MS).length;
    compared.push({ name: way.name, convergence: summarise(followed), late, right, observed });
  }
  return compared;
}
