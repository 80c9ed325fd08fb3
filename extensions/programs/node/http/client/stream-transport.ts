import type { TLSSocket } from '../../tls/tls-socket.ts';
import type { Bytes, Transport, ConnectionUser } from '../../../os/tcp/transport.ts';

/** Adapts a TLS socket to `Transport`. Its owner handles its errors. */
export class StreamTransport implements Transport {
  private readonly socket: TLSSocket;

  constructor(socket: TLSSocket) {
    this.socket = socket;
  }

  use(user: ConnectionUser): void {
    const { socket } = this;
    socket.once('secureConnect', () => user.connected());
    socket.on('data', (data: Buffer) => {
      if (!user.received(data)) socket.pause();
    });
    socket.on('end', () => user.ended());
    socket.on('drain', () => user.drained());
  }

  write(data: Bytes): boolean {
    return this.socket.write(data, 'latin1');
  }

  end(): void {
    this.socket.end();
  }

  resume(): void {
    this.socket.resume();
  }

  close(): void {
    this.socket.destroy();
  }

  reset(): void {
    this.socket._reset();
  }
}
