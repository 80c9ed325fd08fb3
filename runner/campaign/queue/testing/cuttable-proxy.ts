import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';

/** A way to a local server, for one machine. */
export interface CuttableProxy {
  /** The server's URL with the port of the proxy. */
  readonly url: string;
  /** Closes all connections, and accepts no more. To the server, the machine has been killed. */
  cut(): void;
}

/**
 * Starts a proxy on loopback in front of the server with this URL. The connection with the number `flaky`, counted from
 * 1, is closed at the client's second message, which is the first one after a login.
 */
export async function cuttableProxy(target: string, flaky = 0): Promise<CuttableProxy> {
  const url = new URL(target);
  const port = Number(url.port);
  const sockets = new Set<Socket>();
  let accepted = 0;
  const listener = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    accepted += 1;
    if (accepted === flaky) near.once('data', () => near.once('data', () => near.destroy()));
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.pipe(to);
      from.on('error', () => undefined).on('close', () => to.destroy());
    }
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  url.port = String((listener.address() as AddressInfo).port);
  return {
    url: url.href,
    cut() {
      listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
