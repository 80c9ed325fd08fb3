import { readFileSync, readdirSync } from 'node:fs';
import { LAUNCHER_NAME } from '../../../programs/api/sandbox.ts';

/** Matches the name, the state, the parent and the group of a process. */
const STAT = /^\d+ \((.*)\) (\S) (\d+) (\d+) /s;

/** A running process. Its ids are those inside its view, which its agent knows. */
export interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly name: string;
}

/** Lists the processes of a process group. Returns null on a system without Linux's `/proc`. */
export function processGroup(group: number): readonly ListedProcess[] | null {
  if (process.platform !== 'linux') return null;
  return processIds().flatMap((pid) => {
    const [, name = '', state, parent = '', own] = STAT.exec(read(pid, 'stat')) ?? [];
    return Number(own) === group && state !== 'Z' && name !== LAUNCHER_NAME
      ? [{ pid: innerId(pid), parent: innerId(parent), name }]
      : [];
  });
}

/**
 * Returns the id by which Lockstep knows a process, if it or one of its ancestors is in a process group. Without Linux's
 * `/proc`, that is assumed.
 */
export function outerId(pid: number, group: number): number | undefined {
  if (process.platform !== 'linux') return pid;
  const descends = (each: string): boolean => {
    const [parent, own] = STAT.exec(read(each, 'stat'))?.slice(3) ?? [];
    return parent !== undefined && (Number(own) === group || descends(parent));
  };
  const found = processIds().find(
    (each) => innerId(each) === pid && descends(each) && read(each, 'comm').trim() !== LAUNCHER_NAME,
  );
  return found === undefined ? undefined : Number(found);
}

const processIds = (): readonly string[] => readdirSync('/proc').filter((entry) => /^\d+$/.test(entry));

const innerId = (pid: string): number => Number(/^NSpid:.*\t(\d+)$/m.exec(read(pid, 'status'))?.[1] ?? pid);

function read(pid: string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    // The process has ended meanwhile.
    return '';
  }
}
