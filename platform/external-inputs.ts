import { createHash } from 'node:crypto';
import { withoutSecrets } from './secrets/secrets.ts';

/**
 * The environment variables and files that a user's system has read besides its modules. It maps a
 * description, such as `the variable LIMIT`, to a digest of the value.
 */
export type ExternalInputs = Readonly<Record<string, string>>;

/** Returns the digest of an input's value. It does not depend on the secrets in that value. */
export function digestOf(value: unknown): string {
  const bytes = Buffer.from(
    value instanceof Uint8Array || typeof value === 'string' ? value : String(JSON.stringify(value)),
  );
  return createHash('sha256')
    .update(withoutSecrets(bytes.toString('latin1')), 'latin1')
    .digest('hex')
    .slice(0, 8);
}
