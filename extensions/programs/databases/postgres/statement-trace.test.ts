import { expect, it } from 'vitest';
import { formatStatement } from '../shared/statement-action.ts';
import { MockProgram } from '../shared/testing/mock-program.ts';
import { StatementTrace } from './statement-trace.ts';
import { messages } from './testing/wire-messages.ts';

/** Starts a server on this data. `traced` records an exchange of its one session, and returns the texts of its actions. */
function serverOn(data = { transactions: 0 }, hasOtherTransaction = false) {
  const program = new MockProgram();
  const trace = new StatementTrace(program, data, { hasOtherTransaction: () => hasOtherTransaction });
  const session = { prepared: new Map(), transaction: null };
  const traced = (request: string[], ...response: string[]) => {
    trace.record(
      Object.assign(session, {
        lastSent: messages(...request),
        backend: { messages: messages(...response) },
      }),
    );
    return program.actions.splice(0).map(({ did, of }) => formatStatement(did) ?? of ?? 'nothing');
  };
  return { traced, wait: () => trace.recordWait(session) };
}

it('numbers transactions, and shows the text of statements that were prepared earlier', () => {
  const { traced } = serverOn();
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

it('continues the numbers of transactions after a restart', () => {
  const data = { transactions: 0 };
  serverOn(data).traced(['Qbegin']);

  expect(serverOn(data).traced(['Qbegin'])).toEqual(['transaction 2']);
});

it('shows the text of a statement that has waited for a lock, and not that of the next', () => {
  const { traced, wait } = serverOn();
  wait();

  expect([...traced(['Qdelete from a'], 'CDELETE 1'), ...traced(['Qdelete from a'], 'CDELETE 1')]).toEqual([
    'waits for a lock',
    'executes delete from a: DELETE 1',
    'changes a: DELETE 1',
  ]);
});

it('marks only a write outside any transaction, while its client has one open', () => {
  const { traced } = serverOn(undefined, true);

  expect({
    write: traced(['Qdelete from a'], 'CDELETE 1'),
    read: traced(['Qselect from a'], 'CSELECT 0').join().includes('outside'),
    inTransaction: traced(['Qbegin', 'Qdelete from a'], 'CBEGIN', 'CDELETE 1')[1],
  }).toEqual({
    write: ['changes a outside any transaction: DELETE 1'],
    read: false,
    inTransaction: 'transaction 1 changes a: DELETE 1',
  });
});
