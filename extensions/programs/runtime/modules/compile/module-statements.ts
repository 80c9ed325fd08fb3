import type {
  ExportAllDeclaration,
  ExportDefaultDeclaration,
  ExportNamedDeclaration,
  ImportDeclaration,
  ModuleExportName,
  Program,
  StringLiteral,
} from 'oxc-parser';
import { namesDeclaredBy } from './scopes.ts';
import type { TextEdits } from './text-edits.ts';
import { CONTEXT } from './transformed-module.ts';
import type { ImportEntry, ModuleInterface } from './transformed-module.ts';

type Statement = ImportDeclaration | ExportAllDeclaration | ExportNamedDeclaration | ExportDefaultDeclaration;

/** The name of the variable that holds an anonymous default export. */
const DEFAULT = 'lockstep_default';

/** The start of an anonymous function, up to where its name would be. */
const FUNCTION_HEAD = /(?:\s|\/\*[^]*?\*\/|\/\/.*|async|function|\*)*/y;

/** `export default`, with any comments in between. */
const EXPORT_DEFAULT = /export(?:\s|\/\*[^]*?\*\/|\/\/.*)+default/y;

const nameOf = (node: ModuleExportName): string => (node.type === 'Identifier' ? node.name : node.value);

const member = (object: string, name: string): string =>
  /^[a-z_$][\w$]*$/i.test(name) ? `${object}.${name}` : `${object}[${JSON.stringify(name)}]`;

/**
 * Removes the `import` and `export` statements of a module. An imported name becomes a property of an object that the loader provides,
 * and an exported one becomes a getter.
 *
 * `transform.ts` constructs it, runs `SyntaxRewriter` with `bindings`, and then calls `finish` once. The
 * removal waits until then because the format depends on what the rewriter finds.
 */
export class ModuleStatements {
  /** The expression that replaces each imported name. */
  readonly bindings = new Map<string, string>();
  /** The specifier literal of each `import` or `export … from` statement, for the dependency scan. */
  readonly sources: StringLiteral[] = [];
  /** The generated code refers to an entry by its index. One statement may have several entries. */
  private readonly imports: (ImportEntry & { readonly variable: string })[] = [];
  /** Maps each exported name to the local variable or expression that provides its value. */
  private readonly exports = new Map<string, string>();
  /** The statements that `finish` overwrites. Each one's entries are `imports.slice(from, to)`. */
  private readonly removed: { readonly node: Statement; readonly from: number; readonly to: number }[] = [];
  /** Code for the prelude that names an anonymous default function, or refuses `import source`. */
  private setup = '';
  private readonly source: string;
  private readonly edits: TextEdits;

  constructor(program: Program, source: string, edits: TextEdits) {
    this.source = source;
    this.edits = edits;
    for (const node of program.body) {
      const from = this.imports.length;
      if (node.type === 'ImportDeclaration') this.addImport(node);
      else if (node.type === 'ExportAllDeclaration') this.addExportAll(node);
      else if (node.type === 'ExportNamedDeclaration' && !node.declaration) this.addExportList(node);
      else {
        if (node.type === 'ExportDefaultDeclaration') this.addDefault(node);
        if (node.type === 'ExportNamedDeclaration') this.addDeclaration(node);
        continue;
      }
      if (node.source) this.sources.push(node.source);
      if (node.attributes.length > 0)
        for (const entry of this.imports.slice(from)) Object.assign(entry, { hasAttributes: true });
      this.removed.push({ node, from, to: this.imports.length });
    }
  }

  /** Whether the module neither imports nor exports anything. */
  get isEmpty(): boolean {
    return this.imports.length + this.exports.size === 0;
  }

  /**
   * Removes the collected statements from the code and returns the module's interface. In the `commonjs`
   * format, each import becomes a `require` in its original position, as TypeScript emits it.
   */
  finish(format: 'commonjs' | 'module', isAsync: boolean): ModuleInterface {
    for (const { node, from, to } of this.removed) {
      const required = this.imports
        .slice(from, to)
        .map(({ variable }, at) => `${variable} = ${CONTEXT}.require(${from + at})`);
      const isRequired = format === 'commonjs' && required.length > 0;
      this.edits.overwrite(node.start, node.end, isRequired ? `var ${required.join(', ')};` : ';');
    }
    const getters = [...this.exports.values()].map((local) => `() => ${this.bindings.get(local) ?? local}`);
    const variables = this.imports.map(({ variable }) => variable).join(', ');
    const linked = format === 'module' ? `const [${variables}] = ${CONTEXT}.imports; ` : '';
    const isImported = (local: string): boolean =>
      this.bindings.has(local) || this.imports.some(({ variable }) => local.split(/[.[]/)[0] === variable);
    const passedOn = [...this.exports].filter(([, local]) => isImported(local)).map(([name]) => name);
    return {
      imports: this.imports.map(({ variable: _variable, ...entry }) => entry),
      exports: [...this.exports.keys()],
      ...(passedOn.length > 0 && { passedOn }),
      isAsync,
      prelude: `${linked}${this.setup}${CONTEXT}.define([${getters.join(', ')}]);`,
    };
  }

  /**
   * Adds an import entry and returns the name of the variable that holds it. The name resembles the
   * specifier, because error messages show it.
   */
  private addEntry(
    source: StringLiteral,
    kind: ImportEntry['kind'],
    names: string[],
    local?: string,
  ): string {
    const specifier = source.value;
    const [, stem = ''] = /([a-z_]\w*)(?:\.[cm]?[jt]sx?)?\W*$/i.exec(specifier) ?? [];
    const variable = local ?? `import_${stem}$${this.imports.length}`;
    this.imports.push({ specifier, kind, names, variable });
    return variable;
  }

  /** Adds import entries for the given export names, and returns an expression that reads each name. */
  private addNames(source: StringLiteral, names: readonly string[]): string[] {
    const others = names.filter((name) => name !== 'default');
    const ofDefault = others.length < names.length ? this.addEntry(source, 'names', ['default']) : '';
    const ofOthers = others.length > 0 || names.length === 0 ? this.addEntry(source, 'names', others) : '';
    return names.map((name) => member(name === 'default' ? ofDefault : ofOthers, name));
  }

  private addImport({ source, specifiers, phase }: ImportDeclaration): void {
    if (phase === 'source') {
      this.setup += `${CONTEXT}.import.source(); `;
      return;
    }
    const namespace = specifiers.find(({ type }) => type === 'ImportNamespaceSpecifier');
    if (namespace !== undefined) this.addEntry(source, 'namespace', [], namespace.local.name);
    const named = specifiers.filter((each) => each !== namespace);
    if (namespace !== undefined && named.length === 0) return;
    const names = named.map((each) => (each.type === 'ImportSpecifier' ? nameOf(each.imported) : 'default'));
    const expressions = this.addNames(source, names);
    for (const [at, { local }] of named.entries()) this.bindings.set(local.name, expressions[at] ?? '');
  }

  private addExportAll({ source, exported }: ExportAllDeclaration): void {
    if (exported) this.exports.set(nameOf(exported), this.addEntry(source, 'namespace', []));
    else this.addEntry(source, 'star', []);
  }

  private addExportList({ source, specifiers }: ExportNamedDeclaration): void {
    const locals = specifiers.map(({ local }) => nameOf(local));
    const values = source ? this.addNames(source, locals) : locals;
    for (const [at, { exported }] of specifiers.entries())
      this.exports.set(nameOf(exported), values[at] ?? '');
  }

  private addDeclaration({ start, declaration }: ExportNamedDeclaration): void {
    this.edits.overwrite(start, start + 'export'.length, ';');
    for (const name of namesDeclaredBy(declaration)) this.exports.set(name, name);
  }

  private addDefault({ start, end, declaration }: ExportDefaultDeclaration): void {
    const keywordsEnd = this.endOf(EXPORT_DEFAULT, start);
    const [name] = namesDeclaredBy(declaration);
    this.exports.set('default', name ?? DEFAULT);
    if (name !== undefined) this.edits.overwrite(start, keywordsEnd, ';');
    else if (declaration.type === 'FunctionDeclaration') {
      // The function stays a declaration, so that it is still hoisted.
      this.edits.overwrite(start, keywordsEnd, ';');
      this.edits.insert(this.endOf(FUNCTION_HEAD, declaration.start), ` ${DEFAULT}`);
      this.setup += `${CONTEXT}.nameDefault(${DEFAULT}); `;
    } else {
      // The property gives an anonymous function or class the name `default`.
      this.edits.replace(start, keywordsEnd, `;const ${DEFAULT} = { default:`);
      this.edits.insert(this.source[end - 1] === ';' ? end - 1 : end, ' }.default;');
    }
  }

  private endOf(pattern: RegExp, start: number): number {
    pattern.lastIndex = start;
    return start + (pattern.exec(this.source)?.[0].length ?? 0);
  }
}
