import { spawn } from 'node:child_process';
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { rmSync, writeFileSync } from 'node:fs';
import type { Refusals } from './refusals.ts';

/** With the value 1, this variable declares that commands may change the real machine, so that they need no view. */
export const DISPOSABLE_MACHINE_VARIABLE = 'LOCKSTEP_DISPOSABLE_MACHINE';

/** What a summary says about the commands that have run on a disposable machine. */
export const REAL_FILES_WARNING = `${DISPOSABLE_MACHINE_VARIABLE} is set, so your commands run without a throwaway view, and real files can change`;

/** Whether the user has declared this machine disposable. */
export const isMachineDisposable = (): boolean => process.env[DISPOSABLE_MACHINE_VARIABLE] === '1';

/** Where a server listens: on a TCP port, or on a Unix domain socket. */
export type ServerAddress = { readonly host: string; readonly port: number } | { readonly path: string };

/** The files, the network and the processes that a user's commands see. Lockstep itself stays outside. */
export interface View {
  /** It is false only on a machine that the user has declared disposable. */
  readonly isThrowaway: boolean;
  /** Starts a program, given by its absolute path. Its descendants stay in the child's process group. */
  spawn(argv: readonly [string, ...string[]], options: SpawnOptions & { readonly cwd: string }): ChildProcess;
  /** Returns a server of this process that listens inside, by default on a free port of 127.0.0.1. */
  listen(port?: number, host?: string): Promise<Server>;
  /** Connects this process to a server inside. */
  connect(address: ServerAddress): Promise<Socket>;
  /** Creates a file inside. Returns a function that removes any trace of it. */
  writeFile(path: string, text: string): Promise<() => void>;
  /** Returns what the programs inside have failed to reach so far. */
  refusals(): Promise<Refusals>;
  /** Returns the paths of the modules whose code inside differs from that on the disk. */
  rebuiltModules(): readonly string[];
  /** Ends all processes inside, daemons too, and discards their changes. */
  close(): Promise<void>;
}

/** The real machine in the place of a view. */
export const REAL_MACHINE: View = {
  isThrowaway: false,
  spawn: ([file, ...args], options) => spawn(file, args, options),
  async listen(port = 0, host = '127.0.0.1') {
    const server = createServer().listen(port, host);
    await once(server, 'listening');
    return server;
  },
  async connect(address) {
    const socket = connect(address);
    await once(socket, 'connect');
    return socket;
  },
  writeFile(path, text) {
    writeFileSync(path, text);
    return Promise.resolve(() => rmSync(path, { force: true }));
  },
  refusals: () => Promise.resolve({ ports: [], hosts: [], hasUnrouted: false }),
  rebuiltModules: () => [],
  close: () => Promise.resolve(),
};
