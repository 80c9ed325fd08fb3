import { createRequire } from 'node:module';
import type * as CjsModuleLexer from 'cjs-module-lexer';
import type * as Esbuild from 'esbuild';
import type * as OxcParser from 'oxc-parser';
import type * as OxcResolver from 'oxc-resolver';
import type * as OxcTransform from 'oxc-transform';

interface Libraries {
  readonly 'cjs-module-lexer': typeof CjsModuleLexer;
  readonly esbuild: typeof Esbuild;
  readonly 'oxc-parser': typeof OxcParser;
  readonly 'oxc-resolver': typeof OxcResolver;
  readonly 'oxc-transform': typeof OxcTransform;
}

/** Loads a library on first use. Systems without programs need none of them, and a warm cache needs only the resolver. */
export function library<Name extends keyof Libraries>(name: Name): Libraries[Name] {
  try {
    return createRequire(import.meta.url)(name) as Libraries[Name];
  } catch (cause) {
    // The library's own message reads as if the user's code had failed, and blames a bug in npm.
    if (!(cause instanceof Error) || !cause.message.startsWith('Cannot find native binding')) throw cause;
    throw new Error(
      `Lockstep's dependency ${name} lacks its binary for this machine. Install Lockstep again, with optional dependencies, and with Node 26 or newer. For pnpm, node-version in .npmrc counts as Node's version.`,
      { cause },
    );
  }
}
