/**
 * The kinds of attempt that a run counts: requests of the plan, operations of clients, and connections
 * between programs.
 */
export type AttemptKind = 'requests' | 'operations' | 'connections';

/**
 * The numbers of attempts and their outcomes. Attempts that were still pending at the end of the run are not
 * counted.
 */
interface Outcomes {
  readonly tried: number;
  readonly succeeded: number;
  /** The failed attempts, grouped by reason, the most frequent first. */
  readonly failures: readonly FailedAttempts[];
}

/** The attempts of one kind in a run, with their outcomes. */
export interface Attempts extends Outcomes {
  readonly kind: AttemptKind;
  /**
   * The outcomes for each distinct target, such as an HTTP route. Absent if targets are not distinguished.
   */
  readonly alike?: readonly AlikeAttempts[];
  /** Set if a request with credentials succeeded, and those credentials were never rejected in the run. */
  readonly hasAuthenticated?: true;
}

/** The attempts that have the same target, with their outcomes. */
export interface AlikeAttempts extends Outcomes {
  /** The target, such as `POST http://server:8080/orders`. */
  readonly what: string;
}

/** Attempts that failed for the same reason. */
export interface FailedAttempts {
  /** The reason that all of them share, such as `ECONNREFUSED`. */
  readonly reason: string;
  /** The full error message of the first one. */
  readonly first: string;
  readonly times: number;
}

/**
 * The maximum number of distinct failure reasons that are counted separately. Reasons and targets can be
 * arbitrary text, so those beyond their limits are counted together.
 */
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

  /** Adds the outcomes of another counter. */
  add({ succeeded, failures }: Outcomes): void {
    this.succeed(succeeded);
    for (const { reason, first, times } of failures) this.fail(reason, first, times);
  }

  get outcomes(): Outcomes {
    const { tried, succeeded } = this;
    return { tried, succeeded, failures: [...this.failures.values()].sort((a, b) => b.times - a.times) };
  }
}

/** Counts the attempts of one kind, in total and for each target. */
export class AttemptCounter {
  private readonly kind: AttemptKind;
  private readonly all = new OutcomeCounter();
  private readonly alike = new Map<string, OutcomeCounter>();
  /** Whether attempts without targets were added, which makes the counts for each target incomplete. */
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

  /** Returns the counter for one target. It does not update the total, which the caller must count too. */
  of(what: string): OutcomeCounter {
    const known = this.alike.has(what) || this.alike.size < MAX_SIMILAR ? what : OTHER_ATTEMPTS;
    const counter = this.alike.get(known) ?? new OutcomeCounter();
    this.alike.set(known, counter);
    return counter;
  }

  /** Adds the attempts of another counter. */
  add(attempts: Attempts): void {
    this.all.add(attempts);
    this.hasAuthenticated ||= attempts.hasAuthenticated === true;
    if (attempts.alike === undefined) this.isMixed = true;
    for (const each of attempts.alike ?? []) this.of(each.what).add(each);
  }

  /** The counted attempts, or null if there were none. */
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
