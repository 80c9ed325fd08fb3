import net from 'node:net';
import type { DuplexOptions } from 'node:stream';
import { expectInteger, expectNumber, invalidValue } from '../internal/argument-errors.ts';
import type { OnRead } from './onread-buffer.ts';
import type { Handle } from './socket-handle.ts';
import type { Target } from './socket-target.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** The options of `net.connect`. */
export interface ConnectOptions extends DuplexOptions, Target {
  readonly timeout?: number | undefined;
  readonly onread?: OnRead | undefined;
}

/** The options of the `Socket` constructor. */
export interface SocketOptions extends DuplexOptions, Pick<ConnectOptions, 'onread'> {
  readonly handle?: Handle | undefined;
  readonly noDelay?: unknown;
  readonly keepAlive?: unknown;
  readonly keepAliveInitialDelay?: unknown;
  /** A file descriptor, which is validated and otherwise ignored. */
  readonly fd?: unknown;
}

/**
 * Node's parser for the arguments of `connect` and `listen`. Packages that wrap those receive its result, and pass it
 * on.
 */
export const normalizeArgs = Reflect.get(net, '_normalizeArgs') as (
  given: readonly unknown[],
) => readonly [options: ConnectOptions, listener: (() => void) | null];

/** The arguments of `connect`, which may already be normalized. */
export function connectArguments(given: readonly unknown[]): ReturnType<typeof normalizeArgs> {
  const [first] = given;
  const isNormalized = Array.isArray(first) && Object.getOwnPropertySymbols(first).length > 0;
  return isNormalized ? [first[0] as ConnectOptions, first[1] as (() => void) | null] : normalizeArgs(given);
}

/** The stream options that sockets reject, because a socket carries only bytes. */
const NOT_SUPPORTED = ['objectMode', 'readableObjectMode', 'writableObjectMode'];

/** Normalizes socket options. @throws if they are invalid */
export function socketOptions(given: unknown): SocketOptions {
  const options = (typeof given === 'number' ? { fd: given } : Object(given)) as SocketOptions;
  const { fd, keepAliveInitialDelay } = options;
  if (keepAliveInitialDelay !== undefined)
    expectNumber('options.keepAliveInitialDelay', keepAliveInitialDelay);
  if (fd !== undefined) expectInteger('fd', fd, 0, 2 ** 31 - 1);
  for (const name of NOT_SUPPORTED)
    if (Reflect.get(options, name) === true) throw invalidValue(`options.${name}`, true, 'is not supported');
  refuseOptions('net.Socket', options);
  return options;
}
