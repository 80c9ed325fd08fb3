import { isIP } from 'node:net';
import type { Kernel } from '../../runtime/kernel.ts';
import { destinationOf, nodeOf } from './addresses.ts';
import { currentProgramOrNull } from '../../runtime/current.ts';
import { missingHostHint, missingServerHint } from './missing-server.ts';
import type { FailureCode } from './transport.ts';
import { EVERYWHERE, PUBLIC } from './bindings.ts';

const ERRNO: Readonly<Record<FailureCode, number>> = {
  ECONNREFUSED: -111,
  ECONNRESET: -104,
  ETIMEDOUT: -110,
  EHOSTUNREACH: -113,
};

/** A trace note: a connection attempt has failed. */
export interface UnreachedNote {
  readonly kind: 'unreached';
  /** The error code, such as `ECONNREFUSED`. */
  readonly reason: string;
  readonly message: string;
}

/** Node's error for a failed connection, with a hint if a server is missing. */
export function systemFailure(
  code: FailureCode,
  isConnecting: boolean,
  address: string | undefined,
  port: number | undefined,
): Error {
  const refused = code === 'ECONNREFUSED' || isConnecting;
  const syscall = refused ? 'connect' : 'read';
  const where = refused ? ` ${address}:${port}` : '';
  const isMissing = code === 'ECONNREFUSED' && (address === '127.0.0.1' || address === '::1');
  const elsewhere = code === 'ECONNREFUSED' ? otherAddressHint(address ?? '', port ?? 0) : '';
  const hint = elsewhere === '' && isMissing ? missingServerHint(port ?? 0) : elsewhere;
  const details = { errno: ERRNO[code], code, syscall, ...(refused ? { address, port } : {}) };
  const error = Object.assign(new Error(`${syscall} ${code}${where}${hint}`), details);
  return refused ? noteUnreached(error) : error;
}

/** The hint for a refused connection to a port on which only a socket on loopback listens; otherwise empty. */
function otherAddressHint(address: string, port: number): string {
  const kernel = currentProgramOrNull()?.kernel;
  const node = kernel === undefined ? null : nodeOf(kernel, address);
  if (kernel === undefined || node === null) return '';
  const server = kernel.host.all.get(node)?.programs.get(node)?.kernel.ports;
  const hosts = server?.holdersOf({ ...EVERYWHERE, port }, 'tcp').map(({ host }) => host) ?? [];
  const isOnLoopback = hosts.length > 0 && hosts.every((host) => /^127\.|^::1$/.test(host));
  if (!isOnLoopback || destinationOf(kernel, node, address) !== PUBLIC) return '';
  return `: the server listens only on ${hosts.join(' and ')}. Let it listen on 0.0.0.0, or give both programs the same machine`;
}

/** The error for a host that resolves to no node. */
export function hostNotFound(host: string, port: number): Error {
  currentProgramOrNull()?.kernel.tap?.hostMissing?.({ host, port });
  const details = { errno: -3008, code: 'ENOTFOUND', syscall: 'getaddrinfo', hostname: host };
  return noteUnreached(
    Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}: ${missingHostHint(host, port)}`), details),
  );
}

/**
 * Returns the error with which `getaddrinfo` fails during a DNS outage. Returns null if there is no outage,
 * or the host needs no DNS.
 */
export function dnsFailure(kernel: Kernel, host: string): Error | null {
  if (kernel.out.isDnsDown?.() !== true || isIP(host) !== 0 || nodeOf(kernel, host) === kernel.self)
    return null;
  const details = { errno: -3001, code: 'EAI_AGAIN', syscall: 'getaddrinfo', hostname: host };
  return noteUnreached(Object.assign(new Error(`getaddrinfo EAI_AGAIN ${host}`), details));
}

/**
 * Records a failed connection attempt in the trace, even if the program ignores the error, and returns the
 * error.
 */
function noteUnreached<E extends Error & { readonly code: string }>(error: E): E {
  const { code: reason, message } = error;
  const program = currentProgramOrNull();
  if (program?.termination.exitCode === null)
    program.kernel.note({ kind: 'unreached', reason, message } satisfies UnreachedNote);
  return error;
}
