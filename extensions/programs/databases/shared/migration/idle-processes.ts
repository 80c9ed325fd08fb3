import { readFileSync, readdirSync } from 'node:fs';

const POLL_MS = 1000;
/** Timers and pings of an idle process use less than this many clock ticks, of 10 ms each, between two polls. */
const MAX_IDLE_TICKS = 3;

/**
 * Calls `onIdle` once a process group has neither worked nor been touched for `maxIdleMs()`. That is how a command
 * looks that has finished, but is kept alive by an open connection.
 */
export function watchForIdleness(
  group: number,
  maxIdleMs: () => number,
  onIdle: () => void,
): { touch(this: void): void; stop(this: void): void } {
  let [idleMs, lastTicks] = [0, 0];
  const timer = setInterval(() => {
    const { ticks, isRunnable } = usageOf(group);
    // The sum also changes when a process exits.
    idleMs = isRunnable || Math.abs(ticks - lastTicks) > MAX_IDLE_TICKS ? 0 : idleMs + POLL_MS;
    lastTicks = ticks;
    if (idleMs >= maxIdleMs()) onIdle();
  }, POLL_MS);
  return { touch: () => void (idleMs = 0), stop: () => clearInterval(timer) };
}

/** The CPU time of a process group, and whether one of its processes is waiting for a CPU or for the disk. */
function usageOf(group: number): { readonly ticks: number; readonly isRunnable: boolean } {
  const members = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(statusOf)
    .filter(([, , own]) => Number(own) === group);
  return {
    ticks: members.reduce((sum, fields) => sum + Number(fields[11]) + Number(fields[12]), 0),
    isRunnable: members.some(([state]) => state === 'R' || state === 'D'),
  };
}

/** The fields of `/proc/PID/stat` that follow the command's name; none if the process has exited. */
function statusOf(pid: string): readonly string[] {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return text.slice(text.lastIndexOf(')') + 2).split(' ');
  } catch {
    return [];
  }
}
