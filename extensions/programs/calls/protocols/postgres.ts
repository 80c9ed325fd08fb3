import { MessageReader, parseStartupPacket } from '../../databases/postgres/messages.ts';
import type { Message } from '../../databases/postgres/messages.ts';
import { resultsIn, statementsIn } from '../../databases/postgres/statements.ts';
import { POSTGRES, replaceTokens, tokenize } from '../../databases/shared/sql-tokens.ts';
import type { Syntax } from '../../databases/shared/sql-tokens.ts';
import { withParseCache } from './parse-cache.ts';
import { MAX_KEYS, opaque } from './protocol.ts';
import type { Protocol, Reply, Rows, Unit } from './protocol.ts';
import { sqlOperation } from './sql.ts';

const HEADER_BYTES = 5;
/** Messages of the extended protocol that the server does not act on before a Sync or a Flush. */
const BUFFERED = new Set(['P', 'B', 'D', 'E', 'C']);
/** Messages after which the server sends ReadyForQuery. */
const SYNC_MESSAGES = new Set(['Q', 'S', 'F']);
/** The messages that end the response to an Execute: CommandComplete, EmptyQueryResponse and PortalSuspended. */
const EXECUTED = new Set(['C', 'I', 's']);
const STRING_SETTING = 'standard_conforming_strings\0';

/** Parses the protocol of PostgreSQL. */
export class PostgresProtocol implements Protocol {
  /** The syntax of the session, as the server has last reported it. */
  syntax = POSTGRES;
  /** A connection that opens with anything but a startup message, such as a TLS request, stays `opaque`. */
  private phase: 'opening' | 'session' | 'opaque' = 'opening';
  /** The bytes that the client has sent since the last complete unit. */
  private unsent: Buffer = Buffer.alloc(0);
  /** The complete messages of the next unit. Their bytes are at the start of `unsent`. */
  private readonly batch: Message[] = [];
  private readonly prepared = new Map<string, string>();
  private readonly fromClient = new MessageReader();
  private readonly fromServer = new MessageReader();
  /** The server's messages since the last complete reply. */
  private readonly responses: Message[] = [];
  /**
   * What ends each pending reply: ReadyForQuery, or the responses to a number of Executes. Cursors, and old
   * versions of `pg`, follow an Execute with a Flush, and send the Sync only when they have its result. Each
   * unit with `hasReply` has one entry, which must yield exactly one reply, because the gate matches them by
   * position.
   */
  private readonly awaited: ('ready' | number)[] = [];
  private isInTransaction = false;

  split(data: Buffer): readonly Unit[] {
    if (this.phase === 'opaque') return [opaque(data)];
    this.unsent = Buffer.concat([this.unsent, data]);
    if (this.phase === 'session') return this.units(data);
    const found = parseStartupPacket(this.unsent);
    if (found === null) return [];
    if (found.packet.kind !== 'start') {
      this.phase = 'opaque';
      return [opaque(this.take(this.unsent.length))];
    }
    this.phase = 'session';
    this.awaited.push('ready');
    const bytes = this.take(this.unsent.length - found.rest.length);
    return [{ bytes, operation: null, hasReply: true }, ...this.units(found.rest)];
  }

  replies(data: Buffer): readonly Reply[] {
    if (this.phase !== 'session') return [];
    return this.fromServer.take(data).flatMap((message) => {
      this.responses.push(message);
      if (message.kind === 'S' && message.body.indexOf(STRING_SETTING) === 0)
        this.syntax = { ...POSTGRES, hasBackslashEscapes: message.body.includes('\0off') };
      if (message.kind === 'Z') {
        this.isInTransaction = String(message.body) !== 'I';
        // After an error, the server skips everything up to the Sync.
        const skipped = this.awaited.splice(0, this.awaited.indexOf('ready'));
        return [...skipped.map(() => this.replyOf([])), this.nextReply()];
      }
      const [executes = 'ready'] = this.awaited;
      if (executes === 'ready') return [];
      const isComplete =
        message.kind === 'E' ||
        (EXECUTED.has(message.kind) &&
          this.responses.filter(({ kind }) => EXECUTED.has(kind)).length === executes);
      return isComplete ? this.nextReply() : [];
    });
  }

  private nextReply(): Reply {
    this.awaited.shift();
    return this.replyOf(this.responses.splice(0));
  }

  private replyOf(responses: readonly Message[]): Reply {
    return {
      get result() {
        return resultsIn(responses).join('; ');
      },
      rows: rowsIn(responses),
      isError: responses.some(({ kind }) => kind === 'E'),
      isInTransaction: this.isInTransaction,
    };
  }

  private units(data: Buffer): readonly Unit[] {
    return this.fromClient.take(data).flatMap((message) => {
      this.batch.push(message);
      if (BUFFERED.has(message.kind)) return [];
      const batch = this.batch.splice(0);
      const bytes = this.take(batch.reduce((sum, { body }) => sum + HEADER_BYTES + body.length, 0));
      const texts = statementsIn(batch, this.prepared, (text, values) =>
        withValues(text, values, this.syntax),
      );
      const operation = sqlOperation(texts, this.syntax);
      const end = SYNC_MESSAGES.has(message.kind) ? 'ready' : batch.filter(({ kind }) => kind === 'E').length;
      if (end !== 0) this.awaited.push(end);
      return [{ bytes, operation, hasReply: end !== 0, statements: texts }];
    });
  }

  private take(length: number): Buffer {
    const bytes = this.unsent.subarray(0, length);
    this.unsent = this.unsent.subarray(length);
    return bytes;
  }
}

function rowsIn(responses: readonly Message[]): Rows {
  const keys: string[] = [];
  let changed = 0;
  for (const { kind, body } of responses) {
    if (kind === 'C')
      changed += Number(/^(?:INSERT \d+|UPDATE|DELETE|MERGE) (\d+)/.exec(String(body))?.[1] ?? 0);
    if (kind !== 'D' || body.length < 6 || keys.length >= MAX_KEYS) continue;
    const length = body.readInt32BE(2);
    const key = body.toString('latin1', 6, 6 + Math.max(0, length));
    // A lone null or false is how a function says that it has got no job or no lock.
    if (body.readUInt16BE(0) > 1 || (length >= 0 && key !== 'f')) keys.push(key);
  }
  return { keys, changed };
}

const parametersIn = withParseCache((sql, syntax) =>
  tokenize(sql, syntax).filter(({ kind }) => kind === 'parameter'),
);

/** Replaces the parameters of a statement by literals. */
function withValues(sql: string, literals: readonly string[], syntax: Syntax): string {
  const replacements = parametersIn(sql, syntax).map((token) => {
    const literal = literals[Number(token.text.slice(1)) - 1] ?? token.text;
    // A negative number directly after a minus would begin a comment.
    const gap = sql[token.start - 1] === '-' ? ' ' : '';
    return [token, gap + (syntax.hasBackslashEscapes ? literal.replaceAll('\\', '\\\\') : literal)] as const;
  });
  return replaceTokens(sql, new Map(replacements));
}
