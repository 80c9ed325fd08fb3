/**
 * An input that a system may depend on. The model checker first assumes that the system uses none of them,
 * because each multiplies the number of states.
 *
 * - `now`: a process reads its clock.
 * - `times`: a property reads a clock.
 * - `incarnation`: a process uses its incarnation.
 * - `id`: a process stores the id of an external request.
 * - `responses`: a property reads the responses.
 */
export type Need = 'now' | 'times' | 'incarnation' | 'id' | 'responses';

/**
 * The optimistic assumptions of the model checker. Every step checks them, and the search restarts if one
 * turns out to be wrong.
 */
export interface Assumptions {
  /** The optional inputs that the system is known to use. It is assumed to use no others. */
  readonly needs: readonly Need[];
  /**
   * The pairs of nodes that are known not to be interchangeable, lower index first. All other pairs are
   * assumed to be. Null disables symmetry reduction.
   */
  readonly unlike: readonly (readonly [number, number])[] | null;
}

/** Thrown when an assumption of the search turns out to be wrong. It carries the corrected assumptions. */
export class WrongAssumptionError extends Error {
  readonly corrected: Assumptions;

  constructor(corrected: Assumptions) {
    super('an assumption of the search is wrong');
    this.corrected = corrected;
  }
}

/** A placeholder for a number that the system is assumed not to read. Any use of it calls `onRead`. */
export class ReadTrap {
  private readonly onRead: () => never;

  constructor(onRead: () => never) {
    this.onRead = onRead;
  }

  read(): never {
    return this.onRead();
  }

  [Symbol.toPrimitive](): never {
    return this.onRead();
  }

  toJSON(): never {
    return this.onRead();
  }
}

/** Detects whether a system's code uses an input that the search assumes it does not. */
export class NeedWatch {
  private readonly assumptions: Assumptions;
  private error: WrongAssumptionError | null = null;

  constructor(assumptions: Assumptions) {
    this.assumptions = assumptions;
  }

  has(need: Need): boolean {
    return this.assumptions.needs.includes(need);
  }

  /**
   * Asserts that the search models all the given inputs.
   *
   * @throws {WrongAssumptionError} if it does not
   */
  expect(...needs: readonly Need[]): void {
    if (!needs.every((need) => this.has(need))) this.fail(needs);
  }

  /**
   * Returns the placeholder that a process receives instead of a number, or null if it is known to need the
   * real number.
   */
  placeholder(need: Need): number | null {
    const unread: unknown = new ReadTrap(() => this.fail([need]));
    return this.has(need) ? null : (unread as number);
  }

  /**
   * Rethrows a wrong assumption, in case the system's code has caught it.
   *
   * @throws {WrongAssumptionError} if one was detected
   */
  check(): void {
    if (this.error !== null) throw this.error;
  }

  private fail(needs: readonly Need[]): never {
    const all = [...new Set([...this.assumptions.needs, ...needs])];
    this.error ??= new WrongAssumptionError({ ...this.assumptions, needs: all });
    throw this.error;
  }
}
