import { parseAddress } from '../../core/controller/index.ts';
import type { HostAndPort } from '../web/web-server.ts';

/** The waits between two attempts at one address. */
const MIN_MS = 250;
const MAX_MS = 5_000;

/** An address that was only heard of is forgotten after so many attempts in vain. */
const MAX_ATTEMPTS = 100;

/** An address that is dialled whenever there is no connection with it. */
interface Dialled {
  /** It is in the configuration. */
  readonly isSeed: boolean;
  wait: number;
  attempts: number;
  timer: NodeJS.Timeout | undefined;
}

/** Keeps up connections with addresses. */
export class Dialer {
  private readonly own: string;
  private readonly isConnected: (address: string) => boolean;
  private readonly connect: (place: HostAndPort) => Promise<boolean>;
  private readonly dialled = new Map<string, Dialled>();
  private stopped = false;

  /** `connect` resolves when the connection has ended, with whether there was one. */
  constructor(
    own: string,
    isConnected: (address: string) => boolean,
    connect: (place: HostAndPort) => Promise<boolean>,
  ) {
    this.own = own;
    this.isConnected = isConnected;
    this.connect = connect;
  }

  add(address: string, isSeed: boolean): void {
    const parsed = parseAddress(address);
    if (parsed.kind === 'malformed' || address === this.own || this.dialled.has(address)) return;
    const dialled = { isSeed, wait: MIN_MS, attempts: 0, timer: undefined };
    this.dialled.set(address, dialled);
    void this.dial(address, parsed.address, dialled);
  }

  stop(): void {
    this.stopped = true;
    for (const { timer } of this.dialled.values()) clearTimeout(timer);
  }

  private async dial(address: string, place: HostAndPort, dialled: Dialled): Promise<void> {
    const isConnected = this.isConnected(address) || (await this.connect(place));
    if (this.stopped) return;
    dialled.attempts = isConnected ? 0 : dialled.attempts + 1;
    dialled.wait = isConnected ? MIN_MS : Math.min(2 * dialled.wait, MAX_MS);
    if (dialled.attempts >= MAX_ATTEMPTS && !dialled.isSeed) {
      this.dialled.delete(address);
      return;
    }
    // Two controllers that start together do not dial each other at the same moment again and again.
    const wait = dialled.wait * (0.5 + Math.random());
    dialled.timer = setTimeout(() => void this.dial(address, place, dialled), wait);
  }
}
