import type childProcess from 'node:child_process';
import type asyncHooks from 'node:async_hooks';
import type events from 'node:events';
import type fs from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type net from 'node:net';
import type stream from 'node:stream';
import type test from 'node:test';
import type tls from 'node:tls';
import type vm from 'node:vm';
import type threads from 'node:worker_threads';

interface Builtins {
  'node:async_hooks': typeof asyncHooks;
  'node:child_process': typeof childProcess;
  'node:events': typeof events;
  'node:fs': typeof fs;
  'node:net': typeof net;
  'node:stream': typeof stream;
  'node:test': typeof test;
  'node:tls': typeof tls;
  'node:vm': typeof vm;
  'node:worker_threads': typeof threads;
}

/** What `agent-driver.cjs` passes to each function that it runs. */
export interface Tools {
  readonly require: {
    <Name extends keyof Builtins>(name: Name): Builtins[Name];
    <Exports = () => void>(path: string): Exports;
    resolve(path: string): string;
  };
  /** Keeps values from one function to the next. */
  readonly kept: {
    socket: net.Socket;
    timer: NodeJS.Timeout;
    hasResponse: boolean;
    released?: unknown[];
    done: () => void;
  };
  /** These two exist only in a request or a copy. */
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** Calls a function from a file that need not exist, such as that of a driver. */
  from<T>(this: void, file: string, call: (...args: never[]) => T, ...args: unknown[]): T;
  connect(this: void, port: number, file?: string): net.Socket;
  /** Writes to a socket, and returns the reply or the error. */
  exchange(this: void, socket: net.Socket, text?: string): Promise<string>;
}
