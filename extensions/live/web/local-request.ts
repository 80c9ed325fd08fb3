import { X509Certificate } from 'node:crypto';
import { request } from 'node:https';
import type { PeerCertificate } from 'node:tls';
import { identityIn } from '../identity/peer-identity.ts';
import { loadIdentity } from '../identity/identity-files.ts';
import type { IdentityFiles } from '../identity/identity-files.ts';
import type { HostAndPort } from './web-server.ts';

/** A controller's response to a local request: its data, which is a `Buffer` for a backup, or an error. */
export type LocalResponse =
  | { readonly data: unknown }
  | { readonly error: { readonly code: string; readonly message: string } };

/**
 * The timeout of a local request in milliseconds. It is long because an operator's request may have to wait
 * for an election.
 */
const TIMEOUT_MS = 30_000;

/** The wildcard listen addresses, for which the request is sent to loopback. */
const ANY = new Set(['0.0.0.0', '::', '']);

/**
 * Sends a request to a controller on this machine, authenticated with that controller's own certificate. If
 * another program listens there, its certificate has another identity and the request is rejected.
 */
export async function requestLocalController(
  files: IdentityFiles,
  { host, port }: HostAndPort,
  { method, path }: { readonly method: string; readonly path: string },
): Promise<LocalResponse> {
  const { client, ca, uri } = await loadIdentity(files);
  const options = {
    host: ANY.has(host) ? 'localhost' : host,
    port,
    method,
    path,
    ca,
    ...client,
    agent: false,
    signal: AbortSignal.timeout(TIMEOUT_MS),
    checkServerIdentity: (_host: string, { raw }: PeerCertificate) =>
      identityIn(new X509Certificate(raw))?.uri === uri
        ? undefined
        : new Error(`another program listens at ${host}:${port}`),
  };
  return new Promise((resolve, reject) => {
    const outgoing = request(options, (response) => {
      const pieces: Buffer[] = [];
      response.on('data', (piece: Buffer) => pieces.push(piece));
      response.on('end', () => {
        const type = response.headers['content-type'];
        const content = Buffer.concat(pieces);
        if (type === 'application/json') resolve(JSON.parse(content.toString()) as LocalResponse);
        else if (type === 'application/octet-stream') resolve({ data: content });
        else reject(new Error(`its response was ${response.statusCode ?? 0} without content`));
      });
      response.on('error', reject);
    });
    outgoing.on('error', reject);
    outgoing.end();
  });
}
