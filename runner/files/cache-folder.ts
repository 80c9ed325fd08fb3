import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import type { Host } from '../host/host.ts';

/** Returns the path of a folder in the user's cache, outside any project. */
export function cacheFolder(name: string, { XDG_CACHE_HOME: given = '' }: Host['environment']): string {
  return join(isAbsolute(given) ? given : join(homedir(), '.cache'), 'lockstep', name);
}
