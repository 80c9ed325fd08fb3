import { expect, it } from 'vitest';
import { formatStatement } from '../shared/statement-action.ts';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { StatementTrace } from './statement-trace.ts';
import { messages } from './testing/wire-messages.ts';

it('numbers transactions, and shows the text of statements that were prepared earlier', () => {
  const program = new MockProgram();
  const [trace, session] = [new StatementTrace(program), { prepared: new Map(), transaction: null }];
  const traced = (request: string[], ...response: string[]) => {
    trace.record(
      Object.assign(session, {
        lastSent: messages(...request),
        backend: { messages: messages(...response) },
      }),
    );
    return program.actions.splice(0).map(({ did, of }) => formatStatement(did) ?? of ?? 'nothing');
  };
  expect({
    commitOutsideTransaction: traced(['Qcommit'], 'CCOMMIT'),
    repeatedBegin: traced(['Qbegin', 'Qbegin']),
    preparedDelete: traced(['Pp\0delete from a', 'B\0p'], 'CDELETE 1'),
    unfinishedCopy: traced(['Qcopy a from stdin'], 'G'),
    rollback: traced(['Qrollback'], 'CROLLBACK'),
    preparedEarlier: traced(['B\0p'], 'CDELETE 2'),
    nextBegin: traced(['Qbegin']),
  }).toEqual({
    commitOutsideTransaction: ['nothing'],
    repeatedBegin: ['transaction 1', 'transaction 1'],
    preparedDelete: ['transaction 1 changes a: DELETE 1'],
    unfinishedCopy: [],
    rollback: ['transaction 1 ends: ROLLBACK'],
    preparedEarlier: ['executes delete from a: DELETE 2'],
    nextBegin: ['transaction 2'],
  });
});
