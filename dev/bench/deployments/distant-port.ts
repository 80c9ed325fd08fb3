import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';

/**
 * Starts a relay to a local port that delays all data by `oneWayMs`, and resolves with its own port. The kernel completes
 * the TCP handshake at once, so the relay waits for that round trip before it reads.
 */
export async function distantPort(port: number, oneWayMs: number, signal: AbortSignal): Promise<number> {
  const pass = (from: Socket, to: Socket): void => {
    from.on('data', (data) => setTimeout(() => to.write(data), oneWayMs));
    from.on('close', () => setTimeout(() => to.destroy(), oneWayMs));
  };
  const relay = createServer({ noDelay: true }, (near) => {
    near.on('error', () => near.destroy());
    setTimeout(() => {
      if (near.destroyed) return;
      const far = connect({ host: '127.0.0.1', port, noDelay: true });
      far.on('error', () => far.destroy());
      pass(near, far);
      pass(far, near);
    }, 2 * oneWayMs);
  });
  await once(relay.listen({ host: '127.0.0.1', port: 0, signal }), 'listening');
  return (relay.address() as AddressInfo).port;
}
