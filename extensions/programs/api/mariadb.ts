/* The wire protocol and quoting of MariaDB and MySQL, for code that talks to a server outside the simulation. */

export {
  CAPABILITY,
  encodePacket,
  encodeQuery,
  parsePackets,
  parseResponse,
  rowsOf,
} from '../databases/mariadb/protocol.ts';
export type { Packet, ServerResponse } from '../databases/mariadb/protocol.ts';
export { quoteIdentifier } from '../databases/mariadb/template.ts';
