import type { Micros } from '../clock/micros.ts';
import type { TimedRequest } from '../plan/fault-plan.ts';
import type { Process, ProcessTypes } from '../process/process.ts';
import type { PropertyFamily } from '../property/property.ts';
import type { Stream } from '../random/stream.ts';
import { streams } from '../random/streams.ts';
import type { ProgramHabits } from './calibration.ts';
import type { SystemInput } from './system-input.ts';

/** What is known of a run when a workload draws its requests. */
export interface WorkloadRun {
  readonly nodes: readonly { readonly name: string; readonly process: Process<ProcessTypes> }[];
  /** How long faults happen. */
  readonly chaos: Micros;
  /** What is known of the programs; nothing before they are loaded. */
  readonly habits: ProgramHabits;
  /** The requests that the system and the workloads before this one have planned. */
  readonly planned: readonly TimedRequest[];
}

/** The requests that a property needs in order to judge a system. They become a part of the plan, and shrink with it. */
export interface Workload {
  /** Properties whose workloads have the same key share one. */
  readonly key: string;
  /** Whether it repeats what others have planned, and so is drawn after them. Absent: no. */
  readonly repeats?: boolean;
  requests(random: Stream, run: WorkloadRun): readonly TimedRequest[];
}

/** A property that brings its own workload. */
export interface PropertyWithWorkload extends PropertyFamily<ProcessTypes> {
  /** Default: it checks the system's own workload. */
  readonly workload?: Workload;
  /** Min duration of the recovery, in microseconds, during which only the workloads of properties send requests. */
  readonly recovery?: Micros;
}

/** The recovery that these properties need; 0: none. */
export function recoveryNeededBy(properties: readonly PropertyWithWorkload[]): Micros {
  return Math.max(0, ...properties.map(({ recovery = 0 }) => recovery));
}

/** The input with the requests of the properties. */
export function withWorkloads(
  input: SystemInput,
  properties: readonly PropertyWithWorkload[],
  run: Pick<WorkloadRun, 'nodes' | 'habits'>,
): SystemInput {
  const all = properties.flatMap(({ workload }) => workload ?? []);
  const needsQuiet = recoveryNeededBy(properties) > 0;
  if (all.length === 0 && !needsQuiet) return input;
  const { chaos } = input.span;
  const workloads = all
    .filter(({ key }, at) => all.findIndex((other) => other.key === key) === at)
    .toSorted((a, b) => Number(a.repeats ?? false) - Number(b.repeats ?? false));
  const random = streams(input.seed);
  let planned = input.plan.requests.filter(({ at }) => !needsQuiet || at < chaos);
  for (const workload of workloads) {
    const stream = random.stream(`generate/workload/${workload.key}`);
    planned = [...planned, ...workload.requests(stream, { ...run, chaos, planned })];
  }
  return { ...input, plan: { ...input.plan, requests: planned.toSorted((a, b) => a.at - b.at) } };
}
