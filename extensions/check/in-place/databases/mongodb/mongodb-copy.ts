import { documentsOf, listCollections, partsOf } from '../../../../programs/api/mongodb.ts';
import type { Document } from '../../../../programs/api/mongodb.ts';
import { MongodbStore, isUnauthorized, sessionIdOf } from '../../../experiments/state/mongodb-store.ts';
import type { Checksums } from '../data-guard.ts';
import { MAX_DATABASE_BYTES, Refusal, tooLarge } from '../database-server.ts';
import type { DatabaseCopy } from '../database-server.ts';
import type { SchemaObjects } from '../initial-state.ts';
import type { MongodbSession } from './mongodb-session.ts';

const BATCH_SIZE = 100;

/** The copy of a MongoDB database. */
export class MongodbCopy implements DatabaseCopy {
  readonly kind = 'mongodb';
  readonly key: string;
  readonly name: string;
  readonly store: MongodbStore;
  /** The sessions that have had a transaction in this copy. */
  private readonly sessionIds = new Set<string>();

  constructor(session: MongodbSession, name: string) {
    this.name = name;
    this.key = `mongodb ${name}`;
    this.store = new MongodbStore(session, name, this.sessionIds);
  }

  /** Records the session of a client's command if that command starts a transaction in this copy. */
  observe(command: Document): void {
    if (command['startTransaction'] === true) this.sessionIds.add(sessionIdOf(command));
  }

  /** Saves nothing, because MongoDB has no sequences. */
  saveCounters(): Promise<() => Promise<void>> {
    return Promise.resolve(() => Promise.resolve());
  }

  /**
   * Always returns false. The server retries a write that conflicts with a transaction, and does not report that as a
   * lock wait.
   */
  hasLockWait(): Promise<boolean> {
    return Promise.resolve(false);
  }

  /** Does nothing, because all copies of a server share one connection. */
  disconnect(): void {}
}

/**
 * Copies the collections and views of a database, with their options and indexes. `shownName` is the name that the tests use.
 *
 * @throws {Refusal} if it is too large
 * @throws {Error} with the server's message
 */
export async function copyDatabase(
  session: MongodbSession,
  source: string,
  name: string,
  shownName: string,
): Promise<void> {
  await expectSmall(session, source, shownName);
  const filter = { name: { $not: { $regex: '^system\\.' } } };
  for (const { name: collection, type, options } of await documentsOf(session, {
    listCollections: 1,
    filter,
    $db: source,
  })) {
    await session.run({ create: collection, ...(options as Document), $db: name });
    if (type === 'view') continue;
    const indexes = await documentsOf(session, { listIndexes: collection, $db: source });
    const further = indexes.filter((index) => index['name'] !== '_id_');
    if (further.length > 0) await session.run({ createIndexes: collection, indexes: further, $db: name });
    const documents = await documentsOf(session, { find: collection, $db: source });
    for (let at = 0; at < documents.length; at += BATCH_SIZE)
      await session.run({
        insert: collection,
        documents: documents.slice(at, at + BATCH_SIZE),
        bypassDocumentValidation: true,
        $db: name,
      });
  }
}

/** @throws {Refusal} if a database is too large */
export async function expectSmall(session: MongodbSession, $db: string, shownName: string): Promise<void> {
  const bytes = Number((await session.run({ dbStats: 1, $db }))['dataSize']);
  if (bytes > MAX_DATABASE_BYTES) throw tooLarge(shownName, bytes);
}

/**
 * A restore inserts documents again, and one that is older than its collection's validator may violate it.
 *
 * @throws {Refusal} if a database has such a document, and the user may not bypass validation
 */
export async function expectRestorable(session: MongodbSession, $db: string): Promise<void> {
  for (const { namespace, type, options } of await listCollections(session, $db)) {
    const { validator, validationLevel, validationAction } = options as Document;
    const isEnforced = validator !== undefined && validationLevel !== 'off' && validationAction !== 'warn';
    if (type !== 'collection' || !isEnforced) continue;
    const [, name] = partsOf(namespace);
    const invalid = await documentsOf(session, { find: name, filter: { $nor: [validator] }, limit: 1, $db });
    if (invalid.length === 0) continue;
    try {
      // This update matches no document, but needs the privilege.
      const updates = [{ q: { _id: { $in: [] } }, u: {} }];
      await session.run({ update: name, updates, bypassDocumentValidation: true, $db });
    } catch (error) {
      if (!isUnauthorized(error)) throw error;
      throw new Refusal(
        `${namespace} has documents that violate its validator, so they could not be restored`,
        ["Correct them, or give the tests' user the role dbAdmin, which may bypass validation."],
      );
    }
  }
}

/** Reads the checksum of each collection of a database, and that of its options and indexes. */
export async function checksumsOf(session: MongodbSession, $db: string): Promise<Checksums> {
  const { collections } = await session.run({ dbHash: 1, $db });
  const schema = [...(await objectsOf(session, $db).list())].map(String).sort().join();
  return new Map([...Object.entries(collections as Record<string, string>), ['its schema', schema]]);
}

/** The collections, views and indexes of a database. Each command is JSON. */
export function objectsOf(session: MongodbSession, $db: string): SchemaObjects {
  return {
    async list() {
      const objects = new Map<string, string>();
      for (const { namespace, type, options } of await listCollections(session, $db)) {
        const [, name] = partsOf(namespace);
        objects.set(JSON.stringify({ drop: name }), JSON.stringify(options));
        for (const index of type === 'view' ? [] : await documentsOf(session, { listIndexes: name, $db }))
          objects.set(JSON.stringify({ dropIndexes: name, index: index['name'] }), JSON.stringify(index));
      }
      return objects;
    },
    drop: (command) => session.run({ ...(JSON.parse(command) as Document), $db }),
  };
}
