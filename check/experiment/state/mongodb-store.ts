import { bson } from '../../../programs/databases/mongodb/protocol.ts';
import type { Document } from '../../../programs/databases/mongodb/protocol.ts';
import type { MongodbAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import { exactNumber } from './exact-values.ts';
import { Schema } from './schema.ts';
import type { Row, Store, TableView } from './store.ts';

const SYSTEM_DATABASES = new Set(['admin', 'config', 'local']);
const BATCH_SIZE = 1000;
/** The default would wait for the journal, which takes virtual time. */
const writeConcern = { w: 1 };

/** The collections of MongoDB. Each is a table named `DATABASE.COLLECTION`, in canonical Extended JSON. */
export class MongodbStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = false;
  schema = new Schema({ tables: [], definitions: [], references: [], uncompared: [] });
  private readonly admin: MongodbAdmin;
  /** All collections that have existed, so that a dropped one is restored too. */
  private readonly names = new Set<string>();

  constructor(admin: MongodbAdmin) {
    this.admin = admin;
  }

  async read(): Promise<Tables> {
    const { databases } = await this.admin.run({ listDatabases: 1, nameOnly: true });
    const definitions: [string, string][] = [];
    const uncompared: string[] = [];
    for (const { name: $db } of databases as readonly { readonly name: string }[]) {
      if (SYSTEM_DATABASES.has($db)) continue;
      const filter = { name: { $not: { $regex: '^system\\.' } } };
      for (const { name, type, options } of await this.all({ listCollections: 1, filter, $db })) {
        if (type === 'collection') this.names.add(`${$db}.${String(name)}`);
        else if (type === 'view') definitions.push([String(name), JSON.stringify(options)]);
        else uncompared.push(`time series ${String(name)}`);
      }
    }
    this.schema = new Schema({ tables: [...this.names], definitions, references: [], uncompared });
    const tables: Record<string, string> = {};
    for (const table of [...this.names].sort()) {
      const [$db, find] = partsOf(table);
      tables[table] = bson().EJSON.stringify(await this.all({ find, $db }), { relaxed: false });
    }
    return tables;
  }

  async write(target: Tables, tables: readonly string[]): Promise<void> {
    await this.abortTransactions();
    for (const table of tables) {
      const [$db, name] = partsOf(table);
      const all = bson().EJSON.parse(target[table] ?? '[]', { relaxed: false }) as Document[];
      await this.admin.run({ delete: name, deletes: [{ q: {}, limit: 0 }], writeConcern, $db });
      for (let at = 0; at < all.length; at += BATCH_SIZE) {
        const documents = all.slice(at, at + BATCH_SIZE);
        await this.admin.run({ insert: name, documents, bypassDocumentValidation: true, writeConcern, $db });
      }
    }
  }

  view(table: string, text: string): TableView {
    return { name: partsOf(table)[1], rows: JSON.parse(text, plainValue) as Row[] };
  }

  /** A transaction outlives its connection, so that of a killed service would keep its documents locked. */
  private async abortTransactions(): Promise<void> {
    const pipeline = [
      { $currentOp: { allUsers: true, idleSessions: true } },
      { $match: { type: 'idleSession', transaction: { $exists: true } } },
      { $project: { lsid: { id: 1, uid: 1 } } },
    ];
    const open = await this.all({ aggregate: 1, pipeline, cursor: {}, $db: 'admin' });
    if (open.length > 0) await this.admin.run({ killAllSessionsByPattern: open });
  }

  /** The documents of a command that returns a cursor. */
  private async all(command: Document): Promise<readonly Document[]> {
    const batches: (readonly Document[])[] = [];
    for (let next = command; ;) {
      const { id, ns, firstBatch, nextBatch } = (await this.admin.run(next))['cursor'] as Cursor;
      batches.push(firstBatch ?? nextBatch ?? []);
      if (id.isZero()) return batches.flat();
      const [$db, collection] = partsOf(ns);
      next = { getMore: id, collection, $db };
    }
  }
}

/** Revives canonical Extended JSON: numbers stay exact, and object ids and dates become strings. */
function plainValue(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const [[type, content] = [], ...others] = Object.entries(value as Row);
  if (others.length > 0) return value;
  if (type?.startsWith('$number') === true) return exactNumber(String(content));
  if (type === '$date' && typeof content === 'number') return new Date(content).toJSON() ?? content;
  return type === '$oid' ? content : value;
}

interface Cursor {
  readonly id: { isZero(): boolean };
  readonly ns: string;
  readonly firstBatch?: readonly Document[];
  readonly nextBatch?: readonly Document[];
}

/** The name of a collection can contain dots, that of a database cannot. */
function partsOf(namespace: string): readonly [database: string, collection: string] {
  const dot = namespace.indexOf('.');
  return [namespace.slice(0, dot), namespace.slice(dot + 1)];
}
