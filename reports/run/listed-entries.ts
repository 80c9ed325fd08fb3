/** A scenario, property or known bug, as the `list` command shows it. */
export interface ListedEntry {
  readonly id: string;
  /** A one-sentence description. */
  readonly summary: string;
  readonly requirements: readonly string[];
  /** A property's kind: `always`, `eventually` or `sometimes`. */
  readonly kind?: string;
  /** A property's tier, if it declares one, such as `guarantee`. */
  readonly tier?: string;
}

/** One list of the `list` command: all scenarios, all properties or all known bugs. */
export interface Listing {
  readonly subject: 'scenarios' | 'properties' | 'mutants';
  readonly entries: readonly ListedEntry[];
}
