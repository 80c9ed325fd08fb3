import type { NodeIndex } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import { CALLBACK_CALL_OWNER } from '../../runtime/timer-queue.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { decodeResponse, encodeQuery } from './messages.ts';
import type { QueryResult } from './messages.ts';
import { ANY_ADDRESS } from '../../os/tcp/bindings.ts';

/** A DNS query and the servers to send it to. */
export interface Query {
  readonly name: string;
  readonly type: number;
  readonly servers: readonly (readonly [node: NodeIndex, port: number])[];
  /** Timeout per server in the first round; doubles in each further round. */
  readonly timeoutMs: number;
  readonly rounds: number;
}

/** Queries DNS servers that are nodes, in turn until one responds. Returns a function that cancels the query. */
export function queryServers(query: Query, done: (result: QueryResult) => void): () => void {
  const { name, type, servers, timeoutMs, rounds } = query;
  const { kernel } = program();
  const { ports } = kernel;
  const id = kernel.random.int(0, 0xffff);
  const data = encodeQuery(id, name, type).toString('latin1');
  let timer: Timer | null = null;
  const stop = (): void => {
    if (timer !== null) timer.callback = null;
    ports.stopDatagrams(sender);
  };
  const sender =
    ports.listenForDatagrams(0, (_from, datagram) => {
      if (!datagram.data.startsWith(data.slice(0, 2))) return;
      stop();
      done(decodeResponse(Buffer.from(datagram.data, 'latin1'), type));
    }) ?? 0;
  const sendAttempt = (count: number): void => {
    const round = Math.floor(count / servers.length);
    const server = servers[count % servers.length];
    if (server === undefined || round === rounds) {
      stop();
      done('ETIMEOUT');
      return;
    }
    const [node, port] = server;
    const address = kernel.host.has(node) && { address: ANY_ADDRESS };
    ports.send(node, { kind: 'datagram', connection: 'udp', port, sender, data, ...address });
    timer = kernel.after(timeoutMs * 1000 * 2 ** round, () => sendAttempt(count + 1), CALLBACK_CALL_OWNER);
  };
  sendAttempt(0);
  return stop;
}
