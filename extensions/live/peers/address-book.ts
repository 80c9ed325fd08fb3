import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAddress } from '../../../core/controller/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import { nodeNumber } from '../identity/node-number.ts';
import { replaceFile } from '../storage/durable-folder.ts';

const FILE = 'addresses.json';

/** The name of a node, and the address at which it listens for peers. */
export interface PeerAddress {
  readonly id: string;
  readonly address: string;
}

/**
 * The addresses of the nodes that this one has heard of, kept in its data directory. Raft's configurations have no
 * addresses, and after a restart, members must find each other before there is a leader.
 */
export class AddressBook {
  /** Resolves when the latest change has been written. */
  written: Promise<void> = Promise.resolve();
  private readonly path: string;
  private readonly peers: Map<NodeIndex, PeerAddress>;
  private isWriteQueued = false;

  private constructor(path: string, peers: readonly PeerAddress[]) {
    this.path = path;
    this.peers = new Map(peers.map((peer) => [nodeNumber(peer.id), peer]));
  }

  /** Reads a data directory's address book. A missing or damaged one is empty, and fills again as peers connect. */
  static async in(folder: string): Promise<AddressBook> {
    const path = join(folder, FILE);
    const peers = await readFile(path, 'utf8')
      .then((text) => (JSON.parse(text) as readonly PeerAddress[]).filter(isValid))
      .catch(() => []);
    return new AddressBook(path, peers);
  }

  get(node: NodeIndex): PeerAddress | undefined {
    return this.peers.get(node);
  }

  all(): readonly PeerAddress[] {
    return [...this.peers.values()];
  }

  /** Records the address that a peer has stated itself. */
  set(peer: PeerAddress): void {
    const node = nodeNumber(peer.id);
    if (!isValid(peer) || this.peers.get(node)?.address === peer.address) return;
    this.peers.set(node, peer);
    if (this.isWriteQueued) return;
    this.isWriteQueued = true;
    // A failure is ignored here: a disk that cannot take this file fails the next save, which halts the node.
    this.written = this.written.then(() => this.write()).catch(() => undefined);
  }

  /** Adds the unknown nodes of a peer's book. That book can be older, so it replaces nothing. */
  merge(peers: readonly PeerAddress[]): void {
    for (const peer of peers) if (!this.peers.has(nodeNumber(peer.id))) this.set(peer);
  }

  private write(): Promise<void> {
    this.isWriteQueued = false;
    return replaceFile(this.path, JSON.stringify(this.all()));
  }
}

function isValid({ id, address }: PeerAddress): boolean {
  return typeof id === 'string' && typeof address === 'string' && parseAddress(address).kind === 'address';
}
