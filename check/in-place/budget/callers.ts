import { childrenOf, isFunction, nameOf, parseSource } from '../../../runner/coverage/syntax-tree.ts';
import { functionName, isRegistration, shortName } from '../../causes/source-functions.ts';
import { aliasOf, defaultExportOf, importedDefault, moduleNameOf, quotedDefaults } from './aliases.ts';

type Node = Parameters<typeof childrenOf>[0];

/** A function that may call a changed one, directly or through others. */
export interface Caller {
  readonly file: string;
  /** The name that V8 has for it. Without one, any function of the file may be this one. */
  readonly name: string | null;
  /** For a handler that is written into the registration of a route, its method and path, such as `post /orders`. */
  readonly registration?: string;
}

/** Matches the names of `export default` and of `module.exports`. */
const DEFAULT_EXPORT = /^(?:exports|default)$/;

const WORD = /[\p{ID_Continue}$]+/gu;

/** The use of a name. */
interface Mention {
  readonly file: string;
  readonly name: string;
  /** Whether it follows a dot, so that it may belong to any object. */
  readonly isProperty: boolean;
  /** The function around it, if there is one. */
  readonly caller?: Caller;
  /** The name by which others call the caller, if they can. Outside of functions, it is another name for this one. */
  readonly calledAs: string | undefined;
}

/**
 * Finds the callers of functions by their names in the source. Observation alone misses a call that the tests' requests
 * do not make, such as one after a conflict or an error, and one that only the first request makes.
 */
export class Callers {
  private readonly sources: ReadonlyMap<string, string>;
  private readonly mentionsByFile = new Map<string, readonly Mention[]>();
  private readonly mentionsByName = new Map<string, readonly Mention[]>();
  /** The files whose text has each word or default export, so that only those are parsed. */
  private readonly filesByName = new Map<string, Set<string>>();

  /** `sources` has the text of each file by its path. */
  constructor(sources: ReadonlyMap<string, string>) {
    this.sources = sources;
    for (const [file, text] of sources)
      for (const name of new Set([...(text.match(WORD) ?? []), ...quotedDefaults(file, text)]))
        this.filesByName.set(name, (this.filesByName.get(name) ?? new Set<string>()).add(file));
  }

  of(file: string, names: readonly string[]): readonly Caller[] {
    const found = new Set<Caller>();
    const followed = new Set<Mention>();
    const callees = new Map(names.map((name) => [`${name} ${file}`, { file, name }]));
    for (const callee of callees.values())
      for (const mention of this.mentionsOf(callee.file, callee.name)) {
        if (followed.has(mention)) continue;
        followed.add(mention);
        const { file: user, caller, calledAs } = mention;
        if (caller !== undefined) found.add(caller);
        if (calledAs !== undefined) callees.set(`${calledAs} ${user}`, { file: user, name: calledAs });
      }
    return [...found];
  }

  /** A method such as `create` has many namesakes, so it counts only in its own file and in those that name that file. */
  private mentionsOf(home: string, ownName: string): readonly Mention[] {
    const importers = this.filesByName.get(defaultExportOf(home));
    const moduleName = moduleNameOf(home);
    const isRelated = (file: string): boolean =>
      file === home || importers?.has(file) === true || this.sources.get(file)?.includes(moduleName) === true;
    return this.named(DEFAULT_EXPORT.test(ownName) ? defaultExportOf(home) : ownName).filter(
      ({ file, isProperty }) => !isProperty || isRelated(file),
    );
  }

  private named(name: string): readonly Mention[] {
    const files = this.filesByName.get(name) ?? [];
    const found =
      this.mentionsByName.get(name) ??
      [...files].flatMap((file) => {
        const all = this.mentionsByFile.get(file) ?? mentionsIn(file, this.sources.get(file) ?? '');
        this.mentionsByFile.set(file, all);
        return all.filter((each) => each.name === name);
      });
    this.mentionsByName.set(name, found);
    return found;
  }
}

function mentionsIn(file: string, text: string): readonly Mention[] {
  const mentions: Mention[] = [];
  const visit = (
    node: Node,
    ancestors: readonly Node[],
    outer?: Pick<Mention, 'caller' | 'calledAs'>,
  ): void => {
    const [parent, grandparent] = ancestors;
    const isKey = parent !== undefined && 'key' in parent && parent.key === node;
    const isOwnName = parent !== undefined && 'id' in parent && parent.id === node;
    // The key of a pattern reads a property, as in `const { repair: fix } = store`.
    const isReadKey = isKey && grandparent?.type === 'ObjectPattern';
    const isValue = parent?.type === 'FunctionExpression' || grandparent?.type === 'ExportDefaultDeclaration';
    const isUse = isOwnName ? isValue : !isKey || isReadKey;
    const name = node.type.endsWith('Identifier') ? nameOf(node) : importedDefault(file, node, parent);
    if (name !== undefined && isUse)
      mentions.push({
        file,
        name,
        isProperty: isReadKey || (parent?.type === 'MemberExpression' && parent.property === node),
        ...(outer !== undefined && !isOwnName ? outer : { calledAs: aliasOf([node, ...ancestors]) }),
      });
    const inner = isFunction(node) ? (describe(file, node, ancestors, outer !== undefined) ?? outer) : outer;
    for (const child of childrenOf(node)) visit(child, [node, ...ancestors], inner);
  };
  try {
    visit(parseSource(file, text), []);
  } catch {
    // A file in another language has no functions.
  }
  return mentions;
}

/** Describes a function as a caller, unless it is an anonymous part of another function. */
function describe(
  file: string,
  node: Node,
  ancestors: readonly Node[],
  isNested: boolean,
): Pick<Mention, 'caller' | 'calledAs'> | undefined {
  const name = functionName(node, ancestors);
  if (name === undefined)
    return isNested ? undefined : { caller: { file, name: null }, calledAs: aliasOf(ancestors) };
  if (isRegistration(name)) return { caller: { file, name: null, registration: name }, calledAs: undefined };
  const isAnonymous = ancestors[0]?.type === 'CallExpression' || DEFAULT_EXPORT.test(name);
  return { caller: { file, name: isAnonymous ? null : shortName(name) }, calledAs: shortName(name) };
}
