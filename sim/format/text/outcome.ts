/** What became of a request that did not succeed. Without an answer, it may have been carried out all the same. */
export function outcomeOf(code: string): string {
  // It never left its client, so nobody has refused it.
  if (code === 'CLIENT_QUEUE_FULL') return 'not sent';
  return code === 'TIMEOUT' || code === 'NO_ANSWER' ? 'without a response' : 'refused';
}
