import type { NeededLoss } from '../../reports/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import { RepeatedDraws, createWorld, fewestNeeded, kindOfFailure } from '../../sim/index.ts';
import type { ProcessTypes, SystemRun, Violation, Watch } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';

/**
 * The maximum number of lost messages that are examined. `MAX_REPEATED` limits the events of all repetitions
 * together.
 */
const MAX_LOSSES = 50;
const MAX_REPEATED = 200_000;

/**
 * Finds the randomly lost messages that a violation depends on: if one of them arrives, the run does not fail
 * in the same way. Each repetition draws the same delays at the same times. Returns an empty list if there
 * are none, or too many to examine.
 */
export async function neededLosses<T extends ProcessTypes>(
  run: Pick<SystemRun<T>, 'spec'>,
  violation: Violation,
  yieldNow: YieldNow,
): Promise<readonly NeededLoss[]> {
  const { seed, profile, plan } = run.spec();
  if (profile.network.loss === 0 && !plan.faults.some(({ fault }) => fault.kind === 'lossy')) return [];
  const draws = new RepeatedDraws(seed);
  const lost: NeededLoss[] = [];
  let repeated = 0;
  const isViolated = async (...watch: readonly Watch<T>[]): Promise<boolean> => {
    const spec = run.spec();
    let now = (): number => 0;
    const world = createWorld(
      { ...spec, watch },
      draws.next(() => now()),
    );
    now = () => world.view.now;
    await inSlices(world, yieldNow);
    const result = world.result();
    repeated += result.events;
    return (
      result.violation !== null && kindOfFailure(result.violation, spec) === kindOfFailure(violation, spec)
    );
  };
  const watch: Watch<T> = (view) => ({
    onLost: (_from, to) => lost.push({ event: view.events, to: view.name(to) }),
  });
  if (!(await isViolated(watch))) return [];
  const keys = draws.came.filter(({ name }) => name.endsWith('/loss')).map(({ key }) => key);
  if (keys.length !== lost.length || keys.length > MAX_LOSSES) return [];
  // Search for the smallest set of losses that still causes the failure, letting all other messages arrive.
  const search = fewestNeeded([...keys.keys()]);
  let round = search.next();
  while (round.done !== true) {
    if (repeated > MAX_REPEATED) return [];
    for (const [at, key] of keys.entries()) draws.set(key, round.value.includes(at));
    round = search.next(await isViolated());
  }
  return round.value.map((at) => lost[at] ?? missing('lost message'));
}
