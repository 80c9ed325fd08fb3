import type { Socket } from '../../node/net/socket.ts';
import type { Backend } from './backend.ts';
import { MessageReader, parseStartupPacket } from './messages.ts';
import type { Message, StartupPacket } from './messages.ts';
import { errorField } from './statements.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';
import type { ClientSession } from '../shared/client-sessions.ts';
import type { SlowStatement } from './slow-statement.ts';

/** The types of the client messages to which the server responds with ReadyForQuery. */
const SYNC_MESSAGES = new Set(['Q', 'S', 'F']);
/** The types of the extended query messages, each of which gets one completion message. */
const EXTENDED_QUERY_MESSAGES = new Set(['P', 'B', 'D', 'E', 'C']);
/** The types of the messages that end a COPY into a table: CopyDone and CopyFail. */
const COPY_END_MESSAGES = new Set(['c', 'f']);
const COMPLETION_MESSAGES = new Set(['1', '2', '3', 'T', 'n', 'C', 's', 'I']);

/**
 * A client's connection, and the session of the real server that serves it.
 *
 * `SessionScheduler` drives it, and describes its states. After the startup packets, it repeats these steps:
 * get `nextExchange`, send it, wait for `hasResponse`, and take the backend's messages. `nextExchange` sets
 * what `hasResponse` expects, so only one exchange may be in progress.
 */
export class Session {
  /** The session's number, assigned in order of connection. */
  readonly id: number;
  /** The user that its startup message names. */
  user = '';
  /** The socket for messages. After a TLS handshake, it is no longer `client.socket`. */
  socket: Socket;
  backend: Backend | null = null;
  /**
   * The virtual time since which the session has been waiting for a lock or sleeping, or null if it is not.
   */
  waitsSince: number | null = null;
  /** The statement that is taking virtual time, or null. */
  slow: SlowStatement | null = null;
  /** Delivers the cancel requests that wait for the next slow statement. See `slow-statement.ts`. */
  readonly lateCancels = new Set<() => void>();
  /** The number of the client's open explicit transaction, or null. `StatementTrace` maintains it. */
  transaction: number | null = null;
  /** Whether the current exchange has waited for a lock. `StatementTrace` maintains it. */
  hasWaited = false;
  /** The virtual time at which the latest response is sent, in microseconds. */
  respondsAt = 0;
  /** Whether its client has disconnected while a statement was blocked. */
  isAbandoned = false;
  /** The unparsed input before the startup message. It is null afterwards, when `reader` gets the input. */
  private startupBytes: Buffer | null = Buffer.alloc(0);
  private readonly reader = new MessageReader();
  /** The last messages sent to the server, excluding COPY data. */
  lastSent: readonly Message[] = [];
  /** The text of each prepared statement, by name. */
  readonly prepared = new Map<string, string>();
  /** The client's messages that have not been sent to the server yet. */
  private readonly pendingMessages: Message[] = [];
  /** The number of completion messages to expect, or null to wait for ReadyForQuery. */
  private expectedResponses: number | null = 0;
  /** Whether an error has occurred, after which the server ignores all messages up to the next Sync. */
  private hasFailed = false;

  /** The session's record for fault injection and reports. */
  readonly client: ClientSession;
  /** The session's TCP keep-alive settings, or null for the system defaults. */
  keepAlive: KeepAliveSettings | null = null;

  constructor(id: number, client: ClientSession) {
    this.id = id;
    this.client = client;
    this.socket = client.socket;
  }

  /** Buffers data received from the client. */
  receive(data: Buffer): void {
    if (this.startupBytes === null) this.pendingMessages.push(...this.reader.take(data));
    else this.startupBytes = Buffer.concat([this.startupBytes, data]);
  }

  /**
   * Returns the client's next startup packet, or null if it is incomplete or the session has already started.
   */
  nextStartupPacket(): StartupPacket | null {
    const found = this.startupBytes === null ? null : parseStartupPacket(this.startupBytes);
    if (found === null) return null;
    const { packet, rest } = found;
    this.startupBytes = rest;
    if (packet.kind === 'start') {
      this.startupBytes = null;
      this.pendingMessages.push(...this.reader.take(rest));
    }
    return packet;
  }

  /**
   * Returns the next messages to send to the server, up to one that makes it respond. Returns null if the
   * client has not sent such a message yet.
   */
  nextExchange(): readonly Message[] | null {
    const end = this.pendingMessages.findIndex(
      ({ kind }) => SYNC_MESSAGES.has(kind) || COPY_END_MESSAGES.has(kind) || kind === 'H' || kind === 'X',
    );
    if (end < 0) return null;
    const exchange = this.pendingMessages.splice(0, end + 1);
    if (COPY_END_MESSAGES.has(exchange.at(-1)?.kind ?? '')) {
      this.expectedResponses = this.lastSent.some(({ kind }) => kind === 'Q') ? null : 1;
      return exchange;
    }
    const endsWithSync = SYNC_MESSAGES.has(exchange.at(-1)?.kind ?? '');
    if (endsWithSync) this.hasFailed = false;
    this.expectedResponses = endsWithSync
      ? null
      : exchange.filter(({ kind }) => EXTENDED_QUERY_MESSAGES.has(kind)).length;
    this.lastSent = exchange;
    return exchange;
  }

  /** Expects a ReadyForQuery message, as after opening the backend. */
  expectReady(): void {
    this.expectedResponses = null;
  }

  /** The SQLSTATE with which the server rejected the connection, or null. */
  get rejectionCode(): string | null {
    const error = this.backend?.messages.find(({ kind }) => kind === 'E');
    return error === undefined ? null : errorField(error.body, 'C');
  }

  /** Whether the server has completely responded to the last messages sent to it. */
  get hasResponse(): boolean {
    const { backend, expectedResponses } = this;
    if (backend === null || backend.isClosed) return true;
    const { messages } = backend;
    // CopyInResponse: the server is waiting for data from the client.
    if (messages.at(-1)?.kind === 'G') return true;
    if (expectedResponses === null) return messages.at(-1)?.kind === 'Z';
    this.hasFailed ||= messages.some(({ kind }) => kind === 'E');
    return (
      this.hasFailed ||
      messages.filter(({ kind }) => COMPLETION_MESSAGES.has(kind)).length >= expectedResponses
    );
  }
}
