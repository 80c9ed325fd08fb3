/**
 * Returns how reports label a failed request with this error code: `not sent`, `without a response` or
 * `refused`. A request without a response may still have been executed.
 */
export function outcomeOf(code: string): string {
  if (code === 'CLIENT_QUEUE_FULL') return 'not sent';
  return code === 'TIMEOUT' || code === 'NO_ANSWER' ? 'without a response' : 'refused';
}
