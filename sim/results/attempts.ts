/** What can be tried in a run: requests of the plan, operations of clients, and connections of programs to each other. */
export type AttemptKind = 'requests' | 'operations' | 'connections';

/** What was tried, and what came of it. What was still open as the run ended does not count. */
interface Outcomes {
  readonly tried: number;
  readonly succeeded: number;
  /** Why the others did not succeed, the most frequent reason first. */
  readonly failures: readonly FailedAttempts[];
}

/** What was tried in a run of one kind. */
export interface Attempts extends Outcomes {
  readonly kind: AttemptKind;
  /** The same for each thing that was asked for; absent: these are not told apart. */
  readonly alike?: readonly AlikeAttempts[];
  /** Set if a request with credentials that were never refused has succeeded. */
  readonly hasAuthenticated?: true;
}

/** Attempts to do the same. */
export interface AlikeAttempts extends Outcomes {
  /** Such as `POST http://server:8080/orders`. */
  readonly what: string;
}

/** Attempts that failed for the same reason. */
export interface FailedAttempts {
  /** In the same words for all of them, such as `ECONNREFUSED`. */
  readonly reason: string;
  /** What the first of them was told. */
  readonly first: string;
  readonly times: number;
}

/** Other reasons, and other things that were asked for, are counted together: they can have any text. */
const MAX_REASONS = 20;
const MAX_SIMILAR = 100;
const OTHERS = 'other reasons';
const OTHER_ATTEMPTS = 'others';

class OutcomeCounter {
  private tried = 0;
  private succeeded = 0;
  private readonly failures = new Map<string, FailedAttempts>();

  succeed(times = 1): void {
    this.tried += times;
    this.succeeded += times;
  }

  fail(reason: string, first = reason, times = 1): void {
    this.tried += times;
    const known = this.failures.has(reason) || this.failures.size < MAX_REASONS ? reason : OTHERS;
    const before = this.failures.get(known) ?? { reason: known, first, times: 0 };
    this.failures.set(known, { ...before, times: before.times + times });
  }

  /** Adds what was counted elsewhere. */
  add({ succeeded, failures }: Outcomes): void {
    this.succeed(succeeded);
    for (const { reason, first, times } of failures) this.fail(reason, first, times);
  }

  get outcomes(): Outcomes {
    const { tried, succeeded } = this;
    return { tried, succeeded, failures: [...this.failures.values()].sort((a, b) => b.times - a.times) };
  }
}

/** Adds up attempts of one kind. */
export class AttemptCounter {
  private readonly kind: AttemptKind;
  private readonly all = new OutcomeCounter();
  private readonly alike = new Map<string, OutcomeCounter>();
  /** Whether something was added that does not tell them apart: then it is not known of any whether it has succeeded. */
  private isMixed = false;
  /** See {@link Attempts.hasAuthenticated}. */
  hasAuthenticated = false;

  constructor(kind: AttemptKind) {
    this.kind = kind;
  }

  succeed(times = 1): void {
    this.all.succeed(times);
  }

  fail(reason: string, first = reason, times = 1): void {
    this.all.fail(reason, first, times);
  }

  /** Counts those that ask for the same; they count among all only if they are counted there, too. */
  of(what: string): OutcomeCounter {
    const known = this.alike.has(what) || this.alike.size < MAX_SIMILAR ? what : OTHER_ATTEMPTS;
    const counter = this.alike.get(known) ?? new OutcomeCounter();
    this.alike.set(known, counter);
    return counter;
  }

  /** Adds what was counted elsewhere. */
  add(attempts: Attempts): void {
    this.all.add(attempts);
    this.hasAuthenticated ||= attempts.hasAuthenticated === true;
    if (attempts.alike === undefined) this.isMixed = true;
    for (const each of attempts.alike ?? []) this.of(each.what).add(each);
  }

  /** Null: nothing was tried. */
  get attempts(): Attempts | null {
    const { kind, alike, isMixed } = this;
    const { outcomes } = this.all;
    if (outcomes.tried === 0) return null;
    if (isMixed || alike.size === 0) return { kind, ...outcomes };
    return {
      kind,
      ...outcomes,
      alike: [...alike].map(([what, counter]) => ({ what, ...counter.outcomes })),
      ...(this.hasAuthenticated && { hasAuthenticated: true }),
    };
  }
}
