import type { Node, Program } from 'oxc-parser';
import { library } from '../../programs/runtime/modules/compile/libraries.ts';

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
