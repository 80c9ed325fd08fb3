import { refuseOptions } from '../api/refused-options.ts';
import { fsConstants } from '../../os/linux/constants.ts';
import type { SyncScope } from '../../os/disk/journal.ts';
import { systemError } from '../../os/disk/system-error.ts';
import { expectBoolean, expectInteger, invalidType } from '../internal/argument-errors.ts';
import {
  accessModeOf,
  bytesOf,
  decode,
  descriptorOf,
  flagsOf,
  isDescriptor,
  modeOf,
  optionsOf,
  partToFill,
  partToWrite,
  pathOf,
  positionOf,
  textToWrite,
} from './arguments.ts';
import { withDiskUses } from './disk-uses.ts';
import { files } from './lookup.ts';
import { changeMode } from './metadata-calls.ts';
import { writeEagerlyIfLogged, isStdoutOrStderr, writeToLog } from './standard-streams.ts';
import { asCall, callNow, nextChunk } from './system-call.ts';
import type { Action } from './system-call.ts';
import { unsupportedError } from '../unsupported/unsupported.ts';

const MAX_BYTES = 2 ** 31 - 1;

/** Matches the devices, the kernel's files and Node's executable, which the simulated machine lacks. */
const SPECIAL_FILE =
  /^\/(?:dev\/(?:null|zero|full|u?random|std(?:in|out|err)|fd\/\d+)$|proc\/|sys\/|usr\/bin\/node$)/;

/** Opens a file. For a special file, the error ends the run unless the program catches it. */
function openFile(path: string, flags: number, mode: number): number {
  try {
    return files().openFile(path, flags, mode);
  } catch (error) {
    if (!SPECIAL_FILE.test(path)) throw error;
    throw Object.assign(
      unsupportedError(
        `the special file ${path}`,
        'Use a regular file, or the modules os and process.',
        openFile,
      ),
      error,
    );
  }
}

function withOpenFile<R>(path: string, flags: number, action: (descriptor: number) => R, mode?: number): R {
  const descriptor = openFile(path, flags, mode ?? modeOf(undefined, 0o666));
  try {
    return action(descriptor);
  } finally {
    files().close(descriptor);
  }
}

function writeBytes(descriptor: number, data: Uint8Array, position: number | null): number {
  if (isStdoutOrStderr(descriptor)) return writeToLog(descriptor, data);
  const count = files().writePart(descriptor, data, position);
  const scope = files().syncScopeOf(descriptor);
  if (scope !== null) fsyncNow(descriptor, scope);
  return count;
}

function fsyncNow(descriptor: number, scope: SyncScope = 'all'): void {
  files().syncNow(
    files().pathOf('fsync', descriptor),
    files().inodeOf('fsync', descriptor),
    scope,
    descriptor,
  );
}

function readAll(descriptor: number): Buffer {
  const node = files().inodeOf('read', descriptor);
  if (node.kind !== 'file') throw systemError('EISDIR', 'read');
  if (node.size > MAX_BYTES)
    throw Object.assign(new RangeError(`File size (${node.size}) is greater than 2 GiB`), {
      code: 'ERR_FS_FILE_TOO_LARGE',
    });
  const data = Buffer.alloc(node.size);
  return data.subarray(0, files().read(descriptor, data, null));
}

function buffersOf(parts: unknown): readonly Uint8Array[] {
  if (!Array.isArray(parts) || !parts.every((part) => ArrayBuffer.isView(part)))
    throw invalidType('buffers', 'an ArrayBufferView[]', parts);
  return parts.map((part) => new Uint8Array(part.buffer, part.byteOffset, part.byteLength));
}

/** The `fs` functions that open files, and read or change their content. See `calls.ts`. */
export const contentCalls = withDiskUses({
  close: (descriptor: unknown): Action<void> => {
    const open = descriptorOf(descriptor);
    return () => files().close(open);
  },
  copyFile: (source: unknown, target: unknown, mode?: unknown): Action<void> => {
    const [from, to] = [pathOf(source, 'src'), pathOf(target, 'dest')];
    const flags = flagsOf((accessModeOf(mode) & fsConstants.COPYFILE_EXCL) === 0 ? 'w' : 'wx');
    return () =>
      asCall('copyfile', [from, to], () => {
        const data = withOpenFile(from, flagsOf('r'), readAll);
        withOpenFile(to, flags, (descriptor) => void files().write(descriptor, data, null));
        changeMode(to, files().find('copyfile', to), files().find('copyfile', from).mode);
      });
  },
  fdatasync: (descriptor: unknown): Action<void> => {
    const open = descriptorOf(descriptor);
    return () => fsyncNow(open, 'data');
  },
  fsync: (descriptor: unknown): Action<void> => {
    const open = descriptorOf(descriptor);
    return () => fsyncNow(open);
  },
  ftruncate: (descriptor: unknown, size: unknown = 0): Action<void> => {
    expectInteger('len', size);
    const open = descriptorOf(descriptor);
    return () => files().truncate(open, Math.max(0, size));
  },
  open: (path: unknown, flags?: unknown, mode?: unknown): Action<number> => {
    const [at, how, bits] = [pathOf(path), flagsOf(flags), modeOf(mode, 0o666)];
    return () => openFile(at, how, bits);
  },
  /**
   * Prepares `fs.read`. `given` holds the offset, length and position, or an object with these fields and
   * optionally the buffer.
   */
  read: (descriptor: unknown, into?: unknown, ...given: unknown[]): Action<number> => {
    const open = descriptorOf(descriptor);
    const { part, position } = partToFill(into, given);
    return () => (part.length === 0 ? 0 : files().read(open, part, position));
  },
  readFile: (path: unknown, given?: unknown): Action<string | Buffer> => {
    const options = optionsOf(given);
    refuseOptions('fs.readFile', options);
    const flags = flagsOf(options.flag);
    if (isDescriptor(path)) return () => decode(readAll(path), options);
    const at = pathOf(path);
    return () => decode(withOpenFile(at, flags, readAll), options);
  },
  readv: (descriptor: unknown, parts: unknown, position?: unknown): Action<number> => {
    const open = descriptorOf(descriptor);
    const buffers = buffersOf(parts);
    return () => {
      if (buffers.length === 0) throw systemError('EINVAL', 'read');
      let at = positionOf(position);
      let total = 0;
      for (const part of buffers) {
        const read = files().read(open, part, at);
        total += read;
        if (at !== null) at += read;
        if (read < part.length) break;
      }
      return total;
    };
  },
  truncate: (path: unknown, size: unknown = 0): Action<void> => {
    const at = pathOf(path);
    return () =>
      withOpenFile(at, flagsOf('r+'), (descriptor) => {
        expectInteger('len', size);
        files().truncate(descriptor, Math.max(0, size));
      });
  },
  /**
   * Prepares `fs.write`. For a buffer, `given` holds the offset, length and position; for a string, the
   * position and encoding.
   */
  write: (descriptor: unknown, data: unknown, ...given: unknown[]): Action<number> => {
    const open = descriptorOf(descriptor);
    if (typeof data === 'string') {
      const [position, encoding] = given;
      const bytes = textToWrite(data, encoding);
      return writeEagerlyIfLogged(open, () => writeBytes(open, bytes, positionOf(position)));
    }
    const { part, position } = partToWrite(bytesOf(data, undefined, 'buffer'), given);
    return writeEagerlyIfLogged(open, () => writeBytes(open, part, position));
  },
  writeFile: (path: unknown, data: unknown, given?: unknown): Action<void> => {
    const { encoding, flag, mode, flush = false } = optionsOf(given);
    if (flush !== null) expectBoolean('options.flush', flush);
    const bytes = bytesOf(data, encoding);
    const write = (descriptor: number): void => {
      let count = 0;
      do count += callNow(contentCalls.write(descriptor, nextChunk(bytes, count)));
      while (count < bytes.length);
      if (flush) fsyncNow(descriptor);
    };
    if (isDescriptor(path)) return () => write(path);
    const [at, flags, bits] = [pathOf(path), flagsOf(flag, 'w'), modeOf(mode, 0o666)];
    return () => withOpenFile(at, flags, write, bits);
  },
  writev: (descriptor: unknown, parts: unknown, position?: unknown): Action<number> => {
    const open = descriptorOf(descriptor);
    const buffers = buffersOf(parts);
    return () => writeBytes(open, Buffer.concat(buffers), positionOf(position));
  },
});
