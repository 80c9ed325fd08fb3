import { isScalar, isSeq } from 'yaml';
import type { Node } from 'yaml';
import { valueIn } from './key-in.ts';

/** What a controller's file says of the machine that it runs on. The simulation has no use for it. Null: it says nothing. */
export interface ServerKeys {
  /** The folder of its state. */
  readonly dataDir: string | null;
  /** Where the others reach it, as the section of its cluster has it. */
  readonly address: string | null;
  /** Where it listens for them, as in `tls:0.0.0.0:6262`. */
  readonly listener: string | null;
  /** Files in PEM: its own certificates as a client and as a server, its key, and the authorities that it trusts. */
  readonly identity: Readonly<Record<'cert' | 'serverCert' | 'key' | 'ca', string | null>>;
  /** Where it listens for clients. */
  readonly web: readonly WebListener[];
}

/** A listener for clients. */
export interface WebListener {
  /** Such as `0.0.0.0:1280`. */
  readonly interface: string;
  /** What it serves there, such as `health-checks`. */
  readonly apis: readonly string[];
}

/** Reads them from a file whose variables have their values. */
export function serverKeys(root: Node): ServerKeys {
  const identity = (key: string): string | null => textAt(root, 'identity', key);
  return {
    dataDir: textAt(root, 'cluster', 'dataDir') ?? textAt(root, 'raft', 'dataDir'),
    address: textAt(root, 'cluster', 'advertiseAddress'),
    listener: textAt(root, 'ctrl', 'listener'),
    identity: {
      cert: identity('cert'),
      serverCert: identity('server_cert'),
      key: identity('key'),
      ca: identity('ca'),
    },
    web: itemsOf(valueIn(root, 'web')).flatMap((server) => {
      const apis = itemsOf(valueIn(server, 'apis')).flatMap((api) => textAt(api, 'binding') ?? []);
      return itemsOf(valueIn(server, 'bindPoints')).flatMap((point) => {
        const address = textAt(point, 'interface');
        return address === null ? [] : [{ interface: address, apis }];
      });
    }),
  };
}

function itemsOf(node: Node | undefined): readonly Node[] {
  return isSeq<Node>(node) ? node.items : [];
}

function textAt(root: Node, ...path: readonly string[]): string | null {
  const node = valueIn(root, ...path);
  const value = isScalar(node) ? node.value : null;
  return (typeof value === 'string' && value !== '') || typeof value === 'number' ? String(value) : null;
}
