import { createHash } from 'node:crypto';
import type { SecureVersion } from 'node:tls';
import { program } from '../../runtime/current.ts';
import type { ChainProblem } from './certificate-chain.ts';
import { serverBindsSessions } from './resumption-rules.ts';
import { newNonce } from './secrets.ts';

/** What a full handshake has found out about the client. A resumed one neither receives nor verifies certificates. */
export interface VerifiedClient {
  /** As base64 DER, leaf first. A session keeps only the leaf. */
  readonly certificates: readonly string[];
  readonly problem: ChainProblem | null;
}

/** What a handshake must have in common with the one that has issued a ticket, to resume its session. */
export interface TicketScope {
  /** The server's ticket keys. */
  readonly keys: Buffer;
  readonly sessionIdContext: string;
  readonly version: SecureVersion;
  readonly servername: string | null;
}

/** A TLS session ticket. Real ones are encrypted with the server's ticket keys. */
interface Ticket {
  /** A digest of the scope, without its server name. */
  readonly issuer: string;
  readonly servername: string | null;
  readonly nonce: string;
  /** The ticket's expiry time by the server's clock, in milliseconds since the Unix epoch. */
  readonly until: number;
  readonly client: VerifiedClient;
}

const issuerOf = ({ keys, version, sessionIdContext }: TicketScope): string =>
  createHash('sha256').update(keys).update(version).update(sessionIdContext).digest('hex').slice(0, 32);

/** Creates a serialized ticket that is valid for `seconds`. */
export function newTicket(scope: TicketScope, seconds: number, client: VerifiedClient): string {
  const ticket: Ticket = {
    issuer: issuerOf(scope),
    servername: scope.servername,
    nonce: newNonce(),
    until: program().kernel.milliseconds + seconds * 1000,
    client: { ...client, certificates: client.certificates.slice(0, 1) },
  };
  return Buffer.from(JSON.stringify(ticket)).toString('base64');
}

/** Returns the client of a ticket's session, or null if the session cannot be resumed in this scope. */
export function resumedClient(ticket: string, scope: TicketScope): VerifiedClient | null {
  try {
    const { issuer, servername, until, client } = JSON.parse(
      Buffer.from(ticket, 'base64').toString(),
    ) as Ticket;
    if (issuer !== issuerOf(scope) || (servername !== scope.servername && serverBindsSessions())) return null;
    return program().kernel.milliseconds < until ? client : null;
  } catch {
    return null;
  }
}
