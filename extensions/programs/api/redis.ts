/* The wire protocol of Redis, for code that talks to a server outside the simulation. */

export { credentialsIn } from '../databases/redis/login.ts';
export { ErrorReply, encodeCommand, parseValue } from '../databases/redis/protocol.ts';
export type { Value } from '../databases/redis/protocol.ts';
