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

/** What has come from there; undefined if it is no pipe. */
export function receivedFrom(path: string): Buffer | undefined {
  return received.get(path);
}

/** All that has come through pipes, for another thread. */
export function allReceived(): ReadonlyMap<string, Uint8Array> {
  return received;
}

/** What another thread has received. */
export function takeOver(all: ReadonlyMap<string, Uint8Array>): void {
  for (const [path, bytes] of all) received.set(path, Buffer.from(bytes));
}

/**
 * Waits for what comes through pipes and terminals, among the files that are to be read: to read them at once would keep
 * Ctrl-C from being noticed. Of each, little more than `most` bytes.
 *
 * @throws {CommandError} of kind `interrupted`
 */
export async function receivePipes(files: readonly string[], most: number, host: Host): Promise<void> {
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
            if (length > most) end();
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

/** What comes through a pipe, a socket or a terminal; null for everything that can be read without waiting. */
function streamOf(path: string): Socket | null {
  const there = infoOf(() => statSync(path));
  if (there === null || there.isFile() || there.isDirectory()) return null;
  const stdin = infoOf(() => fstatSync(0));
  const isStdin = stdin?.dev === there.dev && stdin.ino === there.ino;
  if (isStdin && (there.isFIFO() || there.isSocket() || isatty(0))) return process.stdin;
  if (!there.isFIFO() && !there.isCharacterDevice()) return null;
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  if (there.isFIFO()) return new Socket({ fd: descriptor, readable: true, writable: false });
  if (isatty(descriptor)) return new ReadStream(descriptor);
  closeSync(descriptor);
  return null;
}

function infoOf(info: () => Stats): Stats | null {
  try {
    return info();
  } catch {
    return null; // There is none: the reader says so.
  }
}
