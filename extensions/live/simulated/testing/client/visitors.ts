import { Agent } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';
import { pick, send } from '../api-client.ts';
import { AUTHORITY, CERTIFICATES } from '../certificates.generated.ts';
import { EXPIRY, PEER_PORT, ownDeployment } from '../deployment.ts';
import { check } from '../observations.ts';

/** A caller that returns to one member several times. */
export interface Visitor {
  readonly host: string;
  /** The last three name a peer: a valid one, one that expires during the run, and one from another CA. */
  readonly certificate: 'none' | 'client' | 'operator' | 'peer' | 'expiring' | 'foreign';
  readonly connection: 'fresh' | 'resumed' | 'kept-alive';
  readonly maxVersion: 'TLSv1.2' | 'TLSv1.3';
}

const VISITS = 5;
/** Shorter than the time for which a server keeps an idle connection. */
const PAUSE_MS = 3000;
/** The most by which the clocks of two machines differ. */
const CLOCK_MARGIN_MS = 2000;

const OPEN_ROUTES = ['GET /health-checks', 'GET /raft-checks'];
const CLIENT_ROUTES = ['GET /store/1', 'PUT /store/1', 'GET /members', 'GET /controllers', 'GET /metrics'];
const OPERATOR_ROUTES = ['GET /backup', 'DELETE /members/nobody'];

function tlsOptions({ certificate, maxVersion }: Visitor): ConnectionOptions {
  const identity = CERTIFICATES[certificate] ?? CERTIFICATES[`${ownDeployment().role}_${certificate}`];
  return { ca: AUTHORITY, maxVersion, ...identity };
}

/** Returns whether the certificate has been valid from `since` until now, or null if it expired at about that time. */
function validity({ certificate }: Visitor, since: number): boolean | null {
  if (certificate !== 'expiring') return certificate !== 'none' && certificate !== 'foreign';
  if (since > EXPIRY + CLOCK_MARGIN_MS) return false;
  return Date.now() < EXPIRY - CLOCK_MARGIN_MS ? true : null;
}

/** Returns the status with which a request must be denied, or null if it is allowed. */
function denialOf(route: string, { certificate }: Visitor, isValid: boolean): number | null {
  if (OPEN_ROUTES.includes(route)) return null;
  if (!isValid) return 401;
  return certificate === 'client' && OPERATOR_ROUTES.includes(route) ? 403 : null;
}

/** Sends requests to a controller's HTTP API, and checks which are denied. */
export async function visitApi(visitor: Visitor): Promise<void> {
  const agent = new Agent({
    ...tlsOptions(visitor),
    keepAlive: visitor.connection === 'kept-alive',
    maxCachedSessions: visitor.connection === 'fresh' ? 0 : 1,
  });
  for (let visit = 0; visit < VISITS; visit += 1) {
    const route = pick([...OPEN_ROUTES, ...CLIENT_ROUTES, ...OPERATOR_ROUTES]);
    const since = Date.now();
    const { status } = await send(visitor.host, route, { agent, body: route.startsWith('PUT') ? '1' : '' });
    const isValid = validity(visitor, since);
    if (status !== 0 && isValid !== null) {
      const denial = status === 401 || status === 403 ? status : null;
      const problem = `${route} has the status ${status} for ${JSON.stringify(visitor)}`;
      check('access-follows-certificate', denial === denialOf(route, visitor, isValid), problem);
    }
    await sleep(PAUSE_MS);
  }
  agent.destroy();
}

/** Connects to a member's peer port, and checks that only a valid peer is greeted there. */
export async function visitPeerPort(visitor: Visitor): Promise<void> {
  const { host, certificate, connection } = visitor;
  const options = { host, port: PEER_PORT, ...tlsOptions(visitor) };
  for (let visit = 0; visit < VISITS; visit += 1) {
    const since = Date.now();
    const socket = connect(options).on('error', () => {});
    if (connection !== 'fresh') socket.on('session', (session: Buffer) => (options.session = session));
    const seen = { isSecure: false, isGreeted: false };
    socket.on('secureConnect', () => (seen.isSecure = true)).on('data', () => (seen.isGreeted = true));
    await sleep(PAUSE_MS);
    socket.destroy();
    const isPeer =
      certificate !== 'client' && certificate !== 'operator' && validity(visitor, since) !== false;
    if (seen.isSecure && !isPeer)
      check('access-follows-certificate', !seen.isGreeted, `the peer port admits ${JSON.stringify(visitor)}`);
  }
}
