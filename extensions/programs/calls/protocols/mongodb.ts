import {
  accessOf,
  endsTransaction,
  formatCommand,
  formatResponse,
} from '../../databases/mongodb/commands.ts';
import { MessageReader, expectsResponse, parseMessage } from '../../databases/mongodb/protocol.ts';
import type { Document } from '../../databases/mongodb/protocol.ts';
import { ANY_TABLE, MAX_KEYS, opaque } from './protocol.ts';
import type { Operation, Protocol, Reply, Rows, Unit } from './protocol.ts';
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
      rows: rowsIn(body, accessOf(this.command) === 'write'),
    }));
  }
}

function rowsIn({ cursor, value, n, nModified, upserted }: Document, isWrite: boolean): Rows {
  const { firstBatch = [value ?? []].flat() } = Object(cursor) as { readonly firstBatch?: unknown[] };
  const keys = firstBatch
    .slice(0, MAX_KEYS)
    .map((each) => JSON.stringify((Object(each) as Document)['_id'] ?? each));
  const counted = Number(nModified ?? n ?? keys.length) + (Array.isArray(upserted) ? upserted.length : 0);
  return { keys, changed: isWrite ? counted : 0 };
}

/** Returns the names of the fields in a command's filter and update, which tell the commands on one collection apart. */
function fieldsIn({ filter, query, update, updates, deletes, pipeline }: Document): string {
  const namesIn = (value: unknown): readonly string[] => {
    if (Array.isArray(value)) return namesIn(value[0]);
    const isDocument =
      typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
    return isDocument ? Object.entries(value).flatMap(([name, inner]) => [name, ...namesIn(inner)]) : [];
  };
  return [filter, query, update, updates, deletes, pipeline].flatMap(namesIn).join(' ');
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
    pattern: `${name} ${String(target)} ${fieldsIn(command)}`.trim(),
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
