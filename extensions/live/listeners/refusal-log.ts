/** Why a listener has refused or closed a connection. The names are the values of a metric's label. */
export type RefusalReason = SummarizedReason | 'duplicate';

/** The reasons that a stranger can cause at will. */
export type SummarizedReason = 'timeout' | 'capacity' | 'handshake';

const DESCRIPTIONS: Readonly<Record<SummarizedReason, string>> = {
  timeout: 'the handshake or the request took too long',
  capacity: 'the listener is full',
  handshake: 'the TLS handshake failed',
};

/** The minimum interval between two log lines with the same reason, in milliseconds. */
const SUMMARY_MS = 10_000;

/** The receiver of a listener's refusals. */
export interface RefusalEvents {
  /** Called for each refused connection. */
  refused(reason: RefusalReason): void;
  log(line: string, level: 'WARNING'): void;
}

/** The refusals with one reason since the last log line. */
interface Unlogged {
  count: number;
  lastAddress: string;
  readonly timer: NodeJS.Timeout;
}

/** Counts each refused connection. It logs the first at once, and then summaries, so that strangers cannot fill a disk. */
export class RefusalLog {
  private readonly events: RefusalEvents;
  private readonly unlogged = new Map<SummarizedReason, Unlogged>();

  constructor(events: RefusalEvents) {
    this.events = events;
  }

  record(reason: SummarizedReason, address: string): void {
    this.events.refused(reason);
    const unlogged = this.unlogged.get(reason);
    if (unlogged === undefined) {
      this.write(reason, `a connection from ${address}`);
    } else {
      unlogged.count += 1;
      unlogged.lastAddress = address;
    }
  }

  stop(): void {
    for (const { timer } of this.unlogged.values()) clearTimeout(timer);
    this.unlogged.clear();
  }

  private write(reason: SummarizedReason, connections: string): void {
    this.events.log(`closed ${connections}: ${DESCRIPTIONS[reason]}`, 'WARNING');
    const timer = setTimeout(() => {
      const { count, lastAddress } = unlogged;
      this.unlogged.delete(reason);
      if (count === 1) this.write(reason, `a connection from ${lastAddress}`);
      else if (count > 1) this.write(reason, `${count} more connections, the last from ${lastAddress}`);
    }, SUMMARY_MS).unref();
    const unlogged: Unlogged = { count: 0, lastAddress: '', timer };
    this.unlogged.set(reason, unlogged);
  }
}
