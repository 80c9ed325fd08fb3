import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** Where `dev/bundle/build-package.mjs` stores the digest, relative to this module in `dist/`. */
const IN_PACKAGE = new URL('../../code-digest.txt', import.meta.url);

/** A checkout's digest, which is computed once because that reads all sources. */
let ofCheckout: string | undefined;

/** The digest of the code that decides a run: the same as that of the command in this package or checkout. */
export function codeDigest(): string {
  if (existsSync(IN_PACKAGE)) return readFileSync(IN_PACKAGE, 'utf8');
  const bundler = createRequire(import.meta.url)('../../dev/bundle/bundle.mjs') as { codeDigest(): string };
  return (ofCheckout ??= bundler.codeDigest());
}
