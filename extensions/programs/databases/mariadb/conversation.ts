import type { TracedAction } from '../../../../sim/index.ts';
import { statementAction, lockWaitAction } from '../shared/statement-action.ts';
import {
  CAPABILITY,
  COMMAND,
  parseResponse,
  encodePacket,
  parsePackets,
  withoutPassword,
} from './protocol.ts';
import type { Packet } from './protocol.ts';
import { formatResult, unquoteIdentifiers } from './format-packets.ts';

/** The length of the body of an SSLRequest packet, with which a client requests TLS. */
const TLS_REQUEST_BYTES = 32;
const [OK, OTHER_METHOD, ERROR] = [0, 0xfe, 0xff];
const DEADLOCK = 1213;
const SCRAMBLE_BYTES = 20;
/** Matches DDL statements. The server implicitly commits an open transaction before it executes one. */
const DDL_STATEMENT = /^\s*(?:alter|create|drop|rename|truncate)\b/i;

/**
 * Tracks the protocol state between one client and the server. Only the packets of the login are rewritten.
 */
export class Conversation {
  /**
   * Whether the server has ended the login, with OK or with an error. A change-user or reset command sets it
   * back to false.
   */
  isLoggedIn = false;
  private hasGreeted = false;
  /** The user name in the login packets that are currently being forwarded, or null. */
  private user: string | null = null;
  /**
   * The offset between the client's and the server's sequence numbers during login: 1 after a TLS request,
   * which the server never sees.
   */
  private sequenceOffset = 0;
  private unread: Buffer = Buffer.alloc(0);
  /** The response to `pendingCommand` so far. It is kept only for parsing, and has already been forwarded. */
  private responseBytes: Buffer = Buffer.alloc(0);
  private readonly prepared = new Map<number, string>();
  /**
   * The last query, prepare or execute command, until its response is complete. A further one replaces it.
   * `waits` is set once the response has been found incomplete, so that a lock wait is traced only once.
   */
  private pendingCommand: {
    readonly text: string;
    readonly prepares: boolean;
    readonly isPrepared: boolean;
    waits: boolean;
  } | null = null;
  /** The number that the trace gives the open transaction, or null outside of one. */
  private transaction: number | null = null;
  private error: string | null = null;
  private readonly nextTransaction: () => number;
  private readonly hasOtherTransaction: () => boolean;

  constructor(nextTransaction: () => number, hasOtherTransaction = (): boolean => false) {
    this.hasOtherTransaction = hasOtherTransaction;
    this.nextTransaction = nextTransaction;
  }

  /** The statement that is awaiting the server's response, or null. */
  get statement(): string | null {
    return this.pendingCommand === null || this.pendingCommand.prepares ? null : this.pendingCommand.text;
  }

  get isInTransaction(): boolean {
    return this.transaction !== null;
  }

  /** Returns and clears the message of the server's last error response, or null if there is none. */
  takeError(): string | null {
    const { error } = this;
    this.error = null;
    return error;
  }

  /**
   * Processes bytes from the client. Returns the bytes to forward (`passed`), the user name if they contain a
   * login (`user`), and the start of a TLS handshake if one was requested (`encrypted`).
   */
  fromClient(data: Buffer): { readonly passed: Buffer; readonly user?: string; readonly encrypted?: Buffer } {
    const bytes = Buffer.concat([this.unread, data]);
    const { packets, rest } = parsePackets(bytes);
    const first = packets[0]?.body;
    if (
      !this.isLoggedIn &&
      first?.length === TLS_REQUEST_BYTES &&
      (first.readUInt32LE() & CAPABILITY.tls) !== 0
    ) {
      this.sequenceOffset = 1;
      this.unread = Buffer.alloc(0);
      return { passed: Buffer.alloc(0), encrypted: bytes.subarray(4 + TLS_REQUEST_BYTES) };
    }
    this.unread = rest;
    const passed = packets.map((packet) =>
      this.isLoggedIn ? this.processCommand(packet) : this.rewriteLogin(packet),
    );
    const { user } = this;
    this.user = null;
    return { passed: Buffer.concat(passed.map(encodePacket)), ...(user !== null && { user }) };
  }

  /**
   * Processes bytes from the server, traces the statement that they complete, and returns the bytes to
   * forward. `data` may be empty.
   */
  fromServer(data: Buffer, trace: (action: () => TracedAction) => void): Buffer {
    if (!this.isLoggedIn)
      return Buffer.concat(
        parsePackets(data).packets.map((packet) => encodePacket(this.rewriteHandshake(packet))),
      );
    const { pendingCommand } = this;
    if (pendingCommand === null) return data;
    this.responseBytes = Buffer.concat([this.responseBytes, data]);
    const { packets } = parsePackets(this.responseBytes);
    const response = parseResponse(packets);
    const before = this.transaction;
    if (response === null) {
      if (!pendingCommand.waits && !/\bsleep\s*\(/i.test(pendingCommand.text))
        trace(() => lockWaitAction(before));
      pendingCommand.waits = true;
      return data;
    }
    this.pendingCommand = null;
    if (response.kind === 'error') this.error = response.message;
    if (pendingCommand.prepares && response.kind !== 'error') {
      this.prepared.set(packets[0]?.body.readUInt32LE(1) ?? 0, pendingCommand.text);
      return data;
    }
    const staysInTransaction =
      response.kind === 'error' ? before !== null && response.code !== DEADLOCK : response.isInTransaction;
    const commitsFirst =
      before !== null &&
      response.kind !== 'error' &&
      DDL_STATEMENT.test(pendingCommand.text) &&
      !staysInTransaction;
    if (commitsFirst) trace(() => statementAction('commit', 'COMMIT', { transaction: before, then: 'ends' }));
    const transaction = commitsFirst
      ? null
      : (before ?? (staysInTransaction ? this.nextTransaction() : null));
    this.transaction = staysInTransaction ? transaction : null;
    const text = unquoteIdentifiers(pendingCommand.text);
    const result = formatResult(response, text);
    trace(() =>
      statementAction(text, result, {
        isPrepared: pendingCommand.isPrepared,
        hasWaited: pendingCommand.waits,
        hasOtherTransaction: this.hasOtherTransaction(),
        ...(transaction !== null && { transaction, ...(!staysInTransaction && { then: 'ends' }) }),
      }),
    );
    return data;
  }

  private processCommand(packet: Packet): Packet {
    const { sequence, body } = packet;
    const [kind] = body;
    if (sequence === 0 && (kind === COMMAND.changeUser || kind === COMMAND.reset)) {
      this.isLoggedIn = false;
      this.sequenceOffset = 0;
      this.transaction = null;
      if (kind === COMMAND.changeUser) return { sequence, body: this.stripPassword(body, true) };
    }
    const id = kind === COMMAND.execute && body.length > 4 ? body.readUInt32LE(1) : null;
    const hasText = kind === COMMAND.query || kind === COMMAND.prepare;
    const text = hasText ? body.toString('utf8', 1) : this.prepared.get(id ?? -1);
    if (sequence === 0 && text !== undefined) {
      this.pendingCommand = { text, prepares: kind === COMMAND.prepare, isPrepared: !hasText, waits: false };
      this.responseBytes = Buffer.alloc(0);
    }
    return packet;
  }

  private rewriteLogin({ sequence, body }: Packet): Packet {
    const number = sequence - this.sequenceOffset;
    if (number === 0) return { sequence, body };
    // Later packets respond to a password challenge.
    if (number > 1) return { sequence: number, body: Buffer.alloc(0) };
    const request = Buffer.from(this.stripPassword(body, false));
    if (request.length >= 2) request.writeUInt16LE(request.readUInt16LE() & ~CAPABILITY.tls);
    return { sequence: number, body: request };
  }

  private stripPassword(body: Buffer, isChangeUser: boolean): Buffer {
    const request = withoutPassword(body, isChangeUser);
    this.user = request.user;
    return request.body;
  }

  /**
   * Makes a handshake packet deterministic. The password scramble depends on an address in the server's
   * memory; no password is checked, so a constant replaces it.
   */
  private rewriteHandshake(packet: Packet): Packet {
    const body = Buffer.from(packet.body);
    const afterName = body.indexOf(0, 1) + 1;
    if (!this.hasGreeted && body[0] === 10) {
      body.fill('s', afterName + 4, afterName + 12).fill('s', afterName + 31, afterName + 43);
      body.writeUInt16LE(
        (body.readUInt16LE(afterName + 13) | CAPABILITY.tls) & ~CAPABILITY.compress,
        afterName + 13,
      );
    } else if (body[0] === OTHER_METHOD)
      body.fill('s', afterName, Math.min(body.length, afterName + SCRAMBLE_BYTES));
    this.hasGreeted = true;
    this.isLoggedIn = body[0] === OK || body[0] === ERROR;
    return { sequence: packet.sequence + this.sequenceOffset, body };
  }
}
