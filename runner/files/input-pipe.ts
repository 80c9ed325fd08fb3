import { closeSync, constants, fstatSync, openSync, statSync } from 'node:fs';
import type { Stats } from 'node:fs';
import { Socket } from 'node:net';
import { resolve } from 'node:path';
import { ReadStream, isatty } from 'node:tty';
import { CommandError } from '../host/command-error.ts';
import { interruptible } from '../host/interrupt.ts';
import type { Host } from '../host/host.ts';

/** The content of pipes, by path. A pipe can be read only once, and the worker threads need its content as well. */
const received = new Map<string, Buffer>();

/** Returns the content that was read from the pipe at this path, or undefined if the path is not a pipe. */
export function receivedFrom(path: string): Buffer | undefined {
  return received.get(path);
}

/** Returns the content of all pipes that were read, to pass to another thread. */
export function allReceived(): ReadonlyMap<string, Uint8Array> {
  return received;
}

/** Adopts the content of the pipes that another thread has read. */
export function adoptReceived(all: ReadonlyMap<string, Uint8Array>): void {
  for (const [path, bytes] of all) received.set(path, Buffer.from(bytes));
}

/**
 * Reads those input files that are pipes or terminals asynchronously, because a blocking read would keep
 * Ctrl-C from being noticed. It stops reading each one just after `maxBytes`.
 *
 * @throws {CommandError} of kind `interrupted`
 */
export async function receivePipes(files: readonly string[], maxBytes: number, host: Host): Promise<void> {
  for (const file of files) {
    const path = resolve(host.directory, file);
    const stream = streamOf(path);
    if (stream === null) continue;
    const bytes = await interruptible(host, async (interrupt) => {
      try {
        return await new Promise<Buffer>((resolve, reject) => {
          interrupt.onPress(() => {
            reject(new CommandError('interrupted', `interrupted before the end of ${file} was read`));
          });
          const pieces: Buffer[] = [];
          let length = 0;
          const end = (): void => {
            resolve(Buffer.concat(pieces));
          };
          stream.on('data', (piece: Buffer) => {
            pieces.push(piece);
            length += piece.length;
            if (length > maxBytes) end();
          });
          stream.on('end', end);
          stream.on('error', reject);
        });
      } finally {
        stream.destroy();
      }
    });
    received.set(path, bytes);
  }
}

/**
 * Opens a pipe, socket or terminal as a stream. Returns null for anything that can be read without waiting.
 */
function streamOf(path: string): Socket | null {
  const stats = infoOf(() => statSync(path));
  if (stats === null || stats.isFile() || stats.isDirectory()) return null;
  const stdin = infoOf(() => fstatSync(0));
  const isStdin = stdin?.dev === stats.dev && stdin.ino === stats.ino;
  if (isStdin && (stats.isFIFO() || stats.isSocket() || isatty(0))) return process.stdin;
  if (!stats.isFIFO() && !stats.isCharacterDevice()) return null;
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  if (stats.isFIFO()) return new Socket({ fd: descriptor, readable: true, writable: false });
  if (isatty(descriptor)) return new ReadStream(descriptor);
  closeSync(descriptor);
  return null;
}

function infoOf(info: () => Stats): Stats | null {
  try {
    return info();
  } catch {
    return null; // The file is missing, which its reader will report.
  }
}
