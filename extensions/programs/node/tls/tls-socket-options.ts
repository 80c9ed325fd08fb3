import type { EventEmitter } from 'node:events';
import { withCode, expectBoolean } from '../internal/argument-errors.ts';
import type { ConnectOptions } from '../net/socket-options.ts';
import { convertALPNProtocols } from './protocol-names.ts';
import { createSecureContext, toSecureContext } from './secure-context.ts';
import type { SecureContext } from './secure-context.ts';
import type { TlsCallbacks } from './tls-callbacks.ts';

/** The options of a `TLSSocket`, from `tls.connect` or a server. */
export interface SecureOptions extends TlsCallbacks {
  readonly isServer?: boolean;
  readonly server?: EventEmitter;
  readonly secureContext?: unknown;
  readonly requestCert?: boolean | undefined;
  readonly rejectUnauthorized?: boolean | undefined;
  readonly session?: unknown;
  readonly requestOCSP?: boolean | undefined;
  readonly enableTrace?: boolean | undefined;
  readonly allowHalfOpen?: boolean | undefined;
  readonly pauseOnConnect?: boolean | undefined;
  readonly highWaterMark?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onread?: ConnectOptions['onread'];
  readonly handshakeTimeout?: number | undefined;
  /** A server's session ticket keys. */
  readonly ticketKeys?: Buffer | undefined;
}

type Writable = { -readonly [name in keyof SecureOptions]: SecureOptions[name] };

/** Validates the options. Returns a copy with encoded ALPN protocols, and the context that they name or describe. */
export function parseSecureOptions(given: SecureOptions): {
  readonly options: SecureOptions;
  readonly context: SecureContext;
} {
  const { enableTrace, secureContext } = given;
  if (enableTrace !== undefined && enableTrace !== null) expectBoolean('options.enableTrace', enableTrace);
  const options: Writable = { ...given };
  if (Boolean(options.ALPNProtocols)) convertALPNProtocols(options.ALPNProtocols, options);
  const context = Boolean(secureContext)
    ? toSecureContext(secureContext)
    : createSecureContext(options as object);
  if (context === null)
    throw withCode(new TypeError('context must be a SecureContext'), 'ERR_TLS_INVALID_CONTEXT');
  return { options, context };
}
