import type { ConnectRequest } from '../../../core/controller/index.ts';
import type { BalancerSettings } from './balancer-settings.ts';

/** A step in opening a connection to a server. Each takes one round trip, as the handshake of TLS 1.3 does. */
export type Handshake = 'tcp' | 'tls';

/** What the balancer opens a connection for. */
export type ConnectionPurpose = 'check' | 'client';

/** Returns the handshakes that precede the first request on a new connection, in their order. */
export function handshakesOf(settings: BalancerSettings, purpose: ConnectionPurpose): readonly Handshake[] {
  if (settings.handshakes !== true) return purpose === 'check' ? ['tcp'] : [];
  const { checkSsl = settings.check !== 'tcp' } = settings;
  return purpose === 'client' || checkSsl ? ['tcp', 'tls'] : ['tcp'];
}

/**
 * Returns the handshakes that must end within the connect timeout. If the balancer passes a client's TLS through, it sees
 * that handshake as ordinary data.
 */
export function timedHandshakesOf(
  settings: BalancerSettings,
  purpose: ConnectionPurpose,
): readonly Handshake[] {
  const { ssl = settings.mode === 'http' } = settings;
  const all = handshakesOf(settings, purpose);
  return purpose === 'client' && !ssl ? all.slice(0, 1) : all;
}

/** Returns the handshake that follows a completed one, or null if the connection is open. */
export function handshakeAfter(
  completed: Handshake,
  settings: BalancerSettings,
  purpose: ConnectionPurpose,
): Handshake | null {
  const all = handshakesOf(settings, purpose);
  return all[all.indexOf(completed) + 1] ?? null;
}

/** Returns the message that starts a handshake. */
export function handshakeRequest(handshake: Handshake, tag: number): ConnectRequest {
  return handshake === 'tls' ? { kind: 'connect', tag, tls: true } : { kind: 'connect', tag };
}

/** Returns the handshake to which a message belongs. */
export function handshakeIn({ tls }: Pick<ConnectRequest, 'tls'>): Handshake {
  return tls === true ? 'tls' : 'tcp';
}
