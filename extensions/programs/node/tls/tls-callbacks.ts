import type { X509Certificate } from 'node:crypto';
import type { EventEmitter } from 'node:events';
import type { HandshakeListener } from './negotiated-parameters.ts';
import type { PskProof } from './handshake.ts';
import { toSecureContext } from './secure-context.ts';
import type { SecureContext } from './secure-context.ts';
import { proofOf } from './secrets.ts';
import type { ServerOptions } from './server-handshake.ts';
import {
  withCode,
  expectBuffer,
  expectObject,
  expectString,
  invalidType,
  invalidValue,
} from '../internal/argument-errors.ts';
import type { Socket } from '../net/socket.ts';

type Callback = (...given: unknown[]) => unknown;

/** The TLS options through which a program takes part in a handshake: ALPN, SNI and pre-shared keys. */
export interface TlsCallbacks {
  readonly ALPNProtocols?: unknown;
  readonly ALPNCallback?: Callback | undefined;
  readonly SNICallback?: Callback | undefined;
  readonly pskCallback?: Callback | undefined;
  readonly pskIdentityHint?: string | undefined;
}

/** Creates a one-shot error-first callback for the program. An error or a second call destroys the socket. */
function onceCallback(socket: Socket, take: (value: unknown) => void): Callback {
  let wasCalled = false;
  return (error, value) => {
    const problem = wasCalled
      ? withCode(new Error('Callback called multiple times'), 'ERR_MULTIPLE_CALLBACK')
      : Boolean(error)
        ? (error as Error)
        : socket._handle === null
          ? withCode(new Error('Socket is closed'), 'ERR_SOCKET_CLOSED')
          : null;
    wasCalled = true;
    if (problem === null) take(value);
    else socket.destroy(problem);
  };
}

/** Finds the context for a server name with the program's `SNICallback`. */
export function contextFinder(
  socket: Socket & HandshakeListener,
  { SNICallback }: TlsCallbacks,
): ServerOptions['findContext'] {
  return (servername, found) => {
    if (SNICallback === undefined) {
      found(null);
      return;
    }
    const take = (value: unknown): void => {
      const context = toSecureContext(value);
      const isWrong = typeof value === 'object' && value !== null && context === null;
      if (isWrong) socket.onHandshakeError(new TypeError('Invalid SNI context'));
      else found(context);
    };
    try {
      Reflect.apply(SNICallback, socket, [servername, onceCallback(socket, take)]);
    } catch (error) {
      socket.destroy(error as Error);
    }
  };
}

/** Selects the ALPN protocol: by the server's preference, or with the program's `ALPNCallback`. */
export function protocolChooser(
  socket: Socket,
  { ALPNCallback }: TlsCallbacks,
  known: readonly string[],
): ServerOptions['chooseProtocol'] {
  return (protocols, servername) => {
    if (ALPNCallback === undefined)
      return known.length === 0 ? null : known.find((each) => protocols.includes(each));
    try {
      const offer = { servername, protocols: [...protocols] };
      const chosen = Reflect.apply(ALPNCallback, socket, [offer]) as string | undefined;
      if (chosen === undefined || protocols.includes(chosen)) return chosen;
      throw withCode(
        new TypeError(
          `ALPN callback returned a value (${chosen}) that did not match any of the client's offered protocols (${protocols.join(', ')})`,
        ),
        'ERR_TLS_ALPN_CALLBACK_INVALID_RESULT',
      );
    } catch (error) {
      socket.destroy(error as Error);
      return undefined;
    }
  };
}

/** Gets the OCSP response from the server's `OCSPRequest` listeners. */
export function statusFinder(socket: Socket, server: EventEmitter | undefined): ServerOptions['findStatus'] {
  return (context, found) => {
    const take = (value: unknown): void => found(Boolean(value) ? Buffer.from(value as Uint8Array) : null);
    const [own, issuer] = withIssuer(context);
    const response = onceCallback(socket, take);
    if (server?.emit('OCSPRequest', own?.raw ?? null, issuer?.raw ?? null, response) !== true) found(null);
  };
}

/** The session store behind the server's `newSession` and `resumeSession` events; null without listeners. */
export function sessionStore(socket: Socket, server: EventEmitter | undefined): ServerOptions['sessions'] {
  if (
    server === undefined ||
    server.listenerCount('newSession') + server.listenerCount('resumeSession') === 0
  )
    return null;
  return {
    save(id, session, kept) {
      let isKept = false;
      const done = (): void => {
        if (isKept) return;
        isKept = true;
        if (!socket.destroyed) kept();
      };
      if (!server.emit('newSession', id, session, done)) done();
    },
    find(id, found) {
      const take = (value: unknown): void => found(Buffer.isBuffer(value) ? value : null);
      if (!server.emit('resumeSession', id, onceCallback(socket, take))) found(null);
    },
  };
}

function withIssuer({ certificates, authorities }: SecureContext): readonly (X509Certificate | undefined)[] {
  const [own, ...others] = certificates;
  return [own, [...others, ...(authorities ?? [])].find((each) => own?.checkIssued(each))];
}

/** OpenSSL's limits for a PSK and its identity. */
const MAX_KEY_BYTES = 512;
const MAX_IDENTITY_BYTES = 256;

function expectKey(key: unknown): asserts key is Uint8Array {
  expectBuffer('psk', key);
  if (key.length > MAX_KEY_BYTES)
    throw invalidValue('psk', key, `Pre-shared key exceeds ${MAX_KEY_BYTES} bytes`);
}

/** Gets the client's PSK from its `pskCallback`. An invalid result destroys the socket. */
export function clientPskCallback(
  socket: Socket,
  { pskCallback }: TlsCallbacks,
): ((hint: string | null) => PskProof | null) | null {
  if (pskCallback === undefined) return null;
  return (hint) => {
    try {
      const found = Reflect.apply(pskCallback, socket, [hint]);
      if (found === undefined || found === null) return null;
      expectObject('ret', found);
      const { psk, identity } = found as { psk?: unknown; identity?: unknown };
      expectKey(psk);
      expectString('identity', identity);
      if (Buffer.byteLength(identity) > MAX_IDENTITY_BYTES)
        throw invalidValue('identity', identity, `PSK identity exceeds ${MAX_IDENTITY_BYTES} bytes`);
      return { identity, proof: proofOf(psk) };
    } catch (error) {
      socket.destroy(error as Error);
      return null;
    }
  };
}

/** Gets a client's PSK from the server's `pskCallback`. */
export function serverPskCallback(socket: Socket, { pskCallback }: TlsCallbacks): ServerOptions['keyOf'] {
  if (pskCallback === undefined) return null;
  return (identity) => {
    try {
      const found = Reflect.apply(pskCallback, socket, [socket, identity]);
      if (found === undefined || found === null) return null;
      if (typeof found !== 'object')
        throw invalidType('ret', 'an instance of Buffer, TypedArray, DataView, or Object', found);
      const key = ArrayBuffer.isView(found) ? found : (found as { psk?: unknown }).psk;
      expectKey(key);
      return key;
    } catch (error) {
      socket.destroy(error as Error);
      return null;
    }
  };
}
