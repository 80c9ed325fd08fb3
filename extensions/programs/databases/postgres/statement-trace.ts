import type { RunningProgram } from '../../runtime/running-program.ts';
import { statementAction } from '../shared/statement-action.ts';
import type { Session } from './session.ts';
import { beginsTransaction, endsTransaction, resultsIn, statementsIn } from './statements.ts';

/** Writes the statements of a server's sessions to the trace, and numbers their transactions. */
export class StatementTrace {
  private readonly program: RunningProgram;
  private transactions = 0;

  constructor(program: RunningProgram) {
    this.program = program;
  }

  /** Records the statements that the server has just responded to. */
  record(session: Session): void {
    const responses = session.backend?.messages ?? [];
    // The data of a COPY is still to come.
    if (responses.at(-1)?.kind === 'G') return;
    for (const [at, statement] of statementsIn(session.lastSent, session.prepared).entries()) {
      if (beginsTransaction(statement)) session.transaction ??= this.transactions += 1;
      const { transaction } = session;
      this.program.files.disk.trace(() =>
        statementAction(statement, resultsIn(responses)[at] ?? '', {
          ...(session.lastSent.every(({ kind }) => kind !== 'P' && kind !== 'Q') && { isPrepared: true }),
          ...(transaction === null ? {} : { transaction }),
          ...(transaction !== null && endsTransaction(statement) ? { then: 'ends' } : {}),
        }),
      );
      if (endsTransaction(statement)) session.transaction = null;
    }
  }
}
