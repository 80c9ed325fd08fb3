import type { BenchmarkReport, LoadName, Speed } from './benchmark-report.ts';
import { median } from './statistics.ts';

/** All measurements of the benchmark, with one value per round. */
export interface Samples {
  /** Deliveries per second of the reference null protocol. */
  readonly nullEventsPerSecond: readonly number[];
  /** The null protocol with other queues and more pending events, for information only. */
  readonly otherNulls: readonly NullSamples[];
  readonly loads: readonly LoadSamples[];
  readonly controllers: readonly ControllerSamples[];
  readonly scaling: readonly { readonly nodes: number; readonly nsPerEvent: readonly number[] }[];
  readonly memory: readonly { readonly virtualMinutes: number; readonly heapMb: number }[];
}

/** The samples of the null protocol for one queue and one number of pending events. */
interface NullSamples {
  readonly queue: string;
  readonly pending: number;
  readonly eventsPerSecond: readonly number[];
}

/** The samples of a cluster with a given number of controllers. */
export interface ControllerSamples {
  readonly nodes: number;
  readonly checked: readonly Speed[];
}

/** The samples of one load, without properties (`bare`) and with all of them (`checked`). */
export interface LoadSamples {
  readonly name: LoadName;
  readonly bare: readonly Speed[];
  readonly checked: readonly Speed[];
  /**
   * Deliveries per second of the null protocol, measured between `bare` and `checked`, so under the same
   * background load.
   */
  readonly nullBeside: readonly number[];
}

/** Returns the medians of the samples in the format of `--json`. */
export function reportOf(samples: Samples): BenchmarkReport {
  return {
    schema: 1,
    nullEventsPerSecond: Math.round(median(samples.nullEventsPerSecond)),
    loads: samples.loads.map((load) => ({
      name: load.name,
      bare: medianSpeed(load.bare),
      checked: medianSpeed(load.checked),
    })),
    controllers: samples.controllers.map(({ nodes, checked }) => {
      const { virtualPerReal, eventsPerSecond } = medianSpeed(checked);
      return { nodes, virtualPerReal, eventsPerSecond };
    }),
    scaling: samples.scaling.map(({ nodes, nsPerEvent }) => ({
      nodes,
      nsPerEvent: tenths(median(nsPerEvent)),
    })),
    memory: samples.memory.map(({ virtualMinutes, heapMb }) => ({
      virtualMinutes,
      heapMb: hundredths(heapMb),
    })),
  };
}

function medianSpeed(rounds: readonly Speed[]): Speed {
  return {
    messagesPerSecond: Math.round(median(rounds.map((round) => round.messagesPerSecond))),
    eventsPerSecond: Math.round(median(rounds.map((round) => round.eventsPerSecond))),
    virtualPerReal: Math.round(median(rounds.map((round) => round.virtualPerReal))),
  };
}

function tenths(value: number): number {
  return Math.round(value * 10) / 10;
}

function hundredths(value: number): number {
  return Math.round(value * 100) / 100;
}
