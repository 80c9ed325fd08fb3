/** A keep-alive from which its receiver learns the round-trip time. */
export interface Beat {
  /** The sender's clock, in milliseconds. */
  readonly at: number;
  /** `at` of the last beat that the sender has received, and how long ago it did so. Both are omitted before the first. */
  readonly echo?: number;
  readonly held?: number;
}

/** The interval between beats, in milliseconds. A near peer, which may be silent for longer, needs fewer. */
const BEAT_MS = { near: 500, far: 300 };
const NEAR_ROUND_TRIP_MS = 50;

/** The time after a beat from which the next one rides on a message, in milliseconds. */
const EARLY_BEAT_MS = 200;

/**
 * The silence after which a connection is stalled, in milliseconds. A status must be right 3 s after a connection has
 * gone silent. A new connection and the heartbeats over it take more than four round trips, so those are deducted from
 * `max`. Beyond `SLOW_ROUND_TRIP_MS`, the 3 s cannot be met, and the link gets the maximum again.
 */
const STALL_MS = { min: 550, unmeasured: 900, max: 1_400 };
const SLOW_ROUND_TRIP_MS = 600;

/** The number of round trips of which the shortest counts. The others may include the time for which a process was busy. */
const SAMPLES = 4;

/** The callbacks of a {@link LinkPulse}. */
export interface PulseEvents {
  send(beat: Beat): void;
  /** Called when the connection has gone silent, and when it flows again. */
  changed(): void;
}

/**
 * Decides whether a connection flows. TCP hides a loss for as long as it waits to retransmit, which can be minutes, so
 * only the arrival of data shows that. After a stall, data can be seconds old, so a whole round trip must succeed.
 */
export class LinkPulse {
  /** The time at which data has last arrived. */
  heardAt = performance.now();
  isFlowing = true;
  private readonly events: PulseEvents;
  private received: { readonly at: number; readonly arrivedAt: number } | null = null;
  private roundTrips: readonly number[] = [];
  /** The time at which the first data has arrived after a stall, or null. */
  private resumedAt: number | null = null;
  private sentAt = 0;
  private beats: NodeJS.Timeout | undefined;
  private watch: NodeJS.Timeout | undefined;
  private isStopped = false;

  constructor(events: PulseEvents) {
    this.events = events;
  }

  /** Sends the first beat, which must follow the hello. */
  start(): void {
    this.beat();
    this.watchSilence();
  }

  stop(): void {
    this.isStopped = true;
    this.isFlowing = false;
    clearTimeout(this.beats);
    clearTimeout(this.watch);
  }

  onData(): void {
    this.heardAt = performance.now();
    if (!this.isSilent || this.isStopped) return;
    this.resumedAt = this.heardAt;
    // The data may be the last that a dead process has sent.
    this.watchSilence();
  }

  onBeat({ at, echo, held = 0 }: Beat): void {
    const now = performance.now();
    this.received = { at, arrivedAt: now };
    if (echo !== undefined) this.roundTrips = [...this.roundTrips.slice(1 - SAMPLES), now - echo - held];
    if (this.isFlowing) this.watchSilence();
    else if (!this.isStopped && (echo ?? -Infinity) >= (this.resumedAt ?? Infinity)) this.flow();
  }

  /** Returns a beat for a frame that is sent anyway, which saves a packet, or undefined if none is nearly due. */
  earlyBeat(): Beat | undefined {
    return this.isStopped || performance.now() - this.sentAt < EARLY_BEAT_MS ? undefined : this.nextBeat();
  }

  /** Whether the connection has stalled, and nothing has arrived since, or nothing for as long again. */
  get isSilent(): boolean {
    return !this.isFlowing && this.resumedAt === null;
  }

  private get roundTrip(): number {
    return Math.min(...this.roundTrips);
  }

  private get stallMs(): number {
    const { roundTrip } = this;
    if (this.received === null) return STALL_MS.max;
    if (roundTrip === Infinity) return STALL_MS.unmeasured;
    if (roundTrip > SLOW_ROUND_TRIP_MS) return STALL_MS.max;
    return Math.max(STALL_MS.min, STALL_MS.max - 4 * Math.max(roundTrip, 0));
  }

  private beat(): void {
    if (!this.isStopped) this.events.send(this.nextBeat());
  }

  private nextBeat(): Beat {
    const { received } = this;
    this.sentAt = performance.now();
    const at = Math.ceil(this.sentAt);
    clearTimeout(this.beats);
    this.beats = setTimeout(
      () => this.beat(),
      this.roundTrip < NEAR_ROUND_TRIP_MS ? BEAT_MS.near : BEAT_MS.far,
    );
    return received === null
      ? { at }
      : { at, echo: received.at, held: Math.floor(this.sentAt - received.arrivedAt) };
  }

  private flow(): void {
    this.isFlowing = true;
    this.watchSilence();
    this.events.changed();
  }

  private watchSilence(): void {
    clearTimeout(this.watch);
    const left = this.heardAt + this.stallMs - performance.now();
    // If this process has been busy, its timers fire before it reads what has arrived meanwhile.
    this.watch = setTimeout(() => setImmediate(() => this.checkSilence()), Math.max(left, 0) + 1);
  }

  private checkSilence(): void {
    if (this.isSilent || this.isStopped) return;
    if (performance.now() - this.heardAt < this.stallMs) {
      this.watchSilence();
      return;
    }
    this.isFlowing = false;
    this.resumedAt = null;
    this.events.changed();
  }
}
