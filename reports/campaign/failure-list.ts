import { signatureOf } from '../../sim/index.ts';
import type { Violation } from '../../sim/index.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { RunFiles } from '../run/run-report.ts';
import type { ShrunkReport } from '../run/shrunk-report.ts';
import type { Seed } from '../seed.ts';

/** Failures that are kept; the others are only counted, which bounds the memory of a campaign. */
const MAX_KEPT = 10_000;

/** Kinds of failures that are distinguished. */
const MAX_KINDS = 1_000;

/** Failures that are alike: of the same property, at the same kind of place, in the same words. */
export interface FailureKind {
  /** What they have in common, in words. */
  readonly signature: string;
  readonly property: string;
  /** How many there are. */
  readonly failures: number;
  readonly first: CampaignFailure;
}

/** What is kept of the failures of a campaign, as plain data. */
export interface FailureListState {
  readonly count: number;
  readonly kept: readonly CampaignFailure[];
  readonly byProperty: readonly (readonly [string, number])[];
  readonly kinds: readonly FailureKind[];
}

/** The failures of a campaign, in order of seed, and how they fall into kinds; in bounded memory. */
export class FailureList {
  private total = 0;
  private readonly kept: CampaignFailure[] = [];
  private readonly byProperty = new Map<string, number>();
  private readonly bySignature = new Map<string, FailureKind>();

  /** Goes on from what was kept before. */
  static from({ count, kept, byProperty, kinds }: FailureListState): FailureList {
    const list = new FailureList();
    list.total = count;
    list.kept.push(...kept);
    for (const [property, times] of byProperty) list.byProperty.set(property, times);
    for (const kind of kinds) list.bySignature.set(kind.signature, kind);
    return list;
  }

  /** How many there are, kept or not. */
  get count(): number {
    return this.total;
  }

  /** How often a property has failed. */
  of(property: string): number {
    return this.byProperty.get(property) ?? 0;
  }

  /** How often each has failed of the properties that have, in the order in which they did first. */
  counts(): readonly (readonly [property: string, failures: number])[] {
    return [...this.byProperty];
  }

  /** How many kinds of failures a property has. */
  kindsOf(property: string): number {
    return this.kinds().filter((kind) => kind.property === property).length;
  }

  /** Whether there was none of this kind so far. */
  isNew(violation: CampaignFailure['violation']): boolean {
    return !this.bySignature.has(signatureOf(violation));
  }

  /** The kinds, in the order in which they were first seen. */
  kinds(): FailureKind[] {
    return [...this.bySignature.values()];
  }

  /** The first failures, in order of seed. */
  all(): CampaignFailure[] {
    return [...this.kept];
  }

  /** Adds the next. */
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

  /** Adds the failures that another list has of the runs that come next; `adopted`: what each is to be here. */
  append(
    { count, kept, byProperty, kinds }: FailureListState,
    adopted: (failure: CampaignFailure) => CampaignFailure,
  ): void {
    const [timesBefore, kindsBefore] = [new Map(this.byProperty), new Map(this.bySignature)];
    for (const failure of kept) this.add(adopted(failure));
    // Those beyond the first ten thousand were only counted.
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

  /** What has to be kept, to go on later. */
  state(): FailureListState {
    return { count: this.total, kept: this.all(), byProperty: [...this.byProperty], kinds: this.kinds() };
  }
}

/** A run of a campaign that violated a property. */
export interface CampaignFailure {
  readonly seed: Seed;
  readonly violation: Violation;
  /** Events up to the violation. */
  readonly events: number;
  /** Faults in the run's plan. */
  readonly faults: number;
  /** Faults and requests that could not happen in it. */
  readonly skipped: number;
  readonly files: RunFiles;
  /** The way from a fault to the violation; absent where its files were not written, and in older records. */
  readonly chain?: readonly ChainStep[];
  /** What shrinking has made of it; absent: it was not tried, or has led to nothing. */
  readonly shrunk?: ShrunkReport;
}
