import { moment } from '../primitives/clock/duration.ts';
import type { Clue } from '../primitives/process/clue.ts';
import { acceptedProperty } from '../checks/property/accepted-failure.ts';
import { UNCHECKED, gapId, isClaimId } from '../checks/property/claim.ts';
import type { Micros } from '../primitives/clock/micros.ts';
import type { AcceptedFailure, AcceptedResult } from '../checks/property/accepted-failure.ts';

/** The texts by which a violation is recognised. */
export interface Signatures {
  readonly signature: string;
  /** See {@link AcceptedFailures.isRepeated}. */
  readonly outline: string;
  /** The signature of a broader entry that matches too, if there can be one. */
  readonly withoutCause?: string;
}

/** Records which of the accepted failures one run has. */
export class AcceptedFailures {
  private readonly bySignature: Map<string, AcceptedResult>;
  private readonly properties: ReadonlySet<string>;
  private readonly hasGaps: boolean;
  /** The outlines of the violations that have been accepted. */
  private readonly outlines = new Set<string>();

  constructor(accept: readonly AcceptedFailure[]) {
    this.bySignature = new Map(accept.map(({ failure, reason }) => [failure, { failure, reason }]));
    this.properties = new Set(accept.map(acceptedProperty));
    this.hasGaps = accept.some(({ failure }) => failure.startsWith(UNCHECKED));
  }

  get results(): readonly AcceptedResult[] {
    return [...this.bySignature.values()];
  }

  /** Whether some failure of this property is accepted. */
  concerns(property: string): boolean {
    return this.properties.has(property);
  }

  /**
   * Whether a violation with this outline has been accepted before. An invariant reports its violation after each step, and
   * the outline is its signature without the details that are expensive to find.
   */
  isRepeated(outline: string): boolean {
    return this.outlines.has(outline);
  }

  /** Whether an entry has exactly this signature. */
  has(signature: string): boolean {
    return this.bySignature.has(signature);
  }

  /** Records a violation. Returns whether it is the first occurrence of an accepted failure, a later one, or neither. */
  record(
    { signature, outline, withoutCause = signature }: Signatures,
    occurrence: NonNullable<AcceptedResult['first']>,
  ): 'first' | 'later' | 'not-accepted' {
    const entry = this.bySignature.get(signature) ?? this.bySignature.get(withoutCause);
    if (entry === undefined) return 'not-accepted';
    this.outlines.add(outline);
    const { failure, first = occurrence, narrower = [] } = entry;
    const isNewCause = failure !== signature && !narrower.includes(signature);
    this.bySignature.set(failure, {
      ...entry,
      first,
      ...(isNewCause && { narrower: [...narrower, signature] }),
    });
    return entry.first === undefined ? 'first' : 'later';
  }

  /** Like {@link AcceptedFailures.record}, for a check of a property that is undecided for this reason. */
  recordGap(property: string, reason: string, atMicros: Micros): 'first' | 'later' | 'not-accepted' {
    if (!this.hasGaps) return 'not-accepted';
    const id = gapId(property, reason);
    return this.record({ signature: id, outline: id }, { atMicros, message: reason });
  }

  /** Records that the run ends at an accepted failure of this property. Returns false if the run has had none. */
  endAt(property: string): boolean {
    const entry = this.results.find((each) => each.first && acceptedProperty(each) === property);
    if (entry?.first === undefined) return false;
    this.bySignature.set(entry.failure, { ...entry, first: { ...entry.first, endsRun: true } });
    return true;
  }

  /** Names the accepted failures so far, because a later violation may be their consequence. */
  clues(): readonly Clue[] {
    const lines = this.results.flatMap(({ failure, first }) =>
      first === undefined || isClaimId(failure)
        ? []
        : [`an accepted failure came first, at ${moment(first.atMicros)}: ${first.message}`],
    );
    return lines.length === 0 ? [] : [{ label: 'accepted', lines }];
  }
}
