import { subscribe } from 'node:diagnostics_channel';
import { currentProgramOrNull } from './current.ts';
import { captureStack, originOf, recordOrigin } from './origins.ts';

/** A request or a socket that has emitted an error, whose own stack seldom has any of the program's code. */
export interface ErrorOrigin {
  readonly kind: 'request' | 'socket';
  /** An error whose stack shows the code that has made the request, or connected the socket. */
  readonly stack: Error;
  /** Likewise for the last write to the socket. A pool lends a socket to other code than its opener. */
  readonly lastUse: Error | undefined;
}

const origins = new WeakMap<object, ErrorOrigin>();
const uses = new WeakMap<object, Error>();

// Node publishes each error of an HTTP request here, just before it emits it.
subscribe('http.client.request.error', (message) => {
  const { request, error } = message as { readonly request: object; readonly error: unknown };
  recordError('request', request, error);
});

/** Remembers the code that makes an HTTP request, and returns the request. */
export function withOrigin<Request extends object>(request: Request): Request {
  const program = currentProgramOrNull();
  if (program !== null) recordOrigin(program, request);
  return request;
}

/** Remembers the code that writes to a socket, if the program has connected that. */
export function recordUse(socket: object): void {
  if (originOf(socket) !== undefined) uses.set(socket, captureStack());
}

/** Attributes an error to its emitter. A request is more exact than its socket, which an earlier one may have opened. */
export function recordError(kind: ErrorOrigin['kind'], emitter: object, error: unknown): void {
  const stack = originOf(emitter);
  if (stack !== undefined && error instanceof Error && origins.get(error)?.kind !== 'request')
    origins.set(error, { kind, stack, lastUse: uses.get(emitter) });
}

/** Returns the request or socket that has emitted an error, if that is known. */
export function originOfError(error: Error): ErrorOrigin | undefined {
  return origins.get(error);
}
