import { coded } from '../internal/argument-errors.ts';

/** A write has failed, with this code of the system. */
export const writeFailure = (code: string, errno: number): Error =>
  Object.assign(new Error(`write ${code}`), { errno, code, syscall: 'write' });

/** The other end takes nothing any more. */
export const brokenPipe = (): Error => writeFailure('EPIPE', -32);

/** There is no connection to write to. */
export const notOpen = (): Error => coded(new Error('Socket is closed'), 'ERR_SOCKET_CLOSED');

/** It has a connection, or waits for one. */
export function connectedTwice(isConnecting: boolean): Error {
  const [code, errno] = isConnecting ? ['EALREADY', -114] : ['EISCONN', -106];
  return Object.assign(new Error(`connect ${code}`), { errno, code, syscall: 'connect' });
}

/** Only plain connections of TCP can be reset. */
export const notResettable = (): Error =>
  coded(new TypeError('This handle type cannot be sent'), 'ERR_INVALID_HANDLE_TYPE');

/** It was closed while it waited for one. */
export const closedEarly = (): Error =>
  coded(
    new Error('Socket closed before the connection was established'),
    'ERR_SOCKET_CLOSED_BEFORE_CONNECTION',
  );
