import { readFileSync, readdirSync } from 'node:fs';

/** `USER_HZ` is 100 on every Linux. */
const TICK_MS = 10;

/** The CPU time of all processes below this one, including those that have ended and were waited for. Linux only. */
export function descendantsCpuMs(): number {
  const all = readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? (statOf(name) ?? []) : []));
  const below = (pid: number): number =>
    all
      .filter(({ parent }) => parent === pid)
      .reduce((sum, child) => sum + child.own + child.ended + below(child.pid), 0);
  return TICK_MS * ((all.find(({ pid }) => pid === process.pid)?.ended ?? 0) + below(process.pid));
}

/** The times are in ticks. Null: the process has gone. */
function statOf(pid: string): { pid: number; parent: number; own: number; ended: number } | null {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The numbers are those of proc_pid_stat(5); the second field may contain spaces.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const field = (number: number): number => Number(fields[number - 3]);
    return { pid: Number(pid), parent: field(4), own: field(14) + field(15), ended: field(16) + field(17) };
  } catch {
    return null;
  }
}
