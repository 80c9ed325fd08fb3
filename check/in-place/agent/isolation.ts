import type { Socket } from 'node:net';
import type { Address, OwnServer } from '../messages/messages.ts';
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
  /** What it speaks, as far as its first bytes or its opener show. */
  protocol: 'unknown' | 'http' | 'http2' | 'smtp' | 'other';
  /** Whether it leads to the mail server that discards everything. */
  readonly isDiverted: boolean;
  /** When it last sent or received something. */
  activeAt: number;
  awaitsReply: boolean;
}

/** Keeps the copies of requests from reaching any server other than the tests' own, so that no mail or payment is repeated. */
export class Isolation {
  readonly connections = new Map<Socket, ForeignConnection>();
  /** The addresses that have greeted as mail servers. */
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

  /** Waits for what the last request is still sending, such as a mail after its response. */
  async settle(): Promise<void> {
    const began = now();
    const isBusy = ({ awaitsReply, activeAt }: ForeignConnection): boolean =>
      now() - activeAt < (awaitsReply ? MAX_SETTLE_MS : QUIET_MS);
    do await sleep(QUIET_MS);
    while ([...this.connections.values()].some(isBusy) && now() - began < MAX_SETTLE_MS);
  }

  /** A mail client then reconnects, and is diverted. The writes of HTTP/2 bypass JavaScript, so they could not be blocked later. */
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
