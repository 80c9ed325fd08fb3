import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { LinkView } from '../../checks/property/world-view.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import type { Payload, WorldEvent } from './world-event.ts';

/**
 * The effect of one fault on one link. If several faults affect a link, the most severe value of each field
 * applies.
 */
export interface LinkEffect {
  /** The serial number of the fault. */
  readonly fault: number;
  readonly cut: boolean;
  readonly clogged: boolean;
  readonly loss: number;
  readonly duplicate: number;
  readonly latency: MicrosRange | null;
}

/** The behaviour of a link in the absence of faults. */
export interface LinkProfile {
  readonly latency: MicrosRange;
  readonly loss: number;
  readonly duplicate: number;
}

/** A message as it was sent. `cause` is the number of the event that has sent it. */
export interface SentMessage<T extends ProcessTypes> {
  readonly payload: Payload<T>;
  readonly kind: number;
  readonly sentAt: Micros;
  readonly cause: number;
}

/** The profile of a link between two nodes on the same host. Network faults do not affect it. */
export const LOOPBACK: LinkProfile = { latency: [20, 20], loss: 0, duplicate: 0 };

/**
 * A directed link between two nodes, with its current condition.
 *
 * `impose` and `lift` change only that condition. Their caller must then call `Network.settle`, which applies
 * the change to the held and slowed messages.
 */
export class Link<T extends ProcessTypes> {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  /** Whether the link leads from a client to a member, so that its messages arrive as requests. */
  readonly asks: boolean;
  private profile: LinkProfile;

  // `recompute` derives the fields from `cut` to `latencyMax` from `profile` and `effects`. `loss` and
  // `duplicate` are probabilities for each message.
  cut = false;
  clogged = false;
  loss: number;
  duplicate: number;
  latencyMin: Micros;
  latencyMax: Micros;

  /** Increases whenever the link is cut. A message that was sent in an earlier epoch never arrives. */
  epoch = 0;
  /**
   * `lastArrival` is the arrival time of the last message on a FIFO link. `freeAt` is the time at which the
   * last byte leaves a link with limited bandwidth.
   */
  lastArrival: Micros = 0;
  freeAt: Micros = 0;
  /**
   * The messages that a clog holds, as a linked list in send order. Each event's time is its original arrival
   * time.
   */
  heldHead: WorldEvent<T> | null = null;
  heldTail: WorldEvent<T> | null = null;
  /** The messages that were sent while a fault slowed the link, in send order. Only FIFO links track them. */
  slowed: SlowedMessage<T>[] = [];

  /**
   * The random streams for delay, loss and duplication, indexed by message kind. Each is created on first
   * use.
   */
  readonly delays: (Stream | undefined)[] = [];
  readonly losses: (Stream | undefined)[] = [];
  readonly duplicates: (Stream | undefined)[] = [];
  /** The latest message of each kind, indexed by kind. */
  readonly latestMessages: (SentMessage<T> | undefined)[] = [];
  /**
   * The messages for the fault `redeliver`, in the order of sending: the first of each kind, and the last before an end
   * of the link last went down.
   */
  readonly remembered: Record<'first' | 'last', SentMessage<T>[]> = { first: [], last: [] };

  private readonly effects: LinkEffect[] = [];
  private snapshot: LinkView | null = null;

  constructor(from: NodeIndex, to: NodeIndex, carriesRequests: boolean, profile: LinkProfile) {
    this.from = from;
    this.to = to;
    this.asks = carriesRequests;
    this.profile = profile;
    this.loss = profile.loss;
    this.duplicate = profile.duplicate;
    this.latencyMin = profile.latency[0];
    this.latencyMax = profile.latency[1];
  }

  /** The maximum latency in the absence of faults. */
  get usualLatencyMax(): Micros {
    return this.profile.latency[1];
  }

  /** Whether it delivers as many messages as soon as it does without faults. */
  get isAsUsual(): boolean {
    return (
      !this.cut && !this.clogged && this.loss <= this.profile.loss && this.latencyMax <= this.usualLatencyMax
    );
  }

  /** An immutable snapshot of the link's current condition. */
  get view(): LinkView {
    this.snapshot ??= {
      cut: this.cut,
      clogged: this.clogged,
      loss: this.loss,
      latency: [this.latencyMin, this.latencyMax],
    };
    return this.snapshot;
  }

  /** Applies a fault's effect to the link. */
  impose(effect: LinkEffect): void {
    if (this.profile === LOOPBACK) return;
    this.effects.push(effect);
    this.recompute();
  }

  /** Removes a fault's effect from the link. Returns false if it had none. */
  lift(fault: number): boolean {
    const at = this.effects.findIndex((effect) => effect.fault === fault);
    if (at < 0) return false;
    this.effects.splice(at, 1);
    this.recompute();
    return true;
  }

  /** From now on, only a fault makes the link lose messages. */
  endUsualLoss(): void {
    if (this.profile.loss === 0) return;
    this.profile = { ...this.profile, loss: 0 };
    this.recompute();
  }

  /** Returns the serial numbers of the faults that affect the link. */
  faults(): number[] {
    return this.effects.map((effect) => effect.fault);
  }

  private recompute(): void {
    const wasCut = this.cut;
    this.cut = false;
    this.clogged = false;
    let loss = 0;
    let duplicate = 0;
    let latency: MicrosRange | null = null;
    for (const effect of this.effects) {
      this.cut ||= effect.cut;
      this.clogged ||= effect.clogged;
      loss = Math.max(loss, effect.loss);
      duplicate = Math.max(duplicate, effect.duplicate);
      if (effect.latency !== null) latency = slower(latency, effect.latency);
    }
    // A fault can only raise a rate, but it replaces the latency, because `slow` states the new one.
    this.loss = Math.max(loss, this.profile.loss);
    this.duplicate = Math.max(duplicate, this.profile.duplicate);
    const [min, max] = latency ?? this.profile.latency;
    this.latencyMin = min;
    this.latencyMax = max;
    if (this.cut && !wasCut) this.epoch += 1;
    this.snapshot = null;
  }
}

/** Returns the element-wise maximum of two latency ranges. */
export function slower(a: MicrosRange | null, b: MicrosRange): MicrosRange {
  return a === null ? b : [Math.max(a[0], b[0]), Math.max(a[1], b[1])];
}

/** A message in the event queue that was sent while a fault slowed its link. */
export interface SlowedMessage<T extends ProcessTypes> {
  /** The message's event. It is valid only until `arrival`, after which the pool may reuse it. */
  readonly event: WorldEvent<T>;
  readonly arrival: Micros;
}
