import type { ArrowFunctionExpression, Function as FunctionNode, Node, Program } from 'oxc-parser';
import { library } from './libraries.ts';

/**
 * Parses a JavaScript or TypeScript file.
 *
 * @throws {SyntaxError} if it is invalid
 */
export function parseSource(file: string, source: string): Program {
  const { program, errors } = library('oxc-parser').parseSync(file, source, { sourceType: 'unambiguous' });
  const [error] = errors;
  if (error !== undefined) throw new SyntaxError(`${file}: ${error.message}`);
  return program;
}

/** The children of a node, in the order of the source. */
export function childrenOf(node: Node): Node[] {
  return Object.values(node)
    .flat()
    .filter((value: unknown): value is Node => typeof value === 'object' && value !== null && 'type' in value)
    .sort((a, b) => a.start - b.start);
}

/** The name that an identifier, a literal key or a member expression ends with. */
export function nameOf(node: Node | null): string | undefined {
  if (node?.type === 'Identifier' || node?.type === 'PrivateIdentifier') return node.name;
  if (node?.type === 'Literal') return String(node.value);
  return node?.type === 'MemberExpression' ? nameOf(node.property) : undefined;
}

/** Whether a node is a function of any form. */
export function isFunction(node: Node): node is FunctionNode | ArrowFunctionExpression {
  return /^(?:FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/.test(node.type);
}

/** A function's own name, or else that of the variable or property that holds it. */
export function functionNameOf(
  { id }: FunctionNode | ArrowFunctionExpression,
  parent: Node,
): string | undefined {
  if (id !== null) return nameOf(id);
  if (parent.type === 'VariableDeclarator') return nameOf(parent.id);
  if (parent.type === 'AssignmentExpression') return nameOf(parent.left);
  return 'key' in parent ? nameOf(parent.key) : undefined;
}

/** Converts offsets in a source text to lines and columns, which count from 1. */
export class LineIndex {
  private readonly starts: readonly number[];

  constructor(source: string) {
    this.starts = [0, ...Array.from(source.matchAll(/\r\n?|\n/g), (end) => end.index + end[0].length)];
  }

  lineOf(offset: number): number {
    let [low, high] = [0, this.starts.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((this.starts[middle] ?? 0) <= offset) low = middle;
      else high = middle;
    }
    return low + 1;
  }

  columnOf(offset: number): number {
    return offset - (this.starts[this.lineOf(offset) - 1] ?? 0) + 1;
  }
}
