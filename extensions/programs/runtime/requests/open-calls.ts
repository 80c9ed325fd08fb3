import { ProgramLocal } from '../program-local.ts';
import type { RunningProgram } from '../running-program.ts';

/** The error of a call that was skipped. */
export const TOO_MANY_CALLS = 'too many calls are open';

/** The number of events after which an open call counts as expensive. Calls that wait idly cost nothing. */
const EXPENSIVE_EVENTS = 2000;

/** The event numbers of the open calls of ready-made workloads, by request id, oldest first. */
const openCalls = new ProgramLocal(() => new Map<number, number>());

/**
 * Admits a call of a ready-made workload, unless too many are open. Otherwise, callers that poll for a lock would pile
 * up, and each would add its events for the rest of the run. The final requests are always admitted.
 */
export function admitCall(program: RunningProgram, id: number): boolean {
  const { out, event } = program.kernel;
  const limit = out.profile?.maxOpenCalls;
  if (limit === undefined || out.isRecovering?.() === true) return true;
  const open = openCalls.get(program);
  const [oldest = event] = open.values();
  if (open.size >= limit && event - oldest >= EXPENSIVE_EVENTS) return false;
  open.set(id, event);
  return true;
}

/** Records that a request has been completed. */
export function closeCall(program: RunningProgram, id: number): void {
  openCalls.get(program).delete(id);
}
