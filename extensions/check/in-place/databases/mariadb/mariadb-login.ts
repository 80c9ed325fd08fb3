import { createHash, publicEncrypt } from 'node:crypto';
import { CAPABILITY, encodePacket } from '../../../../programs/api/mariadb.ts';
import type { Packet } from '../../../../programs/api/mariadb.ts';
import { Refusal } from '../database-server.ts';
import type { Parser, Peer } from '../peer.ts';

const [OK, MORE_DATA, SWITCH_METHOD, ERROR] = [0, 1, 0xfe, 0xff];
const REQUEST_PUBLIC_KEY = 2;
const CHALLENGE_BYTES = 20;
/** With this byte, `caching_sha2_password` announces an OK packet, and expects no response. */
const FAST_AUTHENTICATION = 3;
const HEADER_BYTES = 32;
const [ATTRIBUTES, LENGTH_ENCODED_AUTH, ZSTD, QUERY_ATTRIBUTES] = [1 << 20, 1 << 21, 1 << 26, 1 << 27];
/** These features would hide the statements and the results from the proxy. */
const OPAQUE_CAPABILITIES = CAPABILITY.tls | CAPABILITY.compress | ZSTD | QUERY_ATTRIBUTES;
/** The only one of MariaDB's own capabilities that is kept. Without it, a driver's batch would not be atomic. */
const BULK_OPERATIONS = 4;
const MARIADB_CAPABILITIES_AT = 28;
const UTF8MB4 = 45;

/** Parses one packet. */
export const parsePacket: Parser<Packet> = (bytes) => {
  const end = bytes.length < 4 ? Infinity : 4 + bytes.readUIntLE(0, 3);
  return end > bytes.length ? null : [{ sequence: bytes[3] ?? 0, body: bytes.subarray(4, end) }, end];
};

/** A client's response to the server's greeting. */
export interface Login {
  /** The fixed-length start of the packet, which holds the capabilities and the character set. */
  readonly header: Buffer;
  readonly user: string;
  /** The response to the challenge, and the name of the method that has computed it. */
  readonly proof: Buffer;
  readonly method: string;
  readonly database: string;
}

/** Removes from a server's greeting the capabilities that the proxy does not follow. */
export function plainGreeting(body: Buffer): Buffer {
  if (body[0] === ERROR) return body;
  const plain = Buffer.from(body);
  const lowerAt = body.indexOf(0, 1) + 14;
  plain.writeUInt16LE(plain.readUInt16LE(lowerAt) & ~OPAQUE_CAPABILITIES & 0xffff, lowerAt);
  plain.writeUInt16LE(plain.readUInt16LE(lowerAt + 5) & (~OPAQUE_CAPABILITIES >>> 16), lowerAt + 5);
  plain.writeUInt32LE(plain.readUInt32LE(lowerAt + 14) & BULK_OPERATIONS, lowerAt + 14);
  return plain;
}

/** @throws {Refusal} if the client insists on TLS */
export function parseLogin(body: Buffer): Login {
  const flags = body.readUInt32LE();
  if (body.length <= HEADER_BYTES)
    throw new Refusal('the connection to MySQL uses TLS, so its statements cannot be read');
  let at = HEADER_BYTES;
  const text = (): string => {
    const end = body.indexOf(0, at);
    return end < 0 ? '' : body.toString('utf8', at, (at = end + 1) - 1);
  };
  const user = text();
  const proof = body.subarray(at + 1, (at += 1 + (body[at] ?? 0)));
  const database = (flags & CAPABILITY.withDatabase) === 0 ? '' : text();
  const method = (flags & CAPABILITY.namedMethod) === 0 ? 'mysql_native_password' : text();
  return { header: body.subarray(0, HEADER_BYTES), user, proof, method, database };
}

/** Encodes a login, without the attributes of its connection. */
export function encodeLogin({ header, user, proof, method, database }: Login): Buffer {
  const head = Buffer.from(header).fill(0, 9);
  head[MARIADB_CAPABILITIES_AT] = header.readUInt8(MARIADB_CAPABILITIES_AT) & BULK_OPERATIONS;
  const kept =
    head.readInt32LE() & ~(OPAQUE_CAPABILITIES | ATTRIBUTES | LENGTH_ENCODED_AUTH | CAPABILITY.withDatabase);
  head.writeInt32LE(kept | CAPABILITY.namedMethod | (database === '' ? 0 : CAPABILITY.withDatabase));
  const rest = `${database === '' ? '' : `${database}\0`}${method}\0`;
  return Buffer.concat([head, Buffer.from(`${user}\0`), Buffer.of(proof.length), proof, Buffer.from(rest)]);
}

/** Adapts a client's login for Lockstep's own session, with fixed capabilities and no database. */
export function asOwnLogin(login: Login): Login {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32LE(CAPABILITY.protocol41 | CAPABILITY.secureConnection | CAPABILITY.multiResults);
  header[8] = UTF8MB4;
  return { ...login, header, database: '' };
}

/** Replaces a login's authentication method with an unknown one, so that the server sends a new challenge. */
export function withoutProof(login: Login): Login {
  return { ...login, proof: Buffer.alloc(0), method: 'lockstep_asks_again' };
}

/** Returns the response to a packet of the server during a login. */
export type Responder = (body: Buffer) => Buffer | Promise<Buffer>;

/** Responds to a login {@link withoutProof}, with `mysql_native_password` or `caching_sha2_password`. */
export function passwordResponder(password: string): Responder {
  const sha1 = (...parts: readonly Buffer[]): Buffer =>
    createHash('sha1').update(Buffer.concat(parts)).digest();
  const xor = (data: Buffer, key: Buffer): Buffer =>
    Buffer.from(data.map((byte, at) => byte ^ (key[at % key.length] ?? 0)));
  let challenge: Buffer = Buffer.alloc(0);
  return (body) => {
    if (body[0] !== SWITCH_METHOD)
      return body.length === 2
        ? Buffer.of(REQUEST_PUBLIC_KEY)
        : publicEncrypt(body.toString('latin1', 1), xor(Buffer.from(`${password}\0`), challenge));
    challenge = body.subarray(body.indexOf(0) + 1).subarray(0, CHALLENGE_BYTES);
    const hash = sha1(Buffer.from(password));
    // A wrong proof makes the second method ask for the encrypted password, which it needs for a new account anyway.
    return body.includes('caching_sha2_password')
      ? Buffer.alloc(32, 1)
      : xor(hash, sha1(challenge, sha1(hash)));
  };
}

/**
 * Relays the authentication between a client and the server. The client may respond to the challenges of several
 * connections, so Lockstep never learns its password.
 */
export class LoginRelay {
  private readonly client: Peer;
  private readonly failed: (error: Buffer) => void;
  private sequence = -1;

  /** `failed` receives the server's error packet if it rejects a login. */
  constructor(client: Peer, failed: (error: Buffer) => void) {
    this.failed = failed;
    this.client = client;
  }

  send(body: Buffer): void {
    this.client.write(encodePacket({ sequence: (this.sequence += 1), body }));
  }

  /** Sends a packet, and returns the client's response. */
  async exchange(body: Buffer): Promise<Buffer> {
    this.send(body);
    const response = await this.client.read(parsePacket);
    this.sequence = response.sequence;
    return response.body;
  }

  /** Logs a connection in. Returns the server's OK packet, or null after passing its error on to the client. */
  async logIn(
    server: Peer,
    login: Login,
    respond: Responder = (body) => this.exchange(body),
  ): Promise<Buffer | null> {
    server.write(encodePacket({ sequence: 1, body: encodeLogin(login) }));
    for (;;) {
      const { sequence, body } = await server.read(parsePacket);
      if (body[0] === OK) return body;
      if (body[0] === ERROR) this.failed(body);
      if (
        body[0] === ERROR ||
        (body[0] === MORE_DATA && body[1] === FAST_AUTHENTICATION && body.length === 2)
      )
        this.send(body);
      else server.write(encodePacket({ sequence: sequence + 1, body: await respond(body) }));
      if (body[0] === ERROR) return null;
    }
  }
}
