import { BranchedRun, StateLog, VeiledTrial, createWorld, witnessSearch } from '../../sim/index.ts';
import type { ProcessTypes, SystemRun, Violation } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';

/** A longer run takes too long to repeat so often; the smallest one that fails like it is explained all the same. */
const MAX_EVENTS = 100_000;

/**
 * The numbers of the events that a property has to see before the last one, to be violated as it was: of each node that matters the
 * last, and those that made the parts of the last node's state from which the violation follows. The run is repeated for it, with
 * monitors that see a part of it each. Empty for what every run forbids, such as a crash.
 */
export async function witnessesOf<T extends ProcessTypes>(
  run: Pick<SystemRun<T>, 'spec'>,
  violation: Violation,
  yieldNow: YieldNow,
): Promise<readonly number[]> {
  if (violation.event > MAX_EVENTS) return [];
  const log = new StateLog<T>();
  const search = witnessSearch(run.spec().system.nodes.length, violation.event);
  let round = search.next();
  let makers: readonly number[] | null = null;
  while (round.done !== true) {
    const spec = run.spec();
    const family = spec.families.find(({ properties }) =>
      properties.some(({ id }) => id === violation.property),
    );
    if (family === undefined) return [];
    const trials = round.value.map((veil) => new VeiledTrial(family, violation, veil, log));
    const whole = new VeiledTrial(family, violation, new Map(), log);
    const world = createWorld({
      ...spec,
      families: [],
      properties: [],
      watch: [log.watch, ...[whole, ...trials].map(({ watch }) => watch)],
    });
    await inSlices(
      new BranchedRun(world, { after: Infinity, seed: '', until: violation.atMicros }),
      yieldNow,
    );
    // What cannot be seen again cannot be explained like this.
    if (!whole.isSame) return [];
    makers ??= whole.makers;
    round = search.next(trials.map(({ isSame }) => isSame));
  }
  return [...new Set([...round.value, ...(makers ?? [])])].filter(
    (event) => event > 0 && event < violation.event,
  );
}
