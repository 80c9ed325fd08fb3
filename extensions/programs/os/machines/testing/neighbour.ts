import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer, connect } from 'node:net';
import { text } from 'node:stream/consumers';

export * from '../../disk/testing/file-user.ts';

/** The signals, datagrams and file events that the program has observed. */
export const events: string[] = [];
process.on('SIGUSR2', () => events.push('SIGUSR2'));

/**
 * Starts a server that responds to each connection with its process id and the client's address. Returns the
 * error code if it cannot listen.
 */
export async function serve(where: number | string): Promise<unknown> {
  const server = createServer((socket) => socket.end(`${process.pid} ${socket.remoteAddress ?? ''}`.trim()));
  return once(server.listen(where), 'listening').then(
    () => null,
    ({ code }: NodeJS.ErrnoException) => code,
  );
}

/** Connects to a server and returns its response. */
export function readResponse(where: number | string, host = 'localhost'): Promise<string> {
  return text(typeof where === 'string' ? connect(where) : connect(where, host));
}

/** Records the datagrams that arrive on a port. */
export function receive(port: number): void {
  createSocket('udp4', (message) => events.push(String(message))).bind(port);
}

/** Sends a datagram to a port of the program's own machine. */
export function send(port: number, message: string): void {
  createSocket('udp4').send(message, port, '127.0.0.1');
}

/** Sends a signal to a process. Returns the error code if that fails. */
export function signal(pid: number, name: string | 0): unknown {
  try {
    return process.kill(pid, name);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

/** Records the file events in a folder. */
export function watch(folder: string): void {
  fs.watch(folder, (event, name) => events.push(`${event} ${name}`));
}

/**
 * Increments a counter in a file `times` times, with synchronous calls. If `lock` is given, creating that
 * folder serves as a mutex.
 */
export async function count(path: string, times: number, lock?: string): Promise<void> {
  for (let done = 0; done < times;) {
    await new Promise((resolve) => setTimeout(resolve, 1));
    try {
      if (lock !== undefined) fs.mkdirSync(lock);
    } catch {
      continue;
    }
    const before = fs.readFileSync(path, 'utf8');
    if (before === '') events.push('an empty file');
    fs.writeFileSync(path, String(Number(before) + 1));
    if (lock !== undefined) fs.rmdirSync(lock);
    done += 1;
  }
}

/** Writes a file, and exits. */
export function writeAndExit(path: string): void {
  fs.writeFileSync(path, 'last words');
  process.exit();
}

/** Returns a file's content if the process has exited, and `it runs` otherwise. */
export function readIfExited(pid: number, path: string): string {
  return signal(pid, 0) === true ? 'it runs' : fs.readFileSync(path, 'utf8');
}

/** Returns how long ago a file was modified, in milliseconds by this machine's clock. */
export function ageOf(path: string): number {
  return Date.now() - fs.statSync(path).mtimeMs;
}

/** Busy-waits for a lock to be released, without yielding to the event loop. */
export function spin(lock: string): void {
  while (fs.existsSync(lock));
}
