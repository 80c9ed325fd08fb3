/** The usual words for a request that was not performed. */
const REFUSAL =
  /^(?:busy|refused?|reject(?:ed)?|denied|declined|unavailable|err(?:or)?|fail(?:ed|ure)?|abort(?:ed)?|nack|retry|try.?again|time.?out|not.?(?:ready|leader|primary))$/i;

/** The fields in which a response names its kind, or wraps the result of a call or the body of an HTTP response. */
const TELLING_FIELDS = ['kind', 'type', 'status', 'outcome', 'result', 'body', 'ok', 'success'];

/** Whether a response looks as if its request was not performed. That is a guess, which may only lead to a warning. */
export function looksLikeRefusal(response: unknown): boolean {
  if (typeof response === 'string') return REFUSAL.test(response);
  if (typeof response !== 'object' || response === null) return response === false;
  const fields = response as Readonly<Record<string, unknown>>;
  return Boolean(fields['error']) || TELLING_FIELDS.some((name) => looksLikeRefusal(fields[name]));
}
