import type { Micros } from '../../primitives/clock/micros.ts';
import { missing } from '../../primitives/values/missing.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Stream } from '../../primitives/random/stream.ts';
import { LOOPBACK, Link } from '../state/link.ts';
import type { SentMessage } from '../state/link.ts';
import { expediteMessages } from './slowed-messages.ts';
import { usualLatency } from './usual-latency.ts';
import type { WorldState } from '../state/world-state.ts';
import type { NetworkProfile } from '../spec/system.ts';
import { CLIENT_REQUEST, MESSAGE } from '../state/world-event.ts';
import type { Payload, WorldEvent } from '../state/world-event.ts';

const MICROS_PER_SECOND = 1_000_000;

/** The outcome of sending a message, as the trace records it. */
type Fate = 'sent' | 'cut' | 'lost' | 'held';

/** The simulated network: all directed links, and the messages in flight. */
export class Network<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private nodeCount: number;
  private links: (Link<T> | undefined)[];
  private profile: NetworkProfile;
  private readonly fifo: boolean;
  /** The bandwidth of each link in bytes per second, or 0 for unlimited. */
  private readonly bandwidth: number;
  /** By kind of message: the latest arrival that has been scheduled. */
  private readonly lastArrivals: Float64Array;
  /** The outcome of the most recent send. */
  fate: Fate = 'sent';

  constructor(world: WorldState<T>, profile: NetworkProfile) {
    this.world = world;
    this.nodeCount = world.machines.length;
    this.links = new Array<Link<T> | undefined>(this.nodeCount * this.nodeCount).fill(undefined);
    this.profile = profile;
    this.fifo = profile.order === 'fifo';
    this.bandwidth = profile.bandwidth ?? 0;
    this.lastArrivals = new Float64Array(world.system.messageKinds.length);
  }

  /** Returns the true time by which all messages of a kind that are now in flight have arrived. A clog may hold others. */
  arrivedBy(kind: string): Micros {
    return this.lastArrivals[this.world.system.messageKinds.indexOf(kind)] ?? missing(`message kind ${kind}`);
  }

  /** Returns the link from one node to another, and creates it on first use. */
  link(from: NodeIndex, to: NodeIndex): Link<T> {
    return this.links[from * this.nodeCount + to] ?? this.open(from, to);
  }

  /** Ends the random loss of all links, if the profile limits it to the time of the faults. */
  recover(): void {
    if (this.profile.lossEndsWithFaults !== true) return;
    this.profile = { ...this.profile, loss: 0 };
    for (const link of this.links) link?.endUsualLoss();
  }

  /** Enlarges the link table after nodes have been added. */
  grow(): void {
    const known = this.links;
    this.nodeCount = this.world.machines.length;
    this.links = new Array<Link<T> | undefined>(this.nodeCount * this.nodeCount).fill(undefined);
    for (const link of known) if (link !== undefined) this.links[link.from * this.nodeCount + link.to] = link;
  }

  /**
   * Sends a payload over a link. Delay, loss and duplication use separate random streams, so none shifts the
   * others.
   */
  transmit(from: NodeIndex, to: NodeIndex, payload: Payload<T>, kind: number): void {
    const world = this.world;
    const link = this.links[from * this.nodeCount + to] ?? this.open(from, to);
    world.counts.sent += 1;
    world.hooks.send(from, to, payload, kind);
    const message = { payload, kind, sentAt: world.now, cause: world.events };
    link.latestMessages[kind] = message;
    // Always draw the delay, so that a loss or a cut does not change the delays of other messages.
    const stream = link.delays[kind] ?? this.onFirstMessage(link, message);
    const min = link.latencyMin;
    const delay = min === link.latencyMax ? min : stream.int(min, link.latencyMax);
    if (link.cut) {
      world.counts.dropped += 1;
      this.fate = 'cut';
      return;
    }
    const leaves = this.bandwidth > 0 ? this.departure(link, payload) : world.now;
    if (
      link.loss > 0 &&
      (link.losses[kind] ?? this.openStream(link, link.losses, kind, '/loss')).chance(link.loss)
    ) {
      world.counts.lost += 1;
      world.hooks.lost(from, to);
      this.fate = 'lost';
      return;
    }
    this.dispatch(link, leaves, delay, payload, kind);
    if (link.duplicate > 0) {
      const twice = link.duplicates[kind] ?? this.openStream(link, link.duplicates, kind, '/duplicate');
      if (twice.chance(link.duplicate)) {
        world.counts.duplicated += 1;
        this.dispatch(link, leaves, twice.int(min, link.latencyMax), payload, kind);
      }
    }
  }

  /** Remembers the last messages from and to a node that goes down. */
  onStop(node: NodeIndex): void {
    for (const link of this.links) {
      if (link?.from !== node && link?.to !== node) continue;
      const sent = link.latestMessages.filter((message) => message !== undefined);
      link.remembered.last = sent.sort((a, b) => a.cause - b.cause);
    }
  }

  /** Delivers earlier messages of a link again, unless the link is cut. Returns whether it did. */
  redeliver(link: Link<T>, messages: readonly SentMessage<T>[]): boolean {
    if (link.cut) return false;
    for (const { payload, kind, sentAt, cause } of messages) {
      this.world.counts.duplicated += 1;
      Object.assign(this.dispatch(link, this.world.now, 0, payload, kind), { sentAt, cause });
    }
    return messages.length > 0;
  }

  /** Whether an arriving message was in flight when its link was cut, and is therefore lost. */
  wasCutInFlight(event: WorldEvent<T>): boolean {
    return this.link(event.from, event.node).epoch !== event.stamp;
  }

  /**
   * Applies a change of a link's condition to its messages: drops or releases those that a clog held, and
   * speeds up those that a fault slowed.
   */
  settle(link: Link<T>): void {
    if (link.cut) {
      // The messages in flight are lost, so later ones need not wait for them.
      link.lastArrival = 0;
      link.freeAt = 0;
      link.slowed = [];
    } else if (this.fifo) {
      expediteMessages(this.world, link);
    }
    if (link.heldHead === null || (link.clogged && !link.cut)) return;
    let event: WorldEvent<T> | null = link.heldHead;
    link.heldHead = null;
    link.heldTail = null;
    let earliest = this.world.now;
    while (event !== null) {
      const next: WorldEvent<T> | null = event.next;
      if (link.cut) {
        this.world.counts.dropped += 1;
        this.world.pool.release(event);
      } else {
        earliest = Math.max(earliest, event.time);
        event.time = earliest;
        this.enqueue(link, event);
      }
      event = next;
    }
    if (earliest > link.lastArrival) link.lastArrival = earliest;
  }

  private dispatch(
    link: Link<T>,
    leaves: Micros,
    delay: Micros,
    payload: Payload<T>,
    kind: number,
  ): WorldEvent<T> {
    const world = this.world;
    const arrival = leaves + delay;
    const event = world.pool.take(arrival, link.asks ? CLIENT_REQUEST : MESSAGE, link.to);
    event.from = link.from;
    event.number = kind;
    event.stamp = link.epoch;
    event.sentAt = world.now;
    event.cause = world.events;
    event.leftAt = leaves;
    event.payload = payload;
    if (this.fifo) {
      if (arrival < link.lastArrival) event.time = link.lastArrival;
      link.lastArrival = event.time;
    }
    if (link.clogged) {
      event.next = null;
      if (link.heldTail === null) {
        link.heldHead = event;
      } else {
        link.heldTail.next = event;
      }
      link.heldTail = event;
      this.fate = 'held';
      return event;
    }
    this.enqueue(link, event);
    this.fate = 'sent';
    return event;
  }

  private enqueue(link: Link<T>, event: WorldEvent<T>): void {
    if (this.fifo && link.latencyMax > link.usualLatencyMax) link.slowed.push({ event, arrival: event.time });
    if (event.time > (this.lastArrivals[event.number] ?? 0)) this.lastArrivals[event.number] = event.time;
    this.world.queue.push(event);
  }

  /** Reserves the link's bandwidth for a payload, and returns the time at which its last byte leaves. */
  private departure(link: Link<T>, payload: Payload<T>): Micros {
    const { system, now } = this.world;
    const size = system.sizeOf === undefined ? 0 : system.sizeOf(payload);
    const start = link.freeAt > now ? link.freeAt : now;
    link.freeAt = start + Math.ceil((size * MICROS_PER_SECOND) / this.bandwidth);
    return link.freeAt;
  }

  private open(from: NodeIndex, to: NodeIndex): Link<T> {
    const sender = this.world.machine(from);
    const receiver = this.world.machine(to);
    const { loss, duplicate } = this.profile;
    const remote = { latency: usualLatency(this.profile, sender, receiver), loss, duplicate };
    const profile = from !== to && sender.host === receiver.host ? LOOPBACK : remote;
    // A program sends only packets, whatever its group.
    const carriesRequests = sender.asks && sender.program === null && receiver.member;
    const link = new Link<T>(from, to, carriesRequests, profile);
    this.links[from * this.nodeCount + to] = link;
    return link;
  }

  /** Remembers the first message of a kind on a link, and returns the stream of that kind's delays. */
  private onFirstMessage(link: Link<T>, message: SentMessage<T>): Stream {
    link.remembered.first.push(message);
    return this.openStream(link, link.delays, message.kind, '');
  }

  private openStream(link: Link<T>, into: (Stream | undefined)[], kind: number, purpose: string): Stream {
    const { streams, system, machines } = this.world;
    const name = system.messageKinds[kind];
    if (name === undefined) throw new Error(`kindOf returned ${kind}, which is no position in messageKinds`);
    const path = `network/${machines[link.from]?.name}→${machines[link.to]?.name}/${name}${purpose}`;
    const stream = streams.stream(path);
    into[kind] = stream;
    return stream;
  }
}
