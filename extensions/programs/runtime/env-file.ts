import { parse } from 'dotenv';
import { decodeText } from './text-file.ts';

/**
 * Returns the variables of a `.env` file, as dotenv reads them. Node's own parser is not used, because its
 * versions disagree: Node 20 loses the variable that follows a line of spaces, for example.
 */
export function parseEnvFile(bytes: Buffer): Record<string, string> {
  return parse(decodeText(bytes));
}
