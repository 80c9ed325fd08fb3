import { accessOf } from '../../../../programs/databases/mongodb/commands.ts';
import { bson, parseMessage } from '../../../../programs/databases/mongodb/protocol.ts';
import type { Document } from '../../../../programs/databases/mongodb/protocol.ts';
import { replaceCopyNames } from '../copy-names.ts';
import { Refusal } from '../database-server.ts';

const OP_MSG = 2013;
const FLAGS_AT = 16;
const SECTIONS_AT = 20;
const CHECKSUM_PRESENT = 1;
const DATABASE_FIELD = Buffer.from('\u0002$db\0');

/** These commands open a connection. Their database only says where the user is defined. */
export const OPENING_COMMAND =
  /^(?:hello|ismaster|saslStart|saslContinue|authenticate|getnonce|ping|buildInfo)$/i;
const SYSTEM_DATABASE = /^(?:admin|local|config|\$external)$/;
/** These commands name their databases in other fields, or end the sessions of other programs. */
const UNSAFE_COMMAND = /^(?:bulkWrite|applyOps|copydb|killAllSessions\w*|killOp|shutdown)$/;

/** Returns the name of the copy for a command on a database. */
export type CopyFor = (database: string, command: Document) => Promise<string>;

/**
 * Rewrites a message so that it affects only copies. All bytes other than the name stay as they are.
 *
 * @throws {Refusal} if that is impossible
 */
export async function rewriteMessage(message: Buffer, copyFor: CopyFor): Promise<Buffer> {
  const command = parseMessage(message)?.body ?? {};
  const [name = ''] = Object.keys(command);
  if (OPENING_COMMAND.test(name)) return message;
  const { $db: database, renameCollection, to } = command;
  if (
    typeof database !== 'string' ||
    message.readInt32LE(12) !== OP_MSG ||
    (message.readInt32LE(FLAGS_AT) & CHECKSUM_PRESENT) !== 0
  )
    throw new Refusal(
      'a MongoDB client compresses its messages, or uses an old protocol, so it cannot be redirected to a copy',
    );
  const isSystem = SYSTEM_DATABASE.test(database);
  if (
    UNSAFE_COMMAND.test(name) ||
    writesToOtherDatabase(command) ||
    (isSystem && accessOf(command) === 'write')
  )
    throw new Refusal(`the tests use MongoDB's ${name} in a way that would reach beyond the copy`);
  if (typeof renameCollection === 'string') {
    const inCopy = async (namespace: string): Promise<string> => {
      const dot = namespace.indexOf('.');
      return (await copyFor(namespace.slice(0, dot), command)) + namespace.slice(dot);
    };
    const renamed = { renameCollection: await inCopy(renameCollection), to: await inCopy(String(to)) };
    return withBody(message, (body) =>
      Buffer.from(bson().serialize({ ...bson().deserialize(body, { promoteValues: false }), ...renamed })),
    );
  }
  if (isSystem) return message;
  const copy = await copyFor(database, command);
  const rewritten = withBody(message, (body) => withDatabase(body, copy));
  if (parseMessage(rewritten)?.body['$db'] !== copy)
    throw new Refusal(`a ${name} command of MongoDB cannot be redirected to a copy`);
  return rewritten;
}

/** Gives the copies in the errors of a response the names of their originals. A cursor keeps the name of its copy. */
export function withOriginalNames(response: Buffer, originalOf: (name: string) => string): Buffer {
  if (
    !response.includes('errmsg') ||
    !response.includes('lockstep_copy_') ||
    response.readInt32LE(12) !== OP_MSG
  )
    return response;
  return withBody(response, (body) => {
    const document = bson().deserialize(body, { promoteValues: false, bsonRegExp: true });
    for (const error of [document, ...((document['writeErrors'] ?? []) as Record<string, unknown>[])])
      if (typeof error['errmsg'] === 'string')
        error['errmsg'] = replaceCopyNames(error['errmsg'], originalOf);
    return Buffer.from(bson().serialize(document));
  });
}

function writesToOtherDatabase({ pipeline, out }: Document): boolean {
  const stages = Array.isArray(pipeline) ? (pipeline as readonly Document[]) : [];
  const targets = [
    out,
    ...stages.flatMap(({ $out, $merge }) => [$out, (Object($merge) as Document)['into']]),
  ];
  return targets.some((target) => 'db' in Object(target));
}

/** Replaces the document of the one section of kind 0. The other sections hold sequences of documents. */
function withBody(message: Buffer, change: (body: Buffer) => Buffer): Buffer {
  let at = SECTIONS_AT;
  while (message[at] !== 0) at += 1 + message.readInt32LE(at + 1);
  const end = at + 1 + message.readInt32LE(at + 1);
  const changed = Buffer.concat([
    message.subarray(0, at + 1),
    change(message.subarray(at + 1, end)),
    message.subarray(end),
  ]);
  changed.writeInt32LE(changed.length);
  return changed;
}

/**
 * Replaces the last `$db` field of a command. Drivers append theirs after the user's documents, in which a DBRef may
 * have a field of the same name.
 */
function withDatabase(body: Buffer, name: string): Buffer {
  const lengthAt = body.lastIndexOf(DATABASE_FIELD) + DATABASE_FIELD.length;
  const value = Buffer.from(`\0\0\0\0${name}\0`);
  value.writeInt32LE(value.length - 4);
  const changed = Buffer.concat([
    body.subarray(0, lengthAt),
    value,
    body.subarray(lengthAt + 4 + body.readInt32LE(lengthAt)),
  ]);
  changed.writeInt32LE(changed.length);
  return changed;
}
