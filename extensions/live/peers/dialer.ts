import { parseAddress } from '../../../core/controller/index.ts';
import type { Attempt, AttemptPlan } from './dial-attempt.ts';
import { DialedAddress } from './dialed-address.ts';

/**
 * The interval at which a member without a working connection is dialed, in milliseconds. With 200 ms of latency, the
 * handshake and the heartbeats after an outage take up to 2.3 of the 3 s that a change of status may take.
 */
const ROUND_MS = 400;

/** The number of consecutive failed attempts after which an address is forgotten, unless it is still needed. */
const MAX_FAILURES = 100;

/** The addresses that a node dials for as long as it runs. */
export interface NeededAddresses {
  /** Those in its settings. */
  readonly listed: readonly string[];
  /** For each other member, its known addresses. They differ if it has moved. */
  readonly members: readonly (readonly string[])[];
}

/** The connections of a node, as its {@link Dialer} sees them. */
export interface DialerPort {
  /** Returns whether a connection with the node at an address flows. */
  isFlowing(address: string): boolean;
  start(address: string, plan: AttemptPlan): Attempt;
}

/**
 * Keeps a working connection to each of a set of addresses. A member is dialed at a constant rate, as soon as its
 * connections stall. Any other address gets one attempt at a time, with exponential backoff.
 */
export class Dialer {
  private readonly own: string;
  private readonly port: DialerPort;
  private readonly dialed = new Map<string, DialedAddress>();
  /** The addresses that are dialed again although a connection flows. */
  private readonly replaced = new Set<DialedAddress>();
  private needed: () => NeededAddresses = () => ({ listed: [], members: [] });
  private rounds: NodeJS.Timeout | undefined;
  private isStopped = false;

  constructor(own: string, port: DialerPort) {
    this.own = own;
    this.port = port;
  }

  /** Dials each address for as long as `needed` returns it. */
  keep(needed: () => NeededAddresses): void {
    this.needed = needed;
    this.check();
  }

  /** Dials an address until it has been unreachable for several minutes. */
  add(address: string): void {
    if (!this.dialed.has(address) && this.register(address)) this.check();
  }

  /** Opens one further connection to an address, whatever the state of the others is. */
  replace(address: string): void {
    const dialed = this.dialedAt(address);
    if (dialed === null || this.isStopped) return;
    this.replaced.add(dialed);
    dialed.open();
  }

  /** Makes the attempts that are due, and gives up those that are not needed. Call it when a connection has changed. */
  check(): void {
    if (this.isStopped) return;
    this.rounds ??= setInterval(() => this.check(), ROUND_MS);
    const { listed, members } = this.needed();
    const needed = [...listed, ...members.flat()];
    for (const address of needed) if (!this.dialed.has(address)) this.register(address);
    const urgent = members.filter((addresses) => !addresses.some((each) => this.port.isFlowing(each))).flat();
    for (const [address, dialed] of this.dialed) {
      if (this.port.isFlowing(address)) dialed.rest();
      else if (dialed.failures < MAX_FAILURES || needed.includes(address))
        dialed.dial(urgent.includes(address));
      else {
        dialed.rest();
        this.dialed.delete(address);
      }
    }
  }

  stop(): void {
    this.isStopped = true;
    clearInterval(this.rounds);
    for (const dialed of [...this.dialed.values(), ...this.replaced]) dialed.rest();
  }

  private register(address: string): boolean {
    const dialed = this.dialedAt(address);
    if (dialed !== null) this.dialed.set(address, dialed);
    return dialed !== null;
  }

  private dialedAt(address: string): DialedAddress | null {
    const parsed = parseAddress(address);
    if (parsed.kind === 'malformed' || address === this.own) return null;
    return new DialedAddress(parsed.address, (plan) => this.port.start(address, plan));
  }
}
