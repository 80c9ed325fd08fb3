import { X509Certificate } from 'node:crypto';
import { request } from 'node:https';
import type { PeerCertificate } from 'node:tls';
import { identityIn } from '../identity/peer-identity.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import type { IdentityFiles } from '../identity/identity-files.ts';
import type { HostAndPort } from './web-server.ts';

/** What a controller has answered: the content, which is a `Buffer` for a backup, or why there is none. */
export type ControllerAnswer =
  | { readonly data: unknown }
  | { readonly error: { readonly code: string; readonly message: string } };

/** Operators' requests may wait for an election. */
const TIMEOUT_MS = 30_000;

/** Listeners on all addresses are reached on loopback. */
const ANY = new Set(['0.0.0.0', '::', '']);

/**
 * Asks a controller on this machine, with its own certificate. Another program that listens there is refused: its certificate has
 * another name.
 */
export async function askOwnController(
  files: IdentityFiles,
  { host, port }: HostAndPort,
  { method, path }: { readonly method: string; readonly path: string },
): Promise<ControllerAnswer> {
  const { client, ca, uri } = await loadIdentity(files);
  const options = {
    ...{ host: ANY.has(host) ? 'localhost' : host, port, method, path, ca, ...client },
    ...{ agent: false, signal: AbortSignal.timeout(TIMEOUT_MS) },
    checkServerIdentity: (_host: string, { raw }: PeerCertificate) =>
      identityIn(new X509Certificate(raw))?.uri === uri
        ? undefined
        : new Error(`another program listens at ${host}:${port}`),
  };
  return new Promise((resolve, reject) => {
    const asked = request(options, (response) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.on('end', () => {
        const type = response.headers['content-type'];
        const content = Buffer.concat(pieces);
        if (type === 'application/json') resolve(JSON.parse(content.toString()) as ControllerAnswer);
        else if (type === 'application/octet-stream') resolve({ data: content });
        else reject(new Error(`its response was ${response.statusCode ?? 0} without content`));
      });
      response.on('error', reject);
    });
    asked.on('error', reject);
    asked.end();
  });
}
