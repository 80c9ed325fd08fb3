import { createHash } from 'node:crypto';
import type { SecureVersion } from 'node:tls';
import { program } from '../../runtime/current.ts';
import { newNonce } from './secrets.ts';

/** A TLS session ticket. Real ones are encrypted with the server's ticket keys. */
interface Ticket {
  /** A digest of the ticket keys of the server that issued the ticket. */
  readonly keys: string;
  readonly version: SecureVersion;
  readonly text: string;
  /** The ticket's expiry time by the server's clock, in milliseconds since the Unix epoch. */
  readonly until: number;
}

const digestOf = (keys: Buffer): string => createHash('sha256').update(keys).digest('hex').slice(0, 32);

/** Creates a serialized ticket that is valid for `seconds`. */
export function newTicket(keys: Buffer, version: SecureVersion, seconds: number): string {
  const until = program().kernel.milliseconds + seconds * 1000;
  const ticket: Ticket = { keys: digestOf(keys), version, text: newNonce(), until };
  return Buffer.from(JSON.stringify(ticket)).toString('base64');
}

/** Whether a server with these keys resumes the ticket's session. */
export function canResume(ticket: string, keys: Buffer, version: SecureVersion): boolean {
  try {
    const found = JSON.parse(Buffer.from(ticket, 'base64').toString()) as Partial<Ticket> | null;
    const isOurs = found?.keys === digestOf(keys) && found.version === version;
    return isOurs && program().kernel.milliseconds < (found.until ?? 0);
  } catch {
    return false;
  }
}
