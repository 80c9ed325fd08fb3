import type { X509Certificate } from 'node:crypto';
import type { SecureVersion } from 'node:tls';
import type { KeyExchange } from './key-exchange.ts';

/** The negotiated parameters of a TLS connection, at one end. */
export interface NegotiatedParameters {
  readonly version: SecureVersion;
  readonly cipher: string;
  readonly isContinued: boolean;
  /**
   * A value that is unique to the connection, from which both ends derive the same secrets (see
   * `secrets.ts`).
   */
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
  /** The ephemeral key exchange, or null if there was none. */
  readonly keyExchange: KeyExchange | null;
  /** The stapled OCSP response. */
  readonly status: Buffer | null;
}

/** The callbacks through which a handshake reports to its TLS socket. */
export interface HandshakeListener {
  readonly destroyed: boolean;
  /** Called when the handshake completes. The socket may reject the peer, and destroy itself. */
  onSecure(agreement: NegotiatedParameters): void;
  /** Called on a client before TLS 1.3 once the server hello is processed, before the client responds. */
  onServerHello?(agreement: NegotiatedParameters): void;
  /** Called on a server with the requested name (SNI). */
  onServerName?(servername: string): void;
  /** Called on a server with the certificate that it has selected for the client. */
  onOwnCertificate?(certificate: X509Certificate): void;
  /** Called on a client with its session tickets. */
  onTickets?(tickets: readonly string[]): void;
  /** Called when the handshake fails. Without an error, the socket is just closed. */
  onHandshakeError(error?: Error): void;
}
