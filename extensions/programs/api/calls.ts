/* The parsers that divide the traffic of a connection into calls and their replies. */

export { classify } from '../calls/protocols/classify-sql.ts';
export {
  COMMANDS,
  LAST_PREPARED,
  MAX_PACKET_BYTES,
  ResponseReader,
  readLength,
} from '../calls/protocols/mariadb-responses.ts';
export type { PacketRole } from '../calls/protocols/mariadb-responses.ts';
export { MariadbProtocol, statementIdOf } from '../calls/protocols/mariadb.ts';
export { MongodbProtocol, outputsOf } from '../calls/protocols/mongodb.ts';
export { PostgresProtocol } from '../calls/protocols/postgres.ts';
export type { Protocol, Reply, Unit } from '../calls/protocols/protocol.ts';
export { RedisProtocol } from '../calls/protocols/redis.ts';
export { plainTableName, sqlOperation } from '../calls/protocols/sql.ts';
export { ANY_TABLE } from '../calls/protocols/protocol.ts';
