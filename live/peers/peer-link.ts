import type { TLSSocket } from 'node:tls';
import type { LoadedIdentity } from '../identity/identity-files.ts';
import { identityIn } from '../identity/peer-identity.ts';
import type { PeerIdentity } from '../identity/peer-identity.ts';
import type { Generation } from '../recovery/generation.ts';
import { FrameReader, frameOf } from './frames.ts';

/** Both ends have to speak the same version. */
const PROTOCOL = 1;

/** How one end introduces itself. */
export interface Hello {
  /** Where it listens. */
  readonly address: string;
  /** Null or absent: its cluster is as it was founded. */
  readonly generation?: Generation | null;
  /** It belongs to no cluster. */
  readonly isBlank?: boolean;
}

/** What one end says to the other. A frame without content only shows that the other end is there. */
interface Frame {
  /** Comes first. */
  readonly hello?: Hello & { readonly protocol: number; readonly fetches?: true };
  /** Addresses of others that the sender is connected with. */
  readonly peers?: readonly string[];
  readonly message?: unknown;
}

/** Something is sent at least this often. */
const BEAT_MS = 1_000;

/** An end that has sent nothing for so long does not count as connected, although its connection stays. */
const QUIET_MS = 2_500;

/** An end that has sent nothing for so long is gone, or cut off. */
const SILENCE_MS = 5_000;

/** An end that leaves so much unread is given up. */
const MAX_UNREAD = 64 * 1024 * 1024;

/** What a link reports. */
export interface LinkEvents {
  /** The other end has said hello. Returns whether it is listened to. */
  opened(link: PeerLink, hello: Hello): boolean;
  peers(addresses: readonly string[]): void;
  message(link: PeerLink, message: unknown): void;
  /** Called once; `reason` is a sentence for the log, or null if there is nothing to tell. */
  closed(link: PeerLink, reason: string | null): void;
}

/** A connection to another controller or member, whose certificate has been checked. */
export class PeerLink {
  readonly peer: PeerIdentity;
  /** Where the other end listens, as soon as it has said hello. */
  address = '';
  /** Whether the other end is of a version that fetches large snapshots in parts. */
  fetches = false;
  private readonly socket: TLSSocket;
  private readonly events: LinkEvents;
  private readonly beat: NodeJS.Timeout;
  private heardAt = performance.now();
  private isAdmitted = false;
  private reason: string | null = null;

  constructor(socket: TLSSocket, peer: PeerIdentity, own: Hello, events: LinkEvents) {
    this.socket = socket;
    this.peer = peer;
    this.events = events;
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
    this.beat = setInterval(() => {
      if (performance.now() - this.heardAt > SILENCE_MS) this.close(`${peer.id} has stopped sending`);
      else this.write({});
    }, BEAT_MS);
    this.write({ hello: { protocol: PROTOCOL, fetches: true, ...own } });
  }

  /** Whether something has arrived lately. */
  get isHeard(): boolean {
    return performance.now() - this.heardAt <= QUIET_MS;
  }

  /** The bytes that wait to be sent. */
  get unsent(): number {
    return this.socket.writableLength;
  }

  send(message: unknown): void {
    this.write({ message });
  }

  sendPeers(addresses: readonly string[]): void {
    this.write({ peers: addresses });
  }

  close(reason: string | null): void {
    this.reason ??= reason;
    this.socket.destroy();
  }

  private write(frame: Frame): void {
    if (this.socket.destroyed) return;
    this.socket.write(frameOf(frame));
    if (this.socket.writableLength > MAX_UNREAD) this.close(`${this.peer.id} has stopped reading`);
  }

  private take({ hello, peers, message }: Frame): void {
    if (this.socket.destroyed) return;
    if (hello !== undefined) {
      if (hello.protocol !== PROTOCOL) {
        this.close(`${this.peer.id} speaks version ${hello.protocol} of the protocol, not ${PROTOCOL}`);
        return;
      }
      this.address = hello.address;
      this.fetches = hello.fetches === true;
      this.isAdmitted = this.events.opened(this, hello);
    }
    if (!this.isAdmitted) return;
    if (peers !== undefined) this.events.peers(peers);
    if (message !== undefined) this.events.message(this, message);
  }
}

/** Who is at the other end; or why that is refused, as a text. */
export function peerAt(socket: TLSSocket, own: LoadedIdentity): PeerIdentity | string {
  // Its certificate is valid now, of an authority that is trusted here, and the key is its own.
  if (!socket.authorized) return `its certificate is not valid here: ${String(socket.authorizationError)}`;
  const certificate = socket.getPeerX509Certificate();
  const peer = certificate === undefined ? null : identityIn(certificate);
  if (peer?.role !== own.role) return `its certificate is not that of a ${own.role}`;
  if (peer.trustDomain !== own.trustDomain)
    return `${peer.uri} is in another trust domain than ${own.trustDomain}`;
  return peer.id === own.id ? `it is ${own.id} as well` : peer;
}
