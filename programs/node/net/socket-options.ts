import net from 'node:net';
import type { DuplexOptions } from 'node:stream';
import { expectInteger, expectNumber, invalidValue } from '../internal/argument-errors.ts';
import type { OnRead } from './onread-buffer.ts';
import type { Handle } from './socket-handle.ts';
import type { Target } from './socket-target.ts';

/** What `net.connect` is given. */
export interface ConnectOptions extends DuplexOptions, Target {
  readonly timeout?: number | undefined;
  readonly onread?: OnRead | undefined;
}

/** What a socket is made with. */
export interface SocketOptions extends DuplexOptions, Pick<ConnectOptions, 'onread'> {
  readonly handle?: Handle | undefined;
  readonly noDelay?: unknown;
  readonly keepAlive?: unknown;
  readonly keepAliveInitialDelay?: unknown;
  /** There is nothing to do with it, but it may be wrong. */
  readonly fd?: unknown;
}

/** Node's own reading of the arguments of `connect` and `listen`. Packages that wrap those are given the result, and pass it on. */
export const normalised = Reflect.get(net, '_normalizeArgs') as (
  given: readonly unknown[],
) => readonly [options: ConnectOptions, listener: (() => void) | null];

/** The arguments of `connect`, which may have been read already. */
export function connectArguments(given: readonly unknown[]): ReturnType<typeof normalised> {
  const [first] = given;
  const isRead = Array.isArray(first) && Object.getOwnPropertySymbols(first).length > 0;
  return isRead ? [first[0] as ConnectOptions, first[1] as (() => void) | null] : normalised(given);
}

/** Sockets carry bytes. */
const NOT_SUPPORTED = ['objectMode', 'readableObjectMode', 'writableObjectMode'];

/** The options in the forms that Node takes. @throws if something is wrong with them */
export function socketOptions(given: unknown): SocketOptions {
  const options = (typeof given === 'number' ? { fd: given } : Object(given)) as SocketOptions;
  const { fd, keepAliveInitialDelay } = options;
  if (keepAliveInitialDelay !== undefined)
    expectNumber('options.keepAliveInitialDelay', keepAliveInitialDelay);
  if (fd !== undefined) expectInteger('fd', fd, 0, 2 ** 31 - 1);
  for (const name of NOT_SUPPORTED)
    if (Reflect.get(options, name) === true) throw invalidValue(`options.${name}`, true, 'is not supported');
  return options;
}
