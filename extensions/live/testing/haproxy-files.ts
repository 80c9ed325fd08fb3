import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inRepository } from './repository.ts';

/**
 * HAProxy's modes. In `tcp` mode it forwards connections unchanged. In `http` mode it terminates TLS and
 * routes each request separately.
 */
export const MODES = ['tcp', 'http'] as const;

/** The mode in which HAProxy runs: one of {@link MODES}. */
export type BalancerMode = (typeof MODES)[number];

/** A controller behind HAProxy. */
export interface BalancedServer {
  readonly id: string;
  readonly webPort: number;
  /** The port through which the backend reaches `webPort`. Default: that port itself. */
  readonly relayPort?: number | undefined;
  /** The network namespace in which the controller listens. Default: this machine's own. */
  readonly namespace?: string;
}

/** The options with which the reference HAProxy configuration is adapted for a test. */
export interface BalancerFile {
  readonly mode: BalancerMode;
  readonly servers: readonly BalancedServer[];
  /** Extra lines for the backend section, such as `default-server inter 1s`. */
  readonly lines: readonly string[];
}

/** Returns the path of the Unix socket at which HAProxy accepts clients in this mode. */
export function balancerSocket(folder: string, mode: BalancerMode): string {
  return join(folder, mode);
}

/**
 * Returns the path of the Unix socket that reaches one controller directly, regardless of its health checks.
 */
export function directSocket(folder: string, id: string): string {
  return join(folder, `to-${id}`);
}

/**
 * Writes the reference HAProxy configuration into a cluster's folder, with Unix sockets instead of ports, and
 * returns its path. In HTTP mode, HAProxy presents its own certificate and requires one from clients, as the
 * controllers do in TCP mode.
 */
export function writeHaproxyFile(folder: string, { mode, servers, lines }: BalancerFile): string {
  const file = (name: string): string => join(folder, name);
  const isHttp = mode === 'http';
  const authority = `verify required ca-file ${file('ca.pem')}`;
  const own = isHttp ? ` ssl crt ${chainOf(folder, 'ctrl1')} ${authority}` : '';
  const text = readFileSync(inRepository('scenarios/nodes/balancer/testing/haproxy.cfg'), 'utf8')
    .replaceAll('mode tcp', `mode ${mode}`)
    .replace('*:443', `unix@${balancerSocket(folder, mode)}${own}`)
    .replace('\nbackend ctrl\n', ['', 'backend ctrl', ...lines.map((line) => `    ${line}`), ''].join('\n'))
    .replaceAll('check-ssl verify none', isHttp ? `ssl crt ${chainOf(folder, 'client')} ${authority}` : '$&');
  const balanced = servers.reduce(
    (changed, server) =>
      changed.replace(
        new RegExp(`(server ${server.id}) \\S+`),
        `$1 ${addressOf({ ...server, webPort: server.relayPort ?? server.webPort })}`,
      ),
    text,
  );
  const direct = isHttp ? [] : servers.map((server) => directListener(folder, server));
  writeFileSync(file(`${mode}.cfg`), [balanced, ...direct].join(''));
  return file(`${mode}.cfg`);
}

function directListener(folder: string, server: BalancedServer): string {
  return [
    `listen to-${server.id}`,
    '    mode tcp',
    '    retries 0',
    `    bind unix@${directSocket(folder, server.id)}`,
    `    server ${server.id} ${addressOf(server)}`,
    '',
  ].join('\n');
}

function addressOf({ webPort, namespace }: BalancedServer): string {
  return `127.0.0.1:${webPort}${namespace === undefined ? '' : ` namespace ${namespace}`}`;
}

/** Writes a certificate and its key into one file, as HAProxy requires, and returns the file's path. */
function chainOf(folder: string, name: string): string {
  const path = join(folder, `${name}-chain.pem`);
  const parts = ['pem', 'key'].map((end) => readFileSync(join(folder, `${name}.${end}`), 'utf8'));
  writeFileSync(path, parts.join('\n'), { mode: 0o600 });
  return path;
}
