import type { TLSSocket } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import type { Greeting } from '../admission/greeting.ts';
import type { HealthNotice } from '../health/health-notice.ts';
import type { Caller } from '../identity/authenticator.ts';
import { identityIn } from '../identity/peer-identity.ts';
import type { PeerIdentity } from '../identity/peer-identity.ts';
import type { PeerAddress } from './address-book.ts';
import { FrameReader, frameOf } from './frames.ts';
import { LinkPulse } from './link-pulse.ts';
import type { Beat } from './link-pulse.ts';

/** The version of the peer protocol. Both ends of a connection must have the same one. */
const PROTOCOL = 1;

/** The introduction that each end of a peer connection sends first, with its greeting. */
export interface Hello {
  /** The address at which the sender listens. */
  readonly address: string;
  /** A random id of the sender's process. */
  readonly instance: string;
  /** The release of Lockstep that the sender runs. */
  readonly release: string;
}

/** The fields of a greeting that a frame repeats if one of them has changed. */
type GreetingChange = Omit<Greeting, 'generation'>;

/** The releases whose peer protocol this one does not speak. */
const OUTDATED = /^0\.[0-4]\./;

/**
 * The content of one frame on a peer connection. An empty frame is a keep-alive. A release ignores the fields that
 * it does not know, whereas an unknown kind of `message` halts it.
 */
interface Frame extends Partial<GreetingChange> {
  /** The sender's introduction, which is in the first frame. */
  readonly hello?: Hello & Greeting & { readonly protocol: number };
  /** The addresses of other nodes to which the sender is connected. */
  readonly peers?: readonly string[];
  /** The sender's address book, which also has the nodes to which it is not connected. */
  readonly book?: readonly PeerAddress[];
  readonly notice?: HealthNotice;
  readonly beat?: Beat;
  /** Says that the sender ignores this connection, because another process has connected with the same certificate. */
  readonly isDuplicate?: true;
  readonly message?: unknown;
}

/** The interval at which greetings are compared and reviewed, in milliseconds. */
const REVIEW_MS = 1_000;

/**
 * The silence, in milliseconds, after which a peer no longer counts as connected, although its connection
 * stays open.
 */
const QUIET_MS = 2_500;

/**
 * The silence, in milliseconds, after which a peer counts as dead or unreachable, and its connection is
 * closed.
 */
const SILENCE_MS = 5_000;

/**
 * The size of the send buffer, in bytes, above which the connection is closed because the peer has stopped
 * reading.
 */
const MAX_UNREAD = 64 * 1024 * 1024;

/** A peer whose certificate was valid when its connection was opened. */
export interface AuthenticatedPeer extends PeerIdentity {
  /** The time at which that certificate expires, in milliseconds since 1970. */
  readonly expiresAt: number;
}

/** The callbacks of a {@link PeerLink}. */
export interface LinkEvents {
  /** Called when the peer's hello arrives. Returns whether the peer's messages should be accepted. */
  opened(link: PeerLink): boolean;
  /** Called instead of `opened` if the peer speaks another protocol. The connection is then closed. */
  incompatible(link: PeerLink, reason: string): void;
  /** Returns this node's current greeting for the peer. */
  ownGreeting(link: PeerLink): Greeting | null;
  /** Called after the hello whenever either greeting may have changed, and at least once a second. */
  review(link: PeerLink): void;
  peers(addresses: readonly string[]): void;
  book(peers: readonly PeerAddress[]): void;
  notice(link: PeerLink, notice: HealthNotice): void;
  message(link: PeerLink, message: unknown): void;
  /** Called instead of `message` if the peer's messages are not accepted. */
  dropped(link: PeerLink, message: unknown): void;
  /** Called when the connection has stalled, and when it flows again. */
  flowChanged(link: PeerLink): void;
  /** Called when the peer reports that another process has connected to it with this node's certificate. */
  ignored(link: PeerLink): void;
  /** Called once when the peer's certificate has expired. The connection stays open, or the quorum could be lost. */
  expired(link: PeerLink): void;
  /**
   * Called once when the connection has closed. `reason` is a message for the log, or null if there is
   * nothing to log.
   */
  closed(link: PeerLink, reason: string | null): void;
}

/** A connection to another controller or member, whose certificate has been checked. */
export class PeerLink {
  readonly peer: PeerIdentity;
  /** The address at which the peer listens. It is empty until the peer's hello has arrived. */
  address = '';
  /** The address that this node has dialed, or null if the peer has opened the connection. */
  dialed: string | null = null;
  /** Identifies the peer's process. */
  instance = '';
  /** The peer's latest greeting, or null until its hello has arrived. */
  greeting: Greeting | null = null;
  /** The release of Lockstep that the peer runs. */
  release = '';
  private readonly socket: TLSSocket;
  private readonly events: LinkEvents;
  private readonly pulse: LinkPulse;
  /** The greeting that the peer was last sent. */
  private sentGreeting: Greeting;
  /** The addresses that the peer has sent before it was admitted. */
  private early: Pick<Frame, 'peers' | 'book'> = {};
  /** Whether `opened` has accepted the peer's hello. Until then, its addresses and messages are dropped. */
  private isAdmitted = false;
  /** Whether the connection was closed because nothing arrived. */
  hasTimedOut = false;
  /** The first reason for closing, which `closed` receives when the socket has closed. */
  private reason: string | null = null;

  constructor(
    socket: TLSSocket,
    peer: AuthenticatedPeer,
    own: Hello,
    greeting: Greeting,
    events: LinkEvents,
  ) {
    this.socket = socket;
    this.peer = peer;
    this.events = events;
    this.sentGreeting = greeting;
    this.pulse = new LinkPulse({
      send: (beat) => this.write({ beat }),
      changed: () => events.flowChanged(this),
    });
    const reader = new FrameReader();
    socket.setNoDelay(true);
    socket.on('data', (piece: Buffer) => {
      this.pulse.onData();
      try {
        for (const frame of reader.read(piece)) this.take(frame as Frame);
      } catch (error) {
        if (!(error instanceof SyntaxError)) throw error;
        this.close(`${peer.id} sent an invalid message: ${error.message}`);
      }
    });
    socket.on('error', (error: Error) => {
      this.reason ??= `the connection with ${peer.id} has failed: ${error.message}`;
    });
    socket.on('close', () => {
      clearInterval(reviews);
      this.pulse.stop();
      events.closed(this, this.reason);
    });
    let hasExpired = false;
    const reviews = setInterval(() => {
      if (!hasExpired && Date.now() > peer.expiresAt) {
        hasExpired = true;
        events.expired(this);
      }
      this.hasTimedOut = performance.now() - this.pulse.heardAt > SILENCE_MS && !this.pulse.isFlowing;
      if (this.hasTimedOut) this.close(null);
      else this.greetAgain();
    }, REVIEW_MS);
    this.write({ hello: { protocol: PROTOCOL, ...own, ...greeting } });
    this.pulse.start();
  }

  /** The peer's incarnation, or null if it belongs to no cluster. */
  get incarnation(): number | null {
    return this.greeting?.cluster?.incarnation ?? null;
  }

  /** Whether data has arrived from the peer recently. */
  get isHeard(): boolean {
    return performance.now() - this.pulse.heardAt <= QUIET_MS;
  }

  /** Whether the connection carries data without delay. See {@link LinkPulse}. */
  get isFlowing(): boolean {
    return this.pulse.isFlowing && !this.socket.destroyed;
  }

  /** Whether the connection has stalled, and nothing has arrived since. */
  get isSilent(): boolean {
    return this.pulse.isSilent;
  }

  /** The time at which data has last arrived. */
  get heardAt(): number {
    return this.pulse.heardAt;
  }

  /** The number of bytes waiting to be sent. */
  get unsent(): number {
    return this.socket.writableLength;
  }

  send(message: unknown): void {
    const beat = this.pulse.earlyBeat();
    this.write(beat === undefined ? { message } : { beat, message });
  }

  notify(notice: HealthNotice): void {
    this.write({ notice });
  }

  sendPeers(addresses: readonly string[]): void {
    this.write({ peers: addresses });
  }

  sendBook(book: readonly PeerAddress[]): void {
    this.write({ book });
  }

  reportDuplicate(): void {
    this.write({ isDuplicate: true });
  }

  close(reason: string | null): void {
    this.reason ??= reason;
    this.socket.destroy();
  }

  /** Has `opened` decide whether the peer's messages are accepted from now on. */
  admit(): void {
    if (this.socket.destroyed) return;
    this.isAdmitted = this.events.opened(this);
    if (!this.isAdmitted) return;
    this.takeAddresses(this.early);
    this.early = {};
  }

  /** Sends this node's greeting if it has changed. Then has the peer's reviewed. */
  greetAgain(): void {
    const greeting = this.events.ownGreeting(this) ?? this.sentGreeting;
    const { generation: _, ...change } = greeting;
    if (!isDeepStrictEqual(greeting, this.sentGreeting)) this.write(change);
    this.sentGreeting = greeting;
    if (this.greeting !== null && !this.socket.destroyed) this.events.review(this);
  }

  private updateGreeting(change: GreetingChange): void {
    if (this.greeting === null) return;
    this.greeting = { ...this.greeting, ...change };
    this.events.review(this);
  }

  private write(frame: Frame): void {
    if (this.socket.destroyed) return;
    this.socket.write(frameOf(frame));
    if (this.socket.writableLength > MAX_UNREAD) this.close(`${this.peer.id} has stopped reading`);
  }

  private takeAddresses({ peers, book }: Frame): void {
    if (peers === undefined && book === undefined) return;
    if (!this.isAdmitted) {
      const all = [...new Set([...(this.early.peers ?? []), ...(peers ?? [])])];
      this.early = { peers: all, book: book ?? this.early.book ?? [] };
      return;
    }
    if (peers !== undefined) this.events.peers(peers);
    if (book !== undefined) this.events.book(book);
  }

  private take(frame: Frame): void {
    const { hello, beat, notice, isDuplicate, message } = frame;
    if (this.socket.destroyed) return;
    if (hello !== undefined) {
      const mismatch = protocolMismatch(hello);
      if (mismatch !== null) {
        this.events.incompatible(this, mismatch);
        this.close(null);
        return;
      }
      this.address = hello.address;
      this.instance = hello.instance;
      this.release = hello.release;
      this.greeting = { generation: hello.generation, ...greetingChangeIn(hello) };
      this.admit();
    }
    if (beat !== undefined) this.pulse.onBeat(beat);
    if (frame.standing !== undefined) this.updateGreeting(greetingChangeIn(frame as GreetingChange));
    this.takeAddresses(frame);
    if (!this.isAdmitted) {
      if (message !== undefined) this.events.dropped(this, message);
      return;
    }
    if (notice !== undefined) this.events.notice(this, notice);
    if (isDuplicate === true) this.events.ignored(this);
    if (message !== undefined) this.events.message(this, message);
  }
}

function greetingChangeIn({ isBlank, cluster, standing }: GreetingChange): GreetingChange {
  return { isBlank, cluster, standing };
}

/** Returns why this node cannot talk to the sender of a hello, or null if it can. */
function protocolMismatch(hello: NonNullable<Frame['hello']>): string | null {
  if (hello.protocol !== PROTOCOL)
    return `it speaks version ${hello.protocol} of the protocol, not ${PROTOCOL}`;
  return Object.hasOwn(hello, 'standing') && !OUTDATED.test(hello.release)
    ? null
    : 'it runs a release of Lockstep older than 0.5.0: upgrade all members to 0.5.0 first, and then to this release';
}

/** Returns a caller's identity if it may be a peer of `own`, or else the reason for rejecting it as a string. */
export function authenticatePeer(caller: Caller, own: PeerIdentity): AuthenticatedPeer | string {
  if (caller.kind !== 'verified') return `its certificate is not valid here: ${caller.reason}`;
  const peer = identityIn(caller.certificate);
  if (peer?.role !== own.role) return `its certificate is not that of a ${own.role}`;
  if (peer.trustDomain !== own.trustDomain)
    return `${peer.uri} is in another trust domain than ${own.trustDomain}`;
  return peer.id === own.id ? `it is ${own.id} as well` : { ...peer, expiresAt: caller.expiresAt };
}
