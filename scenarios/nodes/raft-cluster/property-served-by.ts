/**
 * For each of the four main properties, a pattern that matches the names of the timers and kinds of message
 * that only its mechanism uses.
 */
const SERVED_BY: readonly (readonly [property: string, subjects: RegExp])[] = [
  ['one-leader-per-term', /^(election|transfer|vote|vote-response|timeout-now)$/],
  ['converges-in-3s', /^(beat|expiry|repair|sync-request|sync-response)$/],
  ['warns-when-leaderless', /^leaderless$/],
  ['join-rejects-initialised', /^join/],
];

/**
 * Returns the id of the main property (such as one-leader-per-term) whose mechanism uses this timer or kind
 * of message, or undefined if it serves none of the four in particular.
 */
export function propertyServedBy(subject: string): string | undefined {
  return SERVED_BY.find(([, subjects]) => subjects.test(subject))?.[0];
}
