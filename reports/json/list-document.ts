import type { Listing } from '../run/listed-entries.ts';

/** One entry of `list --json`. */
export interface ListedDocument {
  readonly id: string;
  readonly summary: string;
  readonly requirements?: readonly string[];
  /** A property's kind: `always`, `eventually` or `sometimes`. */
  readonly kind?: string;
}

/** The output of `list --json`, with the requested lists. */
export interface ListDocument {
  readonly schema: 1;
  readonly scenarios?: readonly ListedDocument[];
  readonly properties?: readonly ListedDocument[];
  readonly mutants?: readonly ListedDocument[];
}

/** Converts one or more lists to the output of `list --json`. */
export function listDocument(listings: readonly Listing[]): ListDocument {
  return { schema: 1, ...Object.fromEntries(listings.map(({ subject, entries }) => [subject, entries])) };
}
