/** A fault of the leader that is repeated, in the same way in a real cluster and in the simulation. Times are in seconds. */
export interface Experiment {
  readonly fault: 'handover' | 'kill' | 'freeze';
  /** The time until a killed leader restarts, or a frozen one resumes. */
  readonly lasts: number;
  /** The time from the recovery to the next fault. It is no multiple of HAProxy's 2 s, so the phase varies. */
  readonly rest: number;
  /** The time after which a client gives up an attempt, and reconnects. */
  readonly attemptTimeout: number;
}

/** The experiments. Each fault lasts until HAProxy's defaults have marked the old leader down. */
export const EXPERIMENTS: readonly Experiment[] = [
  { fault: 'handover', lasts: 0, rest: 7.3, attemptTimeout: 5 },
  { fault: 'kill', lasts: 10, rest: 3.3, attemptTimeout: 5 },
  // With a timeout of 5 s, gaps would be 10 or 15 s, and their median would be either by chance.
  { fault: 'freeze', lasts: 14, rest: 3.3, attemptTimeout: 1 },
];

/** OpenZiti's timeouts, as lines of YAML. */
export const TIMEOUTS: readonly string[] = [
  'electionTimeout: 5s',
  'heartbeatTimeout: 3s',
  'leaderLeaseTimeout: 3s',
];

/** The seconds that pass before the first fault, in which HAProxy finds the leader. */
export const WARM_UP = 15;

/** The time from a client's first attempt at a request until it is served, in seconds from the start of the clients. */
export interface Wait {
  readonly from: number;
  readonly until: number;
  readonly attempts: number;
}

/**
 * Returns the gap of each fault in milliseconds: the longest wait for a request that began within a second of the fault,
 * or was retried. Other waits only show how busy the machine is. `times` has those of the faults, and last that of the end.
 */
export function gapsOf(waits: readonly Wait[], times: readonly number[]): readonly number[] {
  return times.slice(1).map((next, count) => {
    const at = times[count] ?? 0;
    const affected = waits.filter(
      ({ from, until, attempts }) => until >= at && until < next && (from < at + 1 || attempts > 1),
    );
    return affected.length === 0
      ? Infinity
      : 1000 * Math.max(...affected.map(({ from, until }) => until - from));
  });
}
