import { createWorld } from '../../sim/index.ts';
import type { Micros, ProcessTypes, RunSpec, Watch } from '../../sim/index.ts';
import type { GoroutineSnapshot } from '../backend/goroutine-snapshot.ts';
import type { YieldNow } from '../host/slices.ts';
import { inSlices } from './run-world.ts';

/** Repeats a run up to a time, and lists the goroutines after all events of that time. */
export async function goroutinesAt<T extends ProcessTypes>(
  spec: RunSpec<T>,
  at: Micros,
  yieldNow: YieldNow,
): Promise<GoroutineSnapshot> {
  const { PROGRAM_SUPPORT } = await import('../../exports/program-support.ts');
  let snapshot: GoroutineSnapshot | null = null;
  const take = (): GoroutineSnapshot => {
    const { view } = world;
    const programs = Array.from({ length: view.nodeCount }).flatMap((_, node) => {
      const lines = PROGRAM_SUPPORT?.goroutinesOf(view.state(node), view.localClock(node));
      return lines === undefined ? [] : { node: view.name(node), lines };
    });
    return { at: view.now, programs };
  };
  const watch: Watch<T> = (_view, report) => {
    report.wakeAt(at);
    return { onWake: () => void (snapshot ??= take()) };
  };
  const world = createWorld({ ...spec, watch });
  // The programs are disposed of when the last step has returned, so the end of the run is inspected before that.
  const step = (): boolean => {
    if (snapshot !== null) return false;
    if (world.step()) return true;
    snapshot ??= take();
    return false;
  };
  await inSlices(
    {
      step,
      settle: () => world.settle(),
      view: world.view,
      hasPrograms: world.hasPrograms,
      get unsettled() {
        return world.unsettled;
      },
    },
    yieldNow,
  );
  return snapshot ?? take();
}
