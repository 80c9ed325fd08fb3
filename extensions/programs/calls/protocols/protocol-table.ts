import type { Admin } from '../../runtime/admin.ts';
import { HttpProtocol, SmtpProtocol } from './http-and-smtp.ts';
import { MariadbProtocol } from './mariadb.ts';
import { MongodbProtocol } from './mongodb.ts';
import { PostgresProtocol } from './postgres.ts';
import type { Protocol } from './protocol.ts';
import { RedisProtocol } from './redis.ts';

/** The parser for each kind of server. Its argument is the name of the server's node. */
export const PROTOCOLS: Readonly<Record<Admin['kind'], new (node: string) => Protocol>> = {
  postgres: PostgresProtocol,
  mariadb: MariadbProtocol,
  mongodb: MongodbProtocol,
  redis: RedisProtocol,
  http: HttpProtocol,
  smtp: SmtpProtocol,
};
