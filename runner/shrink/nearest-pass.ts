import { describeEvent } from '../../reports/index.ts';
import type { DescribedEvent, NearestPass, Vocabulary } from '../../reports/index.ts';
import { createWorld } from '../../sim/index.ts';
import type { ProcessTypes, RunSpec, TraceEvent } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from '../run/run-world.ts';

/** The maximum number of events of a run that is compared event by event. */
const MAX_EVENTS = 20_000;

/**
 * Compares a failing run with passing ones, and returns the divergence of the one that matches it longest.
 * Returns null if none of them differs before the failure.
 */
export async function nearestPass<T extends ProcessTypes>(
  failing: RunSpec<T>,
  passing: readonly RunSpec<T>[],
  vocabulary: Vocabulary,
  yieldNow: YieldNow,
): Promise<NearestPass | null> {
  const events: DescribedEvent[] = [];
  const follow = async (spec: RunSpec<T>, each: (event: DescribedEvent) => boolean): Promise<void> => {
    const event = (record: TraceEvent): boolean => each(describeEvent(record, vocabulary));
    await inSlices(createWorld({ ...spec, trace: { event } }), yieldNow);
  };
  await follow(failing, (event) => events.push(event) < MAX_EVENTS);
  if (events.length >= MAX_EVENTS) return null;
  let nearest: NearestPass | null = null;
  for (const spec of passing) {
    const differing: NearestPass[] = [];
    let at = 0;
    await follow(spec, (instead) => {
      const own = events[at];
      if (own === undefined) return false;
      at += 1;
      if (isSame(own, instead)) return true;
      differing.push({ event: own, instead });
      return false;
    });
    const [found] = differing;
    if (found !== undefined && found.event.n > (nearest?.event.n ?? 0)) nearest = found;
  }
  return nearest;
}

function isSame(one: DescribedEvent, other: DescribedEvent): boolean {
  return one.at === other.at && one.node === other.node && one.words === other.words;
}
