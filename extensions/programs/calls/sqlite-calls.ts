import { SQLITE } from '../databases/shared/sql-tokens.ts';
import type { Kernel } from '../runtime/kernel.ts';
import { callLogOf } from './call-log.ts';
import { CallSequence } from './call.ts';
import type { Reply } from './protocols/protocol.ts';
import { sqlOperation } from './protocols/sql.ts';

const sequences = new WeakMap<object, CallSequence>();

/** Records a statement that a program has executed on a connection to SQLite. */
export function recordSqliteCall(kernel: Kernel, connection: object, statement: string, reply: Reply): void {
  const operation = sqlOperation(statement, SQLITE);
  if (operation === null) return;
  const { self, event } = kernel;
  const calls =
    sequences.get(connection) ??
    new CallSequence({ client: self, server: self, connection: null, kind: 'sqlite' });
  sequences.set(connection, calls);
  callLogOf(kernel).add(calls.next(operation, reply, event, event));
}
