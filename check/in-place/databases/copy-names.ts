import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';

/** The name of a copy is its marker, so that no copy exists without one: the machine, the process, the run, and a number. */
const MARKED = /^lockstep_copy_([\da-f]{8})_(\d+)_[\da-f]{8}_\d+$/;
const PID_NAMESPACE = '/proc/self/ns/pid';

/** Identifies the processes whose ids mean the same as this one's. Containers may share a host name, but not their ids. */
function machineId(): string {
  const namespace = existsSync(PID_NAMESPACE) ? readlinkSync(PID_NAMESPACE) : '';
  return createHash('sha256').update(`${hostname()} ${namespace}`).digest('hex').slice(0, 8);
}

/** Replaces the name of each copy in a text, such as an error of a server. */
export function replaceCopyNames(text: string, originalOf: (name: string) => string): string {
  return text.replace(/lockstep_copy_[\da-f]{8}_\d+_[\da-f]{8}_\d+/g, (name) => originalOf(name));
}

/** Names the copies of one run, and recognises those that earlier runs have left behind. */
export class CopyNames {
  private readonly machine = machineId();
  /** Begins the name of each copy of this run. */
  readonly prefix = `lockstep_copy_${this.machine}_${process.pid}_${randomBytes(4).toString('hex')}_`;
  private count = 0;

  next(): string {
    this.count += 1;
    return `${this.prefix}${this.count}`;
  }

  isOwn(name: string): boolean {
    return name.startsWith(this.prefix);
  }

  /** Whether a name has the marker, and its owner is known to have ended. That is never known for another machine. */
  isLeftOver(name: string): boolean {
    const [, machine, pid] = MARKED.exec(name) ?? [];
    if (machine !== this.machine) return false;
    try {
      process.kill(Number(pid), 0);
      return false;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'ESRCH';
    }
  }
}
