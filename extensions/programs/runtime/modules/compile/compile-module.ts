import { compileFunction } from 'node:vm';
import { allGlobalNames } from './global-names.ts';
import { nodeRejectionOf } from './node-rejection.ts';
import { sha1 } from './transform-cache.ts';
import type { TransformCache } from './transform-cache.ts';
import { EFFORTS, transform, withoutHashbang } from './transform.ts';
import type { TransformSettings } from './transform.ts';
import { CONTEXT } from './transformed-module.ts';
import type { TransformedModule } from './transformed-module.ts';
import { CompileError } from './transpile.ts';

/** The variables of a CommonJS module, in the order of its wrapper. */
const COMMONJS_NAMES = ['exports', 'require', 'module', '__filename', '__dirname'] as const;

/** Assigns new values to the local variables through which a compiled module reads its globals. */
export type GlobalsSetter = (values: readonly unknown[]) => void;

/** A module compiled by V8. Every start of a program evaluates it again. */
export interface CompiledModule
  extends
    Omit<TransformedModule, 'code' | 'globals'>,
    Pick<TransformSettings, 'type' | 'isOwn' | 'isStrict'> {
  /** The hash of the module's source text. */
  readonly hash: string;
  readonly globals: readonly string[];
  /**
   * Creates an instance of the module. It takes the module's context, the decorator helpers, the values of
   * `globals`, and then the values of {@link COMMONJS_NAMES}, and returns the globals setter and the module's
   * body. The body of an ES module is either a generator that pauses after defining its exports, or an async
   * function.
   */
  readonly instantiate: (...values: unknown[]) => [GlobalsSetter, (...args: unknown[]) => unknown];
}

/** A file to compile. */
export interface ModuleText {
  /** The file's path on the simulated machine, which appears in stack frames. */
  readonly path: string;
  readonly text: string;
  readonly settings: TransformSettings;
  /** Returns the source map comment for a debugger; absent if none is attached. */
  readonly debugComment?: (module: TransformedModule, code: string) => string;
}

/**
 * The in-memory cache of compiled modules. Programs that load the same file share its compiled code,
 * including V8's optimizations.
 */
const compiled = new Map<string, CompiledModule>();

/**
 * Compiles a project file, reusing a result from memory or from the disk cache where there is one. @throws
 * {CompileError}
 */
export function compileCached(file: ModuleText, cache: TransformCache | null): CompiledModule {
  const hash = sha1(file.text);
  const key = sha1(hash + JSON.stringify(file.settings));
  const id = `${key} ${file.path}`;
  const known = file.debugComment === undefined ? compiled.get(id) : undefined;
  if (known !== undefined) return known;
  const cached = cache?.get(key) ?? null;
  const module =
    cached === null
      ? transformAndCompile(file, hash, (result) => cache?.set(key, result))
      : compileWithV8(file, hash, cached);
  compiled.set(id, module);
  return module;
}

/** Compiles source text without caching it, for text that may never occur again. @throws {CompileError} */
export function compileUncached(file: ModuleText): CompiledModule {
  return transformAndCompile(file, sha1(file.text), () => undefined);
}

function transformAndCompile(
  file: ModuleText,
  hash: string,
  store: (result: TransformedModule) => void,
): CompiledModule {
  const { mayBeStripped = false } = file.settings;
  let nodeRejection = mayBeStripped ? nodeRejectionOf(file.text) : null;
  let rejection = 'Unsupported syntax';
  for (const effort of EFFORTS) {
    const result = transform(file.text, file.settings, effort);
    if (result === null) continue;
    const transformed = nodeRejection === null ? result : { ...result, nodeRejection };
    try {
      const module = compileWithV8(file, hash, transformed);
      store(transformed);
      return module;
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      rejection = error.message;
      // Node passes syntax such as decorators on to V8.
      if (mayBeStripped) nodeRejection ??= { message: rejection };
    }
  }
  throw new CompileError(rejection, 1, 1);
}

function compileWithV8(
  { path, text, settings, debugComment }: ModuleText,
  hash: string,
  module: TransformedModule,
): CompiledModule {
  const { code: changed, globals: mentioned, ...rest } = module;
  const code = changed ?? withoutHashbang(text);
  const globals = mentioned ?? allGlobalNames();
  const helpers = settings.language === 'js' ? 'lockstep_unused' : 'babelHelpers';
  const setter = `(lockstep_values) => { [${globals.join(', ')}] = lockstep_values; }`;
  const body = `return [${setter}, (${functionHead(module)}\n${code}\n})];${debugComment?.(module, code) ?? ''}`;
  const parameters = [CONTEXT, helpers, ...globals, ...outerNames(module, settings)];
  const instantiate = compileFunction(body, parameters, { filename: path, lineOffset: -1 });
  return {
    ...rest,
    type: settings.type,
    isOwn: settings.isOwn,
    isStrict: settings.isStrict,
    hash,
    globals,
    instantiate: instantiate as CompiledModule['instantiate'],
  };
}

/**
 * Returns the CommonJS variable names to declare outside a module's body. A module with `import` statements
 * may declare the same names itself, so they cannot be parameters of the body.
 */
function outerNames(module: TransformedModule, { isOwn, isStrict }: TransformSettings): readonly string[] {
  if (module.interface === null) return [];
  if (module.format === 'commonjs') return COMMONJS_NAMES;
  // The project's own ES modules get `require`, `__filename` and `__dirname`, as they would under a bundler.
  return isOwn && !isStrict
    ? ['lockstep_exports', 'require', 'lockstep_commonjs', '__filename', '__dirname']
    : [];
}

function functionHead({ format, interface: declared }: TransformedModule): string {
  if (declared === null) return `function (${COMMONJS_NAMES.join(', ')}) {`;
  const start = `() { 'use strict'; ${declared.prelude}`;
  if (format === 'commonjs') return `function ${start}`;
  return declared.isAsync
    ? `async function ${start} if (${CONTEXT}.gate) await ${CONTEXT}.gate;`
    : `function* ${start} yield;`;
}
