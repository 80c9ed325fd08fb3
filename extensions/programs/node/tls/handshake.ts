import type { SecureVersion } from 'node:tls';
import type { Reason } from './errors.ts';
import type { KeyExchange } from './key-exchange.ts';
import type { SecureContext } from './secure-context.ts';

/**
 * The simulated handshake messages. Real ones contain random numbers, which would make all later bytes
 * nondeterministic. Certificates are sent as base64 DER.
 */
export type Handshake =
  | {
      readonly kind: 'client-hello';
      readonly versions: SecureContext['versions'];
      /** The requested server name (SNI); null for none. */
      readonly servername: string | null;
      /** The ALPN protocols, in order of preference. */
      readonly protocols: readonly string[];
      /** The ciphers that the client offers, or null for all. */
      readonly ciphers: readonly string[] | null;
      readonly curves: SecureContext['curves'];
      /** The ticket of the session to resume; null for a new session. */
      readonly ticket: string | null;
      /** Whether the client requests OCSP stapling. */
      readonly wantsStatus: boolean;
      /** The client's pre-shared key; null for none. */
      readonly shared: PskProof | null;
    }
  | {
      readonly kind: 'server-hello';
      readonly version: SecureVersion;
      readonly protocol: string | null;
      readonly certificates: readonly string[];
      readonly wantsCertificate: boolean;
      readonly cipher: string;
      /** The ephemeral key exchange, or null if there is none. */
      readonly keyExchange: KeyExchange | null;
      /** Whether the client's session is resumed. */
      readonly isContinued: boolean;
      /** The stapled OCSP response, as base64; null for none. */
      readonly status: string | null;
      /** Whether the client must prove a pre-shared key. */
      readonly wantsShared: boolean;
      /** The PSK identity hint. */
      readonly hint: string | null;
      /** A value that is unique to the connection. It replaces the random numbers of a real handshake. */
      readonly text: string;
    }
  | {
      readonly kind: 'client-finished';
      readonly certificates: readonly string[];
      readonly shared: PskProof | null;
    }
  /** The server accepts the client and issues session tickets. Application data follows. */
  | { readonly kind: 'server-finished'; readonly tickets: readonly string[] }
  | { readonly kind: 'alert'; readonly alert: Alert };

/** Proof of a pre-shared key (PSK). */
export interface PskProof {
  readonly identity: string;
  /** A hash of the key. */
  readonly proof: string;
}

/** A TLS alert, in OpenSSL's wording. */
export type Alert = Extract<Reason, `${string} alert ${string}`>;

/** The start of a handshake record since TLS 1.0, so that non-TLS servers reject it. */
const RECORD_PREFIX = Buffer.from([22, 3, 1]);
const HEADER_BYTES = RECORD_PREFIX.length + 4;

/** Serializes a handshake message. */
export function encodeHandshake(message: Handshake): Buffer {
  const body = Buffer.from(JSON.stringify(message));
  const length = Buffer.alloc(4);
  length.writeUInt32BE(body.length);
  return Buffer.concat([RECORD_PREFIX, length, body]);
}

/** Parses the first message, and returns it with the remaining bytes. Null if it is incomplete. */
export function decodeHandshake(data: Buffer): { readonly message: Handshake; readonly rest: Buffer } | null {
  if (data.length < HEADER_BYTES) return null;
  const end = HEADER_BYTES + data.readUInt32BE(RECORD_PREFIX.length);
  if (data.length < end) return null;
  return {
    message: JSON.parse(data.toString('utf8', HEADER_BYTES, end)) as Handshake,
    rest: data.subarray(end),
  };
}

/** Whether the bytes so far look like a TLS handshake. */
export function isHandshake(data: Buffer): boolean {
  const seen = data.subarray(0, RECORD_PREFIX.length);
  return seen.equals(RECORD_PREFIX.subarray(0, seen.length));
}

/**
 * Whether bytes begin with the record of a real implementation: a hello, whose length is followed by its type, or an alert.
 * A simulated message has its length there, and then JSON.
 */
export function isRealTls(data: Buffer): boolean {
  if (data.length < HEADER_BYTES || data[1] !== 3) return false;
  const length = data.readUInt16BE(3);
  if (data[0] === 21) return length === 2;
  return data[0] === 22 && length > 0 && data[5] === 1 && data[6] === 0 && data[9] === 3;
}

/** The bytes after the first handshake message; empty if that is incomplete. */
export function afterHandshake(data: Buffer): Buffer {
  return data.subarray(
    data.length < HEADER_BYTES ? data.length : HEADER_BYTES + data.readUInt32BE(RECORD_PREFIX.length),
  );
}
