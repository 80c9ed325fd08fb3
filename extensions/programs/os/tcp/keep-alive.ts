import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Timer } from '../../runtime/timer-queue.ts';

/** The socket options by which Linux detects a dead peer, as in tcp(7). Times are in microseconds. */
export interface KeepAliveSettings {
  /** `TCP_KEEPIDLE`: silence before the first probe. */
  readonly idle: Micros;
  /** `TCP_KEEPINTVL`: time between probes. */
  readonly interval: Micros;
  /** `TCP_KEEPCNT`: the number of unacknowledged probes after which the connection fails. */
  readonly count: number;
  /**
   * `TCP_USER_TIMEOUT`: the maximum time for which data or probes may stay unacknowledged, or 0 if it is not
   * set.
   */
  readonly userTimeout: Micros;
}

/** The default keep-alive settings of Linux. */
export const SYSTEM_KEEP_ALIVE: KeepAliveSettings = {
  idle: 7200 * SECOND,
  interval: 75 * SECOND,
  count: 9,
  userTimeout: 0,
};

/**
 * Returns the settings that `socket.setKeepAlive(true, delay)` applies. A delay below one second leaves the
 * system's defaults.
 */
export function nodeKeepAlive(seconds: number): KeepAliveSettings {
  return seconds >= 1
    ? { idle: seconds * SECOND, interval: SECOND, count: 10, userTimeout: 0 }
    : SYSTEM_KEEP_ALIVE;
}

/** The part of a connection that keep-alive uses. */
interface ProbedConnection {
  readonly now: Micros;
  /** Bytes that are not acknowledged yet. */
  readonly queued: number;
  after(delay: Micros, callback: () => void): Timer;
  probe(): void;
  timedOut(): void;
}

/**
 * Probes an idle connection, and ends it if the peer stays silent.
 *
 * The connection creates a new instance whenever the settings are set. An arriving segment does not move the
 * timer: `check` computes what is left from the recorded times, and sets it again.
 */
export class KeepAlive {
  private readonly connection: ProbedConnection;
  private readonly settings: KeepAliveSettings;
  private lastReceivedAt: Micros;
  /** When data was last acknowledged, or written while none was outstanding. A zero window does not move it. */
  private progressAt: Micros;
  /** The probes sent since the last segment arrived. */
  private probes = 0;
  timer: Timer | null = null;

  constructor(connection: ProbedConnection, settings: KeepAliveSettings) {
    this.connection = connection;
    this.settings = settings;
    this.lastReceivedAt = connection.now;
    this.progressAt = connection.now;
    this.checkAfter(Math.min(settings.idle, settings.userTimeout || Infinity));
  }

  /** Resets the idle time and the probe count, because a segment has arrived. */
  onSegment(): void {
    this.lastReceivedAt = this.connection.now;
    this.probes = 0;
  }

  /** Restarts the user timeout, because the peer has acknowledged more data. */
  onProgress(): void {
    this.progressAt = this.connection.now;
  }

  /** Starts the user timeout if data is about to be written while none is outstanding. */
  beforeWrite(): void {
    const { now, queued } = this.connection;
    if (queued > 0) return;
    this.progressAt = now;
    const { userTimeout } = this.settings;
    if (userTimeout > 0 && now + userTimeout < (this.timer?.due ?? 0)) this.checkAfter(userTimeout);
  }

  stop(): void {
    if (this.timer !== null) this.timer.callback = null;
    this.timer = null;
  }

  private check(): void {
    const { connection } = this;
    const { idle, interval, count, userTimeout } = this.settings;
    const silence = connection.now - this.lastReceivedAt;
    if (connection.queued > 0) {
      // Retransmissions take the place of probes.
      const left = (userTimeout || Infinity) - (connection.now - this.progressAt);
      if (left <= 0) connection.timedOut();
      else this.checkAfter(Math.min(left, idle));
    } else if (silence < idle) this.checkAfter(idle - silence);
    else if (userTimeout > 0 ? this.probes > 0 && silence >= userTimeout : this.probes >= count)
      connection.timedOut();
    else {
      this.probes += 1;
      connection.probe();
      this.checkAfter(interval);
    }
  }

  private checkAfter(delay: Micros): void {
    this.stop();
    this.timer = this.connection.after(delay, () => this.check());
  }
}
