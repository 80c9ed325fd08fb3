import { readFileSync, readdirSync } from 'node:fs';

/** Matches the name, the state, the parent and the group of a process. */
const STAT = /^\d+ \((.*)\) (\S) (\d+) (\d+) /s;

/** A running process. */
export interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly name: string;
}

/** Lists the processes of a process group. Returns null on a system without Linux's `/proc`. */
export function processGroup(group: number): readonly ListedProcess[] | null {
  if (process.platform !== 'linux') return null;
  return readdirSync('/proc')
    .filter((entry) => /^\d+$/.test(entry))
    .flatMap((pid) => {
      const [, name = '', state, parent, own] = STAT.exec(statOf(pid)) ?? [];
      return Number(own) === group && state !== 'Z'
        ? [{ pid: Number(pid), parent: Number(parent), name }]
        : [];
    });
}

/** Whether a process or one of its ancestors is in a process group. Without Linux's `/proc`, that is assumed. */
export function descendsFromGroup(pid: number, group: number): boolean {
  if (process.platform !== 'linux') return true;
  const [parent, own] = STAT.exec(statOf(String(pid)))?.slice(3) ?? [];
  return parent !== undefined && (Number(own) === group || descendsFromGroup(Number(parent), group));
}

function statOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    // The process has ended meanwhile.
    return '';
  }
}
