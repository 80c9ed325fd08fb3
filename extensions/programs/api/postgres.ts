/* PostgreSQL's wire protocol and quoting, for code that talks to a server outside the simulation. */

export {
  MessageReader,
  encodeMessage,
  encodeStartupMessage,
  parseStartupPacket,
} from '../databases/postgres/messages.ts';
export type { Message, StartupPacket } from '../databases/postgres/messages.ts';
export { quoteIdentifier, quoteLiteral } from '../databases/postgres/server.ts';
export { errorField } from '../databases/postgres/statements.ts';
export type { PostgresRows } from '../databases/shared/contents/contents.ts';
export { refillStatements } from '../databases/shared/contents/refill.ts';
