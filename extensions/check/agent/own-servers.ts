import fs from 'node:fs';
import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';
import type { Address, OwnServer } from './messages/messages.ts';

/** The functions are saved at startup, because tests may replace them. */
const { existsSync, writeFileSync } = fs;

const LOOPBACK = /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|::1?|::ffff:127\.[\d.]+)$/;

/** It is short, because the path of a socket has at most 108 bytes. */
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

  /** Where a sealed process listens in place of a path, so that no socket of the user's is created or replaced. */
  substituteFor(path: string): string {
    return join(this.folder, digestOf(resolve(path)));
  }

  private fileOf({ port, isHttp }: OwnServer): string {
    return join(this.folder, digestOf(`${port} ${isHttp}`));
  }
}
