import { ConfigurationError } from '../../../../platform/programs/program-error.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { EmptyTables } from '../shared/empty-tables.ts';
import type { QueriedTables } from '../shared/empty-tables.ts';
import { InvariantResults, MAX_SHOWN_ROWS } from '../shared/invariants.ts';
import type { Row, UnavailableResult } from '../shared/invariants.ts';
import type { UnsyncedWrites } from '../shared/kept-writes.ts';
import { recordQuery } from '../shared/query-outcomes.ts';
import type { ServerProtocol, ConnectionTap } from '../shared/server/network-bridge.ts';
import { MAX_TICK, clockOf } from '../shared/server/server-process.ts';
import type { AdminClient } from './admin-client.ts';
import { isWrite, commandAction, skipsJournal } from './commands.ts';
import { MessageReader } from './protocol.ts';
import type { Document } from './protocol.ts';
import type { MongodbQuery } from './query.ts';

/** The queries that properties run after each write. */
export interface WatchedCollections {
  /** The members of the replica set. */
  readonly members: readonly string[];
  readonly database: string | undefined;
  readonly state: MongodbQuery | undefined;
  readonly invariants: Readonly<Record<string, MongodbQuery>>;
}

/** Timeout of an invariant's query, in microseconds. The server's clock runs ahead of the node's while the query waits. */
const QUERY_TIMEOUT = 50_000;
/** How long a member that is not the primary waits before it tries the queries again, in microseconds. */
const RETRY_INTERVAL = 500_000;
const MAX_STATE_DOCUMENTS = 100_000;

const UNJOURNALED: UnsyncedWrites = {
  cause: 'a write concern did not wait for the journal',
  remedy: "Use w: 'majority', or j: true.",
};

const NO_PRIMARY = 'no member was the primary';

/** Writes the commands of a server's clients to the trace, and checks its invariants. */
export class MongoMemberProtocol implements ServerProtocol {
  /**
   * The minimum interval at which the server is woken only to fire timers, in microseconds. It is as long as
   * possible, because MongoDB has hundreds of timers a second.
   */
  readonly tick = MAX_TICK;
  state: unknown;
  unsynced: UnsyncedWrites | undefined;
  private readonly program: RunningProgram;
  private readonly admin: AdminClient;
  private readonly watched: WatchedCollections;
  private emptyTables: EmptyTables<MongodbQuery> | undefined;
  private readonly results = new InvariantResults();
  /** The number of each transaction, by its session and `txnNumber`. */
  private readonly transactions = new Map<string, number>();
  /** The names of the collections that are known to exist. */
  private readonly collections = new Set<string>();
  /** Whether the results of the queries may have changed. */
  isStale = true;
  /** When the queries are due again, because one has failed on a member that is not the primary; otherwise Infinity. */
  private retryAt = Infinity;

  constructor(program: RunningProgram, admin: AdminClient, watched: WatchedCollections) {
    this.program = program;
    this.admin = admin;
    this.watched = watched;
    this.state = watched.state === undefined ? {} : undefined;
  }

  tap(): ConnectionTap {
    const [requests, responses] = [new MessageReader(), new MessageReader()];
    let command: Document = {};
    return {
      fromClient: (data) => {
        const commands = requests.take(data).map(({ body }) => body);
        command = commands.at(-1) ?? command;
        if (commands.some(skipsJournal)) this.unsynced = UNJOURNALED;
        this.isStale ||= [command, ...commands].some(isWrite);
      },
      fromServer: (data) => {
        for (const { body } of responses.take(data)) {
          this.isStale ||= isWrite(command);
          const action = commandAction(command, body, this.transactionOf(command));
          if (action === null) continue;
          this.program.files.disk.trace(() => action);
          // A client that is served here may have found the new primary.
          this.isStale ||= this.retryAt < Infinity;
        }
      },
    };
  }

  async afterRound(): Promise<void> {
    this.isStale ||= this.program.kernel.now >= this.retryAt;
    // Queries that keep timing out must not drive the server's clock further ahead.
    if (!this.isStale || this.admin.leadOver(clockOf(this.program)) >= QUERY_TIMEOUT) return;
    this.isStale = false;
    this.retryAt = Infinity;
    const { members, state, invariants } = this.watched;
    const documents = state === undefined ? undefined : await this.select(state, 'all');
    if (Array.isArray(documents)) this.state = documents;
    if (documents !== undefined)
      recordQuery(
        this.program,
        'the state',
        state,
        Array.isArray(documents) ? null : (documents?.message ?? NO_PRIMARY),
        members,
      );
    for (const [description, query] of Object.entries(invariants)) {
      const found = await this.select(query, MAX_SHOWN_ROWS);
      // The notes report every other failure of an invariant's query.
      recordQuery(
        this.program,
        `the invariant '${description}'`,
        query,
        found === null ? NO_PRIMARY : null,
        members,
      );
      const isMissing = Array.isArray(found) && found.length === 0 && !(await this.exists(query.collection));
      const result = isMissing
        ? { cause: 'missing' as const, message: `there is no collection ${query.collection}` }
        : found;
      for (const note of result === null ? [] : this.results.update(description, result))
        this.program.kernel.note(note);
    }
    this.emptyTables ??= new EmptyTables(invariants, collectionsNeededBy);
    await this.emptyTables.update({
      hasRows: async (collection) => {
        if (!this.collections.has(collection) || this.isStale) return false;
        const found = await this.select({ collection }, 1);
        return Array.isArray(found) && found.length > 0;
      },
      definitionOf: () => Promise.resolve('table'),
    });
    this.emptyTables.record(this.program);
    this.results.record(this.program);
  }

  private async exists(name: string): Promise<boolean> {
    if (this.collections.has(name)) return true;
    const command = { listCollections: 1, filter: { name }, nameOnly: true, $db: this.watched.database };
    const response = (await this.admin.request(command, QUERY_TIMEOUT)) as {
      cursor?: { firstBatch: unknown[] };
    } | null;
    if (response?.cursor?.firstBatch.length === 1) this.collections.add(name);
    return this.collections.has(name);
  }

  private transactionOf({ autocommit, lsid, txnNumber }: Document): number | undefined {
    if (autocommit !== false) return undefined;
    const key = JSON.stringify([lsid, txnNumber]);
    if (!this.transactions.has(key)) this.transactions.set(key, this.transactions.size + 1);
    return this.transactions.get(key);
  }

  /** Runs a query and returns up to `count` documents. Returns null if this member is not the primary. */
  private async select(
    query: MongodbQuery,
    count: number | 'all',
  ): Promise<Row[] | UnavailableResult | null> {
    const limit = count === 'all' ? MAX_STATE_DOCUMENTS + 1 : count;
    const { collection, filter = {}, pipeline = [] } = query;
    const stages = [{ $match: filter }, ...pipeline, { $limit: limit }];
    const command = {
      aggregate: collection,
      pipeline: stages,
      cursor: { batchSize: limit + 1 },
      $db: this.watched.database,
    };
    const response = await this.admin.request(command, QUERY_TIMEOUT);
    this.isStale ||= response === null;
    if (response === null) return { cause: 'locked', message: 'a client has locked its collection' };
    const { cursor, codeName, errmsg } = response as {
      cursor?: { id: unknown; firstBatch: Row[] };
      codeName?: string;
      errmsg?: string;
    };
    // The cursor stays open if the documents do not fit into one response.
    const isCut = cursor !== undefined && (Number(cursor.id) !== 0 || cursor.firstBatch.length === limit);
    if (isCut && count === 'all')
      throw new ConfigurationError(
        `database query on ${collection}: the state has more than 100,000 documents or 16 MB; narrow the query`,
      );
    if (cursor !== undefined) return JSON.parse(JSON.stringify(cursor.firstBatch)) as Row[];
    if (/^(NotPrimary|NotYetInitialized|Interrupted|PrimarySteppedDown)/.test(codeName ?? '')) {
      this.retryAt = this.program.kernel.now + RETRY_INTERVAL;
      return null;
    }
    throw new ConfigurationError(`database query on ${collection}: ${errmsg ?? ''}`);
  }
}

/** A query without conditions says that its collection must stay empty. Any other needs documents. */
function collectionsNeededBy({ collection, filter = {}, pipeline = [] }: MongodbQuery): QueriedTables {
  return { needed: Object.keys(filter).length + pipeline.length === 0 ? [] : [collection], whole: [] };
}
