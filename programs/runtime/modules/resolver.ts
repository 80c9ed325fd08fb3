import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { NapiResolveOptions, ResolveResult, ResolverFactory } from 'oxc-resolver';
import { library } from './compile/libraries.ts';
import type { CompilerOptions } from './compile/transpile.ts';

/** The condition that selects among the `exports` of a package. */
export type Condition = 'import' | 'require';

/**
 * The result of resolving a specifier: a real file, null if none was found, or the error that Node would
 * throw for any other reason.
 */
export type Resolution = string | { readonly code: string; readonly message: string } | null;

const NODE_EXTENSIONS = ['.js', '.json', '.node'];
const TYPESCRIPT_EXTENSIONS = ['.ts', '.tsx', '.jsx'];

/** Matches the name of a TypeScript file. */
export const TYPESCRIPT_FILE = /\.(?:[cm]?ts|tsx)$/;

const ERROR_CODES: readonly (readonly [RegExp, string])[] = [
  [/is not exported/, 'ERR_PACKAGE_PATH_NOT_EXPORTED'],
  [/^Package import specifier/, 'ERR_PACKAGE_IMPORT_NOT_DEFINED'],
  [/^Invalid "exports" target/, 'ERR_INVALID_PACKAGE_TARGET'],
  [/^Invalid module/, 'ERR_INVALID_MODULE_SPECIFIER'],
  [/^Invalid package config|JSON/, 'ERR_INVALID_PACKAGE_CONFIG'],
];

/**
 * Implements Node's module resolution on the real file system, following symbolic links. As under `tsx`,
 * `import` may omit an extension, `./a.js` may mean `./a.ts`, and the `paths` of a `tsconfig.json` apply.
 * Each folder is read once.
 */
export class Resolver {
  private readonly base: ResolverFactory = new (library('oxc-resolver').ResolverFactory)({
    tsconfig: 'auto',
  });
  private readonly variants = new Map<string, ResolverFactory>();
  private readonly moduleFolders = new Map<string, boolean>();

  /**
   * Resolves a specifier from a real importer. `isOwn` is true if the importer belongs to the project rather
   * than to an installed package.
   */
  resolve(importer: string, specifier: string, condition: Condition, isOwn: boolean): Resolution {
    const isTyped = isOwn && TYPESCRIPT_FILE.test(importer);
    const attempt = (name: string, by: Condition, usesTsconfig: boolean): ResolveResult => {
      const resolver = this.variant(by, isTyped, usesTsconfig);
      return usesTsconfig ? resolver.resolveFileSync(importer, name) : resolver.sync(dirname(importer), name);
    };
    const first = attempt(specifier, condition, isTyped);
    if (first.path !== undefined) return first.path;
    const source = specifier.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
    const names = source === specifier ? [specifier] : [specifier, source, `${source}x`];
    // TypeScript that is compiled to CommonJS may import a package that only offers `import`.
    for (const by of isTyped ? ([condition, 'import'] as const) : [condition])
      for (const usesTsconfig of isOwn ? [true, false] : [false])
        for (const name of names) {
          const { path } = attempt(name, by, usesTsconfig);
          if (path !== undefined) return path;
        }
    const { error: message = '' } = first;
    const [, code] = ERROR_CODES.find(([pattern]) => pattern.test(message)) ?? [];
    return code === undefined || message.startsWith('Cannot find module') ? null : { code, message };
  }

  /** The options of the nearest `tsconfig.json`, with `extends` resolved. @throws {Error} if it cannot be read */
  compilerOptions(file: string): CompilerOptions {
    return this.base.findTsconfigSync(file)?.tsconfig.compilerOptions ?? {};
  }

  /** Whether the nearest `package.json` has `"type": "module"`. */
  isModuleFolder(folder: string): boolean {
    let isModule = this.moduleFolders.get(folder);
    if (isModule === undefined) {
      const manifest = join(folder, 'package.json');
      const isLast = basename(folder) === 'node_modules' || dirname(folder) === folder;
      isModule = existsSync(manifest)
        ? readManifest(manifest)['type'] === 'module'
        : !isLast && this.isModuleFolder(dirname(folder));
      this.moduleFolders.set(folder, isModule);
    }
    return isModule;
  }

  private variant(condition: Condition, isTyped: boolean, usesTsconfig: boolean): ResolverFactory {
    const key = `${condition} ${isTyped} ${usesTsconfig}`;
    let resolver = this.variants.get(key);
    if (resolver === undefined) {
      const options: NapiResolveOptions = {
        conditionNames: ['node', 'node-addons', 'module-sync', condition],
        extensions: isTyped
          ? [...TYPESCRIPT_EXTENSIONS, ...NODE_EXTENSIONS]
          : [...NODE_EXTENSIONS, ...TYPESCRIPT_EXTENSIONS],
        mainFields: ['main'],
        nodePath: false,
        ...(usesTsconfig && { tsconfig: 'auto' }),
      };
      resolver = this.base.cloneWithOptions(options);
      this.variants.set(key, resolver);
    }
    return resolver;
  }
}

/** Reads the fields of a `package.json`. A missing or invalid file gives an empty object. */
export function readManifest(file: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')) as object) };
  } catch {
    return {};
  }
}
