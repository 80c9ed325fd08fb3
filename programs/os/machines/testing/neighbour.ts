import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer, connect } from 'node:net';
import { text } from 'node:stream/consumers';

export * from '../../disk/testing/file-user.ts';

/** What has happened to the program. */
export const heard: string[] = [];
process.on('SIGUSR2', () => heard.push('SIGUSR2'));

/** Answers each connection with its process id and the client's address. Returns the code of the error, if it cannot. */
export async function serve(where: number | string): Promise<unknown> {
  const server = createServer((socket) => socket.end(`${process.pid} ${socket.remoteAddress ?? ''}`.trim()));
  return once(server.listen(where), 'listening').then(
    () => null,
    ({ code }: NodeJS.ErrnoException) => code,
  );
}

/** What a server answers. */
export function ask(where: number | string, host = 'localhost'): Promise<string> {
  return text(typeof where === 'string' ? connect(where) : connect(where, host));
}

/** Hears the datagrams to a port. */
export function receive(port: number): void {
  createSocket('udp4', (message) => heard.push(String(message))).bind(port);
}

/** Sends a datagram to its own machine. */
export function send(port: number, message: string): void {
  createSocket('udp4').send(message, port, '127.0.0.1');
}

/** Sends a signal. Returns the code of the error, if it cannot. */
export function signal(pid: number, name: string | 0): unknown {
  try {
    return process.kill(pid, name);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}

/** Hears what is done in a folder. */
export function watch(folder: string): void {
  fs.watch(folder, (event, name) => heard.push(`${event} ${name}`));
}

/** Counts up in a file, so many times, with synchronous calls. `lock`: the folder that says who may. */
export async function count(path: string, times: number, lock?: string): Promise<void> {
  for (let done = 0; done < times;) {
    await new Promise((resolve) => setTimeout(resolve, 1));
    try {
      if (lock !== undefined) fs.mkdirSync(lock);
    } catch {
      continue;
    }
    const before = fs.readFileSync(path, 'utf8');
    if (before === '') heard.push('an empty file');
    fs.writeFileSync(path, String(Number(before) + 1));
    if (lock !== undefined) fs.rmdirSync(lock);
    done += 1;
  }
}

/** Writes a file, and ends. */
export function leave(path: string): void {
  fs.writeFileSync(path, 'last words');
  process.exit();
}

/** What is in a file once a process has ended. */
export function leftBy(pid: number, path: string): string {
  return signal(pid, 0) === true ? 'it runs' : fs.readFileSync(path, 'utf8');
}

/** When a file was changed, in milliseconds before the time of this machine. */
export function ageOf(path: string): number {
  return Date.now() - fs.statSync(path).mtimeMs;
}

/** Waits for a lock without letting anything else happen. */
export function spin(lock: string): void {
  while (fs.existsSync(lock));
}
