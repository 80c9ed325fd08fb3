import type { TracedAction } from '../../../../sim/index.ts';
import type { StatementAction } from '../shared/statement-action.ts';
import { parseMessage } from './protocol.ts';
import type { Document } from './protocol.ts';

const READS = new Set(['find', 'aggregate', 'count', 'distinct']);
const WRITES = new Set(['insert', 'update', 'delete', 'findAndModify', 'createIndexes', 'create', 'drop']);
const ENDS = new Set(['commitTransaction', 'abortTransaction']);

/** The fields that hold a command's arguments. All other fields describe its session. */
const ARGUMENTS = ['filter', 'query', 'pipeline', 'documents', 'updates', 'update', 'deletes', 'indexes'];

function nameOf(command: Document): string {
  return Object.keys(command)[0] ?? '';
}

/** Whether a command can change what other sessions see. */
export function isWrite(command: Document): boolean {
  const name = nameOf(command);
  return WRITES.has(name) || ['commitTransaction', 'aggregate', 'bulkWrite'].includes(name);
}

/** Returns whether a command reads or writes the documents of its collection, or null if it does neither. */
export function accessOf(command: Document): 'read' | 'write' | null {
  const name = nameOf(command);
  if (READS.has(name)) return 'read';
  return WRITES.has(name) && !name.startsWith('create') ? 'write' : null;
}

/** Whether a command is a write that asks to be acknowledged before the journal is synced. The default, `majority`, waits. */
export function skipsJournal(command: Document): boolean {
  const { w, j } = Object(command['writeConcern']) as Document;
  return isWrite(command) && w !== undefined && w !== 'majority' && j !== true;
}

/** Whether a command commits or aborts a transaction. */
export function endsTransaction(command: Document): boolean {
  return ENDS.has(nameOf(command));
}

function json(value: unknown): string {
  return JSON.stringify(Array.isArray(value) && value.length === 1 ? value[0] : value);
}

/** Formats a command for the trace: `find users {"email":"ann@example.com"}`. */
export function formatCommand(command: Document): string {
  const name = nameOf(command);
  const target = command[name];
  const given = ARGUMENTS.filter((field) => field !== name && field in command).map((field) =>
    json(command[field]),
  );
  return [name, ...(typeof target === 'string' ? [target] : []), ...given].join(' ');
}

/** Formats a response for the trace: `1 document: {"email":"ann@example.com"}`. */
export function formatResponse(response: Document): string {
  const { ok, writeErrors, writeConcernError, cursor, n, nModified, value } = response;
  const error = (
    ok === 1 ? ((writeErrors as Document[] | undefined)?.[0] ?? writeConcernError) : response
  ) as Document | undefined;
  if (error !== undefined)
    return `the error ${String(error['codeName'] ?? error['code'])}: ${String(error['errmsg'])}`;
  const { firstBatch, nextBatch } = (cursor ?? {}) as Record<string, Document[] | undefined>;
  const documents = firstBatch ?? nextBatch ?? (value === undefined ? undefined : [value ?? []].flat());
  if (documents?.length === 0) return 'no documents';
  if (documents !== undefined)
    return `${documents.length} document${documents.length === 1 ? '' : 's'}: ${json(documents[0])}`;
  const changed = nModified ?? n;
  return typeof changed === 'number' ? `ok for ${changed} document${changed === 1 ? '' : 's'}` : 'ok';
}

/** Formats a MongoDB wire protocol message. Returns null if the bytes belong to another protocol. */
export function formatMongoMessage(bytes: Buffer): string | null {
  const message = parseMessage(bytes);
  if (message === null) return null;
  return message.isResponse ? formatResponse(message.body) : formatCommand(message.body);
}

/**
 * Returns the trace action for a command, with the collections that it read and changed, or null if it
 * accessed no data. `transaction` is the number of its transaction, if any.
 */
export function commandAction(
  command: Document,
  response: Document,
  transaction?: number,
): TracedAction | null {
  const name = nameOf(command);
  if (!READS.has(name) && !WRITES.has(name) && !ENDS.has(name)) return null;
  const result = formatResponse(response);
  const collections = ENDS.has(name) ? [] : [String(command[name])];
  const hasChanged = WRITES.has(name) && !/^(the error|ok for 0|no documents)/.test(result);
  const touched = { reads: hasChanged ? [] : collections, changes: hasChanged ? collections : [] };
  const did: StatementAction = {
    kind: 'statement',
    ...touched,
    result,
    ...(transaction !== undefined && { transaction, ...(ENDS.has(name) && { then: 'ends' }) }),
  };
  return { did, ...touched, ...(transaction !== undefined && { of: `transaction ${transaction}` }) };
}
