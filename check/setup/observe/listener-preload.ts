import type * as Fs from 'node:fs';
import type * as Http from 'node:http';
import type * as Net from 'node:net';

/** A Node process that has begun to listen for HTTP requests. */
export interface Listener {
  /** The port that the service has asked for. */
  readonly port: number;
  readonly cwd: string;
  /** The entry file and its arguments. Tools such as ts-node have put the service's own file there by then. */
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  /** The variables with which the process was started. */
  readonly env: Readonly<Record<string, string>>;
}

/** Appends a line to `file` for each HTTP server. This function is written to a file as text, so it refers to nothing outside itself. */
function reportListeners(load: NodeJS.Require, file: string): void {
  const { appendFileSync } = load('node:fs') as typeof Fs;
  const { prototype } = (load('node:http') as typeof Http).Server;
  const listen = Reflect.get(prototype, 'listen') as (...args: unknown[]) => unknown;
  const env = { ...process.env };
  Reflect.set(prototype, 'listen', function (this: Http.Server, ...args: unknown[]) {
    const [first, ...rest] = args;
    const port = Number((Object(first) as Net.ListenOptions).port ?? first);
    if (!Number.isInteger(port)) return listen.apply(this, args);
    this.once('listening', () => {
      const { argv, execArgv } = process;
      appendFileSync(
        file,
        `${JSON.stringify({ port, cwd: process.cwd(), argv: argv.slice(1), execArgv, env })}\n`,
      );
    });
    // The user's own instance of the service may have the port, so a free one on loopback is taken instead.
    return listen.call(this, 0, '127.0.0.1', ...rest.filter((each) => typeof each === 'function'));
  });
}

/** The CommonJS module that makes each Node process report its HTTP servers to `file`, as lines of {@link Listener}. */
export function listenerPreloadCode(file: string): string {
  return `(${reportListeners.toString()})(require, ${JSON.stringify(file)});`;
}
