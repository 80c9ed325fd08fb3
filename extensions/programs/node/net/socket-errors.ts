import { withCode } from '../internal/argument-errors.ts';

/** The error of a failed write. */
export const writeError = (code: string, errno: number): Error =>
  Object.assign(new Error(`write ${code}`), { errno, code, syscall: 'write' });

/** The error of a write after the peer has closed. */
export const brokenPipeError = (): Error => writeError('EPIPE', -32);

/** The error of an operation on a closed socket. */
export const socketClosedError = (): Error => withCode(new Error('Socket is closed'), 'ERR_SOCKET_CLOSED');

/** The error of `connect` on a connected or connecting socket. */
export function alreadyConnectedError(isConnecting: boolean): Error {
  const [code, errno] = isConnecting ? ['EALREADY', -114] : ['EISCONN', -106];
  return Object.assign(new Error(`connect ${code}`), { errno, code, syscall: 'connect' });
}

/** The error of a reset on anything but a plain TCP socket. */
export const invalidHandleTypeError = (): Error =>
  withCode(new TypeError('This handle type cannot be sent'), 'ERR_INVALID_HANDLE_TYPE');

/** The error of a write on a socket that closed while connecting. */
export const closedBeforeConnectionError = (): Error =>
  withCode(
    new Error('Socket closed before the connection was established'),
    'ERR_SOCKET_CLOSED_BEFORE_CONNECTION',
  );
