import {
  accessOf,
  endsTransaction,
  formatCommand,
  formatResponse,
} from '../../databases/mongodb/commands.ts';
import { MessageReader, expectsResponse, parseMessage } from '../../databases/mongodb/protocol.ts';
import type { Document } from '../../databases/mongodb/protocol.ts';
import { ANY_TABLE, opaque } from './protocol.ts';
import type { Operation, Protocol, Reply, Unit } from './protocol.ts';
import { plainTableName } from './sql.ts';

/** These commands touch no document, apart from `getMore`, which continues a read that has been counted. */
const HOUSEKEEPING =
  /^(?:hello|ismaster|ping|buildInfo|sasl\w+|authenticate|getnonce|logout|\w+Sessions?|getMore|killCursors|list\w+|\w+Stats|\w+Status|getParameter|explain|create|createIndexes|dropIndexes|collMod)$/i;

/** Parses the wire protocol of MongoDB, in which a connection has one command at a time. */
export class MongodbProtocol implements Protocol {
  readonly hasSessions = true;
  private readonly requests = new MessageReader();
  private readonly responses = new MessageReader();
  private command: Document = {};

  split(data: Buffer): readonly Unit[] {
    return this.requests.frames(data).map((bytes) => {
      const command = parseMessage(bytes)?.body;
      if (command === undefined) return opaque(bytes);
      this.command = command;
      return { bytes, operation: operationOf(command), hasReply: expectsResponse(bytes) };
    });
  }

  replies(data: Buffer): readonly Reply[] {
    return this.responses.take(data).map(({ body }) => ({
      result: formatResponse(body),
      isError: body['ok'] !== 1 || 'writeErrors' in body,
      isInTransaction: this.command['autocommit'] === false && !endsTransaction(this.command),
    }));
  }
}

function operationOf(command: Document): Operation | null {
  const [[name, target] = ['', '']] = Object.entries(command);
  if (endsTransaction(command)) {
    const text = name === 'commitTransaction' ? 'commit' : 'rollback';
    return { text, shape: text, reads: [], writes: [], ends: text };
  }
  if (HOUSEKEEPING.test(name)) return null;
  const access = outputsOf(command).length === 0 ? accessOf(command) : null;
  const tables = [access === null ? ANY_TABLE : plainTableName(String(target))];
  return {
    text: formatCommand(command),
    shape: `${name} ${String(target)}`,
    reads: name === 'insert' ? [] : tables,
    writes: access === 'read' ? [] : tables,
    onlyInserts: name === 'insert',
  };
}

/** The collections into which an aggregation or a map-reduce writes: each is a name, or a document with a database. */
export function outputsOf({ pipeline, out }: Document): readonly unknown[] {
  const stages = Array.isArray(pipeline) ? pipeline.map((stage) => Object(stage) as Document) : [];
  return [
    out,
    ...stages.flatMap(({ $out, $merge }) => [$out, (Object($merge) as Document)['into'] ?? $merge]),
  ].filter((output) => output !== undefined);
}
