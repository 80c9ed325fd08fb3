import type { ImportEntry } from './compile/transformed-module.ts';

/** The object through which `import` reads the exports of a module. */
export type Namespace = Record<string, unknown>;

/**
 * The `exports` objects of TypeScript modules that were compiled to CommonJS. Every importer sees them as ES
 * modules.
 */
const transpiled = new WeakSet<object>();

/** Whether a value can have properties of its own. */
export function isObject(value: unknown): value is Namespace {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** An empty module namespace object. */
export function newNamespace(): Namespace {
  return Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } }) as Namespace;
}

function defineLive(target: object, name: string, source: Namespace): void {
  Object.defineProperty(target, name, { get: () => source[name], enumerable: true, configurable: true });
}

/** Implements `export *` for a source module whose names are known only after it has run. */
export function addLiveExports(target: object, source: unknown): void {
  if (!isObject(source)) return;
  for (const name of Object.keys(source))
    if (name !== 'default' && !Object.hasOwn(target, name)) defineLive(target, name, source);
}

/**
 * Defines imported names from a CommonJS `module.exports` on `target`: those in `names`, or, if it is null,
 * all and those in `more`. As in Node, data properties keep their current values. A getter is called only when the name is used.
 */
export function fillImported(
  target: Namespace,
  exports: unknown,
  names: readonly string[] | null,
  usesInterop: boolean,
  more: readonly string[] = [],
): void {
  const source = isObject(exports) ? exports : {};
  const isEsModule = transpiled.has(source) || (usesInterop && Boolean(source['__esModule']));
  for (const name of names ?? [...new Set(['default', ...more, ...exportedNames(source)])].sort()) {
    const property = Object.getOwnPropertyDescriptor(source, name);
    const isWhole = name === 'module.exports' || (name === 'default' && !isEsModule);
    if (isWhole || (property !== undefined && 'value' in property && !isEsModule)) {
      const value: unknown = isWhole ? exports : property?.value;
      Object.defineProperty(target, name, { value, enumerable: true, configurable: true });
    } else defineLive(target, name, source);
  }
}

/**
 * Returns the export names of a CommonJS module: its own properties, including the static methods of a class.
 * Node would find them in the source text instead.
 */
function exportedNames(exports: Namespace): readonly string[] {
  const skipped = typeof exports === 'function' ? /^(?:length|name|prototype|arguments|caller)$/ : /^$/;
  if (Array.isArray(exports)) return [];
  return Object.getOwnPropertyNames(exports).filter((name) => !skipped.test(name));
}

/** The result of `require` for an ES module. */
export function namespaceForRequire(namespace: Namespace): unknown {
  if ('module.exports' in namespace) return namespace['module.exports'];
  if (!('default' in namespace) || '__esModule' in namespace) return namespace;
  const marked = {
    ...Object.getOwnPropertyDescriptors(namespace),
    __esModule: { value: true, enumerable: true },
  };
  return Object.create(null, marked) as Namespace;
}

/**
 * Reads an export, and returns undefined, as CommonJS would, if its declaration or import has not run yet.
 */
function readIfInitialized(get: () => unknown): unknown {
  try {
    return get();
  } catch {
    return undefined;
  }
}

/**
 * Wraps an ES module's namespace for the run's properties, which may read an export before it is initialized.
 */
export function observableExports(namespace: Namespace): object {
  return new Proxy(namespace, { get: (target, name) => readIfInitialized(() => Reflect.get(target, name)) });
}

/**
 * Defines the exports of a TypeScript module that is compiled to CommonJS. Other modules may overwrite them,
 * as they can with the output of `tsc`.
 */
export function defineTranspiledExports(
  exports: object,
  names: readonly string[],
  getters: readonly (() => unknown)[],
): void {
  transpiled.add(exports);
  Object.defineProperty(exports, '__esModule', { value: true });
  for (const [index, name] of names.entries()) {
    const get = getters[index] as () => unknown;
    const set = (value: unknown): void =>
      void Object.defineProperty(exports, name, { value, writable: true });
    Object.defineProperty(exports, name, {
      get: () => readIfInitialized(get),
      set,
      enumerable: true,
      configurable: true,
    });
  }
}

/**
 * Returns the object through which a TypeScript module that is compiled to CommonJS reads an import.
 * `exports` is the importing module's own exports object.
 */
export function transpiledImport({ kind, names }: ImportEntry, required: unknown, exports: object): unknown {
  if (kind === 'star') addLiveExports(exports, required);
  const isEsModule = isObject(required) && Boolean(required['__esModule']);
  if (isEsModule || (kind !== 'namespace' && names[0] !== 'default')) return required;
  if (kind !== 'namespace' || !isObject(required)) return { default: required };
  // Without `esModuleInterop`, `import * as express` yields the function itself; with it, the function is the
  // `default`. The proxy supports both.
  return new Proxy(required, {
    get: (target, key) => (key === 'default' ? target : (Reflect.get(target, key) as unknown)),
  });
}
