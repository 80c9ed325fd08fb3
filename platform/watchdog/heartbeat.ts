const sharedInteger = (): Int32Array => new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/**
 * A number that the watchdog thread reads. It is 0 while no step can be stopped, and changes with each step and each
 * compiled module. The watchdog thread negates it to claim the step that it is about to stop.
 */
export const heartbeat = sharedInteger();

/**
 * What the watchdog may stop: 0 for nothing, 1 for programs, 2 for state machines, and 3 for state machines of which one
 * has already been stopped.
 */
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

/**
 * Updates the heartbeat before a step of a state machine. Those steps are too short for an atomic operation, so this
 * overwrites a claim, and the watchdog's interrupt checks {@link isClaimed}.
 */
export function tick(): void {
  heartbeat[0] = current = beats = (beats % 1_000_000_000) + 1;
}

/** Sets the heartbeat to 0 after the last {@link tick}. */
export function rest(): void {
  heartbeat[0] = current = 0;
}

/** Whether the step that the watchdog thread has claimed is still running. */
export function isClaimed(): boolean {
  return Atomics.load(heartbeat, 0) < 0;
}
