import type { Tables } from '../../../experiments/flow/step.ts';
import { PostgresStore } from '../../../experiments/state/postgres-store.ts';
import type { Peer } from '../peer.ts';
import { refill } from './postgres-refill.ts';
import { firstValue } from './postgres-session.ts';
import type { Queryable } from './postgres-session.ts';

const SETTINGS = `set local lock_timeout = '500ms'; set local statement_timeout = 0; set local extra_float_digits = 3`;
/** A policy must not hide rows, and deferred constraints are checked as a commit would. */
const BEFORE_READ = 'set local row_security = off; set constraints all immediate';
const UNDO = 'rollback to savepoint lockstep_step; release savepoint lockstep_step';

/** Runs work on the tests' connection while their own statements wait, since a rollback would undo those too. */
export type Borrow = <T>(work: (server: Peer) => Promise<T>) => Promise<T>;

/** Runs statements in a savepoint of the tests' transaction, so that neither an error nor a read leaves a trace. */
class Steps implements Queryable {
  isWriting = false;
  private readonly borrow: Borrow;

  constructor(borrow: Borrow) {
    this.borrow = borrow;
  }

  query(statements: string): Promise<string | null> {
    const step = this.isWriting
      ? [statements, 'release savepoint lockstep_step']
      : [BEFORE_READ, statements, UNDO];
    return this.borrow(async (server) => {
      await firstValue(server, 'savepoint lockstep_step');
      try {
        return await firstValue(server, [SETTINGS, ...step].join(';'));
      } catch (error) {
        await firstValue(server, UNDO);
        throw error;
      }
    });
  }
}

/** The tables of a database as an open transaction of the tests sees them. It uses that transaction's connection. */
export class TransactionStore extends PostgresStore {
  private readonly steps: Steps;

  constructor(borrow: Borrow) {
    const steps = new Steps(borrow);
    super({
      kind: 'postgres',
      // The session's prepared statements are those of the tests.
      mayBePooled: true,
      query: async (text) => [{ value: await steps.query(text) }],
      async refill(target, tables) {
        const isSuperuser = (await steps.query('show is_superuser')) === 'on';
        const statements = await refill(steps, isSuperuser, target, tables);
        return isSuperuser ? [...statements, 'set local session_replication_role = default'] : statements;
      },
    });
    this.steps = steps;
  }

  override async write(target: Tables, changed: readonly string[]): Promise<void> {
    this.steps.isWriting = true;
    await super.write(target, changed).finally(() => (this.steps.isWriting = false));
  }
}
