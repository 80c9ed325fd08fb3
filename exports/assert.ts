/**
 * Assertions for production code. They do nothing in production, and the module has no dependencies. In a simulated
 * program, they are checked and recorded in the trace.
 *
 * ```ts
 * import { always, sometimes } from 'lockstep/assert';
 *
 * always('a job has one owner', owners.length <= 1, { owners });
 * sometimes('a lease expires while its holder waits', expired);
 * ```
 */

/**
 * Asserts that `condition` is truthy whenever this call is reached: `always('a lease has one holder', holders.length <=
 * 1, { holders })`.
 */
export const always: (sentence: string, condition: unknown, details?: unknown) => void = () => {};

/**
 * Asserts that `condition` is truthy in at least one run of a campaign. The system must list the same description among
 * its properties, as `sometimes('…')` from `lockstep`.
 */
export const sometimes: (sentence: string, condition: unknown, details?: unknown) => void = () => {};

/** Asserts that this call is reached in at least one run: `sometimes` with a true condition. */
export const reachable: (sentence: string, details?: unknown) => void = () => {};

/** Records a JSON value in the trace. Monitors receive it. */
export const note: (observation: unknown) => void = () => {};

/** A recorded operation whose outcome is not known yet. */
export interface StartedOperation {
  /** Records that it took effect, with this result. */
  ok(result?: unknown): void;
  /**
   * Records that it definitely had no effect. If that is uncertain, as after a timeout, call neither `ok` nor `fail`.
   */
  fail(): void;
}

/**
 * Records the invocation of a client operation, for a `linearizable(model)` property of the system.
 *
 * ```ts
 * const write = operation({ kind: 'write', value: 7 });
 * await store.set(7);
 * write.ok();
 * ```
 */
export const operation: (input: unknown) => StartedOperation = () => ({ ok() {}, fail() {} });

/** Records that a job took effect, for `doneAtLeastOnce` and `doneAtMostOnce`: `done(job.id)`. */
export const done: (job: string | number) => void = () => {};

/** A program's claim to own a resource. */
export interface Ownership {
  /** Ends the claim. Call it before releasing the resource, or on learning that it was lost. */
  end(this: void): void;
}

/**
 * Records that the program now believes it has exclusive ownership of a resource, such as a lock or the leadership. The
 * property `oneOwner` checks it.
 *
 * ```ts
 * const owned = owning('ledger');
 * await book(job);
 * owned.end(); // before releasing the lock
 * ```
 */
export const owning: (name?: string) => Ownership = () => ({ end() {} });
