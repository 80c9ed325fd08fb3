import { calls } from './calls.ts';
import type { SystemCall } from './system-call.ts';

/** Whether a path exists; false for an invalid path. */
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
