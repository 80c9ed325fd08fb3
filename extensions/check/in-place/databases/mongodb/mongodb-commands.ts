import { accessOf, bson, parseMessage } from '../../../../programs/api/mongodb.ts';
import type { Document } from '../../../../programs/api/mongodb.ts';
import { outputsOf } from '../../../../programs/api/calls.ts';
import { COPY_PREFIX, replaceCopyNames } from '../copy-names.ts';
import { CopyRefusal, Refusal, beyondCopy } from '../database-server.ts';

const OP_MSG = 2013;
const FLAGS_AT = 16;
const SECTIONS_AT = 20;
const CHECKSUM_PRESENT = 1;
const DATABASE_FIELD = Buffer.from('\u0002$db\0');

/** These commands open a connection. Their database only says where the user is defined. */
export const OPENING_COMMAND =
  /^(?:hello|ismaster|saslStart|saslContinue|authenticate|getnonce|ping|buildInfo)$/i;
/** It replaces the first letter of a blocked command, which the server then does not know. */
export const BLOCKED_MARK = '?';
const SYSTEM_DATABASE = /^(?:admin|local|config|\$external)$/;
/** These commands name their databases in other fields, or end the sessions of other programs. */
const UNSAFE_COMMAND = /^(?:bulkWrite|applyOps|copydb|killAllSessions\w*|killOp|shutdown)$/;

/** The commands that change nothing in a system database, apart from the reads. */
const HARMLESS_COMMAND =
  /^(?:(?:commit|abort)Transaction|(?:start|end|refresh|kill)Sessions?|killCursors|currentOp|explain|logout|whatsmyuri|(?:get|list|replSetGet)[A-Z]\w*|\w+(?:Status|Stats|Info))$/;
const USER_COMMAND = /^(?:create|update|drop|grant|revoke)\w*(?:User|Role)/;
const SETTING_COMMAND = /^(?:set[A-Z]\w*|configureFailPoint|replSet(?:Initiate|Reconfig))$/;
const HARMLESS_FIELD =
  /^(?:setParameter|lsid|\$\w+|api[A-Z]\w+|transactionLifetimeLimitSeconds|maxTransactionLockRequestTimeoutMillis)$/;

/** What the rewriting of a connection's commands needs from its server. */
export interface MongodbContext {
  /** Returns the name of the copy for a command on a database. */
  copyFor(this: void, database: string, command: Document): Promise<string>;
  /** Records a command that affects the whole server, and throws unless it is harmless. */
  passedOn(this: void, command: string, isHarmless: boolean): void;
}

/**
 * Parses a command. Returns null if it opens a connection, or has been blocked.
 *
 * @throws {Refusal} if it cannot be read
 */
function readCommand(
  message: Buffer,
): { readonly command: Document; readonly name: string; readonly database: string } | null {
  const command = parseMessage(message)?.body ?? {};
  const [name = ''] = Object.keys(command);
  if (OPENING_COMMAND.test(name) || name.startsWith(BLOCKED_MARK)) return null;
  const { $db: database } = command;
  if (
    typeof database !== 'string' ||
    message.readInt32LE(12) !== OP_MSG ||
    (message.readInt32LE(FLAGS_AT) & CHECKSUM_PRESENT) !== 0
  )
    throw new Refusal(
      'a MongoDB client compresses its messages, or uses an old protocol, so its commands cannot be read',
    );
  return { command, name, database };
}

/** Reports the databases that a message uses, and leaves it unchanged. A system database counts only if its data change. */
export async function observeMessage(message: Buffer, { copyFor }: MongodbContext): Promise<Buffer> {
  const read = readCommand(message);
  if (read === null) return message;
  const { command, name, database } = read;
  if (!SYSTEM_DATABASE.test(database) || accessOf(command) === 'write' || name === 'dropDatabase')
    await copyFor(database, command);
  for (const other of otherDatabases(command)) await copyFor(other, command);
  return message;
}

/**
 * Rewrites a message so that it affects only copies. All bytes other than the name stay as they are.
 *
 * @throws {Refusal} if that is impossible
 */
export async function rewriteMessage(
  message: Buffer,
  { copyFor, passedOn }: MongodbContext,
): Promise<Buffer> {
  const read = readCommand(message);
  if (read === null) return message;
  const { command, name, database } = read;
  const { renameCollection, to } = command;
  if (UNSAFE_COMMAND.test(name)) throw beyondCopy(`MongoDB's ${name}`);
  if (otherDatabases(command).length > 0) throw beyondCopy(`MongoDB's ${name} with an output database`);
  if (typeof renameCollection === 'string') {
    const inCopy = async (namespace: string): Promise<string> => {
      const dot = namespace.indexOf('.');
      if (SYSTEM_DATABASE.test(namespace.slice(0, dot)))
        throw beyondCopy(`MongoDB's ${name} on ${namespace}`);
      return (await copyFor(namespace.slice(0, dot), command)) + namespace.slice(dot);
    };
    const renamed = { renameCollection: await inCopy(renameCollection), to: await inCopy(String(to)) };
    return withBody(message, (body) =>
      Buffer.from(bson().serialize({ ...bson().deserialize(body, { promoteValues: false }), ...renamed })),
    );
  }
  if (SYSTEM_DATABASE.test(database)) {
    if (USER_COMMAND.test(name) || SETTING_COMMAND.test(name)) passedOn(name, destroysNothing(command, name));
    else if (!isHarmless(command, name))
      throw beyondCopy(`MongoDB's ${name} on the system database ${database}`);
    return message;
  }
  if (USER_COMMAND.test(name)) throw beyondCopy(`MongoDB's ${name} on the database ${database}`);
  const copy = await copyFor(database, command);
  const rewritten = withBody(message, (body) => withDatabase(body, copy));
  if (parseMessage(rewritten)?.body['$db'] !== copy)
    throw new CopyRefusal(`a ${name} command of MongoDB cannot be redirected to a copy`);
  return rewritten;
}

/** Whether a command for the whole server only adds something, or sets a time limit of transactions. */
function destroysNothing(command: Document, name: string): boolean {
  if (name !== 'setParameter') return /^(?:create|grant|replSetInitiate$)/.test(name);
  return Object.keys(command).every((key) => HARMLESS_FIELD.test(key));
}

/** Whether a command changes nothing in a system database. */
function isHarmless(command: Document, name: string): boolean {
  return (accessOf(command) === 'read' && outputsOf(command).length === 0) || HARMLESS_COMMAND.test(name);
}

/** Whether a command acts on the whole server, and not on the documents of the tests. */
export function actsOnServer(command: Document): boolean {
  const [name = ''] = Object.keys(command);
  if (OPENING_COMMAND.test(name) || name === 'renameCollection' || name === 'bulkWrite') return false;
  if (USER_COMMAND.test(name) || SETTING_COMMAND.test(name) || UNSAFE_COMMAND.test(name)) return true;
  return SYSTEM_DATABASE.test(String(command['$db'])) && !isHarmless(command, name);
}

/** Gives the copies in the errors of a response the names of their originals. A cursor keeps the name of its copy. */
export function withOriginalNames(response: Buffer, originalOf: (name: string) => string): Buffer {
  if (!response.includes('errmsg') || !response.includes(COPY_PREFIX) || response.readInt32LE(12) !== OP_MSG)
    return response;
  return withBody(response, (body) => {
    const document = bson().deserialize(body, { promoteValues: false, bsonRegExp: true });
    for (const error of [document, ...((document['writeErrors'] ?? []) as Record<string, unknown>[])])
      if (typeof error['errmsg'] === 'string')
        error['errmsg'] = replaceCopyNames(error['errmsg'], originalOf);
    return Buffer.from(bson().serialize(document));
  });
}

/** The databases that a command names for its output. */
function otherDatabases(command: Document): readonly string[] {
  return outputsOf(command)
    .map((output) => (Object(output) as Document)['db'])
    .filter((name) => typeof name === 'string');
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
