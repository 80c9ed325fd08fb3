import type { Expression, ModuleExportName, Program, TSType } from 'oxc-parser';
import { library } from '../../../../../platform/source/libraries.ts';

/** The files of a project. */
export interface SourceFiles {
  /** Returns the file that a specifier names, or null if it is no TypeScript file. */
  resolve(specifier: string, importer: string): string | null;
  read(path: string): string;
}

/** A declaration, and the file in whose scope it is. */
export interface Declared<T> {
  readonly node: T;
  readonly file: DeclaredTypes;
}

/** A name in another file. */
interface Link {
  readonly specifier: string;
  readonly name: string;
}

type Declarations<T> = (file: DeclaredTypes) => ReadonlyMap<string, T>;

/** Parses TypeScript, and returns null if it has a syntax error. */
export function parseTypeScript(path: string, text: string): Program | null {
  const lang = path.endsWith('x') ? 'tsx' : 'ts';
  const { program, errors } = library('oxc-parser').parseSync(path, text, { lang, preserveParens: false });
  return errors.length > 0 ? null : program;
}

const nameOf = (node: ModuleExportName): string => (node.type === 'Literal' ? node.value : node.name);

/** The type aliases and constants that the top level of a file declares or imports. */
export class DeclaredTypes {
  private readonly aliases = new Map<string, TSType>();
  private readonly constants = new Map<string, Expression>();
  private readonly imports = new Map<string, Link>();
  /** By exported name, the local name or the link of each item of an export list. */
  private readonly exports = new Map<string, string | Link>();
  /** The specifiers of `export *`. */
  private readonly stars: string[] = [];
  private readonly open: (specifier: string) => DeclaredTypes | null;

  constructor({ body }: Program, open: (specifier: string) => DeclaredTypes | null) {
    this.open = open;
    for (const statement of body) this.add(statement);
  }

  alias(name: string): Declared<TSType> | undefined {
    return this.find(name, (file) => file.aliases, new Set());
  }

  constant(name: string): Declared<Expression> | undefined {
    return this.find(name, (file) => file.constants, new Set());
  }

  private add(statement: Program['body'][number]): void {
    if (statement.type === 'ImportDeclaration') {
      for (const each of statement.specifiers)
        if (each.type === 'ImportSpecifier')
          this.imports.set(each.local.name, {
            specifier: statement.source.value,
            name: nameOf(each.imported),
          });
    } else if (statement.type === 'ExportAllDeclaration') {
      if (statement.exported === null) this.stars.push(statement.source.value);
    } else if (statement.type === 'ExportNamedDeclaration') {
      const { source, specifiers, declaration } = statement;
      for (const { local, exported } of specifiers)
        this.exports.set(
          nameOf(exported),
          source ? { specifier: source.value, name: nameOf(local) } : nameOf(local),
        );
      if (declaration !== null) this.add(declaration);
    } else if (statement.type === 'TSTypeAliasDeclaration')
      this.aliases.set(statement.id.name, statement.typeAnnotation);
    else if (statement.type === 'VariableDeclaration')
      for (const { id, init } of statement.declarations)
        if (id.type === 'Identifier' && init !== null) this.constants.set(id.name, init);
  }

  /** `visited` has the files whose exports have been searched, because files can import each other. */
  private find<T>(
    name: string,
    among: Declarations<T>,
    visited: Set<DeclaredTypes>,
  ): Declared<T> | undefined {
    const [node, link] = [among(this).get(name), this.imports.get(name)];
    if (node !== undefined) return { node, file: this };
    return link && this.follow(link, among, visited);
  }

  private follow<T>(
    { specifier, name }: Link,
    among: Declarations<T>,
    visited: Set<DeclaredTypes>,
  ): Declared<T> | undefined {
    const file = this.open(specifier);
    if (file === null || visited.has(file)) return undefined;
    visited.add(file);
    const exported = file.exports.get(name) ?? name;
    if (typeof exported !== 'string') return file.follow(exported, among, visited);
    let found = file.find(exported, among, visited);
    for (const star of file.stars) found ??= file.follow({ specifier: star, name }, among, visited);
    return found;
  }
}

/** Reads the declarations of a project's files, each once. */
export class ProjectTypes {
  private readonly files: SourceFiles;
  private readonly known = new Map<string, DeclaredTypes | null>();

  constructor(files: SourceFiles) {
    this.files = files;
  }

  of(path: string, program: Program): DeclaredTypes {
    return new DeclaredTypes(program, (specifier) => {
      const found = this.files.resolve(specifier, path);
      return found === null ? null : this.known.getOrInsertComputed(found, () => this.read(found));
    });
  }

  private read(path: string): DeclaredTypes | null {
    const text = this.files.read(path);
    const program = MAY_DECLARE.test(text) ? parseTypeScript(path, text) : null;
    return program && this.of(path, program);
  }
}

/** Matches the files that may export an alias or a constant. Most others export a class. */
const MAY_DECLARE = /\bexport\s*(?:declare\s+)?(?:type\b|const\b|[{*])/;
