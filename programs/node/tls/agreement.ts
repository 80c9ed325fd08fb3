import type { X509Certificate } from 'node:crypto';
import type { SecureVersion } from 'node:tls';
import type { KeyExchange } from './key-exchange.ts';

/** What an end of a secure connection knows after the handshake. */
export interface Agreement {
  readonly version: SecureVersion;
  readonly cipher: string;
  readonly isContinued: boolean;
  /** What the two ends have in common, and nobody else: see `secrets.ts`. */
  readonly text: string;
  /** What is spoken above TLS; false: that was left open. */
  readonly protocol: string | false;
  /** The name by which the client has asked for the server. */
  readonly servername: string | false;
  /** The other end's certificate, and those of authorities that it has sent. */
  readonly certificates: readonly X509Certificate[];
  /** Why they are not trusted. Null: they are, or nobody has asked for any. */
  readonly problem: Error | null;
  /** Whether the server can have any name. */
  readonly isProvided?: boolean;
  /** Null: no keys were exchanged. */
  readonly keyExchange: KeyExchange | null;
  /** What the server says of its certificate. */
  readonly status: Buffer | null;
}

/** The socket that a handshake is for. */
export interface SecureEnd {
  readonly destroyed: boolean;
  /** There is a secure connection. The end may not want it, and destroy itself. */
  secured(agreement: Agreement): void;
  /** All is known of the server, which has not heard the client yet. */
  agreed?(agreement: Agreement): void;
  /** The client has asked for a server by this name. */
  asked?(servername: string): void;
  /** The client can continue the session later with each of these. */
  given?(tickets: readonly string[]): void;
  /** There will be no secure connection. Undefined: the other end is sent away, and there is nothing more to say. */
  refused(error?: Error): void;
}
