import type { MongodbAdmin } from '../../runtime/admin.ts';
import { bson } from './protocol.ts';
import type { Document } from './protocol.ts';

const SYSTEM_DATABASES = new Set(['admin', 'config', 'local']);

interface Cursor {
  readonly id: { isZero(): boolean };
  readonly ns: string;
  readonly firstBatch?: readonly Document[];
  readonly nextBatch?: readonly Document[];
}

/** A collection, a view or a time series. */
export interface Collection {
  /** `DATABASE.COLLECTION` */
  readonly namespace: string;
  readonly type: string;
  readonly options: unknown;
}

/** Splits a namespace. The name of a collection can contain dots, but that of a database cannot. */
export function partsOf(namespace: string): readonly [database: string, collection: string] {
  const dot = namespace.indexOf('.');
  return [namespace.slice(0, dot), namespace.slice(dot + 1)];
}

/** Returns all documents of a command that responds with a cursor. */
export async function documentsOf(admin: MongodbAdmin, command: Document): Promise<readonly Document[]> {
  const batches: (readonly Document[])[] = [];
  for (let next = command; ;) {
    const { id, ns, firstBatch, nextBatch } = (await admin.run(next))['cursor'] as Cursor;
    batches.push(firstBatch ?? nextBatch ?? []);
    if (id.isZero()) return batches.flat();
    const [$db, collection] = partsOf(ns);
    next = { getMore: id, collection, $db };
  }
}

async function userDatabases(admin: MongodbAdmin): Promise<readonly string[]> {
  const { databases } = await admin.run({ listDatabases: 1, nameOnly: true });
  return (databases as readonly { readonly name: string }[])
    .map(({ name }) => name)
    .filter((name) => !SYSTEM_DATABASES.has(name));
}

/** Lists the collections of one database, or of all databases apart from the server's own. */
export async function listCollections(
  admin: MongodbAdmin,
  database?: string,
): Promise<readonly Collection[]> {
  const filter = { name: { $not: { $regex: '^system\\.' } } };
  const all: Collection[] = [];
  for (const $db of database === undefined ? await userDatabases(admin) : [database]) {
    for (const { name, type, options } of await documentsOf(admin, { listCollections: 1, filter, $db }))
      all.push({ namespace: `${$db}.${String(name)}`, type: String(type), options });
  }
  return all;
}

/** Returns the documents of each collection as canonical Extended JSON, by namespace. */
export async function readCollections(
  admin: MongodbAdmin,
  namespaces: Iterable<string>,
): Promise<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const namespace of [...namespaces].sort()) {
    const [$db, find] = partsOf(namespace);
    texts[namespace] = bson().EJSON.stringify(await documentsOf(admin, { find, $db }), { relaxed: false });
  }
  return texts;
}
