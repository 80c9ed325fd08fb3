import type { PropertyWithWorkload, WorkloadRun } from '../../runs/input/workload.ts';
import type { Consensus } from '../declaration.ts';
import { declaredRequest } from './declared-requests.ts';
import { dequal } from 'dequal';

/** Creates the requests with which a leader shows that it commits. */
export interface WriteSource {
  /** Returns a body. Each number may be used once in a run. */
  readonly body: (serial: number) => unknown;
  /** The listed bodies that take turns, if it is unknown which of them write. Otherwise, it is empty. */
  readonly listed: readonly unknown[];
  /** Whether the system has said that these requests advance `applied`. Otherwise, the run must show it first. */
  readonly isDeclared: boolean;
}

/** The parts of a system that send requests. */
export interface Senders {
  readonly nodes: WorkloadRun['nodes'];
  readonly requests: Readonly<Record<string, readonly unknown[]>>;
  readonly properties: readonly PropertyWithWorkload[];
}

/** Returns the request bodies that a system lists for each of its members. They can be sent any number of times. */
export function commonBodies(members: readonly string[], requests: Senders['requests']): readonly unknown[] {
  const [first = [], ...others] = members.map((name) => requests[name] ?? []);
  return first.filter((body) => others.every((listed) => listed.some((each) => dequal(each, body))));
}

/**
 * Returns the best source of new writes, or null if there is none. A request of the plan is never repeated, because a
 * system may recognize it as a retry, and a property may rely on unique values.
 */
export function writeSourceOf(
  { write, applied }: Consensus,
  members: readonly string[],
  { nodes, requests, properties }: Senders,
): WriteSource | null {
  if (applied === undefined) return null;
  if (write !== undefined)
    return { body: (serial) => declaredRequest('write', () => write(serial)), listed: [], isDeclared: true };
  const [body] = properties.flatMap(({ workload }) => workload?.writesAt?.(members, nodes) ?? []);
  if (body !== undefined) return { body, listed: [], isDeclared: false };
  // Beside other nodes, which may write by themselves, no entry shows that a listed request writes.
  const listed = nodes.length === members.length ? commonBodies(members, requests) : [];
  return listed.length === 0
    ? null
    : { body: (serial) => listed[serial % listed.length], listed, isDeclared: false };
}
