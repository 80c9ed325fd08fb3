import { signatureOf } from '../../sim/index.ts';
import type { Violation } from '../../sim/index.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { RunFiles } from '../run/run-report.ts';
import type { ShrunkReport } from '../run/shrunk-report.ts';
import type { Seed } from '../seed.ts';

/**
 * The maximum number of stored failures. Further failures are only counted, which bounds a campaign's memory.
 */
const MAX_KEPT = 10_000;

/** The maximum number of distinct failure kinds. */
const MAX_KINDS = 1_000;

/**
 * A group of similar failures: they violate the same property at the same kind of node, with messages and
 * causes that differ only in names and numbers.
 */
export interface FailureKind {
  /** The text that identifies the group. */
  readonly signature: string;
  readonly property: string;
  /** The number of failures of this kind. */
  readonly failures: number;
  readonly first: CampaignFailure;
}

/** The serialisable state of a {@link FailureList}. */
export interface FailureListState {
  readonly count: number;
  readonly kept: readonly CampaignFailure[];
  readonly byProperty: readonly (readonly [string, number])[];
  readonly kinds: readonly FailureKind[];
}

/**
 * Stores a campaign's failures in seed order and groups them by kind, in bounded memory.
 *
 * `total` and `byProperty` count every failure. `kept` and `bySignature` have independent limits, so a kind
 * may have no stored failure, and a failure may belong to no stored kind.
 */
export class FailureList {
  private total = 0;
  private readonly kept: CampaignFailure[] = [];
  private readonly byProperty = new Map<string, number>();
  private readonly bySignature = new Map<string, FailureKind>();

  /** The total number of failures, including those that were not stored. */
  get count(): number {
    return this.total;
  }

  /** How often a property has failed. */
  of(property: string): number {
    return this.byProperty.get(property) ?? 0;
  }

  /** Returns the number of failures of each property that has failed, in order of first failure. */
  counts(): readonly (readonly [property: string, failures: number])[] {
    return [...this.byProperty];
  }

  /** How many kinds of failures a property has. */
  kindsOf(property: string): number {
    return this.kinds().filter((kind) => kind.property === property).length;
  }

  /** Whether the list has no failure of this violation's kind yet. */
  isNew(violation: CampaignFailure['violation']): boolean {
    return !this.bySignature.has(signatureOf(violation));
  }

  /** The kinds, in the order in which they were first seen. */
  kinds(): FailureKind[] {
    return [...this.bySignature.values()];
  }

  /** The stored failures, in seed order. Those beyond {@link MAX_KEPT} are only counted. */
  all(): CampaignFailure[] {
    return [...this.kept];
  }

  /** Adds the next failure. */
  add(failure: CampaignFailure): void {
    const { property } = failure.violation;
    this.total += 1;
    this.byProperty.set(property, this.of(property) + 1);
    if (this.kept.length < MAX_KEPT) this.kept.push(failure);
    const signature = signatureOf(failure.violation);
    const alike = this.bySignature.get(signature);
    if (alike !== undefined) this.bySignature.set(signature, { ...alike, failures: alike.failures + 1 });
    else if (this.bySignature.size < MAX_KINDS)
      this.bySignature.set(signature, { signature, property, failures: 1, first: failure });
  }

  /**
   * Merges the failures of the next runs from another list's state. `adopt` converts each failure before it
   * is stored.
   *
   * `add` counts only the stored failures, so the counts by property and by kind are then overwritten with
   * the sums of both lists. A new kind without a stored failure keeps a `first` that `adopt` has not
   * converted.
   */
  append(
    { count, kept, byProperty, kinds }: FailureListState,
    adopt: (failure: CampaignFailure) => CampaignFailure,
  ): void {
    const [timesBefore, kindsBefore] = [new Map(this.byProperty), new Map(this.bySignature)];
    for (const failure of kept) this.add(adopt(failure));
    // The other list only counted its failures beyond `MAX_KEPT`.
    this.total += count - kept.length;
    for (const [property, times] of byProperty)
      this.byProperty.set(property, (timesBefore.get(property) ?? 0) + times);
    for (const kind of kinds) {
      const { signature } = kind;
      const known = this.bySignature.get(signature);
      const failures = (kindsBefore.get(signature)?.failures ?? 0) + kind.failures;
      if (known !== undefined || this.bySignature.size < MAX_KINDS)
        this.bySignature.set(signature, { ...(known ?? kind), failures });
    }
  }

  /** Returns the state that {@link FailureList.append} takes. */
  state(): FailureListState {
    return { count: this.total, kept: this.all(), byProperty: [...this.byProperty], kinds: this.kinds() };
  }
}

/** A run of a campaign that violated a property. */
export interface CampaignFailure {
  readonly seed: Seed;
  readonly violation: Violation;
  /** The number of events up to the violation. */
  readonly events: number;
  /** The number of faults in the run's plan. */
  readonly faults: number;
  /** The number of faults and requests that were skipped in the run. */
  readonly skipped: number;
  readonly files: RunFiles;
  /**
   * The causal chain from a fault to the violation. Only a campaign's first failure has it, unless its files
   * were not written.
   */
  readonly chain?: readonly ChainStep[];
  /** The result of shrinking the failure. Absent if shrinking was not attempted or did not succeed. */
  readonly shrunk?: ShrunkReport;
}
