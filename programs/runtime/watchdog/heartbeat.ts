/** Memory shared between the watchdog thread and the watched thread. */
export const shared = new Int32Array(new SharedArrayBuffer(4 * Int32Array.BYTES_PER_ELEMENT));

/**
 * The index in `shared` of the heartbeat: a number that is 0 between steps, and changes with each step and
 * each compiled module.
 */
export const HEARTBEAT = 0;

/**
 * The index in `shared` of a flag that is set from when the watchdog thread requests to interrupt and inspect
 * the watched thread until that has happened.
 */
export const PENDING = 1;

/** The index in `shared` of a flag that is set while the watchdog may stop steps. */
export const WATCHING = 2;

/**
 * The index in `shared` of the process uptime, in tenths of a second, from which the watchdog may no longer
 * interrupt the watched thread. The value 0 means no limit.
 */
export const PAUSE_AT = 3;

let beats = 0;

/** Updates the heartbeat when program code starts or stops running. */
export function beat(isRunning: boolean): void {
  beats = (beats % 1_000_000_000) + 1;
  shared[HEARTBEAT] = isRunning ? beats : 0;
}
