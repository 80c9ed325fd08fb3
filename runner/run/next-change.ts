import { canOverlap, usedBy } from '../../reports/index.ts';
import { SECOND, createWorld } from '../../sim/index.ts';
import type { ProcessTypes, SystemRun, TraceEvent, Violation } from '../../sim/index.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';

/** How long the run continues after the violation. Programs rarely defer promised work for longer. */
const MAX_WAIT = 10 * SECOND;

/**
 * Finds the write that came too late or never: the next change, after a violation, to a resource that its
 * last step read. The run is continued without properties for that. Returns null if the last step read
 * nothing that the run ever changed.
 */
export async function nextChange<T extends ProcessTypes>(
  run: Pick<SystemRun<T>, 'spec'>,
  { event: last, atMicros }: Violation,
  lastStep: TraceEvent | null,
  yieldNow: YieldNow,
): Promise<TraceEvent | null> {
  if (lastStep?.n !== last) return null;
  // A step that changes what it reads, as an increment does, has waited for no other write.
  const written = usedBy(lastStep, 'changes');
  const read = usedBy(lastStep, 'reads').filter((what) => !written.includes(what));
  if (read.length === 0) return null;
  const { node } = lastStep;
  const changed = new Set<string>();
  let found: TraceEvent | null = null;
  const spec = run.spec();
  const until = atMicros + MAX_WAIT;
  const world = createWorld({
    ...spec,
    families: [],
    properties: [],
    span: { ...spec.span, chaos: Math.max(spec.span.chaos, until) },
    trace: {
      event(event) {
        if (event['node'] !== node) return true;
        const changes = usedBy(event, 'changes');
        if (event.n <= last) for (const what of changes) changed.add(what);
        else if (changes.some((what) => read.some((each) => canOverlap(each, what)))) found = event;
        return found === null;
      },
    },
  });
  await inSlices(world, yieldNow);
  const file = read.findLast((what) => changed.has(what));
  if (found !== null || file === undefined) return found;
  const did = { kind: 'keep', file };
  return { n: last + 1, t: until, e: 'timer', node, effects: [{ since: last }, { did, changes: [file] }] };
}
