const sharedInteger = (): Int32Array => new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/**
 * A number that the watchdog thread reads. It is 0 while no step can be stopped, and changes with each step and each
 * compiled module. The watchdog thread negates it to claim the step that it is about to stop.
 */
export const heartbeat = sharedInteger();

/** 1 while the watchdog may stop steps, and otherwise 0. */
export const watching = sharedInteger();

/** The time after which a claim is ignored, because the watchdog thread must have failed. */
const MAX_CLAIM_MS = 30_000;

let beats = 0;
let current = 0;
let isLeaving = false;
let isInStep = false;
let isSuspended = false;

/** Updates the heartbeat when program code starts or stops running. */
export function beat(isRunning: boolean): void {
  beats = (beats % 1_000_000_000) + 1;
  isInStep = isRunning;
  const next = isRunning && !isSuspended ? beats : 0;
  if (Atomics.compareExchange(heartbeat, 0, current, next) !== current) {
    // The watchdog's interrupt is under way. It must arrive in the claimed step, and not in a later run.
    isLeaving = true;
    while (Atomics.compareExchange(heartbeat, 0, current, next) !== current)
      if (Atomics.wait(heartbeat, 0, -current, MAX_CLAIM_MS) === 'timed-out')
        Atomics.store(heartbeat, 0, current);
    isLeaving = false;
  }
  current = next;
}

/** Exempts the time in which a step waits for the real machine from the limits. */
export function suspendHeartbeat(suspends: boolean): void {
  isSuspended = suspends;
  beat(isInStep);
}

/** Whether the program's code has returned to the simulator since the watchdog thread claimed its step. */
export function isLeavingStep(): boolean {
  return isLeaving;
}
