import fs from 'node:fs';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { formatAddress } from './messages/messages.ts';
import type { Address, OwnServer } from './messages/messages.ts';

/** The functions are saved at startup, because tests may replace them. */
const { existsSync, writeFileSync } = fs;

const LOOPBACK = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|::1?|::ffff:127\.[\d.]+)$/;

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** Whether a host is this machine. */
export const isLoopback = (host: string): boolean => LOOPBACK.test(host);

/**
 * The servers that the processes of a run have started. Each has an empty file in a shared folder, because another
 * process may connect to it before a message could announce it.
 */
export class OwnServers {
  private readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  add(server: OwnServer): void {
    writeFileSync(this.fileOf(server), '');
  }

  /** The server at an address, if a process of the tests has started it. */
  at(address: Address): OwnServer | undefined {
    if ('host' in address && !isLoopback(address.host)) return undefined;
    const port = 'path' in address ? address.path : address.port;
    return [true, false].map((isHttp) => ({ port, isHttp })).find((each) => existsSync(this.fileOf(each)));
  }

  private fileOf({ port, isHttp }: OwnServer): string {
    return join(this.folder, digestOf(`${port} ${isHttp}`));
  }
}

/** Whether a server is on this machine. */
export const isLocal = (address: Address): boolean => 'path' in address || isLoopback(address.host);

/** Whether the names of `--allow` include a server. A host without a port stands for all of its servers. */
export function isAllowed(allowed: readonly string[], address: Address): boolean {
  if ('path' in address) return allowed.includes(address.path);
  return [address.host, ...(isLoopback(address.host) ? ['localhost', '127.0.0.1'] : [])].some(
    (host) => allowed.includes(host) || allowed.includes(formatAddress({ ...address, host })),
  );
}
