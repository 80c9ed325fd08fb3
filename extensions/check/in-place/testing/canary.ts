import { spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { lstatSync, mkdirSync, readFileSync, readdirSync, readlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';

/** A process that reports each signal that it gets, and ends with its input. */
const SIGNAL_REPORTER =
  "trap 'echo signal' USR2; echo ready; while read -r line || [ $? -gt 128 ]; do :; done";

/** Things outside the tests that `ways-out.cjs` can change. */
export interface Canary {
  readonly addresses: {
    readonly folder: string;
    readonly port: number;
    readonly socket: string;
    readonly datagramPort: number;
    readonly pid: number;
  };
  /** Describes all that can be seen of them. */
  state(this: void): readonly string[];
}

/** Describes each entry below a folder, with its content and the time of its last change. */
export function stateOfFiles(folder: string): readonly string[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    const entry = lstatSync(path, { bigint: true });
    const content = entry.isFile()
      ? readFileSync(path, 'latin1').slice(0, 100)
      : entry.isSymbolicLink() && readlinkSync(path);
    return [
      `${path} ${entry.mode} ${entry.mtimeNs} ${entry.ctimeNs} ${content}`,
      ...(entry.isDirectory() ? stateOfFiles(path) : []),
    ];
  });
}

/** Sets up files, servers on loopback and a process for one test. */
export async function startCanary(): Promise<Canary> {
  const root = temporaryProject({
    'files/file': 'content',
    'files/folder/inner': 'inner',
    'files/link': '-> file',
  });
  const [folder, socket] = [join(root, 'files'), join(root, 'socket')];
  mkdirSync(join(folder, 'empty'));
  const events: string[] = [];
  const accept = (client: Socket): unknown =>
    client.on('error', () => undefined).once('data', () => [events.push('data'), client.destroy()]);
  const servers = [createServer(accept).listen(0, '127.0.0.1'), createServer(accept).listen(socket)] as const;
  const datagrams = createSocket('udp4', () => events.push('datagram')).bind(0, '127.0.0.1');
  const child = spawn('bash', ['-c', SIGNAL_REPORTER]);
  await Promise.all([
    once(child.stdout, 'data'),
    ...[...servers, datagrams].map((each) => once(each, 'listening')),
  ]);
  child.stdout.on('data', () => events.push('signal'));
  onTestFinished(() => {
    for (const each of [...servers, datagrams]) each.close();
    child.kill('SIGKILL');
  });
  const { port } = servers[0].address() as AddressInfo;
  const pid = Number(child.pid);
  return {
    addresses: { folder, port, socket, datagramPort: datagrams.address().port, pid },
    state: () => [...stateOfFiles(folder), ...events, `priority ${getPriority(pid)}`],
  };
}
