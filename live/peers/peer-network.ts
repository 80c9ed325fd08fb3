import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect, createServer } from 'node:tls';
import type { Server, TLSSocket } from 'node:tls';
import { parseAddress } from '../../core/controller/index.ts';
import type { NodeIndex } from '../../sim/index.ts';
import type { LoadedIdentity } from '../identity/identity-files.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { compareGenerations, generationText } from '../recovery/generation.ts';
import type { Generation } from '../recovery/generation.ts';
import type { HostAndPort } from '../web/web-server.ts';
import { Dialer } from './dialer.ts';
import { PeerLink, peerAt } from './peer-link.ts';
import type { Hello, LinkEvents } from './peer-link.ts';

/** Another controller that this one is connected with. */
export interface ConnectedPeer {
  readonly node: NodeIndex;
  readonly id: string;
  readonly address: string;
}

/** What the network of a controller reports. */
export interface PeerEvents {
  /** Which cluster this node belongs to. Null while that is unknown: then every connection is closed. */
  standing(): Required<Omit<Hello, 'address'>> | null;
  /** A peer is of a later generation. This node adopts that at once, halts, or is told again later. */
  overtaken(generation: Generation): void;
  connected(peer: ConnectedPeer): void;
  message(from: NodeIndex, message: unknown): void;
  log(line: string): void;
}

/** So many reasons for refusing connections are remembered. */
const MAX_REFUSALS = 1_000;

/** An end that has not proven who it is after this time is given up. */
const HANDSHAKE_MS = 10_000;

/** A connection that has to be replaced stays for so long. */
const REPLACEMENT_MS = 5_000;

/**
 * The connections of a controller with all others, over mutual TLS. Both ends dial, so there may be two connections with one
 * peer: each receives, and the newest one sends. Whom one controller is connected with, it tells the others.
 */
export class PeerNetwork {
  private identity: LoadedIdentity;
  private readonly address: string;
  private readonly events: PeerEvents;
  private readonly server: Server;
  private readonly dialer: Dialer;
  /** By node, the newest last. */
  private readonly links = new Map<NodeIndex, readonly PeerLink[]>();
  /** All links, those included that are not listened to. */
  private readonly open = new Set<PeerLink>();
  /** All connections, those included whose ends have not proven yet who they are. */
  private readonly sockets = new Set<Socket>();
  /** By the place where the other end was. */
  private readonly refusals = new Map<string, string>();

  constructor(identity: LoadedIdentity, address: string, events: PeerEvents) {
    this.identity = identity;
    this.address = address;
    this.events = events;
    const { server, ca } = identity;
    this.server = createServer({ ...server, ...secure(ca), requestCert: true }, (socket) => {
      this.accept(socket, socket.remoteAddress ?? 'somewhere');
    });
    this.server.on('connection', (socket: Socket) => {
      this.sockets.add(socket);
      socket.on('close', () => this.sockets.delete(socket));
    });
    this.server.on('tlsClientError', (error: NodeJS.ErrnoException, socket) => {
      // The other end has hung up, and has its reason in its own log.
      if (error.code !== 'ECONNRESET') this.refused(socket.remoteAddress ?? 'somewhere', error.message);
    });
    this.dialer = new Dialer(
      address,
      (other) => this.peers().some((peer) => peer.address === other),
      (place) => this.dial(place),
    );
  }

  /** Listens for the others; rejects if the address is taken. */
  async listen({ host, port }: HostAndPort): Promise<void> {
    this.server.listen(port, host);
    await once(this.server, 'listening');
  }

  /** New connections use this identity. `isTrustReduced`: those that are there are replaced. */
  renew(identity: LoadedIdentity, isTrustReduced: boolean): void {
    this.server.setSecureContext({ ...identity.server, ...secure(identity.ca) });
    this.identity = identity;
    if (!isTrustReduced) return;
    const before = [...this.sockets];
    // The new ones come first: a leader without any would lose its quorum.
    for (const { address } of this.peers()) {
      const parsed = parseAddress(address);
      if (parsed.kind === 'address') void this.dial(parsed.address);
    }
    setTimeout(() => {
      for (const socket of before) socket.destroy();
    }, REPLACEMENT_MS).unref();
  }

  /** Keeps up a connection with whom listens at an address. `isSeed`: never gives up. */
  reach(address: string, isSeed = false): void {
    this.dialer.add(address, isSeed);
  }

  /** Sends a message, which may be lost. */
  send(to: NodeIndex, message: unknown): void {
    this.links.get(to)?.at(-1)?.send(message);
  }

  /** The bytes that wait to be sent to a peer. */
  unsent(to: NodeIndex): number {
    return this.links.get(to)?.at(-1)?.unsent ?? 0;
  }

  /** Whether a peer is connected, and fetches large snapshots in parts. */
  fetches(peer: NodeIndex): boolean {
    return this.links.get(peer)?.at(-1)?.fetches ?? false;
  }

  /** All that it is connected with. */
  peers(): readonly ConnectedPeer[] {
    return [...this.links].flatMap(([node, links]) => {
      const link = links.at(-1);
      return link === undefined ? [] : [{ node, id: link.peer.id, address: link.address }];
    });
  }

  /** The peers from which something has arrived lately. A connection with a machine that is gone stays open for longer. */
  heard(): readonly NodeIndex[] {
    return [...this.links].filter(([, links]) => links.some(({ isHeard }) => isHeard)).map(([node]) => node);
  }

  async close(): Promise<void> {
    this.dialer.stop();
    for (const socket of this.sockets) socket.destroy();
    if (!this.server.listening) return;
    const closed = once(this.server, 'close');
    this.server.close();
    await closed;
  }

  /** Resolves when the connection has ended, with whether there was one. */
  private dial({ host, port }: HostAndPort): Promise<boolean> {
    const { client, ca } = this.identity;
    const name = isIP(host) === 0 ? { servername: host } : {};
    return new Promise((ended) => {
      const socket = connect({ host, port, ...client, ...secure(ca), ...name });
      this.sockets.add(socket);
      const late = setTimeout(() => socket.destroy(), HANDSHAKE_MS);
      let isAccepted = false;
      socket.on('secureConnect', () => {
        clearTimeout(late);
        isAccepted = this.accept(socket, `${host}:${port}`);
      });
      socket.on('error', (error: NodeJS.ErrnoException) => {
        // That nothing can be reached there is no news.
        if (!isAccepted && error.syscall === undefined) this.refused(`${host}:${port}`, error.message);
      });
      socket.on('close', () => {
        clearTimeout(late);
        this.sockets.delete(socket);
        ended(isAccepted);
      });
    });
  }

  /** The keys of a connection are agreed on. Returns whether it may stay: nothing has been read from it yet. */
  private accept(socket: TLSSocket, at: string): boolean {
    const peer = peerAt(socket, this.identity);
    if (typeof peer === 'string') {
      socket.on('error', () => undefined).destroy();
      this.refused(at, peer);
      return false;
    }
    const standing = this.events.standing();
    if (standing === null) socket.on('error', () => undefined).destroy();
    else {
      const { generation, isBlank } = standing;
      const link = new PeerLink(
        socket,
        peer,
        { address: this.address, generation, isBlank },
        this.linkEvents,
      );
      this.open.add(link);
    }
    return true;
  }

  /** Whether a peer is of the same generation. Of two that differ, the earlier one hangs up: so it gets the other's hello. */
  private isOfGeneration(link: PeerLink, { generation = null, isBlank }: Hello): boolean {
    const own = this.events.standing()?.generation ?? null;
    const order = compareGenerations(generation, own);
    if (order < 0 && own !== null && isBlank !== true)
      this.refused(link.peer.id, `it belongs to a cluster that ${generationText(own)} has replaced`);
    if (order > 0 && generation !== null) {
      this.events.overtaken(generation);
      // All others were told the generation from before.
      for (const each of this.open) each.close(null);
    }
    return order === 0;
  }

  /** Logs why a connection was refused, unless that is the reason each time. */
  private refused(at: string, reason: string): void {
    if (this.refusals.get(at) === reason) return;
    if (this.refusals.size >= MAX_REFUSALS) this.refusals.clear();
    this.refusals.set(at, reason);
    this.events.log(`refused the connection with ${at}: ${reason}`);
  }

  private readonly linkEvents: LinkEvents = {
    opened: (link, hello) => {
      if (!this.isOfGeneration(link, hello)) return false;
      const node = nodeNumber(link.peer.id);
      const links = this.links.get(node) ?? [];
      const other = links.find(({ peer }) => peer.id !== link.peer.id)?.peer.id;
      if (other !== undefined || node === nodeNumber(this.identity.id)) {
        const { id } = link.peer;
        const same = other ?? this.identity.id;
        this.refused(id, `it has the same number as ${same}: give one of them a certificate with another id`);
        link.close(null);
        return false;
      }
      this.links.set(node, [...links, link]);
      if (links.length > 0) return true;
      this.tellOthers(link);
      this.events.connected({ node, id: link.peer.id, address: link.address });
      return true;
    },
    peers: (addresses) => {
      for (const address of addresses) this.reach(address);
    },
    message: (link, message) => {
      this.events.message(nodeNumber(link.peer.id), message);
    },
    closed: (link, reason) => {
      this.open.delete(link);
      const node = nodeNumber(link.peer.id);
      const left = (this.links.get(node) ?? []).filter((each) => each !== link);
      if (left.length === 0) this.links.delete(node);
      else this.links.set(node, left);
      if (reason !== null) this.events.log(reason);
    },
  };

  /** A new peer learns of all others, and they of it. */
  private tellOthers(link: PeerLink): void {
    const others = [...this.links.values()]
      .flatMap((links) => links.at(-1) ?? [])
      .filter((each) => each !== link);
    link.sendPeers(others.map(({ address }) => address));
    for (const other of others) other.sendPeers([link.address]);
  }
}

/**
 * What both ends require. Node is to report what is wrong with a certificate instead of hanging up: {@link peerAt} refuses it.
 * Who a controller is, its certificate says, not the address.
 */
function secure(ca: string): object {
  return {
    ca,
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
    minVersion: 'TLSv1.2',
    handshakeTimeout: HANDSHAKE_MS,
  };
}
