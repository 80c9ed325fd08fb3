import { FILE_SYSTEM } from '../../../node/fs/stats.ts';
import { USER_ID } from '../../../node/process/process-users.ts';
import type { Inode } from '../../../os/disk/volume.ts';
import { FILE_TYPES } from '../description.ts';
import type { Description } from '../description.ts';
import type { LinuxProcess } from '../linux-process.ts';

const STAT_BYTES = 128;
const STATFS_BYTES = 120;
const SECTOR_BYTES = 512;
const SPECIAL_PERMISSIONS: Partial<Record<Description['type'], number>> = {
  device: 0o666,
  socket: 0o777,
  folder: 0o555,
  file: 0o444,
};
const TYPE_BITS = 0o17_0000;
const MAX_NAME_BYTES = 255;

/** Packs two 32-bit fields into one of 64 bits. */
const pair = (low: number, high: number): number => low + high * 2 ** 32;

/** The `st_mode` of an inode. That of a socket file has its own type. */
export function modeOf({ kind, mode }: Inode): number {
  return (mode & TYPE_BITS) === 0 ? FILE_TYPES[kind] | mode : mode;
}

/** Writes the `struct stat` of an inode. */
export function writeStatus({ memory, running }: LinuxProcess, node: Inode, into: number): 0 {
  const { bsize } = FILE_SYSTEM;
  const size =
    node.kind === 'file' ? node.size : node.kind === 'link' ? Buffer.byteLength(node.target) : bsize;
  const links = running.files.storeOf(node).volume.linkCountOf(node.id);
  const sectors = (Math.ceil(size / bsize) * bsize) / SECTOR_BYTES;
  const times = [node.accessed, node.modified, node.changed].flatMap((milliseconds) => {
    const micros = Math.round(milliseconds * 1000);
    const seconds = Math.floor(micros / 1e6);
    return [seconds, (micros - seconds * 1e6) * 1000];
  });
  const fields = [1, node.id, pair(modeOf(node), links), pair(USER_ID, USER_ID), 0, 0, size, bsize, sectors];
  return memory.setStruct(into, [...fields, ...times], STAT_BYTES);
}

/** Writes the `struct stat` of a file that is not on the disk. */
export function writeSpecialStatus({ memory }: LinuxProcess, type: Description['type'], into: number): 0 {
  const permissions = SPECIAL_PERMISSIONS[type] ?? 0o600;
  return memory.setStruct(
    into,
    [0, 0, pair(FILE_TYPES[type] | permissions, 1), pair(USER_ID, USER_ID)],
    STAT_BYTES,
  );
}

/** Writes the `struct statfs` of the disk. */
export function writeDiskStatus({ memory, running }: LinuxProcess, into: number): 0 {
  const { type, bsize, blocks, bfree, files, ffree } = FILE_SYSTEM;
  const free = running.files.disk.isFull ? 0 : bfree;
  return memory.setStruct(
    into,
    [type, bsize, blocks, free, free, files, ffree, 0, MAX_NAME_BYTES, bsize],
    STATFS_BYTES,
  );
}
