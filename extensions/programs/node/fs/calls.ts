import { contentCalls } from './content-calls.ts';
import { directoryCalls } from './directory-calls.ts';
import { metadataCalls } from './metadata-calls.ts';

/**
 * The `fs` functions. Each validates its arguments and returns the system call, to be run synchronously or
 * asynchronously. All forms of a function thus throw the same errors, at the time of the call.
 *
 * `sync.ts`, `fs.ts` and `promises.ts` derive those forms. List one that changes the disk in `disk-uses.ts`.
 */
export const calls = { ...contentCalls, ...directoryCalls, ...metadataCalls };
