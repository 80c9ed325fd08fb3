import type { Socket } from '../../node/net/socket.ts';
import type { Backend } from './backend.ts';
import { MessageReader, parseStartupPacket } from './messages.ts';
import type { Message, StartupPacket } from './messages.ts';
import { errorField } from './statements.ts';
import type { KeepAliveSettings } from '../../os/tcp/keep-alive.ts';
import type { ClientSession } from '../shared/client-sessions.ts';

/** After these, the server says that it is ready. */
const SYNC_MESSAGES = new Set(['Q', 'S', 'F']);
/** Each of these has one answer. */
const EXTENDED_QUERY_MESSAGES = new Set(['P', 'B', 'D', 'E', 'C']);
/** The end of what is copied into a table. */
const COPY_END_MESSAGES = new Set(['c', 'f']);
const COMPLETION_MESSAGES = new Set(['1', '2', '3', 'T', 'n', 'C', 's', 'I']);

/** The connection of a client, and the session of the real server behind it. */
export class Session {
  /** Sessions are numbered in the order in which they begin. */
  readonly id: number;
  socket: Socket;
  backend: Backend | null = null;
  /** Since when it waits for a lock, or sleeps, by the clock of the machine; null: it does not. */
  waitsSince: number | null = null;
  /** The number of the transaction that its client has begun; null: it has begun none. */
  transaction: number | null = null;
  /** When the last answer leaves. */
  answersAt = 0;
  /** Whether its client has disconnected while a statement was blocked. */
  isAbandoned = false;
  private opening: Buffer | null = Buffer.alloc(0);
  private readonly reader = new MessageReader();
  /** What the server was told last, but for rows to copy. */
  lastSent: readonly Message[] = [];
  /** The statements that have a name, by it. */
  readonly prepared = new Map<string, string>();
  /** What the client has said, and the server has not been told. */
  private readonly pendingMessages: Message[] = [];
  /** So many answers are to come; null: all until the server is ready. */
  private expectedResponses: number | null = 0;
  /** After an error, the server ignores everything up to the end of the exchange. */
  private hasFailed = false;

  /** What faults and reports know of it. */
  readonly client: ClientSession;
  /** Null: it has the system's defaults. */
  keepAlive: KeepAliveSettings | null = null;

  constructor(id: number, client: ClientSession) {
    this.id = id;
    this.client = client;
    this.socket = client.socket;
  }

  /** The client has sent data. */
  receive(data: Buffer): void {
    if (this.opening === null) this.pendingMessages.push(...this.reader.take(data));
    else this.opening = Buffer.concat([this.opening, data]);
  }

  /** The next that the client says before it has a session; null: it is not whole, or there is a session. */
  nextStartupPacket(): StartupPacket | null {
    const found = this.opening === null ? null : parseStartupPacket(this.opening);
    if (found === null) return null;
    const { packet, rest } = found;
    this.opening = rest;
    if (packet.kind === 'start') {
      this.opening = null;
      this.pendingMessages.push(...this.reader.take(rest));
    }
    return packet;
  }

  /** What the server is told next: up to where it answers. Null: the client has not said that much. */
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
    const isWhole = SYNC_MESSAGES.has(exchange.at(-1)?.kind ?? '');
    if (isWhole) this.hasFailed = false;
    this.expectedResponses = isWhole
      ? null
      : exchange.filter(({ kind }) => EXTENDED_QUERY_MESSAGES.has(kind)).length;
    this.lastSent = exchange;
    return exchange;
  }

  /** The server has been opened, and says when it is ready. */
  expectReady(): void {
    this.expectedResponses = null;
  }

  /** The SQLSTATE of the error with which the server has refused the connection; null if it has not. */
  get refusal(): string | null {
    const error = this.backend?.messages.find(({ kind }) => kind === 'E');
    return error === undefined ? null : errorField(error.body, 'C');
  }

  /** Whether the server has said all that it says to what it was told last. */
  get hasResponse(): boolean {
    const { backend, expectedResponses } = this;
    if (backend === null || backend.isClosed) return true;
    const { messages } = backend;
    // It wants data.
    if (messages.at(-1)?.kind === 'G') return true;
    if (expectedResponses === null) return messages.at(-1)?.kind === 'Z';
    this.hasFailed ||= messages.some(({ kind }) => kind === 'E');
    return (
      this.hasFailed ||
      messages.filter(({ kind }) => COMPLETION_MESSAGES.has(kind)).length >= expectedResponses
    );
  }
}
