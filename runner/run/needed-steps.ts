import { BranchedRun, ChosenSteps, fewestNeeded } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, SystemRun, Violation, World } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';

/**
 * The maximum number of events of a run that is analysed. `MAX_REPEATED` limits the events of all repetitions
 * together, to a few seconds.
 */
const MAX_EVENTS = 5_000;
const MAX_REPEATED = 1_000_000;

/**
 * Finds the numbers of the events that a violation depends on: with only these steps, the run fails at the
 * same time in the same way. The events in `known` are always included. Returns null if the run is too long,
 * has programs, or failed by a timeout.
 */
export async function neededSteps<T extends ProcessTypes>(
  run: Pick<SystemRun<T>, 'spec'>,
  violation: Violation,
  known: readonly number[],
  yieldNow: YieldNow,
): Promise<readonly number[] | null> {
  if (violation.event > MAX_EVENTS) return null;
  const { order, system } = run.spec();
  if (order !== undefined) {
    // A fixed order is already minimal, so all its steps are needed, except for the initial starts.
    const isOwn = (name: string): boolean => order.find(({ node }) => node === name)?.kind !== 'start';
    const own = system.nodes.filter(({ autostart, name }) => autostart && isOwn(name));
    const starts = Math.min(own.length, violation.event - 1);
    return Array.from({ length: violation.event - starts }, (_, at) => starts + at + 1);
  }
  const specOf = (): RunSpec<T> => {
    const spec = run.spec();
    const { property } = violation;
    // The other families stay declared, because a monitor may report on their properties.
    const families = spec.families.map((family) =>
      family.properties.some(({ id }) => id === property) || family.measuresFor?.includes(property) === true
        ? family
        : { ...family, monitor: () => ({}) },
    );
    return { ...spec, families, properties: [violation.property] };
  };
  let repeated = 0;
  const isViolated = async (world: World<T>): Promise<boolean> => {
    const branch = { after: Infinity, seed: '', until: violation.atMicros };
    await inSlices(new BranchedRun(world, branch), yieldNow);
    const result = world.result();
    repeated += result.events;
    return isSame(result.violation, violation);
  };
  const chosen = new ChosenSteps<T>(run.spec().seed);
  const whole = chosen.whole(specOf());
  if (whole === null || !(await isViolated(whole))) return null;
  if (chosen.seen.at(-1)?.event !== violation.event) return null;
  // Keep the known steps, and search for the smallest set of further steps that reproduces the violation.
  const always = new Set([...known, violation.event]);
  const given = chosen.seen.filter(({ event }) => always.has(event));
  const search = fewestNeeded(chosen.seen.filter(({ event }) => !always.has(event)));
  let round = search.next();
  while (round.done !== true) {
    if (repeated > MAX_REPEATED) return null;
    const keys = new Set([...given, ...round.value].map(({ key }) => key));
    const happened = new Set<string>();
    const isEnough = await isViolated(chosen.some(specOf(), keys, happened));
    round = search.next(isEnough && given.every(({ key }) => happened.has(key)));
  }
  return [...given, ...round.value].map(({ event }) => event).sort((a, b) => a - b);
}

function isSame(found: Violation | null, wanted: Violation): boolean {
  const parts = ['property', 'message', 'expected', 'seen', 'atMicros'] as const;
  return found !== null && parts.every((part) => found[part] === wanted[part]);
}
