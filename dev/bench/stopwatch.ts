import { createWorld, SECOND } from '../../sim/index.ts';
import type { Micros, RunResult, RunSpec, World } from '../../sim/index.ts';
import type { ClusterTypes } from '../../scenarios/nodes/raft-cluster/types.ts';
import type { Speed } from './benchmark-report.ts';
import { specOf, WARM_UP } from './cluster-load.ts';
import type { ClusterLoad } from './cluster-load.ts';
import { controllerSpecOf } from './controller-load.ts';
import type { ControllerLoad } from './controller-load.ts';
import type { NullProtocol } from './null-protocol/null-protocol.ts';

/** A function that returns a time in milliseconds. */
type Clock = () => number;

const realMillis: Clock = () => performance.now();

/** Returns the CPU time of this process, including the threads of the garbage collector and the compiler. */
export function cpuMillis(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** The number of null-protocol events between two clock readings, which take about ten milliseconds. */
const NULL_BATCH_EVENTS = 250_000;

/**
 * Returns the null protocol's deliveries per second, measured for about `millis` milliseconds of real time.
 */
export function timeNull(protocol: NullProtocol, pending: number, millis: number): number {
  let delivered = 0;
  let elapsed = 0;
  const begun = performance.now();
  while (elapsed < millis) {
    protocol.run(NULL_BATCH_EVENTS, pending);
    delivered += NULL_BATCH_EVENTS;
    elapsed = performance.now() - begun;
  }
  return (delivered / elapsed) * 1000;
}

/**
 * Returns the speed of a cluster under load after its warm-up, measured over many seeds for about `millis`
 * milliseconds.
 */
export function timeCluster(load: ClusterLoad, millis: number, clock: Clock = realMillis): Speed {
  return timeRuns(
    (seed) => specOf(load, seed),
    (result) => {
      check(load, result);
    },
    millis,
    clock,
  );
}

/**
 * Returns the speed of a controller cluster with all properties checked, measured for about `millis`
 * milliseconds.
 */
export function timeControllers(load: ControllerLoad, millis: number): Speed {
  return timeRuns((seed) => controllerSpecOf(load, seed), assertNoViolation, millis, realMillis);
}

function timeRuns(
  specOfSeed: (seed: number) => RunSpec<ClusterTypes>,
  validate: (result: RunResult) => void,
  millis: number,
  clock: Clock,
): Speed {
  let elapsed = 0;
  let messages = 0;
  let events = 0;
  let virtualMicros = 0;
  for (let seed = 1; elapsed < millis; seed++) {
    const world = createWorld(specOfSeed(seed));
    runUntil(world, WARM_UP);
    const before = world.result();
    const begun = clock();
    while (world.step());
    elapsed += clock() - begun;
    const after = world.result();
    validate(after);
    messages += after.counts.delivered - before.counts.delivered;
    events += after.events - before.events;
    virtualMicros += after.virtualMicros - before.virtualMicros;
  }
  const seconds = elapsed / 1000;
  return {
    messagesPerSecond: messages / seconds,
    eventsPerSecond: events / seconds,
    virtualPerReal: virtualMicros / SECOND / seconds,
  };
}

/** Advances a run to the given virtual time. */
export function runUntil(world: World<ClusterTypes>, at: Micros): void {
  while (world.view.now < at && world.step());
}

/**
 * Throws if the run violates a property or acknowledges under 99 % of its proposals, because its speed would
 * be meaningless.
 */
function check(load: ClusterLoad, result: RunResult): void {
  assertNoViolation(result);
  const { counts } = result;
  if (load.proposeEvery > 0 && counts.responses < counts.requests * 0.99) {
    throw new Error(`the cluster under load answered ${counts.responses} of ${counts.requests} proposals`);
  }
}

function assertNoViolation({ violation }: RunResult): void {
  if (violation === null) return;
  throw new Error(`the cluster under load violates ${violation.property}: ${violation.message}`);
}
