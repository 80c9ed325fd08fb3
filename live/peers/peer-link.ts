import type { TLSSocket } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import type { HealthNotice } from '../health/health-notice.ts';
import type { Caller } from '../identity/authenticator.ts';
import { identityIn } from '../identity/peer-identity.ts';
import type { PeerIdentity } from '../identity/peer-identity.ts';
import type { Generation } from '../recovery/generation.ts';
import type { PeerAddress } from './address-book.ts';
import type { ClusterIdentity } from './cluster-identity.ts';
import { FrameReader, frameOf } from './frames.ts';

/** The version of the peer protocol. Both ends of a connection must have the same one. */
const PROTOCOL = 1;

/** The introduction that each end of a peer connection sends first. */
export interface Hello {
  /** The address at which the sender listens. */
  readonly address: string;
  /** A random id of the sender's process. A sender may omit it. */
  readonly instance?: string;
  /** The release of Lockstep that the sender runs. A sender may omit it. */
  readonly release?: string;
  /**
   * The generation of the sender's cluster. It is null or omitted if the cluster has never been recovered or
   * restored.
   */
  readonly generation?: Generation | null;
  /** Whether the sender belongs to no cluster. */
  readonly isBlank?: boolean;
  /** The identity of the sender's cluster. It is null if the sender belongs to none, and a sender may omit it. */
  readonly cluster?: ClusterIdentity | null;
}

/**
 * The content of one frame on a peer connection. An empty frame is a keep-alive. A release ignores the fields that
 * it does not know, whereas an unknown kind of `message` halts it.
 */
interface Frame {
  /** The sender's introduction, which is in the first frame. */
  readonly hello?: Hello & {
    readonly protocol: number;
    readonly fetches?: true;
    readonly servesForwarded?: true;
  };
  /** The addresses of other nodes to which the sender is connected. */
  readonly peers?: readonly string[];
  /** The sender's address book, which also has the nodes to which it is not connected. */
  readonly book?: readonly PeerAddress[];
  readonly notice?: HealthNotice;
  /** The identity of the sender's cluster, if it has changed since the hello or the last such frame. */
  readonly cluster?: ClusterIdentity | null;
  /** Says that the sender ignores this connection, because another process has connected with the same certificate. */
  readonly isDuplicate?: true;
  readonly message?: unknown;
}

/** The interval between keep-alive frames, in milliseconds. */
const BEAT_MS = 1_000;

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
  opened(link: PeerLink, hello: Hello): boolean;
  /** Returns what this node now tells the peer about its cluster. */
  ownCluster(link: PeerLink): ClusterIdentity | null;
  /** Called when the identity of the peer's cluster has changed, as after a bootstrap or a join. */
  clusterChanged(link: PeerLink, cluster: ClusterIdentity | null): void;
  peers(addresses: readonly string[]): void;
  book(peers: readonly PeerAddress[]): void;
  notice(link: PeerLink, notice: HealthNotice): void;
  message(link: PeerLink, message: unknown): void;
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
  /** Identifies the peer's process. For a peer that sends no such id, its address is used. */
  instance = '';
  /** The peer's incarnation. It is null if the peer belongs to no cluster, and undefined if its release does not say. */
  incarnation: number | null | undefined;
  /** The release of Lockstep that the peer runs, or null if it does not say. */
  release: string | null = null;
  /** Whether the peer runs a version that fetches large snapshots in parts. */
  fetches = false;
  /** Whether the peer runs a version that knows forwarded requests of clients. They halt an earlier controller. */
  servesForwarded = false;
  private readonly socket: TLSSocket;
  private readonly events: LinkEvents;
  private readonly beat: NodeJS.Timeout;
  /** The cluster identity that the peer was last sent. */
  private sentCluster: ClusterIdentity | null;
  private heardAt = performance.now();
  /** Whether `opened` has accepted the peer's hello. Until then, its addresses and messages are dropped. */
  private isAdmitted = false;
  /** The first reason for closing, which `closed` receives when the socket has closed. */
  private reason: string | null = null;

  constructor(socket: TLSSocket, peer: AuthenticatedPeer, own: Hello, events: LinkEvents) {
    this.socket = socket;
    this.peer = peer;
    this.events = events;
    this.sentCluster = own.cluster ?? null;
    const reader = new FrameReader();
    socket.setNoDelay(true);
    socket.on('data', (piece: Buffer) => {
      this.heardAt = performance.now();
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
      clearInterval(this.beat);
      events.closed(this, this.reason);
    });
    let hasExpired = false;
    this.beat = setInterval(() => {
      if (!hasExpired && Date.now() > peer.expiresAt) {
        hasExpired = true;
        events.expired(this);
      }
      if (performance.now() - this.heardAt > SILENCE_MS) this.close(`${peer.id} has stopped sending`);
      else this.keepAlive();
    }, BEAT_MS);
    this.write({ hello: { protocol: PROTOCOL, fetches: true, servesForwarded: true, ...own } });
  }

  /** Whether data has arrived from the peer recently. */
  get isHeard(): boolean {
    return performance.now() - this.heardAt <= QUIET_MS;
  }

  /** The number of bytes waiting to be sent. */
  get unsent(): number {
    return this.socket.writableLength;
  }

  send(message: unknown): void {
    this.write({ message });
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

  private keepAlive(): void {
    const cluster = this.events.ownCluster(this);
    this.write(isDeepStrictEqual(cluster, this.sentCluster) ? {} : { cluster });
    this.sentCluster = cluster;
  }

  private write(frame: Frame): void {
    if (this.socket.destroyed) return;
    this.socket.write(frameOf(frame));
    if (this.socket.writableLength > MAX_UNREAD) this.close(`${this.peer.id} has stopped reading`);
  }

  private take({ hello, peers, book, notice, cluster, isDuplicate, message }: Frame): void {
    if (this.socket.destroyed) return;
    if (hello !== undefined) {
      if (hello.protocol !== PROTOCOL) {
        this.close(`${this.peer.id} speaks version ${hello.protocol} of the protocol, not ${PROTOCOL}`);
        return;
      }
      this.address = hello.address;
      this.instance = hello.instance ?? hello.address;
      this.incarnation = hello.cluster && hello.cluster.incarnation;
      this.release = typeof hello.release === 'string' ? hello.release : null;
      this.fetches = hello.fetches === true;
      this.servesForwarded = hello.servesForwarded === true;
      this.isAdmitted = this.events.opened(this, hello);
    }
    if (!this.isAdmitted) return;
    if (peers !== undefined) this.events.peers(peers);
    if (book !== undefined) this.events.book(book);
    if (notice !== undefined) this.events.notice(this, notice);
    if (cluster !== undefined) {
      this.incarnation = cluster && cluster.incarnation;
      this.events.clusterChanged(this, cluster);
    }
    if (isDuplicate === true) this.events.ignored(this);
    if (message !== undefined) this.events.message(this, message);
  }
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
