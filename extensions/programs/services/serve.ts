import type { IncomingMessage, ServerResponse } from 'node:http';
import { program } from '../runtime/current.ts';
import { Server } from '../node/http/http.ts';
import { Server as Listener } from '../node/net/net.ts';
import type { Socket } from '../node/net/socket.ts';
import { acceptPlainOrTls } from '../node/tls/provided-server.ts';
import type { ReceivedRequest, ServiceOutcome } from './service.ts';

/** Serves HTTP on the given ports of the program's machine, with TLS for clients that start a handshake. */
export function serve(ports: Iterable<number>, handle: (request: ReceivedRequest) => ServiceOutcome): void {
  const { kernel } = program();
  /** Maps each socket that the HTTP server sees, which may be a TLS socket, to its underlying TCP socket. */
  const connections = new WeakMap<object, Socket>();
  const server = new Server((request: IncomingMessage, response: ServerResponse) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const { method = '', url: target = '' } = request;
      const headers = request.headers as Readonly<Record<string, string>>;
      const { response: reply, after } = handle({ method, target, headers, bytes: Buffer.concat(chunks) });
      const send = (): void => {
        const connection = connections.get(request.socket);
        if (connection?.destroyed !== false) return;
        if (reply === null) {
          connection.resetAndDestroy();
          return;
        }
        response.statusCode = reply.status;
        for (const [name, value] of Object.entries(reply.headers)) response.setHeader(name, value);
        response.end(reply.bytes);
      };
      if (after === 0) send();
      else kernel.after(after, send);
    });
  });
  // No keep-alive timeout: only an injected fault loses a response.
  server.keepAliveTimeout = 0;
  const accept = (socket: Socket): void => {
    acceptPlainOrTls(socket, (end) => {
      connections.set(end, socket);
      server.emit('connection', end);
    });
  };
  for (const port of ports) new Listener(accept).listen(port);
}
