import type { Socket } from 'node:net';
import type { Address, OwnServer } from './messages/messages.ts';
import { now, sleep } from './clock.ts';
import { contexts } from './context.ts';

/** A thread that starts during experiments inherits this variable, and is isolated before it hears from the hub. */
export const ISOLATED_VARIABLE = 'LOCKSTEP_IN_PLACE_ISOLATED';

const LOOPBACK = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|::1?|::ffff:127\.[\d.]+)$/;
const QUIET_MS = 20;
const MAX_SETTLE_MS = 1500;

/** An open connection to a server that is neither a database nor one of the tests' own. */
export interface ForeignConnection {
  readonly address: Address;
  /** The protocol of the connection, inferred from its first bytes or from the library that has opened it. */
  protocol: 'unknown' | 'http' | 'http2' | 'smtp' | 'other';
  /** Whether the connection has been diverted to Lockstep's mail server, which discards all mail. */
  readonly isDiverted: boolean;
  /** The time of the last write or read, in monotonic milliseconds. */
  activeAt: number;
  awaitsReply: boolean;
}

/** Keeps the copies of requests from reaching any server other than the tests' own, so that no mail or payment is repeated. */
export class Isolation {
  readonly connections = new Map<Socket, ForeignConnection>();
  /** The addresses of the servers that have sent an SMTP greeting. */
  readonly mailServers = new Set<string>();
  private readonly ownServers = new Map<number | string, OwnServer>();
  private isOn = process.env[ISOLATED_VARIABLE] !== undefined;

  /** Whether experiments are running. */
  get isActive(): boolean {
    return this.isOn;
  }

  /** Whether the running code must not reach foreign servers. */
  get applies(): boolean {
    return this.isOn || contexts.getStore()?.isCopy === true;
  }

  addServer(server: OwnServer): void {
    this.ownServers.set(server.port, server);
  }

  /** The server at an address, if a process of the tests has started it. */
  ownServerAt(address: Address): OwnServer | undefined {
    if ('path' in address) return this.ownServers.get(address.path);
    return LOOPBACK.test(address.host) ? this.ownServers.get(address.port) : undefined;
  }

  /** Waits until the foreign connections are idle, because a request may still be sending a mail after its response. */
  async settle(): Promise<void> {
    const began = now();
    const isBusy = ({ awaitsReply, activeAt }: ForeignConnection): boolean =>
      now() - activeAt < (awaitsReply ? MAX_SETTLE_MS : QUIET_MS);
    do await sleep(QUIET_MS);
    while ([...this.connections.values()].some(isBusy) && now() - began < MAX_SETTLE_MS);
  }

  /**
   * Starts the isolation, and closes SMTP and HTTP/2 connections. A mail client then reconnects and is diverted. HTTP/2
   * writes bypass JavaScript, so they could not be blocked later.
   */
  begin(): void {
    this.isOn = true;
    process.env[ISOLATED_VARIABLE] = '1';
    for (const [socket, { protocol }] of this.connections)
      if (protocol === 'smtp' || protocol === 'http2') socket.destroy();
  }

  end(): void {
    this.isOn = false;
    delete process.env[ISOLATED_VARIABLE];
    for (const [socket, { isDiverted }] of this.connections) if (isDiverted) socket.destroy();
  }
}
