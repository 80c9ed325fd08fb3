import { basename } from 'node:path/posix';
import { START_OF_RUN } from '../../../../../sim/format/text/run-times.ts';
import { Description, FILE_TYPES, O } from '../description.ts';
import { MAX_DESCRIPTORS } from '../descriptors.ts';
import { ERRNO } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import type { Entry } from './folder-entries.ts';

/** The fields of `/proc/PID/stat`. Those after the number of threads are 0, because code takes no time. */
const STAT_FIELDS = 52;

/** The folders that a program may test for. Only that of its descriptors can be listed. */
const FOLDERS = ['/proc', '/proc/self', '/proc/self/fd'];

/**
 * The paths that this machine lacks as a real one may. It has no other processes than init, no mounted control groups,
 * no huge pages, and no details of its processors.
 */
const ABSENT = [
  /^\/proc\/(?!1\b)\d+(?:\/|$)/,
  /^\/sys\/(?:fs\/cgroup|kernel\/mm|devices\/system\/cpu\/cpu\d+)\//,
  /^\/sys\/fs\/cgroup$/,
];

/** An open file or folder of `/proc` or `/sys`, as it was when it was opened. */
export class KernelFile extends Description {
  readonly type: 'file' | 'folder';
  /** The entries of a folder that `getdents64` has yet to return. */
  readonly unlisted: Entry[];
  readonly size: number;
  position = 0;
  private readonly content: Buffer;

  constructor(content: string | Entry[]) {
    super(O.RDONLY);
    this.type = typeof content === 'string' ? 'file' : 'folder';
    this.content = Buffer.from(typeof content === 'string' ? content : '');
    this.unlisted = typeof content === 'string' ? [] : content;
    this.size = this.content.length;
  }

  read(into: Buffer): number {
    if (this.type === 'folder') return ERRNO.EISDIR;
    const count = this.content.subarray(this.position).copy(into);
    this.position += count;
    return count;
  }

  write(): number {
    return ERRNO.EBADF;
  }

  protected close(): void {}
}

/** Opens a path of `/proc` or `/sys`. Returns undefined if it is not simulated. */
export function openKernelFile(process: LinuxProcess, path: string): KernelFile | undefined {
  const content = contentOf(process, ownPath(process, path));
  return content === undefined ? undefined : new KernelFile(content);
}

/** Returns the type of a simulated path of `/proc` or `/sys`. */
export function kernelFileType(process: LinuxProcess, path: string): KernelFile['type'] | undefined {
  return FOLDERS.includes(ownPath(process, path)) ? 'folder' : openKernelFile(process, path)?.type;
}

/** Whether a path is in `/proc` or `/sys`, and may exist on a machine like this one. */
export function mayBeKernelFile(process: LinuxProcess, path: string): boolean {
  const own = ownPath(process, path);
  return /^\/(?:proc|sys)(?:\/|$)/.test(own) && !ABSENT.some((each) => each.test(own));
}

/** Replaces the process's own id in a path with `self`. */
function ownPath({ running }: LinuxProcess, path: string): string {
  if (!path.startsWith('/proc/')) return path;
  return path.replace(new RegExp(`^/proc/${running.process.pid}(?=/|$)`), '/proc/self').replace(/\/$/, '');
}

function contentOf(process: LinuxProcess, path: string): string | Entry[] | undefined {
  const { descriptors, processors, running } = process;
  switch (path) {
    case '/proc/self/auxv':
      return '\0'.repeat(16);
    case '/proc/self/cgroup':
      return '0::/\n';
    case '/proc/self/fd':
      return descriptors.all.map((each) => ({ name: `${each}`, id: each + 1, mode: FILE_TYPES.link }));
    case '/proc/self/limits':
      return `Limit  Soft Limit  Hard Limit  Units\nMax open files  ${MAX_DESCRIPTORS}  ${MAX_DESCRIPTORS}  files\nMax address space  unlimited  unlimited  bytes\n`;
    case '/proc/self/net/netstat':
      return 'IpExt: InOctets OutOctets\nIpExt: 0 0\n';
    case '/proc/stat':
      return `cpu ${' 0'.repeat(10)}\nbtime ${START_OF_RUN / 1000}\n`;
    case '/proc/self/mountinfo':
      return '1 1 0:1 / / rw - ext4 /dev/vda rw\n2 1 0:2 / /proc rw - proc proc rw\n3 1 0:3 / /sys ro - sysfs sysfs ro\n';
    case '/proc/self/stat': {
      const { pid } = running.process;
      const name = basename(running.invocation.file).slice(0, 15);
      const fields = `${pid} (${name}) R 1 ${pid} ${pid} 0 -1 0 0 0 0 0 0 0 0 0 20 0 1`;
      return `${fields}${' 0'.repeat(STAT_FIELDS - 20)}\n`;
    }
    case '/proc/cpuinfo':
      return Array.from({ length: processors }, (_, index) => `processor\t: ${index}\n\n`).join('');
    case '/proc/sys/net/core/somaxconn':
      return '4096\n';
    case '/sys/devices/system/cpu/online':
    case '/sys/devices/system/cpu/possible':
    case '/sys/devices/system/cpu/present':
      return processors === 1 ? '0\n' : `0-${processors - 1}\n`;
    default:
      return undefined;
  }
}
