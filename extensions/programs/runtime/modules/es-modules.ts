import { wholeExportsOf } from './commonjs-exports.ts';
import type { CompiledModule } from './compile/compile-module.ts';
import type { ImportEntry, ModuleInterface } from './compile/transformed-module.ts';
import { addLiveExports, fillImported, isObject, newNamespace } from './interop.ts';
import type { Namespace } from './interop.ts';

type Getter = () => unknown;

/** The values passed to an ES module's code when it is instantiated. */
export interface Linkage {
  /** One object for each of the module's import entries. */
  readonly imports: readonly object[];
  readonly define: (getters: readonly Getter[]) => void;
  /**
   * A promise that an async module awaits before its first statement, so that its variables can be created
   * before it is evaluated. It is null if the module runs immediately.
   */
  readonly gate: Promise<void> | null;
}

/** The resolved location of an imported module. */
export interface ModuleLocation {
  /** The module's URL, which identifies its instance. */
  readonly url: string;
  /** The module's path on the simulated machine, or the name of a built-in module. */
  readonly path: string;
}

/** The loader functions that linking needs. */
export interface ModuleHost {
  locate(entry: ImportEntry, importer: string): ModuleLocation;
  /** Whether Node's own rules alone apply to the imports of a module. */
  isStrict(importer: string): boolean;
  /** Returns the names that an importer can import from a CommonJS or JSON module, or null if it can import all. */
  visibleExports(path: string, importer: string): readonly string[] | null;
  /**
   * Returns the compiled ES module at a path, or null if the file is not an ES module and `require` must load
   * it.
   */
  esModuleAt(path: string): CompiledModule | null;
  require(path: string): unknown;
  /**
   * Calls the module's compiled function, and returns the resulting generator or, for an async module,
   * promise.
   */
  instantiate(location: ModuleLocation, code: CompiledModule, linkage: Linkage): unknown;
  /**
   * Returns whether default imports of CommonJS modules honour `__esModule` in this importer, as they do in
   * TypeScript.
   */
  usesInterop(importer: string): boolean;
  /** Wraps `run`, which evaluates a module's top level. */
  evaluate<R>(path: string, code: CompiledModule, run: () => R): R;
}

/** One instance of a module in the graph of `import`. */
interface ModuleRecord extends ModuleLocation {
  /** The compiled ES module, or null for a CommonJS, JSON or built-in module. */
  readonly code: CompiledModule | null;
  readonly namespace: Namespace;
  /** For each import entry: the module, and the object through which the code reads it. */
  readonly edges: {
    readonly entry: ImportEntry;
    readonly target: ModuleRecord;
    readonly object: Namespace;
  }[];
  status: 'linked' | 'evaluating' | 'evaluated';
  /** The number of modules whose evaluation had begun before this one's. */
  order: number;
  /** A module of the same import cycle whose evaluation has begun earlier, or null. */
  earlierInCycle: ModuleRecord | null;
  getters: readonly Getter[] | null;
  /** Runs the statements of an instantiated module. */
  run: (() => unknown) | null;
  /**
   * A promise for the end of evaluation, set while the module or a dependency is suspended at a top-level
   * `await`.
   */
  pending: Promise<void> | null;
  failure: { readonly error: unknown } | null;
  /** Whether the module uses `export *` on a CommonJS module, whose names are known only after it has run. */
  hasLateExports: boolean;
  /** `module.exports`, if `code` is null. */
  exports: unknown;
}

const NO_INTERFACE: ModuleInterface = { imports: [], exports: [], isAsync: false, prelude: '' };

const interfaceOf = ({ code }: ModuleRecord): ModuleInterface => code?.interface ?? NO_INTERFACE;

/** The modules that declare a name which a module exports, itself or through `export *`. With several, it is ambiguous. */
function declarersOf(
  record: ModuleRecord,
  name: string,
  visited = new Set<ModuleRecord>(),
): readonly ModuleRecord[] {
  if (visited.has(record)) return [];
  visited.add(record);
  const { exports, passedOn = [] } = interfaceOf(record);
  if (exports.includes(name)) return passedOn.includes(name) ? [] : [record];
  return record.edges.flatMap(({ entry, target }) =>
    entry.kind === 'star' ? declarersOf(target, name, visited) : [],
  );
}

/** The first module of an import cycle, which finishes last. A module outside all cycles is its own root. */
function cycleRootOf(record: ModuleRecord): ModuleRecord {
  return record.earlierInCycle === null ? record : cycleRootOf(record.earlierInCycle);
}

/** A module whose evaluation has begun. */
export interface Evaluation {
  readonly namespace: Namespace;
  /** A promise for the end of evaluation, or null if the module has finished. */
  readonly pending: Promise<void> | null;
}

/** Links and evaluates the ES modules of one start of a program, in the order of the language specification. */
export class EsModules {
  private readonly host: ModuleHost;
  private readonly records = new Map<string, ModuleRecord>();
  private evaluations = 0;

  constructor(host: ModuleHost) {
    this.host = host;
  }

  /** Returns the namespace of an ES module without evaluating anything. */
  link(location: ModuleLocation, code?: CompiledModule): Namespace {
    return this.linkGraph(location, code).namespace;
  }

  /** Whether a linked module or one of its dependencies has a top-level `await`. */
  isAsync(location: ModuleLocation): boolean {
    const graph = new Set([this.linkGraph(location)]);
    for (const record of graph) {
      if (interfaceOf(record).isAsync) return true;
      for (const { target } of record.edges) graph.add(target);
    }
    return false;
  }

  /**
   * Links and evaluates a module and its dependencies. `importer` is the path of the module that asks for it.
   */
  import(location: ModuleLocation, importer = ''): Evaluation {
    const record = this.linkGraph(location);
    const pending = this.evaluate(record);
    return {
      namespace: record.code === null ? this.syntheticNamespace(record, importer) : record.namespace,
      pending,
    };
  }

  private linkGraph(location: ModuleLocation, code?: CompiledModule): ModuleRecord {
    const added: ModuleRecord[] = [];
    try {
      const root = this.recordAt(location, added, code);
      // Link in phases, each over the whole graph, so that import cycles work. This loop also visits the
      // records that it adds.
      for (const record of added) this.addEdges(record, added);
      for (const record of added)
        if (record.code !== null && !interfaceOf(record).isAsync) this.instantiate(record, null);
      for (const record of added) if (record.code !== null) this.defineExports(record);
      for (const record of added) this.checkImports(record);
      return root;
    } catch (error) {
      // Forget the partly linked modules, so that a later import fails in the same way.
      for (const { url } of added) this.records.delete(url);
      throw error;
    }
  }

  private recordAt(
    { url, path }: ModuleLocation,
    added: ModuleRecord[],
    code?: CompiledModule,
  ): ModuleRecord {
    const known = this.records.get(url);
    if (known !== undefined) return known;
    const record: ModuleRecord = {
      url,
      path,
      code: code ?? this.host.esModuleAt(path),
      namespace: newNamespace(),
      edges: [],
      status: 'linked',
      order: 0,
      earlierInCycle: null,
      getters: null,
      run: null,
      pending: null,
      failure: null,
      hasLateExports: false,
      exports: undefined,
    };
    this.records.set(url, record);
    added.push(record);
    return record;
  }

  private addEdges(record: ModuleRecord, added: ModuleRecord[]): void {
    for (const entry of interfaceOf(record).imports) {
      const target = this.recordAt(this.host.locate(entry, record.path), added);
      const object = target.code !== null ? target.namespace : entry.kind === 'names' ? {} : newNamespace();
      record.edges.push({ entry, target, object });
    }
  }

  /**
   * Creates an ES module's variables and hoisted functions. A module with top-level `await` also starts to
   * run, unless `gate` is a promise that it must first wait for.
   */
  private instantiate(record: ModuleRecord, gate: Promise<void> | null): unknown {
    const { code, edges } = record;
    const define = (getters: readonly Getter[]): void => void (record.getters = getters);
    const body =
      code &&
      this.host.instantiate(record, code, { imports: edges.map(({ object }) => object), define, gate });
    if (interfaceOf(record).isAsync) return body;
    const generator = body as Generator;
    generator.next();
    record.run = () => void generator.next();
    return undefined;
  }

  /**
   * Creates the variables of a module with top-level `await` ahead of its evaluation, because an import cycle
   * reads one of its exports. Its statements are suspended on a promise until its turn to be evaluated comes.
   */
  private instantiateEarly(record: ModuleRecord): void {
    let open = (): void => undefined;
    const finished = this.instantiate(record, new Promise((resolve) => (open = resolve)));
    record.run = () => (open(), finished);
  }

  private getterOf(record: ModuleRecord, index: number): Getter {
    return (
      record.getters?.[index] ??
      (() => {
        if (record.getters === null) this.instantiateEarly(record);
        return record.getters?.[index]?.();
      })
    );
  }

  private defineExports(record: ModuleRecord): void {
    const getters = new Map<string, Getter>();
    const repeated = new Set<string>();
    const sources = new Set([record]);
    for (const source of sources) {
      record.hasLateExports ||= source.code === null;
      for (const [index, name] of interfaceOf(source).exports.entries())
        if (getters.has(name)) repeated.add(name);
        else if (source === record || name !== 'default') getters.set(name, this.getterOf(source, index));
      for (const { entry, target } of source.edges) if (entry.kind === 'star') sources.add(target);
    }
    if (this.host.isStrict(record.path))
      for (const name of repeated) if (declarersOf(record, name).length > 1) getters.delete(name);
    for (const name of [...getters.keys()].sort())
      Object.defineProperty(record.namespace, name, { get: getters.get(name) as Getter, enumerable: true });
    if (!record.hasLateExports) Object.preventExtensions(record.namespace);
  }

  private checkImports({ path, edges }: ModuleRecord): void {
    // In TypeScript, the name may be a type.
    if (/\.[cm]?tsx?$/.test(path) && !this.host.isStrict(path)) return;
    for (const { entry, target } of edges) {
      const named = target.code === null ? entry.names.filter((name) => name !== 'default') : [];
      const visible = named.length === 0 ? null : this.host.visibleExports(target.path, path);
      const hidden = named.find((name) => visible?.includes(name) === false);
      if (hidden !== undefined)
        throw new SyntaxError(
          `Named export '${hidden}' not found. The requested module '${entry.specifier}' is a CommonJS module, which may not support all module.exports as named exports.`,
        );
      if (target.code === null || target.hasLateExports) continue;
      const missing = entry.names.find((name) => !(name in target.namespace));
      if (missing !== undefined)
        throw new SyntaxError(
          `The requested module '${entry.specifier}' does not provide an export named '${missing}'`,
        );
    }
  }

  /**
   * Evaluates a module after its dependencies. Returns a promise only if one of them awaits, and null
   * otherwise.
   */
  private evaluate(record: ModuleRecord): Promise<void> | null {
    if (record.failure !== null) throw record.failure.error;
    if (record.status !== 'linked') {
      // An importer outside a cycle waits for the whole cycle.
      const root = cycleRootOf(record);
      return root.status === 'evaluating' ? record.pending : root.pending;
    }
    record.status = 'evaluating';
    record.order = this.evaluations++;
    try {
      const waits = this.evaluateImports(record);
      const result =
        waits.length === 0 ? this.execute(record) : Promise.all(waits).then(() => this.execute(record));
      if (result instanceof Promise) this.track(record, result);
      return record.pending;
    } catch (error) {
      record.failure = { error };
      throw error;
    } finally {
      record.status = 'evaluated';
    }
  }

  private evaluateImports(record: ModuleRecord): readonly Promise<void>[] {
    const waits: Promise<void>[] = [];
    for (const { entry, target, object } of record.edges) {
      const pending = this.evaluate(target);
      if (pending !== null) waits.push(pending);
      const root = cycleRootOf(target);
      if (root.status === 'evaluating' && root.order < cycleRootOf(record).order)
        cycleRootOf(record).earlierInCycle = root;
      if (target.code === null)
        fillImported(
          object,
          target.exports,
          entry.kind === 'names' ? entry.names : this.host.visibleExports(target.path, record.path),
          this.host.usesInterop(record.path),
          wholeExportsOf(target.path),
        );
    }
    return waits;
  }

  private execute(record: ModuleRecord): unknown {
    if (record.code === null) {
      record.exports = this.host.require(record.path);
      return undefined;
    }
    if (record.hasLateExports)
      for (const { entry, object } of record.edges)
        if (entry.kind === 'star') addLiveExports(record.namespace, object);
    return this.host.evaluate(record.path, record.code, () =>
      record.run === null ? this.instantiate(record, null) : record.run(),
    );
  }

  private track(record: ModuleRecord, result: Promise<unknown>): void {
    record.pending = result.then(
      () => void (record.pending = null),
      (error: unknown) => {
        record.failure = { error };
        throw error;
      },
    );
    // An importer reports the error, unless another of its imports has failed first.
    record.pending.catch(() => undefined);
  }

  /** The namespace of a module that is not an ES module. */
  private syntheticNamespace(record: ModuleRecord, importer: string): Namespace {
    const { exports, path } = record;
    const usesInterop = this.host.usesInterop(importer);
    const namespace =
      usesInterop && isObject(exports) && '__esModule' in exports ? newNamespace() : record.namespace;
    if (!('default' in namespace))
      fillImported(
        namespace,
        exports,
        this.host.visibleExports(path, importer),
        usesInterop,
        wholeExportsOf(path),
      );
    return namespace;
  }
}
