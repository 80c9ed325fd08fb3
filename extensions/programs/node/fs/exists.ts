import { calls } from './calls.ts';
import type { SystemCall } from './system-call.ts';

/** Returns the system call that checks whether a path exists. It yields false for an invalid path. */
export function exists(path?: unknown): SystemCall<boolean> {
  const check = (): boolean => {
    try {
      calls.access(path)();
      return true;
    } catch {
      return false;
    }
  };
  return Object.assign(check, { target: path });
}
