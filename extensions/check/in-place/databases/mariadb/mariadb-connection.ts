import type { Unit, PacketRole } from '../../../../programs/api/calls.ts';
import type { Substitute } from '../outside-effects.ts';
import { confineUnit } from './mariadb-outside-effects.ts';
import { isUtf8 } from 'node:buffer';
import { encodePacket, parsePackets } from '../../../../programs/api/mariadb.ts';
import type { Packet } from '../../../../programs/api/mariadb.ts';
import {
  COMMANDS,
  LAST_PREPARED,
  MAX_PACKET_BYTES,
  ResponseReader,
  MariadbProtocol,
  statementIdOf,
} from '../../../../programs/api/calls.ts';
import { COPY_PREFIX, replaceCopyNames } from '../copy-names.ts';
import { CopyRefusal, Refusal } from '../database-server.ts';
import type { Redirection } from '../database-server.ts';
import type { Peer } from '../peer.ts';
import type { MariadbRewriter } from './mariadb-statements.ts';
import { NameParameters, mapCurrentDatabase, mapValues, withLength } from './mariadb-values.ts';

/** What a connection needs from its server. */
export interface ConnectionContext {
  readonly isDisposable: boolean;
  readonly rewriter: MariadbRewriter;
  originalOf(copy: string): string;
  schemaChanged(): void;
  /** Receives each error packet of the server. */
  failed(error: Buffer): void;
}

interface Prepared {
  readonly parameters: NameParameters;
  readonly mayChangeSchema: boolean;
}

interface Command {
  readonly code: number;
  readonly statement: Prepared | undefined;
  readonly wasInSystemDatabase: boolean;
  hasResponse: boolean;
}

/** A connection to MariaDB or MySQL after its login. */
export class MariadbConnection implements Redirection {
  readonly server: Peer;
  readonly protocol = new MariadbProtocol();
  private readonly context: ConnectionContext;
  private readonly responses: ResponseReader<Command>;
  private readonly prepared = new Map<number, Prepared | undefined>();
  private unread: Buffer = Buffer.alloc(0);

  /** `login` and `ok` are the bodies of the client's login, and of the packet that has accepted it. */
  constructor(server: Peer, login: Buffer, ok: Buffer, context: ConnectionContext) {
    this.server = server;
    this.context = context;
    this.responses = new ResponseReader(login.readUInt32LE());
    this.responses.take({ sequence: 2, body: ok });
    this.protocol.split(encodePacket({ sequence: 1, body: login }));
    this.protocol.replies(encodePacket({ sequence: 2, body: ok }));
  }

  /** The commands for a disposable database are read too, because they show which databases are used. */
  async rewrite(unit: Buffer): Promise<Buffer> {
    const [sequence, code] = unit.subarray(3);
    if (sequence !== 0 || code === undefined || this.responses.isReadingFile) return unit;
    const { rewriter, isDisposable } = this.context;
    const wasInSystemDatabase = rewriter.isInSystemDatabase;
    const { body, statement } = await this.rewriteCommand(code, { sequence, body: unit.subarray(4) });
    this.responses.expect(code, { code, statement, wasInSystemDatabase, hasResponse: false });
    if (isDisposable) return unit;
    const hasText = code === COMMANDS.query || code === COMMANDS.prepare;
    if (hasText && Math.max(body.length, unit.length - 4) >= MAX_PACKET_BYTES)
      throw new CopyRefusal(
        'the tests send a statement of more than 16 MB to MySQL, which cannot be redirected to a copy',
      );
    return encodePacket({ sequence, body });
  }

  confine(unit: Unit): Substitute | null {
    return confineUnit(unit, this.responses.syntax);
  }

  regroup(data: Buffer): readonly Buffer[] {
    const { packets, rest } = parsePackets(Buffer.concat([this.unread, data]));
    this.unread = rest;
    return packets.length === 0
      ? []
      : [Buffer.concat(packets.map((packet) => encodePacket(this.received(packet))))];
  }

  private async rewriteCommand(
    code: number,
    packet: Packet,
  ): Promise<{ readonly body: Buffer; readonly statement?: Prepared }> {
    const { rewriter } = this.context;
    const { body } = packet;
    // A statement with binary strings must keep each of its bytes.
    const encoding = isUtf8(body) ? 'utf8' : 'latin1';
    const withText = (text: string): Buffer => Buffer.concat([Buffer.of(code), Buffer.from(text, encoding)]);
    switch (code) {
      case COMMANDS.changeUser:
        throw new Refusal(
          'the tests change the user of a connection to MySQL, whose login Lockstep cannot relay',
        );
      case COMMANDS.initDb:
        return { body: withText(await rewriter.select(body.toString(encoding, 1))) };
      case COMMANDS.query:
      case COMMANDS.prepare: {
        const { sql, nameParameters, parameterCount, mayChangeSchema } = await rewriter.rewrite(
          body.toString(encoding, 1),
          this.responses.syntax,
        );
        const statement = { parameters: new NameParameters(nameParameters, parameterCount), mayChangeSchema };
        if (code === COMMANDS.prepare) this.prepared.set(LAST_PREPARED, statement);
        return { body: withText(sql), statement };
      }
      case COMMANDS.execute: {
        const statement = this.prepared.get(statementIdOf(packet));
        if (statement === undefined) return { body };
        return { body: await statement.parameters.rewrite(body, (name) => rewriter.lookUp(name)), statement };
      }
      default:
        return { body };
    }
  }

  private received(packet: Packet): Packet {
    const { context } = this;
    const taken = this.responses.take(packet);
    if (taken === null) return packet;
    const { command, role, isLast } = taken;
    if (role === 'error') {
      // A USE may have failed, or may not have run.
      context.rewriter.isInSystemDatabase ||= command.wasInSystemDatabase;
      context.failed(packet.body);
    } else if (command.code === COMMANDS.prepare && !command.hasResponse)
      this.prepared.set(statementIdOf(packet), command.statement);
    command.hasResponse = true;
    if (isLast && command.statement?.mayChangeSchema === true) context.schemaChanged();
    return packet.body.includes(COPY_PREFIX)
      ? { ...packet, body: this.withOriginalNames(packet.body, role, command.code) }
      : packet;
  }

  /** Clients compare the results of `database()` and of the information schema with their configured name. */
  private withOriginalNames(body: Buffer, role: PacketRole, code: number): Buffer {
    const original = (text: string): string =>
      replaceCopyNames(text, (copy) => Buffer.from(this.context.originalOf(copy)).toString('latin1'));
    if (role === 'other') return body;
    if (role === 'ok') return mapCurrentDatabase(body, original);
    if (role === 'error') return Buffer.from(original(body.toString('latin1')), 'latin1');
    if (role === 'column' || code === COMMANDS.query) return mapValues(body, original);
    // In a binary row, only a value that is a whole name can be recognised, by the length before it.
    let text = body.toString('latin1');
    for (let at = text.indexOf(COPY_PREFIX); at > 0; at = text.indexOf(COPY_PREFIX, at + 1)) {
      const value = text.slice(at, at + text.charCodeAt(at - 1));
      const name = this.context.originalOf(value);
      if (name !== value)
        text =
          text.slice(0, at - 1) +
          withLength(Buffer.from(name)).toString('latin1') +
          text.slice(at + value.length);
    }
    return Buffer.from(text, 'latin1');
  }
}
