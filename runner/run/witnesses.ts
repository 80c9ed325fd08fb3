import { BranchedRun, StateLog, VeiledTrial, createWorld, witnessSearch } from '../../sim/index.ts';
import type { ProcessTypes, SystemRun, Violation } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';

/**
 * The maximum number of events of a run that is analysed. A longer run takes too long to repeat, but its
 * shrunk form is still analysed.
 */
const MAX_EVENTS = 100_000;

/**
 * Finds the numbers of the earlier events that a property must see to be violated in the same way: the last
 * relevant event of each node, and those that set the relevant parts of the violating node's state. It
 * repeats the run with monitors that each see only a part of it. Returns an empty list for a built-in
 * property, such as `no-crash`.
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
    // A violation that a fresh monitor does not reproduce cannot be analysed this way.
    if (!whole.isSame) return [];
    makers ??= whole.makers;
    round = search.next(trials.map(({ isSame }) => isSame));
  }
  return [...new Set([...round.value, ...(makers ?? [])])].filter(
    (event) => event > 0 && event < violation.event,
  );
}
