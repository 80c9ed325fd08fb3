import { MINUTE, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor, PropertyFamily, Reporter } from '../../checks/property/property.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { streams } from '../../primitives/random/streams.ts';
import type { ProgramProfile } from './calibration.ts';
import type { SystemInput } from './system-input.ts';

/** Two calls still contend with each other. */
const MAX_OPEN_CALLS = 2;

/** The share of seeds with fast clients. Some bugs need them, but they make a run slower, and can repair its damage. */
const INTENSE_SHARE = 1 / 8;

/** The share of seeds whose recovery has its full length, because a deadline can hide in data. */
const FULL_RECOVERY_SHARE = 1 / 4;

/** The information about a run that a workload can use to generate its requests. */
export interface WorkloadRun {
  readonly nodes: readonly { readonly name: string; readonly process: Process<ProcessTypes> }[];
  /** The duration of fault injection, in microseconds. */
  readonly chaos: Micros;
  /**
   * The timer delays and the disk and network use of the system's programs, as observed when they were
   * loaded. It is empty before that.
   */
  readonly habits: ProgramProfile;
  /** Whether the seed wants a spell in which requests come far faster than usual. Default: false. */
  readonly isIntense?: boolean;
  /** The requests that the system and the workloads before this one have planned. */
  readonly planned: readonly TimedRequest[];
}

/**
 * A generator of the requests that a property needs in order to check a system. The requests become part of
 * the plan, and are shrunk with it.
 */
export interface Workload {
  /** Properties whose workloads have the same key share one. */
  readonly key: string;
  /**
   * Whether the workload repeats other workloads' requests, and must therefore be generated after them.
   * Default: false.
   */
  readonly repeats?: boolean;
  requests(random: Stream, run: WorkloadRun): readonly TimedRequest[];
  /**
   * Returns a function that creates one more write for each new number, if each of the `receivers` takes such writes. The
   * option `consensus` sends them to see whether a cluster still works.
   */
  writesAt?(
    receivers: readonly string[],
    nodes: WorkloadRun['nodes'],
  ): ((serial: number) => unknown) | undefined;
}

/** A property that brings its own workload. */
export interface PropertyWithWorkload extends PropertyFamily<ProcessTypes> {
  /** The property's workload. By default, the property checks the system's own workload. */
  readonly workload?: Workload;
  /**
   * The minimum duration of the fault-free recovery phase that this property needs, in microseconds. During
   * that phase, only the workloads of properties send requests.
   */
  readonly recovery?: Micros;
  /**
   * The duration that is enough for a system which works again. The monitor must then ask for the rest of `recovery` through
   * `overtime`, if it needs it. Default: the whole recovery for a liveness property, and else `recovery`.
   */
  readonly shortRecovery?: Micros;
  /** Creates the monitor for one run. If the property has a workload, `profile` is the programs' behaviour without faults. */
  monitor(
    view: WorldView<ProcessTypes>,
    report: Reporter,
    selected: ReadonlySet<string>,
    profile?: ProgramProfile,
  ): Monitor<ProcessTypes>;
}

/** Returns the property with a monitor that gets the profile, if it has a workload. */
export function withProfile(
  property: PropertyWithWorkload,
  profile: ProgramProfile,
): PropertyFamily<ProcessTypes> {
  if (property.workload === undefined) return property;
  return {
    ...property,
    monitor: (view, report, selected) => property.monitor(view, report, selected, profile),
  };
}

/** Returns the longest recovery that any of the properties needs, or 0 if none needs one. */
export function recoveryNeededBy(properties: readonly PropertyWithWorkload[]): Micros {
  return Math.max(0, ...properties.map(({ recovery = 0 }) => recovery));
}

/**
 * Returns the input with the recovery that a working system needs. It stays as it is for a liveness property without a
 * `shortRecovery`, which may count on the time after the last requests.
 */
export function withShortRecovery(
  input: SystemInput,
  properties: readonly PropertyWithWorkload[],
): SystemInput {
  const { seed, plan, span } = input;
  const needed = properties.map(
    ({ shortRecovery, recovery, properties: own }) =>
      shortRecovery ?? (own.some(({ kind }) => kind === 'eventually') ? Infinity : (recovery ?? 0)),
  );
  if (
    recoveryNeededBy(properties) === 0 ||
    streams(seed).stream('generate/recovery').chance(FULL_RECOVERY_SHARE)
  )
    return input;
  const lastRequest = Math.ceil(((plan.requests.at(-1)?.at ?? 0) - span.chaos) / SECOND) * SECOND;
  const recovery = Math.min(span.recovery, Math.max(...needed, lastRequest + SECOND));
  return { ...input, span: { ...span, recovery } };
}

/** Returns some requests of the properties' workloads, which show what kinds they send. */
export function sampleOfWorkloads(
  properties: readonly PropertyWithWorkload[],
  nodes: WorkloadRun['nodes'],
): readonly unknown[] {
  const run = { nodes, chaos: MINUTE, habits: { delays: [], syncing: [] }, planned: [] };
  return properties
    .flatMap(({ workload }) => workload?.requests(streams(0).stream('generate/workload'), run) ?? [])
    .map(({ body }) => body);
}

/** Whether the workloads of a seed have fast clients. */
export function isIntenseSeed(seed: number | string): boolean {
  return streams(seed).stream('generate/intensity').chance(INTENSE_SHARE);
}

/** Returns the input with the requests of the properties' workloads added to its plan. */
export function withWorkloads(
  input: SystemInput,
  properties: readonly PropertyWithWorkload[],
  run: Pick<WorkloadRun, 'nodes' | 'habits' | 'isIntense'>,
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
  const profile = workloads.length === 0 ? input.profile : { ...input.profile, maxOpenCalls: MAX_OPEN_CALLS };
  return { ...input, profile, plan: { ...input.plan, requests: planned.toSorted((a, b) => a.at - b.at) } };
}
