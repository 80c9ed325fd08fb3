import { createHash } from 'node:crypto';

/**
 * The environment variables and files that a user's system has read besides its modules. It maps a
 * description, such as `the variable LIMIT`, to a digest of the value.
 */
export type ExternalInputs = Readonly<Record<string, string>>;

/** Returns the digest of an input's value. */
export function digestOf(value: unknown): string {
  const bytes =
    value instanceof Uint8Array || typeof value === 'string' ? value : String(JSON.stringify(value));
  return createHash('sha256').update(bytes).digest('hex').slice(0, 8);
}
