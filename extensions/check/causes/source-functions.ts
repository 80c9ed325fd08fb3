import { readFileSync } from 'node:fs';
import { childrenOf, nameOf, parseSource } from '../../../platform/source/syntax-tree.ts';

/** A function with a name. The anonymous functions inside it count as its parts. */
export interface SourceFunction {
  readonly file: string;
  /** It is null for the code of a whole file, and for a function whose name says nothing, such as `handler`. */
  readonly name: string | null;
  readonly firstLine: number;
  readonly lastLine: number;
}

type Node = Parameters<typeof childrenOf>[0];

const FUNCTION = /^(?:Function(?:Declaration|Expression)|ArrowFunctionExpression)$/;
const MEANINGLESS_NAME = /^(?:handler|exports|default|createServer)$/;

/** Finds the functions of the user's source files, each of which it parses once. */
export class SourceFunctions {
  private readonly byFile = new Map<string, readonly SourceFunction[]>();

  /** Returns the functions of a file, each before those inside it. The first stands for the whole file. */
  inFile(file: string): readonly SourceFunction[] {
    return this.byFile.getOrInsertComputed(file, () => [
      { file, name: null, firstLine: 0, lastLine: Infinity },
      ...parseFunctions(file),
    ]);
  }

  /** Returns the innermost function at a location such as `/shop/src/store.ts:41`. */
  at(location: string): SourceFunction | undefined {
    const [, file = '', line] = /^(.*):(\d+)$/s.exec(location) ?? [];
    return this.inFile(file).findLast(
      ({ firstLine, lastLine }) => firstLine <= Number(line) && Number(line) <= lastLine,
    );
  }
}

/** Returns the functions of a file, each before those inside it. */
function parseFunctions(file: string): readonly SourceFunction[] {
  const found: SourceFunction[] = [];
  try {
    const source = readFileSync(file, 'utf8');
    const lineAt = (offset: number): number => source.slice(0, offset).split('\n').length;
    const visit = (node: Node, ancestors: readonly Node[]): void => {
      const name = FUNCTION.test(node.type) ? functionName(node, ancestors) : undefined;
      if (name !== undefined)
        found.push({
          file,
          name: MEANINGLESS_NAME.test(name) ? null : name,
          firstLine: lineAt(node.start),
          lastLine: lineAt(node.end),
        });
      for (const child of childrenOf(node)) visit(child, [node, ...ancestors]);
    };
    visit(parseSource(file, source), []);
  } catch {
    // A file that is missing, or is in another language, has no functions.
  }
  return found;
}

/** Returns the name of a function, or that of the variable, property or route that it is given to. */
function functionName(node: Node, ancestors: readonly Node[]): string | undefined {
  if (node.type === 'FunctionDeclaration') return node.id?.name ?? 'default';
  // Only outside of functions does a variable hold the wrapped function itself, and not its result.
  let mayBeWrapped = true;
  for (const parent of ancestors) {
    if (parent.type === 'CallExpression') {
      const [callee = '', first] = [nameOf(parent.callee), parent.arguments[0]];
      const path = first?.type === 'Literal' ? String(first.value) : '';
      if (path.startsWith('/')) return `${callee} ${path}`;
      if (MEANINGLESS_NAME.test(callee)) return callee;
      mayBeWrapped = !ancestors.some(({ type }) => FUNCTION.test(type));
    } else if (!mayBeWrapped) return undefined;
    else if (parent.type === 'VariableDeclarator') return nameOf(parent.id);
    else if (parent.type === 'AssignmentExpression') return nameOf(parent.left);
    else if (parent.type === 'Property') return nameOf(parent.key);
    else if (parent.type === 'MethodDefinition' || parent.type === 'PropertyDefinition') {
      const [owner = []] = ancestors.flatMap((each) =>
        each.type === 'ClassDeclaration' ? (each.id?.name ?? []) : [],
      );
      return [owner, nameOf(parent.key) ?? []].flat().join('.');
    } else return undefined;
  }
  return undefined;
}
