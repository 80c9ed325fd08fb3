import { get } from 'node:https';
import type { TLSSocket } from 'node:tls';

/**
 * Returns the name of the controller to which the load balancer routes, or null if that is not the leader.
 */
export function leader(): Promise<string | null> {
  const options = { rejectUnauthorized: false, agent: false, signal: AbortSignal.timeout(2000) } as const;
  return new Promise((resolve) => {
    get('https://balancer/health-checks/controller/raft', options, (response) => {
      const { subject } = (response.socket as TLSSocket).getPeerCertificate();
      resolve(response.resume().statusCode === 200 ? String(subject.CN) : null);
    }).on('error', () => resolve(null));
  });
}
