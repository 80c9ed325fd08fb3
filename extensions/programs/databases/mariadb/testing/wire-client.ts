import type { Socket } from 'node:net';
import { exchange } from '../../shared/contents/test-server.ts';
import {
  CAPABILITY,
  encodeLogin,
  encodePacket,
  encodeQuery,
  parsePackets,
  parseResponse,
  rowsOf,
} from '../protocol.ts';

/** Sends a statement. Returns its rows, the number of rows that it has changed, or `error CODE`. */
export type Query = (statement: string) => Promise<unknown>;

/** Logs in with a wrong password on a new socket, which may be real or simulated. */
export async function logIn(socket: Socket, user: string, database: string): Promise<Query> {
  const send = async (request: Buffer): Promise<unknown> => {
    const response = await exchange(socket, request, (bytes) => {
      const { packets, rest } = parsePackets(bytes);
      // A result set has two EOF packets.
      const isPartial = rest.length > 0 || packets.filter(({ body }) => body[0] === 0xfe).length === 1;
      return isPartial && packets.at(-1)?.body[0] !== 0xff ? null : parseResponse(packets);
    });
    if (response.kind === 'error') return `error ${response.code}`;
    return response.kind === 'rows' ? rowsOf(response) : response.changed;
  };
  socket.on('error', () => undefined);
  await exchange(socket, Buffer.alloc(0), (bytes) => parsePackets(bytes).packets[0] ?? null);
  const head = encodeLogin(user, CAPABILITY.withDatabase).subarray(4, -1);
  const body = Buffer.concat([head, Buffer.alloc(21, 20), Buffer.from(`${database}\0`)]);
  const result = await send(encodePacket({ sequence: 1, body }));
  if (result !== 0) throw new Error(`the login fails: ${JSON.stringify(result)}`);
  return (statement) => send(encodeQuery(statement));
}
