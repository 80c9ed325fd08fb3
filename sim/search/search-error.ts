/** A system cannot be searched as it is. */
export class SearchError extends Error {
  /** Whether a process or a property has given another result for the same arguments. */
  readonly isImpure: boolean;

  constructor(message: string, isImpure = false) {
    super(message);
    this.name = 'SearchError';
    this.isImpure = isImpure;
  }
}
