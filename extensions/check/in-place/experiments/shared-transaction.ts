import type { Call } from '../../experiments/lab/actor.ts';
import { POSTGRES, statementsOf } from '../../../programs/api/sql.ts';
import type { Statement } from '../../../programs/api/sql.ts';
import { PostgresError, firstValue } from '../databases/postgres/postgres-session.ts';
import { TransactionStore } from '../databases/postgres/transaction-store.ts';
import type { ProxiedConnection, Transaction } from '../hub/proxied-connection.ts';

/** Completes the reason why something was not checked in a transaction of the tests. */
export const inSharedTransaction = (reason: string): string =>
  `the tests run it inside their own transaction, where ${reason}; give it a test that commits`;

/** The reason why nothing can be judged in an aborted transaction. */
export const FAILED_STATEMENT = 'one failed statement makes all others fail';
const IN_FAILED_TRANSACTION = '25P02';

/** The stores are kept, because each caches the catalog. */
const stores = new WeakMap<ProxiedConnection, TransactionStore>();

/**
 * A transaction that a test has begun, and in which its request runs. Two copies of that request share its connection,
 * and see each other's writes at once. That equals two connections without transactions, as long as no request takes a
 * lock, controls a transaction or has a statement fail.
 */
export class SharedTransaction {
  readonly connection: ProxiedConnection;
  readonly store: TransactionStore;
  private readonly transaction: Transaction | null;
  /** Whether the transaction has returned to its state before the request. That discards the later checkpoint. */
  isRewound = false;

  constructor(connection: ProxiedConnection) {
    this.connection = connection;
    this.transaction = connection.transaction;
    this.store = stores.get(connection) ?? new TransactionStore((work) => connection.borrow(work));
    stores.set(connection, this.store);
  }

  private get hasEnded(): boolean {
    return this.connection.transaction !== this.transaction;
  }

  /** Whether the transaction has ended, and not because a request with these calls has taken it for its own. */
  hasEndedOnItsOwn(calls: readonly Call[]): boolean {
    const untilEnd = calls.slice(0, calls.findIndex(({ ends }) => ends !== undefined) + 1);
    const statements = untilEnd.flatMap(({ shape }) => statementsOf(shape, POSTGRES));
    return this.hasEnded && !statements.some((statement) => statement.is('begin|start'));
  }

  /** Runs statements on the connection, which must lead to PostgreSQL. */
  private query(statements: string): Promise<string | null> {
    return this.connection.borrow((server) => firstValue(server, statements));
  }

  /** Asks the server whether a statement has failed, since that may be one which no request is known to have sent. */
  async isAborted(): Promise<boolean> {
    try {
      await this.query('select 1');
      return false;
    } catch (error) {
      if (error instanceof PostgresError && error.code === IN_FAILED_TRANSACTION) return true;
      throw error;
    }
  }

  /** Says why requests that have made these calls on these connections cannot be judged here, if they cannot. */
  obstacleOf(calls: readonly Call[], used: ReadonlySet<ProxiedConnection>): string | null {
    const { connection } = this;
    if (connection.opener.kind !== 'postgres') return 'only PostgreSQL can be checked';
    const own = calls.filter(({ server }) => server === 'postgres');
    if (this.hasEnded || own.some(({ shape }) => statementsOf(shape, POSTGRES).some(needsOwnSession)))
      return 'its own locks and transactions have no effect';
    if (own.some(({ isError }) => isError)) return FAILED_STATEMENT;
    const usesOthers = [...used].some((other) => other !== connection && other.opener.kind === 'postgres');
    return usesOthers ? 'its other connections see other data' : null;
  }

  /** Marks the state before the request, or the state in which the test continues. Savepoints end with the transaction. */
  async save(state: 'request' | 'checkpoint'): Promise<void> {
    await this.query(`savepoint lockstep_${state}`);
  }

  async rollBack(): Promise<void> {
    await this.query(`rollback to savepoint lockstep_${this.isRewound ? 'request' : 'checkpoint'}`);
  }
}

function needsOwnSession(statement: Statement): boolean {
  return (
    statement.is('begin|start|commit|end|rollback|abort|savepoint|release|lock|set|declare|do') ||
    statement.has('for no? key? update|share') ||
    statement.tokens.some((_, at) =>
      /^pg_(?:try_)?advisory_|^(?:currval|lastval|set_config)$/.test(statement.name(at)),
    )
  );
}
