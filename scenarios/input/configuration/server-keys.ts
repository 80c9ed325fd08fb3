import { isScalar } from 'yaml';
import type { Node } from 'yaml';
import { itemsOf, valueIn } from './key-in.ts';

/**
 * The machine-specific settings of a controller's file, which the simulation does not use. Each is null if
 * the file omits it.
 */
export interface ServerKeys {
  /** The directory of the controller's state. */
  readonly dataDir: string | null;
  /** The controller's advertised address, from the `cluster` section. */
  readonly address: string | null;
  /** The address on which it listens for other controllers, such as `tls:0.0.0.0:6262`. */
  readonly listener: string | null;
  /** The paths of its PEM files: its client and server certificates, its key, and the trusted CAs. */
  readonly identity: Readonly<Record<'cert' | 'serverCert' | 'key' | 'ca', string | null>>;
  /** The trust domains, beside its own, whose certificates are those of clients. */
  readonly additionalTrustDomains: readonly string[];
  /** The controller's listeners for clients. */
  readonly web: readonly WebListener[];
}

/** A listener for clients. */
export interface WebListener {
  /** The bind address, such as `0.0.0.0:1280`. */
  readonly interface: string;
  /** The APIs that the listener serves, such as `health-checks`. */
  readonly apis: readonly string[];
}

/** Extracts the machine-specific settings from a file whose variables have been expanded. */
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
    additionalTrustDomains: itemsOf(valueIn(root, 'additionalTrustDomains')).flatMap(
      (domain) => textAt(domain) ?? [],
    ),
    web: itemsOf(valueIn(root, 'web')).flatMap((server) => {
      const apis = itemsOf(valueIn(server, 'apis')).flatMap((api) => textAt(api, 'binding') ?? []);
      return itemsOf(valueIn(server, 'bindPoints')).flatMap((point) => {
        const address = textAt(point, 'interface');
        return address === null ? [] : [{ interface: address, apis }];
      });
    }),
  };
}

function textAt(root: Node, ...path: readonly string[]): string | null {
  const node = valueIn(root, ...path);
  const value = isScalar(node) ? node.value : null;
  return (typeof value === 'string' && value !== '') || typeof value === 'number' ? String(value) : null;
}
