import { childrenOf, isFunction, nameOf, parseSource } from '../../../runner/coverage/syntax-tree.ts';
import { functionName, isRegistration, shortName } from '../../causes/source-functions.ts';
import { aliasOf, defaultExportOf, importedDefault, namesModule } from './aliases.ts';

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
  private readonly mentions = new Map<string, readonly Mention[]>();

  /** `sources` has the text of each file by its path. */
  constructor(sources: ReadonlyMap<string, string>) {
    this.sources = sources;
  }

  of(file: string, names: readonly string[]): readonly Caller[] {
    const found = new Set<Caller>();
    const callees = new Map(names.map((name) => [`${name} ${file}`, { file, name }]));
    for (const callee of callees.values())
      for (const { file: user, caller, calledAs } of this.mentionsOf(callee.file, callee.name)) {
        if (caller !== undefined) found.add(caller);
        if (calledAs !== undefined) callees.set(`${calledAs} ${user}`, { file: user, name: calledAs });
      }
    return [...found];
  }

  /** A method such as `create` has many namesakes, so it counts only in its own file and in those that name that file. */
  private mentionsOf(home: string, ownName: string): readonly Mention[] {
    const isDefault = DEFAULT_EXPORT.test(ownName);
    const isOfCallee = ({ name, isProperty }: Mention): boolean =>
      isDefault ? name === defaultExportOf(home) || (name === 'default' && isProperty) : name === ownName;
    return [...this.sources].flatMap(([file, text]) => {
      if (!isDefault && !text.includes(ownName)) return [];
      const isRelated = file === home || namesModule(file, text, home);
      if (isDefault && !isRelated) return [];
      const mentions = this.mentions.get(file) ?? mentionsIn(file, text);
      this.mentions.set(file, mentions);
      return mentions.filter((each) => isOfCallee(each) && (isRelated || !each.isProperty));
    });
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
    const isUse = isOwnName ? grandparent?.type === 'ExportDefaultDeclaration' : !isKey || isReadKey;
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
