import type { RunningProgram } from '../../runtime/running-program.ts';
import type { ClientSessions } from '../shared/client-sessions.ts';
import { lockWaitAction, statementAction } from '../shared/statement-action.ts';
import type { DatabaseData } from './database-data.ts';
import type { Session } from './session.ts';
import { beginsTransaction, endsTransaction, resultsIn, statementsIn } from './statements.ts';

/** Writes the statements of a server's sessions to the trace, and numbers their transactions. */
export class StatementTrace {
  private readonly program: RunningProgram;
  private readonly data: DatabaseData;
  private readonly clients: ClientSessions;

  constructor(program: RunningProgram, data: DatabaseData, clients: ClientSessions) {
    this.program = program;
    this.data = data;
    this.clients = clients;
  }

  /** Records that a session begins to wait for a lock. */
  recordWait(session: Session): void {
    session.hasWaited = true;
    this.program.files.disk.trace(() => lockWaitAction(session.transaction));
  }

  /** Records the statements that the server has just responded to. */
  record(session: Session, statements = statementsIn(session.lastSent, session.prepared)): void {
    const responses = session.backend?.messages ?? [];
    // The data of a COPY is still to come.
    if (responses.at(-1)?.kind === 'G') return;
    for (const [at, statement] of statements.entries()) {
      if (beginsTransaction(statement)) session.transaction ??= this.data.transactions += 1;
      const { transaction, hasWaited } = session;
      this.program.files.disk.trace(() =>
        statementAction(statement, resultsIn(responses)[at] ?? '', {
          ...(session.lastSent.every(({ kind }) => kind !== 'P' && kind !== 'Q') && { isPrepared: true }),
          hasWaited,
          hasOtherTransaction: this.clients.hasOtherTransaction(session.client),
          ...(transaction === null ? {} : { transaction }),
          ...(transaction !== null && endsTransaction(statement) ? { then: 'ends' } : {}),
        }),
      );
      if (endsTransaction(statement)) session.transaction = null;
    }
    session.hasWaited = false;
  }
}
