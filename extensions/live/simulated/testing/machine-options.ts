import type { ProgramOptions } from 'lockstep';
import { AUTHORITY, CERTIFICATES } from './certificates.generated.ts';
import { HOSTS, PEER_PORT, RESTART_CODE, WEB_PORT } from './deployment.ts';
import type { Deployment } from './deployment.ts';

/** The lock of a member's folder does without this file, as on other systems than Linux. */
export const PROCESS_STATUS = '/proc/N/stat';

/** A machine also exits in order to be restarted. */
export const TOLERATED = [PROCESS_STATUS, `exit code ${RESTART_CODE}`];

/** Returns the files and the environment of one of the cluster's machines. */
export function machineOptions(name: string, deployment: Deployment): ProgramOptions {
  const { cert = '', key = '' } = CERTIFICATES[name] ?? {};
  return {
    env: { DEPLOYMENT: JSON.stringify(deployment) },
    tolerate: TOLERATED,
    files: {
      'ca.pem': AUTHORITY,
      'own.pem': cert,
      'own.key': key,
      ...(deployment.role === 'controller' && { 'ctrl.yml': configurationOf(name, deployment) }),
    },
  };
}

/** Returns the manual's configuration file, which has the default timeouts. */
function configurationOf(name: string, { grows, compacts }: Deployment): string {
  const seeds = HOSTS.controller.filter((host) => host !== name).map((host) => `'tls:${host}:${PEER_PORT}'`);
  return `v: 3
identity: { cert: own.pem, key: own.key, ca: ca.pem }
cluster: { dataDir: data${compacts ? ', snapshotThreshold: 10, trailingLogs: 3' : ''} }
ctrl:
  listener: tls:0.0.0.0:${PEER_PORT}
  options: { advertiseAddress: 'tls:${name}:${PEER_PORT}' }
${grows ? '' : `discovery: { bootstrapExpect: 3, seeds: [${seeds.join(', ')}] }`}
controller: { forwarding: true }
web:
  - name: clients
    bindPoints: [{ interface: '0.0.0.0:${WEB_PORT}', address: '${name}:${WEB_PORT}' }]
    apis: [{ binding: health-checks }, { binding: fabric }]
`;
}
