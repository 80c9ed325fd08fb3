/** The main property of each headline, with the timers and kinds of message that only its subsystem uses. */
const SERVED_BY: readonly (readonly [property: string, subjects: RegExp])[] = [
  ['one-leader-per-term', /^(election|transfer|vote|vote-response|timeout-now)$/],
  ['converges-in-3s', /^(beat|expiry|repair|sync-request|sync-response)$/],
  ['warns-when-leaderless', /^leaderless$/],
  ['join-rejects-initialised', /^join/],
];

/** Returns the documented property that depends on a timer or a kind of message, if there is exactly one. */
export function propertyServedBy(subject: string): string | undefined {
  return SERVED_BY.find(([, subjects]) => subjects.test(subject))?.[0];
}
