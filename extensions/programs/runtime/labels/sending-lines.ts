import { currentProgramOrNull } from '../current.ts';
import { captureStack } from '../origins.ts';

/** Query builders put dozens of frames between the user's code and the socket. */
const MAX_FRAMES = 60;

/** A pool that gets a connection back may at once send a statement for which other code has been waiting. */
const RELEASE = /^\s+at \S*release\w* /im;

/** By segment: finds the line of the project that has sent it. Formatting a stack is slow, and few are shown. */
const finders = new WeakMap<object, () => string | null>();

/** Remembers the code that is sending a segment. It is slow, so call it only in a traced run. */
export function recordSender(segment: object): void {
  const locations = currentProgramOrNull()?.sourceLocations ?? null;
  if (locations === null) return;
  const error = captureStack(MAX_FRAMES);
  finders.set(segment, () => (RELEASE.test(error.stack ?? '') ? null : locations.firstOwnLocation(error)));
}

/** Gives a segment that was joined from several the sender of its first piece, and returns it. */
export function withSenderOf<Joined extends object>(first: object, joined: Joined): Joined {
  const finder = finders.get(first);
  if (finder !== undefined) finders.set(joined, finder);
  return joined;
}

/** Returns the line that has sent a segment, as ` (server.js:10)`, or nothing if none of the project's code was running. */
export function formatSender(segment: object): string {
  const place = finders.get(segment)?.() ?? null;
  return place === null ? '' : ` (${place.replace(/:\d+$/, '')})`;
}
