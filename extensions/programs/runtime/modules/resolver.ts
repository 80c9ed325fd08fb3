import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, isAbsolute, join } from 'node:path';
import type { NapiResolveOptions, ResolveResult, ResolverFactory } from 'oxc-resolver';
import { outsideProgram } from '../current.ts';
import { library } from '../../../../platform/source/libraries.ts';
import type { CompilerOptions } from './compile/transpile.ts';
import { ancestorsOf } from '../../../../reports/paths.ts';

/** The condition that selects among the `exports` of a package. */
export type Condition = 'import' | 'require';

/**
 * The result of resolving a specifier: a real file or a `node:` module, null if none was found, or the error that Node would
 * throw for any other reason.
 */
export type Resolution = string | { readonly code: string; readonly message: string } | null;

const NODE_EXTENSIONS = ['.js', '.json', '.node'];
const TYPESCRIPT_EXTENSIONS = ['.ts', '.tsx', '.jsx'];

const SOURCE_EXTENSIONS = {
  '.js': ['.js', '.ts', '.tsx'],
  '.jsx': ['.jsx', '.tsx'],
  '.mjs': ['.mjs', '.mts'],
  '.cjs': ['.cjs', '.cts'],
};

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
      const resolver = this.variant(by, isTyped, usesTsconfig, name.startsWith('#'));
      return usesTsconfig ? resolver.resolveFileSync(importer, name) : resolver.sync(dirname(importer), name);
    };
    const first = attempt(specifier, condition, isTyped);
    const found = first.path ?? first.builtin?.resolved;
    if (found !== undefined) return found;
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
    const refusal = code === undefined || message.startsWith('Cannot find module') ? null : { code, message };
    // Node's resolver can only be asked as `require`, whose `exports` and `imports` say nothing about an `import`.
    const isComparable = condition === 'require' || refusal === null || code === 'ERR_INVALID_PACKAGE_CONFIG';
    return (isComparable ? resolveWithNode(importer, specifier) : null) ?? refusal;
  }

  /** Resolves a specifier by Node's own rules alone. Returns null if Node would fail. */
  resolveStrictly(importer: string, specifier: string, condition: Condition): string | null {
    let resolver = this.variants.get(condition);
    if (resolver === undefined) {
      const fullySpecified = condition === 'import';
      const options = { ...nodeOptions(condition), fullySpecified, builtinModules: true };
      this.variants.set(condition, (resolver = this.base.cloneWithOptions(options)));
    }
    const { path, builtin } = resolver.sync(dirname(importer), specifier);
    // Node finds the entry of a package in the same way for both conditions.
    const isComparable = condition === 'require' || /^(?:@[^/]+\/)?[^./#][^/]*$/.test(specifier);
    return path ?? builtin?.resolved ?? (isComparable ? resolveWithNode(importer, specifier) : null);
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

  private variant(
    condition: Condition,
    isTyped: boolean,
    usesTsconfig: boolean,
    isSubpathImport: boolean,
  ): ResolverFactory {
    const key = `${condition} ${isTyped} ${usesTsconfig} ${isSubpathImport}`;
    let resolver = this.variants.get(key);
    if (resolver === undefined) {
      const options: NapiResolveOptions = {
        ...nodeOptions(condition),
        extensions: isTyped
          ? [...TYPESCRIPT_EXTENSIONS, ...NODE_EXTENSIONS]
          : [...NODE_EXTENSIONS, ...TYPESCRIPT_EXTENSIONS],
        ...(usesTsconfig && { tsconfig: 'auto' }),
        // A target in `imports` may be a built-in module, or the compiled name of a TypeScript source.
        ...(isSubpathImport && { builtinModules: true, extensionAlias: SOURCE_EXTENSIONS }),
      };
      resolver = this.base.cloneWithOptions(options);
      this.variants.set(key, resolver);
    }
    return resolver;
  }
}

function nodeOptions(condition: Condition): NapiResolveOptions {
  return {
    conditionNames: ['node', 'node-addons', 'module-sync', condition],
    extensions: NODE_EXTENSIONS,
    mainFields: ['main'],
    nodePath: false,
  };
}

/**
 * Returns the real file that Node's own `require` finds, or null. It is more lenient in some details, such as an invalid
 * `main`. It is not asked for a package that the project lacks, because it would also search `NODE_PATH` and the home folder.
 */
function resolveWithNode(importer: string, specifier: string): string | null {
  const [name] = /^(?![./#])(?:@[^/]*\/)?[^/]+/.exec(specifier) ?? [];
  const hasPackage = (folder: string): boolean => existsSync(join(folder, 'node_modules', name ?? ''));
  if (name !== undefined && !ancestorsOf(dirname(importer)).some(hasPackage)) return null;
  try {
    const found = outsideProgram(() => createRequire(importer).resolve(specifier));
    return isAbsolute(found) ? found : null;
  } catch {
    return null;
  }
}

/** Reads the fields of a `package.json`. A missing or invalid file gives an empty object. */
export function readManifest(file: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(new TextDecoder().decode(readFileSync(file))) as object) };
  } catch {
    return {};
  }
}
