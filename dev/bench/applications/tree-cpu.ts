import { readFileSync, readdirSync } from 'node:fs';

/** The length of a clock tick in milliseconds. `USER_HZ` is 100 on Linux. */
const TICK_MS = 10;

/**
 * Returns the CPU time of all descendant processes in milliseconds, including those that have exited and been
 * reaped. Linux only.
 */
export function descendantsCpuMs(): number {
  const all = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? (statOf(name) ?? []) : []));
  const below = (pid: number): number =>
    all
      .filter(({ parent }) => parent === pid)
      .reduce((sum, child) => sum + child.own + child.ended + below(child.pid), 0);
  return TICK_MS * ((all.find(({ pid }) => pid === process.pid)?.ended ?? 0) + below(process.pid));
}

/** Returns a process's parent and CPU times in ticks, or null if the process no longer exists. */
function statOf(pid: string): { pid: number; parent: number; own: number; ended: number } | null {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // Fields are numbered as in proc_pid_stat(5). The second field may contain spaces.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const field = (number: number): number => Number(fields[number - 3]);
    return { pid: Number(pid), parent: field(4), own: field(14) + field(15), ended: field(16) + field(17) };
  } catch {
    return null;
  }
}
