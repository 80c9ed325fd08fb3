import { existsSync, readFileSync } from 'node:fs';
import { connect, isIP } from 'node:net';
import type { Server, Socket } from 'node:net';
import type { View } from '../../../programs/api/sandbox.ts';
import type { Address } from '../../agent/messages/messages.ts';
import { isLoopback } from '../../agent/own-servers.ts';

/** A program other than Node reaches these ports of a host that is allowed without a port. */
const WEB_PORTS = [80, 443];
/** A local server may start later, as the container of a test does. */
const POLL_MS = 200;
const LISTENING = /^ *\d+: [\dA-F]+:([\dA-F]{4}) \S+ 0A /gm;

/** Passes the data of a connection from a view on to a server outside, and back. */
export function relay(inside: Socket, address: Address): void {
  const outside = connect({ ...address, allowHalfOpen: true, noDelay: true });
  inside.setNoDelay().allowHalfOpen = true;
  inside.on('error', () => undefined).on('close', () => outside.destroySoon());
  outside.on('error', () => inside.resetAndDestroy());
  inside.pipe(outside).pipe(inside);
}

/** The ports on which servers of the real machine listen. */
function listeningPorts(): readonly number[] {
  const tables = ['/proc/net/tcp', '/proc/net/tcp6']
    .filter(existsSync)
    .map((path) => readFileSync(path, 'latin1'));
  return Array.from(tables.join('').matchAll(LISTENING), ([, port = '']) => Number.parseInt(port, 16));
}

/** Makes the servers of `--allow` reachable from a view, at their own addresses and for any program. */
export class AllowedServers {
  /** The paths that may be sockets. */
  readonly sockets: readonly string[];
  private readonly local: readonly { readonly host: string; readonly port: number | null }[];
  /** Each name of another machine stands for a loopback address of its own inside. */
  private readonly remote: readonly {
    readonly host: string;
    readonly port: number | null;
    readonly alias: string;
  }[];
  private readonly listeners = new Map<string, Promise<Server | null>>();
  private timer: NodeJS.Timeout | undefined;

  constructor(names: readonly string[]) {
    this.sockets = names.filter((name) => name.startsWith('/'));
    const servers = names
      .filter((name) => name !== '' && !name.includes('/'))
      .map((name) => {
        const [, host = name, port] = (isIP(name) === 0 && /^(.+):(\d+)$/.exec(name)) || [];
        return { host, port: port === undefined ? null : Number(port) };
      });
    this.local = servers.filter(({ host }) => isLoopback(host));
    this.remote = servers
      .filter(({ host }) => !isLoopback(host) && isIP(host) === 0)
      .map((each) => ({
        ...each,
        alias: `127.77.0.${servers.findIndex(({ host }) => host === each.host) + 1}`,
      }));
  }

  /** The lines that the view's `/etc/hosts` needs. */
  get hosts(): readonly string[] {
    return [...new Set(this.remote.map(({ alias, host }) => `${alias} ${host}`))];
  }

  /** Forwards the servers into a view. A local port stays free for the tests' own server while nothing outside has it. */
  async forwardInto(view: View): Promise<void> {
    if (!view.isThrowaway) return;
    const forward = (inside: string, port: number, host: string): void => {
      const key = `${inside} ${port}`;
      if (this.listeners.has(key)) return;
      const accept = (socket: Socket): void => relay(socket, { host, port });
      // The tests' own server may have the port, and the machine may lack IPv6.
      const listener = view.listen(port, inside).catch(() => null);
      this.listeners.set(
        key,
        listener.then((server) => server?.on('connection', accept) ?? null),
      );
    };
    const forwardLocal = (): void => {
      const ports = listeningPorts();
      for (const { host, port } of this.local)
        for (const each of ports.filter((open) => open === (port ?? open)))
          if (/^127\.(?!0\.0\.1$)/.test(host)) forward(host, each, host);
          else for (const inside of ['127.0.0.1', '::1']) forward(inside, each, 'localhost');
      if (this.local.every(({ port }) => port !== null && ports.includes(port))) clearInterval(this.timer);
    };
    for (const { alias, host, port } of this.remote)
      for (const each of port === null ? WEB_PORTS : [port]) forward(alias, each, host);
    if (this.local.length > 0) {
      this.timer = setInterval(forwardLocal, POLL_MS);
      forwardLocal();
    }
    await Promise.all(this.listeners.values());
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    for (const server of await Promise.all(this.listeners.values())) server?.close();
  }
}
