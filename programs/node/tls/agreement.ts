import type { X509Certificate } from 'node:crypto';
import type { SecureVersion } from 'node:tls';
import type { KeyExchange } from './key-exchange.ts';

/** The negotiated parameters of a TLS connection, at one end. */
export interface NegotiatedParameters {
  readonly version: SecureVersion;
  readonly cipher: string;
  readonly isContinued: boolean;
  /** The connection's unique value, from which both ends derive secrets: see `secrets.ts`. */
  readonly text: string;
  /** The ALPN protocol; false for none. */
  readonly protocol: string | false;
  /** The server name that the client requested (SNI). */
  readonly servername: string | false;
  /** The peer's certificate, and the CA certificates that it sent. */
  readonly certificates: readonly X509Certificate[];
  /** The verification error; null if the chain is trusted or none was requested. */
  readonly problem: Error | null;
  /** Whether the server uses Lockstep's certificate, which is valid for any name. */
  readonly isProvided?: boolean;
  /** Null: no keys were exchanged. */
  readonly keyExchange: KeyExchange | null;
  /** The stapled OCSP response. */
  readonly status: Buffer | null;
}

/** The socket that a handshake is for. */
export interface SecureEnd {
  readonly destroyed: boolean;
  /** Called when the handshake completes. The socket may reject the peer, and destroy itself. */
  secured(agreement: NegotiatedParameters): void;
  /** Called on a client before TLS 1.3 once the server hello is processed, before the client responds. */
  agreed?(agreement: NegotiatedParameters): void;
  /** Called on a server with the requested name (SNI). */
  asked?(servername: string): void;
  /** Called on a client with its session tickets. */
  given?(tickets: readonly string[]): void;
  /** Called when the handshake fails. Without an error, the socket is just closed. */
  refused(error?: Error): void;
}
