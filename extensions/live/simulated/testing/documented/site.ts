import { SECOND } from 'lockstep';
import type { ProgramOptions } from 'lockstep';
import { AUTHORITY, CERTIFICATES } from '../certificates.generated.ts';
import { PROCESS_STATUS } from '../machine-options.ts';
import { PEER_PORT, WEB_PORT } from '../deployment.ts';

/** The blank controller that joins during a run, and the only member of another cluster. */
export const SPARE = 'spare';
export const FOREIGN = 'outsider';

/** The settings of the leaderless warning in each controller's file. Its threshold is the lowest that is allowed. */
export const LEADERLESS = { warnAfter: 10 * SECOND, criticalAfter: 30 * SECOND, settledAfter: 5 * SECOND };

/** The controllers of a run that the four specifications judge. */
export interface Site {
  /** The number of controllers that bootstrap the cluster. */
  readonly founders: number;
  /** Whether the spare accepts no connections, and therefore asks to join by itself. */
  readonly isFirewalled: boolean;
  /** Whether members take a snapshot every few entries. */
  readonly compacts: boolean;
}

/** Returns the names of the controllers that bootstrap the cluster. */
export const foundersOf = ({ founders }: Pick<Site, 'founders'>): string[] =>
  Array.from({ length: founders }, (_, at) => `ctrl${at + 1}`);

/** Returns the address that a controller advertises. */
export const addressOf = (name: string): string => `tls:${name}:${PEER_PORT}`;

/** Returns the files of a controller's machine. */
export function machineOf(name: string, site: Site): ProgramOptions {
  const { cert = '', key = '' } = CERTIFICATES[name] ?? {};
  return {
    files: { 'ca.pem': AUTHORITY, 'own.pem': cert, 'own.key': key, 'ctrl.yml': configurationOf(name, site) },
    tolerate: [PROCESS_STATUS],
  };
}

function configurationOf(name: string, site: Site): string {
  const founders = foundersOf(site);
  const seeds = founders.filter((each) => each !== name).map((each) => `'${addressOf(each)}'`);
  const isHidden = name === SPARE && site.isFirewalled;
  // Connections to its advertised port are refused, because it listens on another one.
  const expect = isHidden ? 0 : founders.length;
  return `v: 3
identity: { cert: own.pem, key: own.key, ca: ca.pem }
cluster:
  dataDir: data
  warnWhenLeaderlessFor: ${LEADERLESS.warnAfter / SECOND}s
  criticalWhenLeaderlessFor: ${LEADERLESS.criticalAfter / SECOND}s
${site.compacts ? '  snapshotThreshold: 10\n  trailingLogs: 3' : ''}
ctrl:
  listener: tls:0.0.0.0:${isHidden ? PEER_PORT + 1 : PEER_PORT}
  options: { advertiseAddress: '${addressOf(name)}' }
${isHidden || founders.includes(name) ? `discovery: { bootstrapExpect: ${expect}, seeds: [${seeds.join(', ')}] }` : ''}
controller: { forwarding: true }
web:
  - name: clients
    bindPoints: [{ interface: '0.0.0.0:${WEB_PORT}', address: '${name}:${WEB_PORT}' }]
    apis: [{ binding: health-checks }, { binding: fabric }]
`;
}
