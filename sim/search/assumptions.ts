/**
 * What a system may or may not look at. The search begins without each of them, because it multiplies the states.
 * - `now`: a process reads its clock.
 * - `times`: a property reads a clock.
 * - `incarnation`: a process uses its incarnation.
 * - `id`: a process keeps the id of a request from outside.
 * - `responses`: a property reads what was answered.
 */
export type Need = 'now' | 'times' | 'incarnation' | 'id' | 'responses';

/** What a search takes for granted. Every step checks it, and the search begins anew where it turns out wrong. */
export interface Assumptions {
  /** The system looks at nothing else. */
  readonly needs: readonly Need[];
  /** Pairs of nodes that cannot be exchanged for each other, the lower one first; all others can. Null: none can. */
  readonly unlike: readonly (readonly [number, number])[] | null;
}

/** Thrown where an assumption has turned out wrong. */
export class WrongAssumption extends Error {
  readonly corrected: Assumptions;

  constructor(corrected: Assumptions) {
    super('an assumption of the search is wrong');
    this.corrected = corrected;
  }
}

/** Stands in for a number that the system is assumed not to look at, and notices every use of it. */
export class Unread {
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

/** Checks what code of a system looks at. */
export class NeedWatch {
  private readonly assumptions: Assumptions;
  private wrong: WrongAssumption | null = null;

  constructor(assumptions: Assumptions) {
    this.assumptions = assumptions;
  }

  has(need: Need): boolean {
    return this.assumptions.needs.includes(need);
  }

  /** @throws {WrongAssumption} unless the search reckons with all of them */
  expect(...needs: readonly Need[]): void {
    if (!needs.every((need) => this.has(need))) this.fail(needs);
  }

  /** What a process gets instead of a number; null if it needs the number. */
  standIn(need: Need): number | null {
    const unread: unknown = new Unread(() => this.fail([need]));
    return this.has(need) ? null : (unread as number);
  }

  /** @throws {WrongAssumption} again, in case the system has caught it */
  check(): void {
    if (this.wrong !== null) throw this.wrong;
  }

  private fail(needs: readonly Need[]): never {
    const all = [...new Set([...this.assumptions.needs, ...needs])];
    this.wrong ??= new WrongAssumption({ ...this.assumptions, needs: all });
    throw this.wrong;
  }
}
