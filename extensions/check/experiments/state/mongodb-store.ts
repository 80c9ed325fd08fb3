import {
  documentsOf,
  listCollections,
  partsOf,
  readCollections,
} from '../../../programs/databases/mongodb/collections.ts';
import { bson } from '../../../programs/databases/mongodb/protocol.ts';
import type { Document } from '../../../programs/databases/mongodb/protocol.ts';
import type { MongodbAdmin } from '../../../programs/runtime/admin.ts';
import type { Tables } from '../flow/step.ts';
import { exactNumber } from './exact-values.ts';
import { Schema } from './schema.ts';
import type { Row, Store, TableView } from './store.ts';

/** Matches the collections that the server keeps for itself beside those of a service. */
const SERVER_COLLECTION = /^(?:config\.|local\.(?:startup_log$|oplog\.|replset\.))/;
const BATCH_SIZE = 1000;
/** The write concern of a restore. The default would wait for the journal, which takes virtual time. */
const writeConcern = { w: 1 };

/** The id of the session in a command, or in an entry of `$currentOp`. */
export const sessionIdOf = ({ lsid }: Document): string =>
  bson().EJSON.stringify((lsid as Document | undefined)?.['id'] ?? null);

/** Whether MongoDB has rejected a command for lack of a privilege. */
export const isUnauthorized = (error: unknown): boolean => /not authorized/.test(String(error));

/** The collections of MongoDB. Each is a table named `DATABASE.COLLECTION`, in canonical Extended JSON. */
export class MongodbStore implements Store {
  readonly kind = 'sql';
  readonly hasFixedTables = false;
  schema = new Schema({ tables: [], definitions: [], references: [], uncompared: [] });
  private readonly admin: MongodbAdmin;
  private readonly database: string | undefined;
  /** All collections that have existed, so that a dropped one is restored too. */
  private readonly names = new Set<string>();

  private readonly sessions: ReadonlySet<string> | undefined;

  /**
   * Without `database`, the store covers all databases apart from the server's own. If other programs may use the server,
   * `sessions` has the ids of those whose transactions it may abort.
   */
  constructor(admin: MongodbAdmin, database?: string, sessions?: ReadonlySet<string>) {
    this.sessions = sessions;
    this.database = database;
    this.admin = admin;
  }

  async read(): Promise<Tables> {
    const all = (await listCollections(this.admin, this.database)).filter(
      ({ namespace }) => !SERVER_COLLECTION.test(namespace),
    );
    const ofType = (wanted: string) => all.filter(({ type }) => type === wanted);
    for (const { namespace } of ofType('collection')) this.names.add(namespace);
    this.schema = new Schema({
      tables: [...this.names],
      definitions: ofType('view').map(({ namespace, options }) => [namespace, JSON.stringify(options)]),
      references: [],
      uncompared: ofType('timeseries').map(({ namespace }) => `time series ${partsOf(namespace)[1]}`),
    });
    return readCollections(this.admin, this.names);
  }

  /** A document stays untouched if it and all before it are unchanged. The others are inserted again, in their order. */
  async write(target: Tables, tables: readonly string[]): Promise<void> {
    await this.abortTransactions();
    for (const table of tables) {
      const [$db, name] = partsOf(table);
      const all = bson().EJSON.parse(target[table] ?? '[]', { relaxed: false }) as Document[];
      const textOf = (document: Document | undefined): string =>
        bson().EJSON.stringify(document ?? null, { relaxed: false });
      const stale: unknown[] = [];
      let kept = 0;
      for (const document of await documentsOf(this.admin, { find: name, $db }))
        if (textOf(document) === textOf(all[kept])) kept += 1;
        else stale.push(document['_id']);
      const q = kept === 0 ? {} : { _id: { $in: stale } };
      if (stale.length > 0)
        await this.admin.run({ delete: name, deletes: [{ q, limit: 0 }], writeConcern, $db });
      for (let at = kept; at < all.length; at += BATCH_SIZE) {
        const insert = { insert: name, documents: all.slice(at, at + BATCH_SIZE), writeConcern, $db };
        // The role readWrite may not bypass validation.
        await this.admin.run({ ...insert, bypassDocumentValidation: true }).catch((error: unknown) => {
          if (!isUnauthorized(error)) throw error;
          return this.admin.run(insert);
        });
      }
    }
  }

  view(table: string, text: string): TableView {
    return { name: partsOf(table)[1], rows: JSON.parse(text, plainValue) as Row[] };
  }

  /**
   * Aborts open transactions. A transaction outlives its connection, so that of a killed service would
   * keep its documents locked.
   */
  private async abortTransactions(): Promise<void> {
    const { admin, sessions } = this;
    const list = (allUsers: boolean): Promise<readonly Document[]> => {
      const pipeline = [
        { $currentOp: { allUsers, idleSessions: true } },
        { $match: { type: 'idleSession', transaction: { $exists: true } } },
        { $project: { lsid: { id: 1, uid: 1 } } },
      ];
      return documentsOf(admin, { aggregate: 1, pipeline, cursor: {}, $db: 'admin' });
    };
    // A user needs no privilege to list and to end its own sessions.
    const all = sessions?.size === 0 ? [] : await list(true).catch(() => list(false));
    const open = all.filter((each) => sessions?.has(sessionIdOf(each)) ?? true);
    if (open.length > 0)
      await admin.run(
        sessions === undefined
          ? { killAllSessionsByPattern: open }
          : { killSessions: open.map(({ lsid }) => lsid) },
      );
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
