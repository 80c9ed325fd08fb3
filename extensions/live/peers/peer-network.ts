import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect, createServer } from 'node:tls';
import type { Server, TLSSocket } from 'node:tls';
import type { NodeIndex } from '../../../sim/index.ts';
import type { Admission } from '../admission/admission.ts';
import { ASK_MS } from '../admission/listing.ts';
import type { Listing } from '../admission/listing.ts';
import type { HealthNotice } from '../health/health-notice.ts';
import { Authenticator } from '../identity/authenticator.ts';
import type { LoadedIdentity } from '../identity/identity-files.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { ConnectionGate } from '../listeners/connection-gate.ts';
import type { RefusalEvents } from '../listeners/refusal-log.ts';
import { RELEASE } from '../release.ts';
import type { HostAndPort } from '../web/web-server.ts';
import type { AddressBook } from './address-book.ts';
import { startAttempt } from './dial-attempt.ts';
import type { Attempt, AttemptPlan } from './dial-attempt.ts';
import { Dialer } from './dialer.ts';
import type { NeededAddresses } from './dialer.ts';
import { PeerLink, authenticatePeer } from './peer-link.ts';
import type { LinkEvents } from './peer-link.ts';
import { PeerTable } from './peer-table.ts';

/** Another controller or member to which this node is connected. */
export interface ConnectedPeer {
  readonly node: NodeIndex;
  readonly id: string;
  readonly address: string;
  /** The release of Lockstep that it runs. */
  readonly release: string;
}

/** Decides with which peers a {@link PeerNetwork} exchanges messages. Without a greeting, it closes new connections. */
export type PeerAdmission = Pick<Admission, 'greetingFor' | 'review' | 'isMember'>;

/** The callbacks of a {@link PeerNetwork}. */
export interface PeerEvents extends RefusalEvents {
  /** Called when a peer that had no connection gets one. */
  connected(peer: ConnectedPeer): void;
  message(from: NodeIndex, message: unknown): void;
  /** Returns whether a message may be exchanged with a member of another cluster. By default, none may. */
  crossesClusters?(message: unknown): boolean;
  notice(from: NodeIndex, notice: HealthNotice): void;
  log(line: string, level?: 'WARNING'): void;
}

/**
 * The maximum number of remembered reasons for rejected connections. They are remembered to avoid repeated
 * log lines.
 */
const MAX_REFUSALS = 1_000;

/** How long an old connection stays open while its replacement is being established, in milliseconds. */
const REPLACEMENT_MS = 5_000;

/**
 * A node's connections to all its peers, over mutual TLS. Both ends dial, so there may be two connections to
 * one peer: both receive, and the newest one that flows sends. If none flows, both ends dial again. Each node passes the addresses of its peers on to the
 * others.
 */
export class PeerNetwork {
  private identity: LoadedIdentity;
  private authenticator: Authenticator;
  private readonly address: string;
  private readonly admission: PeerAdmission;
  private readonly events: PeerEvents;
  private readonly instance = randomUUID();
  private readonly server: Server;
  private readonly gate: ConnectionGate;
  private readonly dialer: Dialer;
  private book: AddressBook | undefined;
  /** Returns the addresses in this node's settings. */
  private listed: () => readonly string[] = () => [];
  private dialsSince = Infinity;
  private isClosed = false;
  private readonly links: PeerTable;
  /** All open peer connections, including those on which no hello has been accepted yet. */
  private readonly open = new Set<PeerLink>();
  /** The open connections whose peers admission has refused. They carry only greetings. */
  private readonly refused = new Set<PeerLink>();
  /** All sockets, including those whose TLS handshake is incomplete. */
  private readonly sockets = new Set<Socket>();
  /** The release that was last logged for each peer. */
  private readonly releases = new Map<NodeIndex, string>();
  /** The last logged reason for rejecting a connection, keyed by the remote address or name. */
  private readonly refusals = new Map<string, string>();

  constructor(identity: LoadedIdentity, address: string, admission: PeerAdmission, events: PeerEvents) {
    this.identity = identity;
    this.authenticator = new Authenticator(identity.ca);
    this.address = address;
    this.admission = admission;
    this.events = events;
    const { server, ca } = identity;
    this.server = createServer({ ...server, ...tlsOptions(ca), requestCert: true }, (socket) => {
      if (this.accept(socket, socket.remoteAddress ?? 'somewhere') && !this.gate.admit(socket, 'peer'))
        socket.destroy();
    });
    this.gate = new ConnectionGate(this.server, events);
    this.links = new PeerTable({
      isMember: (node, incarnation) => admission.isMember(node, incarnation),
      duplicate: (link, first) => {
        link.reportDuplicate();
        events.refused('duplicate');
        events.log(
          `two processes run with the certificate of ${link.peer.id}: the one at ${first.address} stays connected, and a second one at ${link.address} is ignored. Stop one of them`,
          'WARNING',
        );
      },
    });
    this.server.on('connection', (socket: Socket) => this.track(socket));
    this.server.on('tlsClientError', (error: NodeJS.ErrnoException, socket) => {
      // A reset means that the other end closed the connection, and has logged its own reason.
      if (error.code !== 'ECONNRESET') this.refuse(socket.remoteAddress ?? 'somewhere', error.message);
      socket.destroy();
    });
    this.dialer = new Dialer(address, {
      isFlowing: (other) =>
        [...this.open].some((link) => link.isFlowing && (link.address === other || link.dialed === other)),
      start: (other, plan) => this.dial(other, plan),
    });
  }

  /** Starts to listen for peers. Rejects if the address is in use. */
  async listen({ host, port }: HostAndPort): Promise<void> {
    this.server.listen(port, host);
    await once(this.server, 'listening');
    this.events.log(`${this.identity.id} runs Lockstep ${RELEASE}`);
  }

  /**
   * Switches to a new identity for future connections. If `isTrustReduced`, the existing connections are
   * replaced too.
   */
  renew(identity: LoadedIdentity, isTrustReduced: boolean): void {
    this.server.setSecureContext({ ...identity.server, ...tlsOptions(identity.ca) });
    this.identity = identity;
    this.authenticator = this.authenticator.renewed(identity.ca);
    if (!isTrustReduced) return;
    const before = [...this.sockets];
    // New connections are opened before the old ones close, because a leader without connections would lose
    // its quorum.
    for (const { address } of this.peers()) this.dialer.replace(address);
    setTimeout(() => {
      for (const socket of before) socket.destroy();
    }, REPLACEMENT_MS).unref();
  }

  /** Dials each address for as long as `needed` returns it, and records the addresses of all peers in `book`. */
  stayConnected(book: AddressBook, needed: () => NeededAddresses): void {
    this.book = book;
    this.listed = () => needed().listed.filter((address) => address !== this.address);
    this.dialsSince = performance.now();
    this.dialer.keep(needed);
  }

  /** Keeps a connection open to the node at an address, until that has been unreachable for several minutes. */
  reach(address: string): void {
    this.dialer.add(address);
  }

  /** Sends this node's greeting on each connection, and has each peer's reviewed. */
  greetAgain(): void {
    for (const link of this.open) link.greetAgain();
  }

  /** Closes all connections. The dialers of both ends open new ones. */
  disconnect(): void {
    for (const link of this.open) link.close(null);
  }

  /** Returns the member of another cluster that is connected at an address, if any, and has all peers dial it too. */
  introduceOtherCluster(address: string): ConnectedPeer | undefined {
    const link = this.otherClusters().find((each) => each.address === address);
    if (link === undefined) return undefined;
    for (const [, peer] of this.links.all()) peer.sendPeers([address]);
    return peerOf(nodeNumber(link.peer.id), link);
  }

  /** Sends a message to a peer. The message may be lost. */
  send(to: NodeIndex, message: unknown): void {
    const link = this.links.chosen(to);
    if (link !== undefined) link.send(message);
    else if (this.refused.size > 0 && this.events.crossesClusters?.(message) === true)
      this.otherClusters()
        .findLast(({ peer }) => nodeNumber(peer.id) === to)
        ?.send(message);
  }

  /** Sends a notice to a peer. The notice may be lost. */
  notify(to: NodeIndex, notice: HealthNotice): void {
    this.links.chosen(to)?.notify(notice);
  }

  /** Sends a notice to each ignored process that runs with the certificate of a connected peer. */
  notifyDuplicates(of: NodeIndex, notice: HealthNotice): void {
    for (const link of this.links.duplicatesOf(of)) link.notify(notice);
  }

  /** Returns the number of bytes waiting to be sent to a peer. */
  unsent(to: NodeIndex): number {
    return this.links.chosen(to)?.unsent ?? 0;
  }

  isConnected(peer: NodeIndex): boolean {
    return this.links.chosen(peer) !== undefined;
  }

  /** Returns all peers to which this node is connected. */
  peers(): readonly ConnectedPeer[] {
    return this.links.all().map(([node, link]) => peerOf(node, link));
  }

  /** Returns the release of Lockstep that this node or a peer runs, or null if that is not connected. */
  releaseOf(node: NodeIndex): string | null {
    return node === nodeNumber(this.identity.id) ? RELEASE : (this.links.chosen(node)?.release ?? null);
  }

  /**
   * Returns the peers from which data has arrived recently. This excludes dead machines whose connections are
   * still open.
   */
  heard(): readonly NodeIndex[] {
    return this.links
      .all()
      .map(([node]) => node)
      .filter((node) => this.links.isHeard(node));
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.dialer.stop();
    this.gate.closeAll();
    for (const socket of this.sockets) socket.destroy();
    if (!this.server.listening) return;
    const closed = once(this.server, 'close');
    this.server.close();
    await closed;
  }

  private dial(address: string, plan: AttemptPlan): Attempt {
    const { host, port } = plan.target;
    return startAttempt(plan, {
      secure: (socket) => {
        const { client, ca } = this.identity;
        const name = isIP(host) === 0 ? { servername: host } : {};
        return this.track(connect({ socket, ...client, ...tlsOptions(ca), ...name }));
      },
      accept: (socket) => this.accept(socket, `${host}:${port}`, address),
      refused: (reason) => this.logRefusal(`${host}:${port}`, reason),
    });
  }

  private track<Tracked extends Socket>(socket: Tracked): Tracked {
    this.sockets.add(socket);
    return socket.on('close', () => this.sockets.delete(socket));
  }

  /**
   * Authenticates a connection after its TLS handshake, before anything is read from it. Returns whether the
   * peer is accepted.
   */
  private accept(socket: TLSSocket, at: string, dialed: string | null = null): boolean {
    const peer = authenticatePeer(this.authenticator.callerOf(socket), this.identity);
    if (typeof peer === 'string') {
      socket.on('error', () => undefined).destroy();
      this.refuse(at, peer);
      return false;
    }
    const greeting = this.admission.greetingFor(nodeNumber(peer.id));
    const hello = { address: this.address, instance: this.instance, release: RELEASE };
    if (greeting === null) socket.on('error', () => undefined).destroy();
    else
      this.open.add(Object.assign(new PeerLink(socket, peer, hello, greeting, this.linkEvents), { dialed }));
    return true;
  }

  private otherClusters(): readonly PeerLink[] {
    return [...this.refused].filter(({ greeting }) => greeting?.cluster);
  }

  private verdictOn(link: PeerLink): ReturnType<PeerAdmission['review']> {
    const { peer, greeting } = link;
    return greeting === null
      ? 'refuse'
      : this.admission.review(peer.id, greeting, () => this.listingFor(link));
  }

  private listingFor({ instance, peer }: PeerLink): Listing {
    const found = this.listed().map((address) =>
      [...this.open].filter(
        (link) => link.greeting !== null && [link.address, link.dialed].includes(address),
      ),
    );
    const others = found
      .flat()
      .flatMap((link) =>
        link.instance === instance || link.greeting === null || !link.isHeard
          ? []
          : [{ greeting: link.greeting, isNamesake: link.peer.id === peer.id }],
      );
    return {
      hasPeer: found.flat().some((link) => link.instance === instance),
      others,
      isComplete: found.every((links) => links.length > 0) || performance.now() - this.dialsSince > ASK_MS,
    };
  }

  /** Counts and logs a connection whose TLS handshake or certificate was not acceptable. */
  private refuse(at: string, reason: string): void {
    this.events.refused('handshake');
    this.logRefusal(at, reason);
  }

  /** Logs a peer's release when it first connects, and when that has changed. */
  private logRelease({ node, id, release }: ConnectedPeer): void {
    if (this.releases.get(node) === release) return;
    this.releases.set(node, release);
    this.events.log(`${id} runs Lockstep ${release}`);
  }

  /** Logs why a connection was rejected, unless the same reason was last logged for that address. */
  private logRefusal(at: string, reason: string, level?: 'WARNING'): void {
    if (this.refusals.get(at) === reason) return;
    if (this.refusals.size >= MAX_REFUSALS) this.refusals.clear();
    this.refusals.set(at, reason);
    this.events.log(`refused the connection with ${at}: ${reason}`, level);
  }

  private readonly linkEvents: LinkEvents = {
    opened: (link) => {
      const node = nodeNumber(link.peer.id);
      const { id } = link.peer;
      const same =
        node === nodeNumber(this.identity.id) ? this.identity.id : (this.links.chosen(node)?.peer.id ?? id);
      if (same !== id) {
        this.logRefusal(
          id,
          `it has the same number as ${same}: give one of them a certificate with another id`,
        );
        link.close(null);
        return false;
      }
      if (this.verdictOn(link) !== 'admit') {
        this.links.forget(link);
        this.refused.add(link);
        return false;
      }
      const position = this.links.add(node, link);
      if (position === 'waiting') return false;
      this.book?.set({ id, address: link.address });
      link.sendBook(this.book?.all() ?? []);
      const peer = peerOf(node, link);
      queueMicrotask(() => this.onChange(link));
      if (position === 'further') return true;
      this.logRelease(peer);
      this.exchangePeerAddresses(link);
      this.events.connected(peer);
      return true;
    },
    incompatible: ({ peer }, reason) => this.logRefusal(peer.id, reason, 'WARNING'),
    ownGreeting: ({ peer }) => this.admission.greetingFor(nodeNumber(peer.id)),
    review: (link) => {
      const verdict = this.verdictOn(link);
      // A changed verdict takes effect on a new connection. A node that halts closes its connections itself.
      if (verdict !== 'halt' && (verdict === 'admit') === this.refused.has(link)) link.close(null);
    },
    peers: (addresses) => {
      for (const address of addresses) this.reach(address);
    },
    book: (peers) => this.book?.merge(peers.filter(({ id }) => id !== this.identity.id)),
    message: (link, message) => {
      this.events.message(nodeNumber(link.peer.id), message);
    },
    dropped: (link, message) => {
      const node = nodeNumber(link.peer.id);
      const isOnlyOne = this.links.chosen(node) === undefined && this.otherClusters().includes(link);
      if (isOnlyOne && this.events.crossesClusters?.(message) === true) this.events.message(node, message);
    },
    notice: (link, notice) => {
      this.events.notice(nodeNumber(link.peer.id), notice);
    },
    flowChanged: (link) => this.onChange(link),
    ignored: ({ peer }) => {
      this.events.log(
        `${peer.id} ignores this process, because another one runs with the certificate of ${this.identity.id}. Stop one of them`,
        'WARNING',
      );
    },
    expired: ({ peer }) => {
      this.events.log(
        `the certificate with which ${peer.id} connected has expired: the connection stays open, but the next one needs a renewed certificate`,
        'WARNING',
      );
    },
    closed: (link, reason) => {
      this.open.delete(link);
      this.refused.delete(link);
      this.links.remove(nodeNumber(link.peer.id), link);
      const line = link.hasTimedOut ? this.silenceText(link) : reason;
      if (line !== null) this.events.log(line);
      this.onChange(link);
    },
  };

  /** Reacts to a connection that has been accepted, has stalled, flows again or has closed. */
  private onChange({ peer }: PeerLink): void {
    if (this.isClosed) return;
    const successor = this.links.successorOf(nodeNumber(peer.id));
    successor?.admit();
    this.dialer.check();
  }

  /** Describes a connection that has timed out, or returns null if a further one to the same dead peer will. */
  private silenceText({ peer: { id } }: PeerLink): string | null {
    if (this.links.isHeard(nodeNumber(id)))
      return `a connection with ${id} has gone silent, and another one is used`;
    return this.links.chosen(nodeNumber(id)) === undefined ? `${id} has stopped sending` : null;
  }

  /** Sends a new peer the addresses of all other peers, and sends them the new peer's address. */
  private exchangePeerAddresses(link: PeerLink): void {
    const others = this.links
      .all()
      .map(([, each]) => each)
      .filter((each) => each !== link);
    link.sendPeers(others.map(({ address }) => address));
    for (const other of others) other.sendPeers([link.address]);
  }
}

function peerOf(node: NodeIndex, { peer, address, release }: PeerLink): ConnectedPeer {
  return { node, id: peer.id, address, release };
}

/**
 * Returns the TLS options for both ends of a peer connection. Node is told to report certificate errors
 * instead of closing the connection, so that {@link authenticatePeer} can reject it with a reason. The host
 * name is not checked, because a peer is identified by its certificate.
 */
function tlsOptions(ca: string): object {
  return {
    ca,
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
    minVersion: 'TLSv1.2',
  };
}
