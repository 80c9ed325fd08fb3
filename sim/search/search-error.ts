/** Thrown if the model checker cannot search a system as it is written. */
export class SearchError extends Error {
  /** Whether a process or a property returned different results for the same arguments. */
  readonly isImpure: boolean;

  constructor(message: string, isImpure = false) {
    super(message);
    this.name = 'SearchError';
    this.isImpure = isImpure;
  }
}
