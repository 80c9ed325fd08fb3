import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';

/** The start of the name of every copy. */
export const COPY_PREFIX = 'lockstep_copy_';

/**
 * Matches the name of a copy, which consists of a machine id, a process id, a run id and a counter. The name is the
 * marker, so no copy ever exists unmarked. The name of an account ends after the process id, to fit MySQL's limit.
 */
const MARKED = /lockstep_copy_([\da-f]{8})_(\d+)(?:_[\da-f]{8}_\d+)?/g;
const PID_NAMESPACE = '/proc/self/ns/pid';

/**
 * Returns an id for this host and PID namespace. Containers may share a host name without sharing their process ids.
 */
function machineId(): string {
  const namespace = existsSync(PID_NAMESPACE) ? readlinkSync(PID_NAMESPACE) : '';
  return createHash('sha256').update(`${hostname()} ${namespace}`).digest('hex').slice(0, 8);
}

/** Replaces the name of each copy in a text, such as an error of a server. */
export function replaceCopyNames(text: string, originalOf: (name: string) => string): string {
  return text.replace(MARKED, (name) => originalOf(name));
}

/** Names the copies of one run, and recognises those that earlier runs have left behind. */
export class CopyNames {
  private readonly machine = machineId();
  /** The name of the account that this run may create on a server. */
  readonly account = `${COPY_PREFIX}${this.machine}_${process.pid}`;
  /** The prefix of the names of this run's copies. */
  readonly prefix = `${this.account}_${randomBytes(4).toString('hex')}_`;
  private count = 0;

  next(): string {
    this.count += 1;
    return `${this.prefix}${this.count}`;
  }

  isOwn(name: string): boolean {
    return name === this.account || name.startsWith(this.prefix);
  }

  /** Whether a name is that of a copy whose process has ended. It is always false for copies from another machine. */
  isLeftOver(name: string): boolean {
    const [[whole, machine, pid] = []] = name.matchAll(MARKED);
    return whole === name && machine === this.machine && hasEnded(Number(pid));
  }
}

/** Whether this machine has no process with an id. */
export function hasEnded(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH';
  }
}
