import { met, warning } from '../property/claim.ts';
import type { Claim } from '../property/claim.ts';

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

  /** Warns of each suspect value, unless some check of the campaign reads it. */
  claims(): readonly Claim[] {
    return this.comparisons.flatMap(({ field, literal, isPresent, similar }) => {
      const subject = `the ${field} ${JSON.stringify(literal)} that ${this.property} looks for`;
      if (isPresent) return met(subject);
      const remedy = `It has read ${JSON.stringify(similar)} instead.`;
      return similar === null ? [] : warning(subject, 'is never found', remedy);
    });
  }
}

/** Two values are similar if they differ only in type or letter case, or if both are HTTP statuses of success. */
function areSimilar(field: string, literal: Literal, value: Literal): boolean {
  if (String(literal).toLowerCase() === String(value).toLowerCase()) return true;
  return field === 'status' && [literal, value].every((status) => /^2\d\d$/.test(String(status)));
}
