import { parseAddress } from '../../core/controller/index.ts';
import type { HostAndPort } from '../web/web-server.ts';

/**
 * The minimum delay between two connection attempts to one address, in milliseconds. The delay doubles up to
 * `MAX_MS`.
 */
const MIN_MS = 250;
const MAX_MS = 5_000;

/** The number of consecutive failed attempts after which an address is forgotten, unless it is still needed. */
const MAX_ATTEMPTS = 100;

/** The retry state of an address that is dialed whenever there is no connection to it. */
interface DialState {
  wait: number;
  attempts: number;
  timer: NodeJS.Timeout | undefined;
}

/** Keeps a connection open to each of a set of addresses, and reconnects with exponential backoff. */
export class Dialer {
  private readonly own: string;
  private readonly isConnected: (address: string) => boolean;
  private readonly connect: (target: HostAndPort) => Promise<boolean>;
  private readonly dialled = new Map<string, DialState>();
  private needed: () => readonly string[] = () => [];
  private polling: NodeJS.Timeout | undefined;
  private stopped = false;

  /**
   * Creates a dialer. `connect` resolves when its connection has ended, with whether it was ever established.
   */
  constructor(
    own: string,
    isConnected: (address: string) => boolean,
    connect: (target: HostAndPort) => Promise<boolean>,
  ) {
    this.own = own;
    this.isConnected = isConnected;
    this.connect = connect;
  }

  /** Dials each address for as long as `needed` returns it. */
  keep(needed: () => readonly string[]): void {
    this.needed = needed;
    const addAll = (): void => {
      for (const address of needed()) this.add(address);
    };
    addAll();
    this.polling = setInterval(addAll, MAX_MS);
  }

  /** Dials an address until it has been unreachable for several minutes. */
  add(address: string): void {
    const parsed = parseAddress(address);
    if (parsed.kind === 'malformed' || address === this.own || this.dialled.has(address)) return;
    const dialled = { wait: MIN_MS, attempts: 0, timer: undefined };
    this.dialled.set(address, dialled);
    void this.dial(address, parsed.address, dialled);
  }

  stop(): void {
    this.stopped = true;
    clearInterval(this.polling);
    for (const { timer } of this.dialled.values()) clearTimeout(timer);
  }

  private async dial(address: string, target: HostAndPort, dialled: DialState): Promise<void> {
    const isConnected = this.isConnected(address) || (await this.connect(target));
    if (this.stopped) return;
    dialled.attempts = isConnected ? 0 : dialled.attempts + 1;
    dialled.wait = isConnected ? MIN_MS : Math.min(2 * dialled.wait, MAX_MS);
    if (dialled.attempts >= MAX_ATTEMPTS && !this.needed().includes(address)) {
      this.dialled.delete(address);
      return;
    }
    // Jitter keeps two controllers that start together from always dialing each other at the same moment.
    const wait = dialled.wait * (0.5 + Math.random());
    dialled.timer = setTimeout(() => void this.dial(address, target, dialled), wait);
  }
}
