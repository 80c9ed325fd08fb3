import type * as Fs from 'node:fs';
import type * as Http from 'node:http';
import type * as Net from 'node:net';

/** A Node process that has begun to listen for HTTP requests. */
export interface Listener {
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
    this.once('listening', () => {
      const { port } = Object(this.address()) as Partial<Net.AddressInfo>;
      const { argv, execArgv } = process;
      if (port !== undefined)
        appendFileSync(
          file,
          `${JSON.stringify({ port, cwd: process.cwd(), argv: argv.slice(1), execArgv, env })}\n`,
        );
    });
    return listen.apply(this, args);
  });
}

/** The CommonJS module that makes each Node process report its HTTP servers to `file`, as lines of {@link Listener}. */
export function listenerPreloadCode(file: string): string {
  return `(${reportListeners.toString()})(require, ${JSON.stringify(file)});`;
}
