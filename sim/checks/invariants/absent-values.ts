import type { ObligationResult } from '../property/obligations.ts';

/** Matches the comparison of a field with a whole number or a word, such as `role === 'leader'`. */
const COMPARISON = /\b([a-z]\w*)\s*[!=]==?\s*(?:(\d+)\b|(['"])([\w-]+)\3)/gi;

type Literal = string | number;

/** What the probes of one run have seen of a value with which a condition compares a field. */
interface Comparison {
  readonly field: string;
  readonly literal: Literal;
  isPresent: boolean;
  /** The value that was probably meant, if the field has had one. */
  similar: Literal | null;
}

/**
 * Finds the values that a condition expects but never reads, although the field has a similar one that it ignores.
 * Such a comparison usually filters out everything that was to be checked.
 */
export class AbsentValues {
  private readonly property: string;
  private readonly comparisons: readonly Comparison[];

  /** `source` is the text of the condition's functions. */
  constructor(property: string, source: string) {
    this.property = property;
    this.comparisons = Array.from(source.matchAll(COMPARISON), (match) => ({
      field: match[1] ?? '',
      literal: match[4] ?? Number(match[2]),
      isPresent: false,
      similar: null,
    }));
  }

  /** Records a value that the condition has read. */
  record(field: string, value: unknown): void {
    if (typeof value !== 'string' && typeof value !== 'number') return;
    const ofField = this.comparisons.filter((each) => each.field === field);
    const isKnown = ofField.some(({ literal }) => literal === value);
    for (const each of ofField) {
      each.isPresent ||= each.literal === value;
      if (!isKnown && areSimilar(field, each.literal, value)) each.similar ??= value;
    }
  }

  /** Returns an obligation for each value that was present or is suspect: that some check of the campaign reads it. */
  obligations(): readonly ObligationResult[] {
    const judged = this.comparisons.filter(({ isPresent, similar }) => isPresent || similar !== null);
    const results = judged.map(({ field, literal, isPresent, similar }): ObligationResult => {
      const id = `the ${field} ${JSON.stringify(literal)} that ${this.property} looks for`;
      if (isPresent) return { id, isMet: true, reason: '' };
      const remedy = `It has read ${JSON.stringify(similar)} instead.`;
      return { id, isMet: false, reason: 'is never found', remedy, isWarning: true };
    });
    return [...new Map(results.map((each) => [each.id, each])).values()];
  }
}

/** Two values are similar if they differ only in type or letter case, or if both are HTTP statuses of success. */
function areSimilar(field: string, literal: Literal, value: Literal): boolean {
  if (String(literal).toLowerCase() === String(value).toLowerCase()) return true;
  return field === 'status' && [literal, value].every((status) => /^2\d\d$/.test(String(status)));
}
