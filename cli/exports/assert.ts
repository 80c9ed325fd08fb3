/**
 * `import … from 'lockstep/assert'`: assertions for production code. They do nothing there; where Lockstep runs the program, they
 * are checked and become a part of the run. It has no dependencies.
 */

/** Must be true whenever it is reached: `always('a lease has one holder', holders.length <= 1, { holders })`. */
export const always: (sentence: string, condition: unknown, details?: unknown) => void = () => {};

/**
 * Should be true in some run: `sometimes('a lease expires while its holder waits', expired)`. The system's module lists the
 * sentence among its properties, as `sometimes('…')`, and a campaign says whether that has happened.
 */
export const sometimes: (sentence: string, condition: unknown, details?: unknown) => void = () => {};

/** Should be reached in some run: as `sometimes` with a condition that is true. */
export const reachable: (sentence: string, details?: unknown) => void = () => {};

/** Tells something about the program, as JSON: it appears in the trace, and monitors see it. */
export const note: (observation: unknown) => void = () => {};

/** An operation of a client whose outcome is not known yet. */
export interface StartedOperation {
  /** It has happened, and this is the answer. */
  ok(result?: unknown): void;
  /** It certainly has had no effect. Where that is not certain, as after a timeout, call neither. */
  fail(): void;
}

/**
 * Records an operation of a client: `const write = operation({ kind: 'write', value: 7 })`, and `write.ok()` once it has been
 * answered. The system's module names the model that the operations are checked against, as `linearizable(register)`.
 */
export const operation: (input: unknown) => StartedOperation = () => ({ ok() {}, fail() {} });

/** A job has had its effect: `done(job.id)`. The properties `doneAtLeastOnce` and `doneAtMostOnce` count these. */
export const done: (job: string | number) => void = () => {};

/** What a program owns for now. */
export interface Ownership {
  /** It is about to release it, or has learnt that it has lost it. */
  end(this: void): void;
}

/**
 * The program believes from now on that it alone owns something, such as a lock or the lead: `const owned = owning('lock')`, and
 * `owned.end()` before it releases it. The property `oneOwner` checks that.
 */
export const owning: (name?: string) => Ownership = () => ({ end() {} });
