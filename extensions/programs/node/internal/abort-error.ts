class AbortError extends Error {
  readonly code = 'ABORT_ERR';
  override readonly name = 'AbortError';
}

/** The error of an operation aborted by a signal. */
export function abortError({ reason }: { readonly reason?: unknown } = {}): Error {
  return new AbortError('The operation was aborted', reason === undefined ? {} : { cause: reason });
}
