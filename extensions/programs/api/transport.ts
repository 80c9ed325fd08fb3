/* The two sides of a connection, between which a proxy can stand. */

export type { Bytes, ConnectionUser, Transport } from '../os/tcp/transport.ts';
