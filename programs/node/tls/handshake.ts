import type { SecureVersion } from 'node:tls';
import type { Reason } from './errors.ts';
import type { KeyExchange } from './key-exchange.ts';
import type { SecureContext } from './secure-context.ts';

/**
 * What the two ends of a secure connection tell each other before the data. Real ones hold random numbers, and so would all that
 * follows. Certificates are sent in DER, as base64.
 */
export type Handshake =
  | {
      readonly kind: 'client-hello';
      readonly versions: SecureContext['versions'];
      /** The server name that the client asks for (SNI); null if it names none. */
      readonly servername: string | null;
      /** What the client speaks above TLS, by preference. */
      readonly protocols: readonly string[];
      /** Null: all. */
      readonly ciphers: readonly string[] | null;
      readonly curves: SecureContext['curves'];
      /** Of the session that it wants to continue; null: it begins one. */
      readonly ticket: string | null;
      /** Whether the server shall say that its certificate has not been revoked. */
      readonly wantsStatus: boolean;
      /** Null: it knows no key that the server has, too. */
      readonly shared: SharedKey | null;
    }
  | {
      readonly kind: 'server-hello';
      readonly version: SecureVersion;
      readonly protocol: string | null;
      readonly certificates: readonly string[];
      readonly wantsCertificate: boolean;
      readonly cipher: string;
      /** Null: no keys are exchanged, since both ends have one. */
      readonly keyExchange: KeyExchange | null;
      /** Whether the session goes on that the client has named. */
      readonly isContinued: boolean;
      /** That of the certificate, as base64; null: the server says nothing of it. */
      readonly status: string | null;
      /** Whether the client has to prove that it knows a key of the server. */
      readonly wantsShared: boolean;
      /** Which one that is, for people. */
      readonly hint: string | null;
      /** In the place of random numbers: no other connection has it. */
      readonly text: string;
    }
  | {
      readonly kind: 'client-finished';
      readonly certificates: readonly string[];
      readonly shared: SharedKey | null;
    }
  /** The server is content with the client, and gives it tickets to continue the session. Its data follows. */
  | { readonly kind: 'server-finished'; readonly tickets: readonly string[] }
  | { readonly kind: 'alert'; readonly alert: Alert };

/** Proves that an end knows a key that the other one has, too. */
export interface SharedKey {
  readonly identity: string;
  /** Follows from the key. */
  readonly proof: string;
}

/** Why an end gives up, in the words of OpenSSL. */
export type Alert = Extract<Reason, `${string} alert ${string}`>;

/** How a record of a handshake begins in each version since TLS 1.0, so that other servers see that it is none of theirs. */
const MARK = Buffer.from([22, 3, 1]);
const HEAD = MARK.length + 4;

/** A message as it is sent. */
export function encoded(message: Handshake): Buffer {
  const body = Buffer.from(JSON.stringify(message));
  const length = Buffer.alloc(4);
  length.writeUInt32BE(body.length);
  return Buffer.concat([MARK, length, body]);
}

/** The first message in what has come, and the bytes after it. Null: more has to come. */
export function decoded(data: Buffer): { readonly message: Handshake; readonly rest: Buffer } | null {
  if (data.length < HEAD) return null;
  const end = HEAD + data.readUInt32BE(MARK.length);
  if (data.length < end) return null;
  return {
    message: JSON.parse(data.toString('utf8', HEAD, end)) as Handshake,
    rest: data.subarray(end),
  };
}

/** Whether the other end speaks TLS, as far as what has come shows. */
export function isHandshake(data: Buffer): boolean {
  const seen = data.subarray(0, MARK.length);
  return seen.equals(MARK.subarray(0, seen.length));
}

/** What follows the first message of a handshake; nothing if that is not whole. */
export function afterHandshake(data: Buffer): Buffer {
  return data.subarray(data.length < HEAD ? data.length : HEAD + data.readUInt32BE(MARK.length));
}
