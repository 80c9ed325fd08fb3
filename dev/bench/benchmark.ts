import { MINUTE, SECOND, createWorld } from '../../sim/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { Progress } from './benchmark-progress.ts';
import type { Speed } from './benchmark-report.ts';
import { BenchmarkThread } from './benchmark-thread.ts';
import { LOADS, LOAD_NODES, RUN, specOf } from './cluster-load.ts';
import type { ControllerLoad } from './controller-load.ts';
import { heapInUse } from './heap.ts';
import type { NullProtocol } from './null-protocol/null-protocol.ts';
import { objectHeap } from './null-protocol/object-heap.ts';
import { timingWheel } from './null-protocol/timing-wheel.ts';
import { typedHeap } from './null-protocol/typed-heap.ts';
import type { Samples } from './samples.ts';
import { runUntil, timeCluster, timeNull } from './stopwatch.ts';

/** The number and length of the benchmark's rounds. */
export interface BenchmarkSize {
  readonly rounds: number;
  /** Real time of one measurement, in milliseconds. */
  readonly millis: number;
}

/**
 * The number of pending events in the reference null protocol, which is about that of a five-node cluster.
 */
const REFERENCE_PENDING = 20;

const OTHER_NULLS: readonly { readonly protocol: NullProtocol; readonly pending: number }[] = [
  { protocol: timingWheel, pending: 1000 },
  { protocol: objectHeap, pending: 20 },
  { protocol: objectHeap, pending: 1000 },
  { protocol: typedHeap, pending: 20 },
  { protocol: typedHeap, pending: 1000 },
];

/**
 * The virtual duration of one run in the scaling measurement. It is shorter, because 101-node clusters are
 * slow.
 */
const SCALING_RUN: Micros = 3 * MINUTE;

/**
 * The controller clusters to measure. Larger ones have shorter runs, because a measurement takes at least one
 * run.
 */
const CONTROLLERS: readonly ControllerLoad[] = [
  { nodes: 5, duration: RUN },
  { nodes: 11, duration: 4 * MINUTE },
  { nodes: 25, duration: 2 * MINUTE },
];

/** The real time for which each controller cluster runs before it is measured, in milliseconds. */
const CONTROLLERS_WARM_UP_MILLIS = 2_000;

const SCALING_NODES = [3, 5, 11, 25, 51, 101];
/**
 * The virtual minutes at which the heap is sampled. They stay below 36, where microsecond times exceed 31
 * bits, which slows all runs in the process by about 15 %.
 */
const MEMORY_MINUTES = [5, 10, 20, 30];

/** Returns the number of progress steps that {@link benchmark} reports. */
export function stepsOf(size: BenchmarkSize): number {
  return (
    (1 + size.rounds) * (1 + LOADS.length + CONTROLLERS.length + SCALING_NODES.length) + MEMORY_MINUTES.length
  );
}

/**
 * Runs all measurements. Each round takes every measurement once, so that background load affects all of them
 * equally. An initial warm-up round is discarded. For `entry`, see {@link BenchmarkThread}.
 */
export async function benchmark(size: BenchmarkSize, progress: Progress, entry: URL): Promise<Samples> {
  const thread = new BenchmarkThread(entry);
  try {
    return await measureAll(size, progress, thread);
  } finally {
    await thread.close();
  }
}

async function measureAll(
  size: BenchmarkSize,
  progress: Progress,
  thread: BenchmarkThread,
): Promise<Samples> {
  const reference: number[] = [];
  const otherNulls = OTHER_NULLS.map(() => new Array<number>());
  const bare = LOADS.map(() => new Array<Speed>());
  const nullBeside = LOADS.map(() => new Array<number>());
  const checked = LOADS.map(() => new Array<Speed>());
  const controllers = CONTROLLERS.map(() => new Array<Speed>());
  const scaling = SCALING_NODES.map(() => new Array<number>());

  for (let round = 0; round <= size.rounds; round++) {
    progress.step('null protocol');
    OTHER_NULLS.forEach(({ protocol, pending }, i) => {
      otherNulls[i]?.push(timeNull(protocol, pending, size.millis / OTHER_NULLS.length));
    });
    reference.push(timeNull(timingWheel, REFERENCE_PENDING, size.millis));
    LOADS.forEach(({ name, proposeEvery }, i) => {
      progress.step(`5 nodes, load ${name}`);
      const load = { nodes: LOAD_NODES, proposeEvery, duration: RUN };
      bare[i]?.push(timeCluster({ ...load, checked: false }, size.millis));
      nullBeside[i]?.push(timeNull(timingWheel, REFERENCE_PENDING, size.millis / 2));
      checked[i]?.push(timeCluster({ ...load, checked: true }, size.millis));
    });
    for (const [i, load] of CONTROLLERS.entries()) {
      progress.step(`${String(load.nodes)} controllers`);
      // The controllers' thread starts cold and has much code to compile, so it warms up for longer.
      const millis = round === 0 ? CONTROLLERS_WARM_UP_MILLIS : size.millis;
      controllers[i]?.push(await thread.measure(load, millis));
    }
    SCALING_NODES.forEach((nodes, i) => {
      progress.step(`${String(nodes)} nodes`);
      const load = { nodes, proposeEvery: 0, duration: SCALING_RUN, checked: true };
      const { eventsPerSecond } = timeCluster(load, size.millis);
      scaling[i]?.push(1e9 / eventsPerSecond);
    });
  }
  const memory = memorySamples(progress);
  progress.done();
  return {
    nullEventsPerSecond: withoutWarmUp(reference),
    otherNulls: OTHER_NULLS.map(({ protocol, pending }, i) => ({
      queue: protocol.queue,
      pending,
      eventsPerSecond: withoutWarmUp(otherNulls[i]),
    })),
    loads: LOADS.map(({ name }, i) => ({
      name,
      bare: withoutWarmUp(bare[i]),
      checked: withoutWarmUp(checked[i]),
      nullBeside: withoutWarmUp(nullBeside[i]),
    })),
    controllers: CONTROLLERS.map(({ nodes }, i) => ({ nodes, checked: withoutWarmUp(controllers[i]) })),
    scaling: SCALING_NODES.map((nodes, i) => ({ nodes, nsPerEvent: withoutWarmUp(scaling[i]) })),
    memory,
  };
}

function withoutWarmUp<A>(rounds: readonly A[] = []): readonly A[] {
  return rounds.slice(1);
}

/** Samples the heap during one long run under the heaviest load. */
function memorySamples(progress: Progress): Samples['memory'] {
  const last = MEMORY_MINUTES[MEMORY_MINUTES.length - 1] ?? 0;
  const load = {
    nodes: LOAD_NODES,
    proposeEvery: SECOND / 10,
    checked: true,
    duration: (last + 1) * MINUTE,
  };
  const world = createWorld(specOf(load, 1));
  return MEMORY_MINUTES.map((virtualMinutes) => {
    progress.step(`memory after ${String(virtualMinutes)} virtual minutes`);
    runUntil(world, virtualMinutes * MINUTE);
    return { virtualMinutes, heapMb: heapInUse() };
  });
}
