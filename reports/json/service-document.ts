import type { Outage, ServedOperations, ServiceLevel } from '../../sim/index.ts';
import type { Recovery } from '../../sim/runs/results/outage.ts';

/** A period in which clients made requests and none was served. */
export interface OutageDocument {
  readonly fromMs: number;
  readonly ms: number;
  /**
   * The fault that preceded the outage, and how long the outage continued after the fault had ended. Absent
   * if there was none.
   */
  readonly fault?: { readonly name: string; readonly atMs: number; readonly outlastedByMs: number };
}

/** The time from the end of a fault to the next served request, or to the end of an outage that never ends ({@link Recovery}). */
export interface RecoveryDocument {
  /** The time at which the fault ended. */
  readonly fromMs: number;
  readonly ms: number;
  /**
   * False if the next fault began, or the run ended, before a request was served, or if an outage followed that lasted to
   * the end of the run. `ms` is then a lower bound.
   */
  readonly complete: boolean;
  readonly fault: { readonly name: string; readonly atMs: number };
}

/** The numbers of client requests made and served, with response time percentiles if any were served. */
interface ServedDocument {
  readonly asked: number;
  readonly served: number;
  readonly p50Ms?: number;
  readonly p99Ms?: number;
}

/** The availability and latency that clients observed ({@link ServiceLevel}), in JSON output. */
export interface ServiceDocument extends ServedDocument {
  readonly reads?: ServedDocument;
  readonly writes?: ServedDocument;
  readonly outages?: {
    readonly times: number;
    readonly longest: OutageDocument;
    readonly all: readonly OutageDocument[];
  };
  readonly recovery?: RecoveryDocument;
  readonly worst?: {
    readonly clients: readonly string[];
    readonly withinMs: number;
    readonly late: number;
    readonly lateOfOthers: number;
  };
  readonly slowest?: Omit<OutageDocument, 'fault'> & { readonly client: string };
  readonly clients?: readonly (ServedDocument & { readonly client: string })[];
}

/** Converts a service level to JSON output, with times in milliseconds. */
export function serviceDocument(service: ServiceLevel): ServiceDocument {
  const { reads, writes, outages, recovery, worst, slowest, clients } = service;
  return {
    ...servedDocument(service),
    ...(reads && { reads: servedDocument(reads) }),
    ...(writes && { writes: servedDocument(writes) }),
    ...(outages && {
      outages: {
        times: outages.times,
        longest: outageDocument(outages.longest),
        all: outages.all.map(outageDocument),
      },
    }),
    ...(recovery && { recovery: recoveryDocument(recovery) }),
    ...(worst && {
      worst: {
        clients: worst.clients,
        withinMs: worst.within / 1000,
        late: worst.late,
        lateOfOthers: worst.lateOfOthers,
      },
    }),
    ...(slowest && {
      slowest: { client: slowest.client, ...outageDocument({ from: slowest.from, length: slowest.took }) },
    }),
    ...(clients && { clients: clients.map((each) => ({ client: each.client, ...servedDocument(each) })) }),
  };
}

/** Converts an outage to JSON output, with times in milliseconds. */
export function outageDocument({ from, length, fault }: Outage): OutageDocument {
  return {
    fromMs: from / 1000,
    ms: length / 1000,
    ...(fault && {
      fault: { name: fault.name, atMs: fault.at / 1000, outlastedByMs: fault.outlastedBy / 1000 },
    }),
  };
}

/** Converts a recovery to JSON output, with times in milliseconds. */
export function recoveryDocument({ fault, at, from, length, isComplete }: Recovery): RecoveryDocument {
  return {
    fromMs: from / 1000,
    ms: length / 1000,
    complete: isComplete,
    fault: { name: fault, atMs: at / 1000 },
  };
}

function servedDocument({ asked, served, p50, p99 }: ServedOperations): ServedDocument {
  return {
    asked,
    served,
    ...(p50 !== undefined && { p50Ms: p50 / 1000 }),
    ...(p99 !== undefined && { p99Ms: p99 / 1000 }),
  };
}
