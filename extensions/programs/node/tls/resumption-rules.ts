import { nodeSource } from '../internal/node-source.ts';

/*
 * Security releases of several major versions of Node have restricted resumed sessions, so the major version does not
 * tell which rules apply. The source of the running Node does.
 */

const known = new Map<string, boolean>();

function nodeUses(name: string): boolean {
  const isUsed =
    known.get(name) ?? (nodeSource('internal/tls/wrap') ?? nodeSource('_tls_wrap'))?.includes(name) === true;
  known.set(name, isUsed);
  return isUsed;
}

/** Whether a server calls a resumed TLS 1.3 session `authorized` although its client has shown no certificate. */
export const authorizesAnonymousSessions = (): boolean => !nodeUses('hasPeerCertificate');

/** Whether a client offers a session only to the same host, and one that it could not verify only if it need not. */
export const clientBindsSessions = (): boolean => nodeUses('getSessionForReuse');

/** Whether a server resumes a session only under the server name (SNI) with which it began. */
export const serverBindsSessions = (): boolean => nodeUses('getServerSessionForReuse');
