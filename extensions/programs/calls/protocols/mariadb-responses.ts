import { COMMAND } from '../../databases/mariadb/protocol.ts';
import type { Packet } from '../../databases/mariadb/protocol.ts';
import { MARIADB } from '../../databases/shared/sql-tokens.ts';
import type { Syntax } from '../../databases/shared/sql-tokens.ts';

/** The codes of all commands that `check` tells apart. */
export const COMMANDS = {
  ...COMMAND,
  initDb: 2,
  fieldList: 4,
  longData: 24,
  close: 25,
  fetch: 28,
  bulkExecute: 250,
} as const;
/** With this id, a client of MariaDB executes the statement that it has just prepared, without waiting for its id. */
export const LAST_PREPARED = 0xffff_ffff;
/** A packet of this length continues in the next one. */
export const MAX_PACKET_BYTES = 0xff_ffff;

const [OK, LOCAL_FILE, EOF, ERROR] = [0, 0xfb, 0xfe, 0xff];
const EOF_BYTES = 5;
const DEPRECATE_EOF = 1 << 24;
const STATUS = { inTransaction: 1, moreResults: 8, cursorExists: 0x40, noBackslashEscapes: 0x200 } as const;
const WITHOUT_RESPONSE: readonly number[] = [COMMANDS.quit, COMMANDS.longData, COMMANDS.close];

/** What a packet of a response holds. */
export type PacketRole = 'ok' | 'column' | 'row' | 'error' | 'other';

/**
 * Receives the packets of one response, and returns after the last one.
 *
 * Each `yield` waits for one packet, and `expect` runs it up to the first. `take` never passes it an error, a
 * progress report or the continuation of a long packet.
 */
type Grammar = Generator<void, void, Buffer>;

/** Reads a length-encoded integer, and returns it with the position after it. SQL's NULL has the length 0. */
export function readLength(body: Buffer, at: number): readonly [value: number, end: number] {
  const [first = 0] = body.subarray(at, at + 1);
  if (first <= 0xfb) return [first % 0xfb, at + 1];
  const end = at + 1 + ([2, 3][first - 0xfc] ?? 8);
  return [body.subarray(at + 1, end).reduceRight((sum, byte) => sum * 256 + byte, 0), end];
}

const readUInt16 = (body: Buffer, at: number): number => (at + 2 > body.length ? 0 : body.readUInt16LE(at));
const endsRows = (body: Buffer): boolean => body[0] === EOF && body.length < MAX_PACKET_BYTES;

/**
 * Assigns the packets of a server to the commands of its client. A client may send several commands at once, and a batch
 * or a procedure has several results.
 */
export class ResponseReader<Command> {
  /** Whether the client is sending a file, whose packets are no commands. */
  isReadingFile = false;
  private readonly pending: { readonly command: Command; readonly grammar: Grammar }[] = [];
  private readonly hasEofAfterColumns: boolean;
  /** The server's status flags from the last OK or EOF packet. An error leaves them as they are. */
  private status = 0;
  /** The role of the current packet. `take` guesses it from the first byte, and the grammar corrects it. */
  private role: PacketRole = 'other';
  /** Whether the next packet is the continuation of the last one. */
  private isContinued = false;

  /** `capabilities` are those of the client's login. */
  constructor(capabilities: number) {
    this.hasEofAfterColumns = (capabilities & DEPRECATE_EOF) === 0;
  }

  get isInTransaction(): boolean {
    return (this.status & STATUS.inTransaction) !== 0;
  }

  /** The syntax of the session, according to the last response. */
  get syntax(): Syntax {
    return { ...MARIADB, hasBackslashEscapes: (this.status & STATUS.noBackslashEscapes) === 0 };
  }

  /** Registers a command that the client has sent. */
  expect(code: number, command: Command): void {
    if (WITHOUT_RESPONSE.includes(code)) return;
    const grammar = this.responseTo(code);
    grammar.next();
    this.pending.push({ command, grammar });
  }

  /** Takes the next packet of the server. Returns null if it responds to no command, as during the login. */
  take({
    body,
  }: Packet): { readonly command: Command; readonly role: PacketRole; readonly isLast: boolean } | null {
    const [first] = this.pending;
    if (first === undefined) {
      if (body[0] === OK) this.readStatus(body);
      return null;
    }
    const { command, grammar } = first;
    const isProgressReport = body[0] === ERROR && readUInt16(body, 1) === 0xffff;
    const isSkipped = this.isContinued || isProgressReport;
    this.isContinued = body.length === MAX_PACKET_BYTES;
    if (isSkipped) return { command, role: 'other', isLast: false };
    this.isReadingFile = false;
    this.role = body[0] === ERROR ? 'error' : body[0] === OK ? 'ok' : 'other';
    const isLast = body[0] === ERROR || grammar.next(body).done === true;
    if (isLast) this.pending.shift();
    return { command, role: this.isContinued ? 'other' : this.role, isLast };
  }

  private *responseTo(code: number): Grammar {
    switch (code) {
      case COMMANDS.query:
      case COMMANDS.execute:
      case COMMANDS.bulkExecute:
        do yield* this.result();
        while ((this.status & STATUS.moreResults) !== 0);
        return;
      case COMMANDS.prepare: {
        const head = yield;
        for (const count of [readUInt16(head, 7), readUInt16(head, 5)])
          if (count > 0) yield* this.columns(count);
        return;
      }
      case COMMANDS.fetch:
      case COMMANDS.fieldList:
        return yield* this.rows();
      default: {
        let body = yield;
        while (code === COMMANDS.changeUser && body[0] !== OK) body = yield;
        if (body[0] === OK) this.readStatus(body);
      }
    }
  }

  private *result(): Grammar {
    let head = yield;
    this.isReadingFile = head[0] === LOCAL_FILE;
    if (this.isReadingFile) head = yield;
    if (head[0] === OK) return this.readStatus(head);
    const [count, end] = readLength(head, 0);
    // A zero after the count means that the client has cached the columns.
    yield* this.columns(head[end] === 0 ? 0 : count);
    if (!this.hasEofAfterColumns || (this.status & STATUS.cursorExists) === 0) yield* this.rows();
  }

  private *columns(count: number): Grammar {
    for (let left = count; left > 0; left -= 1) {
      yield;
      this.role = 'column';
    }
    if (this.hasEofAfterColumns) this.readStatus(yield);
  }

  private *rows(): Grammar {
    let body = yield;
    for (; !endsRows(body); body = yield) this.role = 'row';
    this.readStatus(body);
  }

  private readStatus(body: Buffer): void {
    const isEof = body[0] === EOF && body.length === EOF_BYTES;
    this.status = readUInt16(body, isEof ? 3 : readLength(body, readLength(body, 1)[1])[1]);
  }
}
