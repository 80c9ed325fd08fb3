import { basename, dirname, extname } from 'node:path';
import { childrenOf, isFunction, nameOf, parseSource } from '../../../runner/coverage/syntax-tree.ts';
import { functionName, isRegistration, shortName } from '../../causes/source-functions.ts';

type Node = Parameters<typeof childrenOf>[0];

/** A function that may call a changed one, directly or through others. */
export interface Caller {
  readonly file: string;
  /** The name that V8 has for it. Without one, any function of the file may be this one. */
  readonly name: string | null;
  /** For a handler that is written into the registration of a route, its method and path, such as `post /orders`. */
  readonly registration?: string;
}

/** The use of a name inside a function. */
interface Mention {
  readonly name: string;
  /** Whether it follows a dot, so that it may belong to any object. */
  readonly isProperty: boolean;
  readonly caller: Caller;
  /** The name by which others call the caller, if they can. */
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
      for (const { caller, calledAs } of this.mentionsOf(callee.file, callee.name)) {
        found.add(caller);
        if (calledAs !== undefined)
          callees.set(`${calledAs} ${caller.file}`, { file: caller.file, name: calledAs });
      }
    return [...found];
  }

  /** A method such as `create` has many namesakes, so it counts only in its own file and in those that name that file. */
  private mentionsOf(home: string, name: string): readonly Mention[] {
    const stem = basename(home, extname(home));
    const moduleName = stem === 'index' ? basename(dirname(home)) : stem;
    return [...this.sources].flatMap(([file, text]) => {
      if (!text.includes(name)) return [];
      const mentions = this.mentions.get(file) ?? mentionsIn(file, text);
      this.mentions.set(file, mentions);
      const isRelated = file === home || text.includes(moduleName);
      return mentions.filter((each) => each.name === name && (isRelated || !each.isProperty));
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
    const [parent] = ancestors;
    const isKey = parent !== undefined && 'key' in parent && parent.key === node;
    const isOwnName = parent !== undefined && 'id' in parent && parent.id === node;
    const name = node.type.endsWith('Identifier') ? nameOf(node) : undefined;
    if (outer !== undefined && name !== undefined && !isKey && !isOwnName)
      mentions.push({
        name,
        isProperty: parent?.type === 'MemberExpression' && parent.property === node,
        ...outer,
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
  if (name === undefined) return isNested ? undefined : { caller: { file, name: null }, calledAs: undefined };
  if (isRegistration(name)) return { caller: { file, name: null, registration: name }, calledAs: undefined };
  const isAnonymous = ancestors[0]?.type === 'CallExpression' || /^(?:exports|default)$/.test(name);
  return { caller: { file, name: isAnonymous ? null : shortName(name) }, calledAs: shortName(name) };
}
