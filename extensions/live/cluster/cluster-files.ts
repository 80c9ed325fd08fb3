import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeCertificates } from '../certificates/write-certificates.ts';

/** A controller of a cluster on this machine. */
export interface LocalController {
  readonly id: string;
  /** The port for connections from other controllers. `webPort` is the port for clients. */
  readonly peerPort: number;
  readonly webPort: number;
  /** The IP address at which the other controllers reach this one. Default: loopback. */
  readonly peerAddress?: string;
}

/** The description of a cluster of controllers that all run on this machine. */
export interface LocalCluster {
  readonly controllers: readonly LocalController[];
  /** Extra YAML lines for the configuration's `cluster` section, such as `electionTimeout: 1s`. */
  readonly settings?: readonly string[];
}

/**
 * The identities besides the controllers that get a certificate, such as `client.pem`, each with its SPIFFE
 * path.
 */
const OTHERS = { client: 'client', operator: 'operator/local' };

/**
 * Writes the files for a local cluster into a folder: certificates from a new CA, whose key is discarded, and
 * one configuration file per controller, such as `ctrl1.yml`.
 */
export async function writeClusterFiles(folder: string, cluster: LocalCluster): Promise<void> {
  const uris = new Map(Object.entries(OTHERS).map(([name, path]) => [name, `spiffe://localhost/${path}`]));
  for (const { id } of cluster.controllers) uris.set(id, `spiffe://localhost/controller/${id}`);
  await writeCertificates(folder, uris);
  for (const controller of cluster.controllers)
    await writeFile(join(folder, `${controller.id}.yml`), configurationOf(controller, cluster, folder));
}

function configurationOf(
  controller: LocalController,
  { controllers, settings = [] }: LocalCluster,
  folder: string,
): string {
  const { id, peerPort, webPort, peerAddress = '127.0.0.1' } = controller;
  const path = (name: string): string => JSON.stringify(join(folder, name));
  const advertised = (each: LocalController): string =>
    `tls:${each.peerAddress ?? 'localhost'}:${each.peerPort}`;
  const seeds = controllers.filter((each) => each.id !== id).map(advertised);
  return [
    'v: 3',
    'identity:',
    `  cert: ${path(`${id}.pem`)}`,
    `  key: ${path(`${id}.key`)}`,
    `  ca: ${path('ca.pem')}`,
    'cluster:',
    `  dataDir: ${path(id)}`,
    ...settings.map((line) => `  ${line}`),
    'controller:',
    '  forwarding: true',
    'ctrl:',
    `  listener: tls:${peerAddress}:${peerPort}`,
    `  options: { advertiseAddress: '${advertised(controller)}' }`,
    'discovery:',
    `  seeds: [${seeds.join(', ')}]`,
    `  bootstrapExpect: ${controllers.length}`,
    'web:',
    '  - name: clients',
    `    bindPoints: [{ interface: '127.0.0.1:${webPort}', address: 'localhost:${webPort}' }]`,
    '    apis: [{ binding: health-checks }, { binding: fabric }]',
    '',
  ].join('\n');
}
