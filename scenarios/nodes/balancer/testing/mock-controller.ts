import { createServer as createWebServer } from 'node:https';
import { createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { certificateFiles } from '../../../../extensions/programs/testing/certificates.ts';
import type { CheckResponse, CheckedServer } from './checked-server.ts';

const identity = certificateFiles['certificates/server.pem'];

/**
 * The first byte of a TLS handshake. It distinguishes a health check, which uses TLS, from a test client's
 * connection.
 */
const HANDSHAKE = 0x16;

/**
 * A real server on loopback that replaces a controller. It responds to health checks, and keeps clients
 * connected.
 */
export class MockController {
  readonly name: string;
  readonly port: number;
  /** The time of the first check in milliseconds since the Unix epoch, or 0 before it. */
  firstCheckAt = 0;
  /** The first data that each client sent, in order of arrival. */
  readonly greetings: string[] = [];
  private readonly responses: readonly CheckResponse[];
  private readonly listener: Server;
  private readonly connections = new Set<Socket>();
  private checks = 0;

  private constructor({ name, responses }: CheckedServer, listener: Server) {
    this.name = name;
    this.responses = responses;
    this.listener = listener;
    this.port = (listener.address() as AddressInfo).port;
  }

  static async start(server: CheckedServer): Promise<MockController> {
    const listener = createServer();
    await new Promise<void>((resolve) => listener.listen(0, '127.0.0.1', resolve));
    const controller = new MockController(server, listener);
    listener.on('connection', (socket) => {
      controller.accept(socket);
    });
    return controller;
  }

  stop(): void {
    this.listener.close();
    for (const socket of this.connections) socket.destroy();
  }

  private accept(socket: Socket): void {
    this.connections.add(socket);
    socket.on('close', () => this.connections.delete(socket));
    // HAProxy resets the connection once it has the result of the check.
    socket.on('error', () => socket.destroy());
    socket.once('data', (data) => {
      if (data[0] === HANDSHAKE) this.check(socket, data);
      else this.greetings.push(data.toString());
    });
  }

  /**
   * Handles one health check connection with the server's next scripted reaction: an HTTP status, silence, or
   * no TLS handshake.
   */
  private check(socket: Socket, data: Buffer): void {
    if (this.checks === 0) this.firstCheckAt = Date.now();
    const reaction = this.responses[this.checks] ?? 200;
    this.checks += 1;
    if (reaction === 'no-handshake') return;
    const web = createWebServer({ key: identity, cert: identity }, (_request, response) => {
      if (typeof reaction === 'number') response.writeHead(reaction).end();
    });
    socket.pause();
    socket.unshift(data);
    web.emit('connection', socket);
  }
}
