import { fsConstants } from '../../os/linux/constants.ts';
import type { DiskUse } from '../../os/disk/call-time.ts';
import { flagsOf } from './arguments.ts';
import type { SystemCall } from './system-call.ts';

const MODIFYING_CALLS = new Set(
  `chmod chown copyFile fchmod fchown ftruncate futimes lchown link lutimes mkdir mkdtemp rename rm rmdir symlink truncate unlink
  utimes write writeFile writev`.split(/\s+/),
);
/** Functions that modify the path in their second argument. */
const TARGET_IS_SECOND_ARGUMENT = new Set(['copyFile', 'symlink']);
/** The `fs` functions to which no disk latency is added. A sync models its own latency. */
const WITHOUT_DISK = new Set(['close', 'fdatasync', 'fsync']);

function useOf(name: string, [, flags]: readonly unknown[]): DiskUse {
  if (WITHOUT_DISK.has(name)) return 'none';
  const creates = name === 'open' && (flagsOf(flags) & (fsConstants.O_CREAT | fsConstants.O_TRUNC)) !== 0;
  return creates || MODIFYING_CALLS.has(name) ? 'change' : 'read';
}

function targetOf(name: string, given: readonly unknown[]): unknown {
  // Closing a file needs no request to a file server.
  return name === 'close' ? undefined : given[TARGET_IS_SECOND_ARGUMENT.has(name) ? 1 : 0];
}

/** Marks a system call as modifying `target`. */
export function markAsChange<R>(target: unknown, call: () => R): SystemCall<R> {
  return Object.assign(call, { use: 'change', target } as const);
}

/**
 * Wraps the `fs` functions so that each system call that they prepare states whether it reads or changes the
 * disk (`use`), and which path or descriptor it acts on (`target`). These determine the call's latency.
 */
export function withDiskUses<C extends Record<string, (...given: never[]) => SystemCall<unknown>>>(
  calls: C,
): C {
  const entries = Object.entries(calls).map(([name, call]) => [
    name,
    (...given: never[]) =>
      Object.assign(call(...given), { use: useOf(name, given), target: targetOf(name, given) }),
  ]);
  return Object.fromEntries(entries) as C;
}
