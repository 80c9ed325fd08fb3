import { connect } from 'node:net';
import type { LookupFunction, Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { HostAndPort } from '../web/web-server.ts';

/**
 * How an attempt has ended.
 *
 * - `unreachable`: TCP has not connected.
 * - `unanswered`: it has, but no TLS handshake has followed, as with a paused process or a proxy.
 * - `refused`: one end has not accepted the other, or has closed the connection at once.
 * - `used`: the connection has served for a while.
 */
export type AttemptResult = 'unreachable' | 'unanswered' | 'refused' | 'used';

/** An attempt to connect to an address, as the dialer sees it. */
export interface Attempt {
  /** Gives the attempt up, unless its handshake is complete, in which case the peer may already use it. */
  abort(): void;
}

/** The timeouts of an attempt, and the dialer's callbacks. */
export interface AttemptPlan {
  readonly target: HostAndPort;
  readonly lookup: LookupFunction;
  /** The time after which a name's address is given up for its next one, in milliseconds. It must exceed a round trip. */
  readonly addressMs: number;
  /** The time for TCP to connect, and that for the TLS handshake after it, in milliseconds. */
  readonly connectMs: number;
  readonly handshakeMs: number;
  /** Called when TCP has connected. Returns whether the handshake is still needed. */
  onConnect(): boolean;
  /** Called when the handshake is complete. */
  onSecure(): void;
  onEnd(result: AttemptResult): void;
}

/** The services of a peer network that an attempt uses. */
export interface AttemptHost {
  /** Begins the TLS handshake on a connected socket. */
  secure(socket: Socket): TLSSocket;
  /** Takes over a connection whose handshake is complete. */
  accept(socket: TLSSocket): void;
  /** Reports a handshake that has failed because of TLS. */
  refused(reason: string): void;
}

/** The time after its handshake for which a connection must last to count as used, in milliseconds. */
const USED_MS = 1_000;

/** Starts an attempt. TLS is set up only once TCP has connected, so an attempt to reach a dead peer costs one packet. */
export function startAttempt(plan: AttemptPlan, host: AttemptHost): Attempt {
  const { target, lookup, addressMs } = plan;
  const tcp = connect({
    host: target.host,
    port: target.port,
    lookup,
    autoSelectFamilyAttemptTimeout: addressMs,
  });
  let socket: Socket = tcp;
  let result: AttemptResult = 'unreachable';
  let securedAt: number | null = null;
  const attempt = {
    abort(): void {
      if (securedAt === null) socket.destroy();
    },
  };
  let late = setTimeout(() => attempt.abort(), plan.connectMs);
  const end = (): void => {
    clearTimeout(late);
    plan.onEnd(performance.now() - (securedAt ?? Infinity) >= USED_MS ? 'used' : result);
  };
  tcp.on('error', () => undefined).on('close', end);
  tcp.on('connect', () => {
    clearTimeout(late);
    result = 'unanswered';
    if (!plan.onConnect()) {
      tcp.destroy();
      return;
    }
    late = setTimeout(() => attempt.abort(), plan.handshakeMs);
    const tls = host.secure(tcp.off('close', end));
    socket = tls;
    tls.on('close', end);
    tls.on('error', (error: NodeJS.ErrnoException) => {
      // A connection that was closed, or has failed in the network, is expected and is not logged.
      if (securedAt !== null || error.syscall !== undefined || error.code === 'ECONNRESET') return;
      result = 'refused';
      host.refused(error.message);
    });
    tls.on('secureConnect', () => {
      clearTimeout(late);
      securedAt = performance.now();
      result = 'refused';
      host.accept(tls);
      plan.onSecure();
    });
  });
  return attempt;
}
