import type { Unit } from '../../../../programs/api/calls.ts';
import { parseMessage } from '../../../../programs/api/mongodb.ts';
import type { Substitute } from '../outside-effects.ts';
import { BLOCKED_MARK, actsOnServer } from './mongodb-commands.ts';

/** Misspells the name of a command that acts on the whole server, so that the server rejects it. */
export function confineUnit({ bytes }: Unit): Substitute | null {
  const command = parseMessage(bytes)?.body ?? {};
  const [name = ''] = Object.keys(command);
  if (!actsOnServer(command)) return null;
  const substitute = Buffer.from(bytes);
  for (let at = bytes.indexOf(`${name}\0`); at >= 0; at = bytes.indexOf(`${name}\0`, at + 1))
    substitute.write(BLOCKED_MARK, at);
  return { blocked: name, bytes: substitute };
}
