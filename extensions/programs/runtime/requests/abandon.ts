import { fetchPool } from '../../node/http/client/client-pool.ts';
import { ProgramLocal } from '../program-local.ts';
import type { RunningProgram } from '../running-program.ts';

/** The error of a request that the fault `abandon` has ended. */
export const ABANDONED = 'the client has abandoned the request';

/** How often a client checks whether its connection is established, in microseconds. */
const CONNECT_POLL_MICROS = 500;
/** A handshake that takes more checks than this has met a fault, and the request is abandoned unsent. */
const MAX_CONNECT_POLLS = 20;

/** The controllers of the plan's open HTTP requests, oldest first. */
export const openRequests = new ProgramLocal(() => new Set<AbortController>());

/** Abandons the newest open HTTP request of the plan, if any. It is sent first, so that its handler starts. */
export function abandonRequest(program: RunningProgram): void {
  const controller = [...openRequests.get(program)].at(-1);
  const attempt = (polls: number): void => {
    if (polls < MAX_CONNECT_POLLS && fetchPool.get(program).isConnecting)
      program.kernel.after(CONNECT_POLL_MICROS, () => attempt(polls + 1));
    else controller?.abort(new Error(ABANDONED));
  };
  if (controller !== undefined) attempt(0);
}
