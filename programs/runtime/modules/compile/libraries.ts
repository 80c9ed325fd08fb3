import { createRequire } from 'node:module';
import type * as Acorn from 'acorn';
import type * as Esbuild from 'esbuild';
import type * as OxcResolver from 'oxc-resolver';
import type * as OxcTransform from 'oxc-transform';

interface Libraries {
  readonly acorn: typeof Acorn;
  readonly esbuild: typeof Esbuild;
  readonly 'oxc-resolver': typeof OxcResolver;
  readonly 'oxc-transform': typeof OxcTransform;
}

/** Loads a library on first use. Systems without programs need none of them, and a warm cache needs only the resolver. */
export function library<Name extends keyof Libraries>(name: Name): Libraries[Name] {
  return createRequire(import.meta.url)(name) as Libraries[Name];
}
