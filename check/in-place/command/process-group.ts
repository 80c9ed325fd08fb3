import { readFileSync, readdirSync } from 'node:fs';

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
      const [, name = '', state, parent, own] = /^\d+ \((.*)\) (\S) (\d+) (\d+) /s.exec(statOf(pid)) ?? [];
      return Number(own) === group && state !== 'Z'
        ? [{ pid: Number(pid), parent: Number(parent), name }]
        : [];
    });
}

function statOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    // The process has ended meanwhile.
    return '';
  }
}
